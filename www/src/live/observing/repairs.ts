/** Finds the repairs of Ann's cart in the nodes' events: which mechanism, at whom, and from whom. */

import type { Step } from '../../engine/peer/reports';
import type { ReportedCopy, TracedMessage } from '../../engine/types';
import type { Repaired } from '../../narrator/statements';
import { CART } from '../../state/content/scenarios';
import type { Mechanism, Recovery } from '../../state/outlook/outlook';
import { isErased } from './actions';
import type { Member } from './members';
import { KIND } from './recorder';
import type { Replay } from './replay';

/** By the kind of the message that brings the version, as `src/describe/kind.rs` numbers them. */
const MECHANISMS: Partial<Record<number, Mechanism>> = {
  6: 'read_repair',
  23: 'transfer',
  27: 'anti_entropy',
  28: 'anti_entropy',
  29: 'anti_entropy',
};
const KEPT_MAX = 32;
const RECEIVED_MAX = 64;

interface WatchedRing {
  readonly members: readonly Member[];
  readonly replay: Pick<Replay, 'isBusyWith'>;
  readonly isShop: boolean;
}

const stampsOf = (copies: readonly ReportedCopy[]): string[] =>
  copies.flatMap(({ versions }) => versions.map(({ stamp }) => stamp));

const own = (copies: readonly ReportedCopy[]): ReportedCopy[] =>
  copies.filter(({ hint_for }) => hint_for === null);

export class Repairs {
  #all: (Recovery & { exchange: string; isRefill: boolean })[] = [];
  #received: { node: number; exchange: string; message: TracedMessage }[] = [];
  /** The nodes that have lost their disks, and have stored no version of the cart since. */
  readonly #emptied = new Set<number>();

  constructor(private readonly live: WatchedRing) {}

  /** Returns the repairs that were reported after this time, and that the picture has shown. */
  since(ms: number): Repaired | undefined {
    const { replay } = this.live;
    const recoveries = this.#all.filter((it) => it.at_ms > ms && !replay.isBusyWith(it.exchange));
    const emptied = recoveries.flatMap(({ to, isRefill }) => (isRefill ? to : []));
    return recoveries.length > 0 ? { recoveries, emptied } : undefined;
  }

  /** Call it when the members have reported. */
  update(): void {
    for (const member of this.live.members) if (isErased(member)) this.#emptied.add(member.id);
  }

  /** Takes one node's events, oldest first. */
  onSteps(steps: readonly Step[]): void {
    if (this.live.isShop) return;
    for (const { node, event } of steps) {
      const { exchange, detail } = event;
      if (!exchange) continue;
      if (detail.type === 'receive') {
        const received = { node, exchange, message: detail.message };
        this.#received = [...this.#received, received].slice(-RECEIVED_MAX);
      } else if (detail.type === 'change' && detail.key === CART) {
        this.#onChange(node, exchange, stampsOf(own(detail.before)), stampsOf(own(detail.after)));
      }
    }
  }

  #onChange(node: number, exchange: string, before: string[], after: string[]): void {
    // A repair is no longer news once its node has passed the cart on.
    if (before.length > 0 && after.length === 0)
      this.#all = this.#all.filter(({ to }) => to !== this.#member(node)?.name);
    const gained = after.filter((stamp) => !before.includes(stamp));
    if (gained.length === 0) return;
    const isRefill = this.#emptied.delete(node);
    const source = this.#sourceOf(node, exchange, gained);
    const to = this.#member(node)?.name;
    if (!source || !to) return;
    const wasEmpty = before.length === 0;
    const repair = { ...source, to, wasEmpty, at_ms: performance.now(), exchange, isRefill };
    this.#all = [...this.#all, repair].slice(-KEPT_MAX);
  }

  /** Returns nothing for a write or a handoff. */
  #sourceOf(
    node: number,
    exchange: string,
    gained: readonly string[],
  ): Pick<Recovery, 'mechanism' | 'from'> | undefined {
    const messages = this.#received
      .filter((one) => one.node === node && one.exchange === exchange)
      .map(({ message }) => message);
    const last = messages.at(-1);
    const mechanism = last && MECHANISMS[last.kind];
    if (mechanism) return { mechanism, from: this.#member(last.peer)?.name };
    // The coordinator of a read repairs itself with what the replicas have returned.
    const responders = messages.filter(({ kind }) => kind === KIND.found);
    if (responders.length === 0) return undefined;
    const hasVersion = (member: Member | undefined): boolean =>
      stampsOf(member?.observed?.key?.copies ?? []).some((stamp) => gained.includes(stamp));
    const from = responders.map(({ peer }) => this.#member(peer)).find(hasVersion)?.name;
    return { mechanism: 'read_repair', from };
  }

  #member(id: number): Member | undefined {
    return this.live.members.find((member) => member.id === id);
  }
}
