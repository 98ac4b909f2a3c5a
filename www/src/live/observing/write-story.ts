/** Tells a recorded write step by step, in the order in which its coordinator saw it. */

import type { RingObserver } from '../../../pkg/dynamo_peer.js';
import { separates } from '../../../shared/links/partition';
import { listed, plural } from '../../../shared/prose.ts';
import type { KeyCopies, KeyReport, RecordedWrite, Ring } from '../../engine/types';
import { markNode } from '../../state/node-marks';
import { strictVerdict } from '../../state/strict-verdict';
import { duration, shortened } from '../../state/text';
import type { Spotlight } from '../../state/ui-state';
import { contents } from './examples';
import { type Member, partitionOf } from './members';
import { transportTo } from './transports';

/** The ring at the time of the write. */
export interface Setting {
  ring: Ring;
  members: readonly Member[];
  placement: KeyReport;
  hasHandoff: boolean;
  observer: RingObserver;
}

export interface WriteStep {
  text: string;
  spotlight: Spotlight;
  /** What the members store of the key after this step. */
  copies: KeyCopies;
}

class WriteStory {
  readonly steps: WriteStep[] = [];
  readonly #coordinator: number;
  readonly #need: number;
  /** The nodes that have stored the write so far. */
  readonly #reached: number[] = [];
  /** The nodes whose acknowledgements have counted toward W. */
  readonly #counted: number[] = [];
  /** The arrows of the messages that have carried the write so far. */
  readonly #sent: Spotlight['edges'] = [];

  constructor(
    private readonly write: RecordedWrite,
    private readonly setting: Setting,
  ) {
    this.#coordinator = write.route.node;
    this.#need = write.need;
    this.#begin();
    for (const { is_acknowledgement, node, fallback_for, is_replacement } of write.steps) {
      if (is_acknowledgement) this.#acknowledge(node, fallback_for);
      else this.#send(node, fallback_for, is_replacement);
    }
    this.#end();
  }

