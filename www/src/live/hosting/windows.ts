/** The shop's side of a data centre's window: it releases the nodes, and later takes them back. */

import { nodesIn } from '../../../shared/zones';
import type { LocalNodes } from '../../engine/peer/local-nodes';
import type { Member } from '../observing/members';
import { CLOSED, WindowMarks } from './window-marks';

export interface WindowsOptions {
  local: LocalNodes;
  /** A tab that has joined the ring as one node keeps that, and takes no others by itself. */
  hasJoined: boolean;
  /** The workers of these nodes have ended. */
  onEnded(names: readonly string[]): void;
  guard(work: Promise<unknown>): void;
  changed(): void;
}

/** Before a move, nodes get no new visits for this long, so that those in progress can end. */
const DRAIN_MS = 300;
/** A node that takes longer to move is simply one that does not respond. */
const MOVE_MS = { least: 15_000, perNode: 2_000 };
/** A window that has held none of its nodes for this long has ended without notice. */
const VACANT_MS = 2_500;
/** The tab in which the user has recalled a data centre gets this long to start it. */
const PRECEDENCE_MS = 3_000;

const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

export class Windows {
  /** When this tab last found a data centre newly in a window. */
  movedAt = -Infinity;
  readonly stop: () => void;
  readonly #options: WindowsOptions;
  readonly #marks: WindowMarks;
  /** Each zone's mark, as last seen, and when its window last held a node. */
  readonly #seen = new Map<string, { mark: string; heldAt: number }>();
  readonly #draining = new Set<string>();
  /** Why nodes have stopped. An entry lasts until its node reports again. */
  readonly #absent = new Map<string, { why: Member['absence']; until: number }>();

  constructor(ring: string, options: WindowsOptions) {
    this.#options = options;
    this.#marks = new WindowMarks(ring);
    options.local.mayRun = (zone) => this.#marks.get(zone) === null;
    this.stop = this.#marks.watch(() => this.#check());
    this.#check();
  }

  /** Returns the state of a zone's window, if it has one. */
  of(zone: string): 'open' | 'closed' | undefined {
    const { mark } = this.#seen.get(zone) ?? {};
    return mark === undefined ? undefined : mark === CLOSED ? 'closed' : 'open';
  }

  /** Adds what the page knows of a member without a report. */
  explain = (member: Member): Member => {
    const { name, state } = member;
    if (this.#draining.has(name)) return { ...member, absence: 'moving' };
    const { why, until = 0 } = this.#absent.get(name) ?? {};
    if (state === 'unknown' && performance.now() < until) {
      return { ...member, absence: why, state: why === 'closed' ? 'killed' : state };
    }
    // The workers of a closed window can outlive it by a moment.
    if (this.of(member.zone) !== 'closed') this.#absent.delete(name);
    return member;
  };

  /** Runs a data centre in this tab again, whether its window is open or closed. */
  async recall(zone: string): Promise<void> {
    if (this.of(zone) === 'open') await this.#drain(this.#nodesOf(zone));
    this.#marks.set(zone, null);
    if (this.#seen.has(zone)) await this.#takeBack(zone, true);
  }

  #check(): void {
    const { local, guard, changed } = this.#options;
    for (const zone of new Set(local.storedZones.values())) {
      const mark = this.#marks.get(zone);
      if (mark === null) {
        if (this.#seen.has(zone)) guard(this.#takeBack(zone, false));
        continue;
      }
      if (mark !== this.#seen.get(zone)?.mark) {
        if (mark === CLOSED) this.#onEnded(this.#nodesOf(zone), 'closed');
        else if (!this.#seen.has(zone)) this.movedAt = performance.now();
        else this.#explainAs(this.#nodesOf(zone), 'moving');
        this.#seen.set(zone, { mark, heldAt: performance.now() });
        changed();
      }
      guard(this.#release(zone));
      if (mark !== CLOSED) guard(this.#closeIfVacant(zone));
    }
  }

  /** This also moves a node that has joined the zone later. */
  async #release(zone: string): Promise<void> {
    const { local } = this.#options;
    const isHere = (name: string) => local.names.includes(name) && !this.#draining.has(name);
    const names = this.#nodesOf(zone).filter(isHere);
    if (names.length === 0 || this.#options.hasJoined) return;
    await this.#drain(names);
    if (!this.#seen.has(zone)) return;
    this.#options.guard(local.release(names));
    this.#onEnded(names, this.of(zone) === 'closed' ? 'closed' : 'moving');
  }

  async #takeBack(zone: string, isRecalledHere: boolean): Promise<void> {
    const { local, hasJoined, changed } = this.#options;
    const names = this.#nodesOf(zone).filter((name) => !local.names.includes(name));
    this.#onEnded(names, 'moving');
    this.#seen.delete(zone);
    changed();
    if (!isRecalledHere && hasJoined) return;
    if (!isRecalledHere) await sleep(PRECEDENCE_MS);
    await local.adopt(names, true).finally(() => {
      if (this.#seen.has(zone)) return;
      // The user can restart one that has not started here.
      for (const name of names) if (!local.names.includes(name)) this.#absent.delete(name);
    });
  }

  async #closeIfVacant(zone: string): Promise<void> {
    const seen = this.#seen.get(zone);
    const held = await Promise.all(this.#nodesOf(zone).map((it) => this.#options.local.isHeld(it)));
    if (seen?.mark !== this.#marks.get(zone)) return;
    if (held.includes(true)) seen.heldAt = performance.now();
    else if (performance.now() > seen.heldAt + VACANT_MS) this.#marks.set(zone, CLOSED);
  }

  async #drain(names: readonly string[]): Promise<void> {
    for (const name of names) this.#draining.add(name);
    this.#options.changed();
    await sleep(DRAIN_MS);
    for (const name of names) this.#draining.delete(name);
  }

  #onEnded(names: readonly string[], why: Member['absence']): void {
    this.#explainAs(names, why);
    this.#options.onEnded(names);
  }

  #explainAs(names: readonly string[], why: Member['absence']): void {
    const moveMs = Math.max(MOVE_MS.least, MOVE_MS.perNode * names.length);
    const until = why === 'closed' ? Infinity : performance.now() + moveMs;
    for (const name of names) this.#absent.set(name, { why, until });
  }

  #nodesOf(zone: string): string[] {
    return nodesIn(this.#options.local.storedZones, zone);
  }
}
