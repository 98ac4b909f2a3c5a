// What the page shows of one real node, against that node's journal.

import { beforeAll, expect, test } from 'vitest';
import { NodeDetails } from '../../www/src/features/live/node-details';
import { summaryOf } from '../../www/src/live/observing/node-summary';
import { loadModule } from '../stack/world.mjs';
import { fromJournal } from './shop.mjs';
import { CART, settingsOf, withVisit } from './visit.mjs';

beforeAll(loadModule);

const HOSTS = [
  ['worker', 'a worker in this tab', 'BroadcastChannel'],
  ['durable-object', 'a Durable Object', 'WebSocket'],
];

test.each(HOSTS)('the details of a %s agree with its store', (hosts, place, transport) =>
  withVisit({ seed: 0, hosts, settings: settingsOf(0) }, async (one) => {
    const { ring, commands, world } = one;
    const [first, second, victim] = one.truth().replicas;
    await one.run('kill', () => commands.fault(victim, 'kill'));
    for (const [value, via] of Object.entries({ tea: first, jam: second })) {
      await one.run('put', () => commands.request({ kind: 'put', key: CART, value, via }).done);
    }
    await world.scheduler.pass(3_000);
    const summary = (member) => summaryOf(member, CART, ring.reports);
    expect(summary(ring.member(victim))).toEqual({ place, is: 'killed', hasLostDisk: false });

    const running = ring.members.filter(({ name }) => name !== victim);
    for (const member of running) {
      const machine = world.machine(member.name);
      const { keys, hints } = fromJournal(machine, (peer) => peer.state());
      const { copies, links, ...rest } = summary(member);
      const suspects = machine.status().members.flatMap((it) => (it.is_up ? [] : it.name));
      const counts = { keys: Object.keys(keys).length, deletedKeys: 0, hints: hints.length };
      expect(rest).toEqual({ place, is: 'running', suspects, ...counts });
      // No node has restarted, so each has one actor, which the page calls by the node's name.
      const shown = (versions) => JSON.parse(JSON.stringify(versions).replace(/~\w{8}/g, ''));
      expect(copies.map(({ hintFor, versions }) => [hintFor, versions])).toEqual([
        ...(keys[CART] ? [[undefined, shown(keys[CART])]] : []),
        ...hints.map((hint) => [hint.for, shown(hint.versions)]),
      ]);
      const others = running.flatMap(({ name }) => (name === member.name ? [] : name));
      expect(links).toEqual([{ transport, nodes: expect.arrayContaining(others) }]);
    }
    const copies = running.flatMap((member) => summary(member).copies);
    expect(copies.some(({ versions }) => versions.length === 2)).toBe(true);
    expect(copies.some(({ hintFor }) => hintFor === victim)).toBe(true);

    // Until the node reports on a newly selected key, the cart's versions do not stand in for it.
    expect(summaryOf(ring.member(first), 'other', ring.reports).copies).toBeUndefined();
  }),
);

test('the details explain the new name of a restarted node', () =>
  withVisit({ seed: 0, hosts: 'worker', settings: settingsOf(0) }, async (one) => {
    const { ring, commands, world } = one;
    const [via] = one.truth().replicas;
    const put = () => commands.request({ kind: 'put', key: CART, value: 'tea', via }).done;
    for (const act of [
      put,
      () => commands.fault(via, 'kill'),
      () => commands.fault(via, 'restart'),
      put,
    ]) {
      await one.run('a step', act);
      await world.scheduler.pass(3_000);
    }
    const details = new NodeDetails(ring);
    details.open(via);
    expect(JSON.stringify(details.template())).toContain(`${via}~2 is node ${via} after a restart`);
    details.stop();
  }));
