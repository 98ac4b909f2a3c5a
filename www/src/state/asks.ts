/** What may be asked of the engine while time stands: nothing here moves the world. */

import type { CallName, Calls } from '../engine/protocol';
import type { About } from '../engine/types';
import { Known } from './known';
import { notLoaded } from './text';
import { aboutOf } from './why';

/** In the words of Chromium and Firefox, and of Safari. */
const UNLOADED = /dynamically imported module|Importing a module script failed/;

export abstract class Asks extends Known {
  abstract ask<K extends CallName>(call: K, args: Calls[K]['in']): Promise<Calls[K]['out']>;
  /** Something is to be drawn anew. */
  abstract changed(): void;

  plan = (command: object) => this.ask('plan', { json: JSON.stringify(command) });
  state = () => this.ask('state', {});
  digest = () => this.ask('digest', {});
  scenario = () => this.ask('scenario', {});
  freshSeed = () => this.ask('seed', {});
  counted = (name: string) => this.ask('counted', { name });
  /** What comes next by itself; null where nothing does. */
  nextBeat = () => this.ask('beat', {});

  /** Why something came to be; of what the inspector shows, where nothing is named. */
  async askWhy(about = this.#shown(), what = 'is it so'): Promise<void> {
    if (!about) return this.say('Nothing has happened yet that has a why.');
    try {
      this.why = { about, what, ...(await this.ask('why', { about })) };
      this.changed();
      this.dispatchEvent(new Event('told'));
    } catch (error) {
      this.say(error);
    }
  }

  closeWhy(): void {
    this.why = null;
    this.changed();
  }

  #shown(): About | null {
    const { selection, snap, marks } = this;
    const nodeIndex = (name: string) => this.nodeIndex(name);
    const newestOp = snap?.ops[0]?.id ?? '';
    return aboutOf({ selection, node: snap?.node ?? null, marks, newestOp, nodeIndex });
  }

  say(error: unknown): void {
    const text = error instanceof Error ? error.message : String(error);
    this.notice = UNLOADED.test(text) ? notLoaded('A part of the page') : text;
    this.changed();
  }
}
