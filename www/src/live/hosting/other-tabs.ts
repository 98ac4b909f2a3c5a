/** Watches the nodes whose journals are in this browser, but which this tab does not run. */

import type { LocalNodes } from '../../engine/peer/local-nodes';
import { listOf } from '../../state/name-lists';
import type { Member } from '../observing/members';

export interface OtherTabsOptions {
  local: Pick<LocalNodes, 'names' | 'journals' | 'lost' | 'list' | 'isHeld' | 'adopt'>;
  members(): readonly Member[];
  /** Whether to look for unresponsive tabs now. Lost nodes are always looked after. */
  isWatching(): boolean;
  changed(): void;
  /** Another tab has taken over nodes of this one, or has given them back. */
  takenChanged(): void;
}

export const CHECK_MS = 1_000;
/** A node that another tab is only starting reports within this many checks. */
const PATIENCE = 3;

export class OtherTabs {
  readonly #options: OtherTabsOptions;
  /** For each node that another tab holds and that does not report: for how many checks. */
  #held = new Map<string, number>();
  /** The nodes that this tab found held while it had no ring, and that have not reported since. */
  #wanted: readonly string[] = [];
  /** The lost nodes that another tab was seen to hold. */
  #taken: string[] = [];
  /** The silent members when the journals were last listed. */
  #listedFor = '';
  #timer: ReturnType<typeof setTimeout> | undefined;
  #isStopped = false;

  constructor(options: OtherTabsOptions) {
    this.#options = options;
  }

  /** The nodes of other tabs that this tab waits for. */
  get unresponsive(): string[] {
    return [...this.#held.keys()].filter((name) => this.#awaits(name));
  }

  /** Says which of this tab's nodes another tab has taken over. It is empty if there are none. */
  get takenCaption(): string {
    if (this.#taken.length === 0) return '';
    const them = this.#taken.length > 1 ? 'them' : 'it';
    return `Another tab has taken over ${listOf(this.#taken)}. Close that tab to run ${them} here.`;
  }

  /** Whether this tab waits for the tab that holds the node. */
  #awaits(name: string): boolean {
    return (this.#held.get(name) ?? 0) > PATIENCE;
  }

  /** `wanted` are nodes that this tab has just failed to claim. */
  start(wanted: readonly string[]): void {
    this.#wanted = wanted;
    this.#held = new Map(wanted.map((name) => [name, 1]));
    this.#schedule();
  }

  stop(): void {
    this.#isStopped = true;
    clearTimeout(this.#timer);
  }

  #schedule(): void {
    if (this.#isStopped) return;
    this.#timer = setTimeout(async () => {
      const before = this.unresponsive.join();
      // After a storage error, the next check tries again.
      await this.#regain().catch(() => undefined);
      if (this.#options.isWatching()) await this.#watch().catch(() => undefined);
      if (this.unresponsive.join() !== before) this.#options.changed();
      this.#schedule();
    }, CHECK_MS);
  }

  /** Restarts each lost node from its journal as soon as no other tab holds it. */
  async #regain(): Promise<void> {
    const { local, takenChanged } = this.#options;
    const lost = [...local.lost].sort();
    const held = await this.#heldOf(lost);
    await this.#adopt(lost.filter((name) => !held.includes(name)));
    if (held.join() === this.#taken.join() || this.#isStopped) return;
    this.#taken = held;
    takenChanged();
  }

  /** Finds the nodes of unresponsive tabs, and starts them here once those tabs are gone. */
  async #watch(): Promise<void> {
    const { local } = this.#options;
    const members = this.#options.members();
    const silent = members
      .filter(({ observed, isLocal }) => observed?.isSilent && !isLocal)
      .map(({ name }) => name);
    // Another tab may have created these journals since the last listing.
    const mustList = silent.length > 0 && silent.join() !== this.#listedFor;
    this.#listedFor = silent.join();
    if (mustList) await local.list();
    const hasRing = members.length > 0;
    const reporting = members.filter(({ observed }) => observed?.report).map(({ name }) => name);
    const wanted = this.#wanted.filter((name) => !reporting.includes(name));
    const isMissing = (name: string): boolean =>
      !local.names.includes(name) && (!hasRing || silent.includes(name) || wanted.includes(name));
    const missing = local.journals.filter(isMissing);
    const held = await this.#heldOf(missing);
    // The node of a tab that was simply closed stays down until somebody restarts it.
    const freed = missing.filter(
      (name) => !held.includes(name) && (wanted.includes(name) || this.#awaits(name)),
    );
    await this.#adopt(freed);
    this.#wanted = held.filter((name) => !hasRing || wanted.includes(name));
    this.#held = new Map(held.map((name) => [name, (this.#held.get(name) ?? 0) + 1]));
  }

  async #heldOf(names: readonly string[]): Promise<string[]> {
    const areHeld = await Promise.all(names.map((name) => this.#options.local.isHeld(name)));
    return names.filter((_, i) => areHeld[i]);
  }

  async #adopt(names: readonly string[]): Promise<void> {
    if (names.length > 0) await this.#options.local.adopt(names);
  }
}