  #begin(): void {
    const { key, value, via, is_shoppers, stored } = this.write;
    const { replicas } = this.setting.placement;
    const what = `${contents([value])} to ${shortened(key)}`;
    const whose = `Its ${plural(replicas.length, 'replica is', 'replicas are')} ${this.#names(...replicas)}.`;
    this.#add(`A ${is_shoppers ? 'shopper' : 'client'} writes ${what}. ${whose}`, replicas);
    const missing = replicas.filter((replica) => this.#obstacle(replica));
    const reasons = missing.map((it) => `The replica ${this.#names(it)} ${this.#obstacle(it)}.`);
    if (missing.length > 0) this.#add(reasons.join(' '), missing);
    const to = this.#coordinator;
    if (!stored.includes(to) && !replicas.includes(to)) {
      this.#add(`${this.#names(to)} is the coordinator. It is not a replica, and stores no copy.`, [
        to,
      ]);
    }
    if (via === to) return;
    const text = `${this.#names(via)} receives the request, and forwards it to ${this.#names(to)}`;
    this.#add(`${text}${this.#over(via, to)}.`, [], [this.#edge(via, to, 'to-client')]);
  }

  #send(peer: number, hint_for: number | null, isRetry: boolean): void {
    const from = this.#coordinator;
    const name = this.#names(peer);
    const isStored = this.write.stored.includes(peer);
    this.#reached.push(peer);
    const role = hint_for === null ? 'replica' : 'fallback node';
    const cause =
      isRetry && hint_for !== null
        ? `Without an acknowledgement for ${this.#names(hint_for)}, `
        : '';
    const sending = `${cause}${this.#names(from)} sends it to the ${role} ${name}${this.#over(from, peer)}.`;
    const effect = isStored ? `stores ${this.#copyFor(hint_for)}` : 'has not reported storing it';
    const look = hint_for === null ? 'writing' : 'hinted';
    this.#sent.push(this.#edge(from, peer, !isStored && this.#obstacle(peer) ? 'blocked' : look));
    this.#add(`${sending} ${name} ${effect}.`, [peer], this.#sent);
  }

  #acknowledge(node: number, standsInFor: number | null): void {
    const [name, to] = [this.#names(node), this.#coordinator];
    const effect = this.#count(node, standsInFor);
    if (node === to) {
      this.#reached.push(node);
      this.#add(
        `${standsInFor === null ? name : `The fallback node ${name}`} is the coordinator, and stores ${this.#copyFor(standsInFor)}. ${effect}`,
        [node],
      );
    } else {
      const edge = this.#edge(node, to, standsInFor === null ? 'writing' : 'hinted');
      this.#add(`${name} acknowledges the write${this.#over(node, to)}. ${effect}`, [], [edge]);
    }
  }

  /** Counts an acknowledgement, and says what it means for the quorum. */
  #count(node: number, standsInFor: number | null): string {
    if (this.#counted.length === this.#need) return 'The quorum was already complete.';
    if (!this.write.quorum.includes(node)) return 'A strict quorum does not count a fallback node.';
    this.#counted.push(node);
    const subject = standsInFor === null ? 'That is' : 'A sloppy quorum counts that as';
    return `${subject} acknowledgement ${this.#counted.length} of ${this.#need}.`;
  }

  #end(): void {
    const { route, latency_ms, steps } = this.write;
    const hints = steps.filter((it) => it.is_acknowledgement && it.fallback_for !== null);
    const holders = hints.map(({ node }) => node);
    const owners = this.#names(...hints.flatMap(({ fallback_for }) => fallback_for ?? []));
    const keep = plural(holders.length, 'keeps its hint', 'keep their hints');
    const rest = owners && ` ${this.#names(...holders)} ${keep} until ${owners} can be reached.`;
    const result = route.is_failed
      ? `The write failed after ${duration(latency_ms)}, but its copies remain.`
      : `The write succeeded in ${duration(latency_ms)}: ${this.#names(...this.#counted)} acknowledged it.`;
    this.#add(result + rest, holders, this.#sent);
    const { ring, observer, placement, hasHandoff } = this.setting;
    if (route.is_failed || ring.quorum !== 'sloppy') return;
    const answers = placement.replicas.map((it) => observer.reaches(this.#coordinator, it));
    const verdict = strictVerdict({
      w: this.#need,
      acknowledged: route.replicas.length,
      reachable: answers.includes(undefined) ? undefined : answers.filter(Boolean).length,
      hints: hints.length,
      absent: owners,
      hasHandoff,
    });
    if (verdict) this.#add(verdict, holders, this.#sent);
  }

  #copyFor(owner: number | null): string {
    return owner === null ? 'the new version' : `a hinted replica for ${this.#names(owner)}`;
  }

  /** Says why the coordinator cannot reach a node, if the page knows a reason. */
  #obstacle(node: number): string {
    const { members } = this.setting;
    const [{ state } = {}, partition] = [members[this.#index(node)], partitionOf(members)];
    if (state !== 'up') return state === 'killed' ? 'is down' : 'does not respond';
    const isCut = partition && separates(partition, this.#coordinator, node);
    return isCut ? `is cut off from ${this.#names(this.#coordinator)}` : '';
  }

  #over(from: number, to: number): string {
    const transport = transportTo(this.setting.members[this.#index(from)]?.observed?.report, to);
    return transport && ` over ${transport}`;
  }

  #add(text: string, marked: readonly number[], edges: Spotlight['edges'] = []): void {
    const { route, stored } = this.write;
    const copies = this.setting.observer.copiesDuring(route.op, Uint32Array.from(this.#reached));
    copies.unreported = this.setting.members.flatMap(({ id }) => (stored.includes(id) ? [] : id));
    const nodes = this.#counted.map(this.#index);
    const quorum = { title: `W = ${this.#need}`, need: this.#need, nodes };
    const spotlight = { op: -1, edges: [...edges], marked: marked.map(this.#index), quorum };
    this.steps.push({ text, copies, spotlight });
  }

  #edge(from: number, to: number, look: string): Spotlight['edges'][number] {
    return { from: this.#index(from), to: this.#index(to), look };
  }

  #names(...ids: number[]): string {
    const { members } = this.setting;
    const names = [...new Set(ids)].map((id) => members[this.#index(id)]?.name);
    return listed(names.map((name) => (name ? markNode(name) : 'a former member')));
  }

  #index = (id: number): number => this.setting.members.findIndex((member) => member.id === id);
}

export function tellWrite(write: RecordedWrite, setting: Setting): WriteStep[] {
  const { steps } = new WriteStory(write, setting);
  const paths = steps.flatMap(({ spotlight }) => spotlight.edges);
  const marked = steps.flatMap(({ spotlight }) => spotlight.marked ?? []);
  const cast = [...new Set([...marked, ...paths.flatMap(({ from, to }) => [from, to])])];
  return steps.map((step) => ({ ...step, spotlight: { ...step.spotlight, paths, cast } }));
}
