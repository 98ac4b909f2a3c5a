/** The store from which the whiteboard is drawn: the ring's picture, with all watched keys and the open node. */

import type { ReportedCopy } from '../../shared/generated/api';
import type { ShownKey, Snapshot } from '../engine/protocol';
import type { LogEvent, NodeView, OpView, Value, Version } from '../engine/types';
import { RunStore } from '../state/run-store';
import { boardRequests } from './board-requests';
import type { Member } from './observing/members';
import { spotOf } from './observing/picture';
import type { LiveRing } from './ring';

interface Copy {
  key: Value;
  hintFor?: string;
  versions: Version[];
}

/** A tombstone beside a value is no sibling. */
function versionsOf({ versions }: ReportedCopy): Version[] {
  const all = versions.map(({ version }) => version);
  return all.filter(({ deleted }) => !deleted || all.every((other) => other.deleted));
}

export class BoardRun extends RunStore {
  override readonly frame: RunStore['frame'];
  /** The page's own requests, newest first. */
  requests: OpView[] = [];
  views = new Map<string, ShownKey>();

  constructor(private readonly ring: LiveRing) {
    super();
    this.frame = ring.run.frame;
  }

  /** Takes the ring's latest picture, and what the nodes have reported of these keys. */
  rebuild(keys: readonly string[]): void {
    const { ring } = this;
    const { snap: picture } = ring.run;
    if (!picture) return;
    const described = keys.flatMap((key) => ring.stage.describe(key) ?? []);
    this.views = new Map(described.map(({ view }) => [view.key, view]));
    const { own, foreign } = boardRequests(ring);
    this.requests = own;
    const ops = [...own, ...foreign].sort((one, other) => other.started_ms - one.started_ms);
    const ends = ops.slice(0, 1).map((op) => op.shown_until_ms ?? 0);
    const key = this.views.get(ring.ui.selection.key) ?? null;
    const dots = Object.assign({}, ...described.map((one) => one.dots));
    this.source = ring.run.source;
    this.acted = true;
    this.spots.clear();
    this.takeSnapshot({
      ...picture,
      now: Math.max(picture.now, ...ends.filter(Number.isFinite)),
      ops,
      key,
      // Suspicions have marks of their own.
      news: picture.news?.kind === 'join' ? picture.news : null,
      faults: picture.actions.filter(({ fault, to_ms }) => fault && to_ms === undefined),
      health: ring.situation ? { ...ring.situation.report, ...ring.losses } : undefined,
      state: { nodes: this.#nodes(picture) },
      node: this.#openNode(picture),
      spots: Object.fromEntries(described.map(({ view }) => [view.key, spotOf(view)])),
      dots,
    });
    this.marks = this.#marks();
  }

  #nameOf = (id: number): string => this.ring.reports?.names.get(id) ?? 'a former member';

  /** Returns a node's copies of the watched keys, as its cards show them. */
  #watchedCopies({ ring }: Snapshot, index: number): (Copy & { key: string })[] {
    const ownerOf = (node?: number) =>
      node === undefined ? undefined : (ring.nodes[node]?.name ?? 'a former member');
    return [...this.views.values()].flatMap(({ key, holders }) =>
      holders.flatMap(({ node, hint_for, versions }) =>
        node === index && versions.length > 0 ? { key, versions, hintFor: ownerOf(hint_for) } : [],
      ),
    );
  }

  #otherCopies({ observed }: Member): Copy[] {
    const others = (observed?.page?.keys ?? []).filter(
      ({ key }) => typeof key !== 'string' || !this.views.has(key),
    );
    return others.flatMap(({ key, copies }) =>
      copies.map((copy) => ({
        key,
        versions: versionsOf(copy),
        hintFor: copy.hint_for === null ? undefined : this.#nameOf(copy.hint_for),
      })),
    );
  }

  #nodes(picture: Snapshot): Snapshot['state']['nodes'] {
    const names = picture.ring.nodes.map(({ name }) => name);
    const nodes = names.flatMap((name, index) => {
      const node = picture.state.nodes[name];
      const { report, view } = this.ring.member(name)?.observed ?? {};
      const hints = this.#watchedCopies(picture, index).flatMap(({ key, hintFor }) =>
        hintFor ? { key, for: hintFor } : [],
      );
      const suspects = report?.node?.suspects.map(this.#nameOf) ?? [];
      const members = names.filter((other) => view?.ring.nodes.some((it) => it.name === other));
      return node ? [[name, { ...node, hints, suspects, members }]] : [];
    });
    return Object.fromEntries(nodes);
  }

  #openNode(picture: Snapshot): NodeView | null {
    const { node: index } = this.ring.ui.selection;
    const member = this.ring.member(picture.ring.nodes[index]?.name ?? '');
    if (!member) return null;
    const { report } = member.observed ?? {};
    const copies = [...this.#watchedCopies(picture, index), ...this.#otherCopies(member)];
    const suspects = (report?.node?.suspects ?? []).map((id) => ({ node: this.#nameOf(id) }));
    // A report has none of the other fields, and the whiteboard reads none of them.
    return {
      name: member.name,
      index,
      state: member.state === 'up' ? 'up' : 'crashed',
      keys: copies
        .filter(({ hintFor }) => !hintFor)
        .map(({ key, versions }) => ({ key, versions })),
      hints: copies.flatMap(({ hintFor, ...copy }) => (hintFor ? { ...copy, for: hintFor } : [])),
      suspects,
    } as NodeView;
  }

  #marks(): LogEvent[] {
    const indexOf = (id: number): number => this.nodeIndex(this.#nameOf(id));
    return this.ring.deliveries.all.flatMap(({ from, to, ...delivery }, id) => {
      const ends = { node: indexOf(from), peer: indexOf(to) };
      return ends.node < 0 || ends.peer < 0
        ? []
        : { ...delivery, ...ends, id, cause: null, text: '', notable: true };
    });
  }
}
