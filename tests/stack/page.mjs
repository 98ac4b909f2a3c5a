// An observer with the live page's own polling and commands, without its picture.

import { Reports } from '../../www/src/engine/peer/reports';
import { Client } from '../../www/src/live/acting/client';
import { Commands } from '../../www/src/live/acting/commands';
import { membersOf } from '../../www/src/live/observing/members';
import { Thread } from './scheduler.mjs';

export class Page {
  client = new Client(this);
  ownName = '';
  ui = { changed() {}, say() {} };
  commands = new Commands(this);

  constructor(world) {
    this.thread = new Thread(world.scheduler, 'page');
    this.openedAt = world.scheduler.now;
    this.local = {
      get names() {
        return [...world.tab.supervisors.keys()];
      },
      isStored: () => false,
      supervisor: (name) => world.tab.supervisors.get(name),
      get zones() {
        return new Map(this.names.map((name) => [name, world.machine(name)?.zone]));
      },
      add: (_, joining) => world.addWorker(joining),
    };
    this.thread.run(() => {
      const options = { dialsVia: true, wants: () => true, onSteps() {}, onChange() {} };
      this.reports = new Reports(world.link, options);
      // A page that follows gossip never slows its polls.
      this.reports.observer.followGossip(0, [], performance.now());
      this.reports.keepPolling('gossip', true);
    });
  }

  get observer() {
    return this.reports.observer;
  }

  get members() {
    return this.reports ? membersOf(this.reports, this.local.names) : [];
  }

  member(name) {
    return this.members.find((member) => member.name === name);
  }

  update() {}

  /** Runs commands in the page's thread. */
  run(work) {
    return this.thread.run(() => work(this.commands));
  }
}
