/** Adds to the ring's picture what only the whiteboard shows: all watched keys, and the open node. */

import type { ReportedCopy } from '../../shared/generated/api';
import type { Reports } from '../engine/peer/reports';
import type { ShownKey, Snapshot } from '../engine/protocol';
import type { LogEvent, NodeView, Value, Version } from '../engine/types';
import type { Deliveries } from './observing/deliveries';
import type { Member } from './observing/members';
import { spotOf } from './observing/picture';

interface Sources {
  reports: Reports;
  members: readonly Member[];
  deliveries: Deliveries;
  views: readonly ShownKey[];
}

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

export function withWatchedKeys(picture: Snapshot, sources: Sources): Snapshot {
  const { reports, members, deliveries, views } = sources;
  const nameOf = (id: number): string => reports.names.get(id) ?? 'a former member';
  const indexOf = (id: number | undefined): number => members.findIndex((it) => it.id === id);

  /** Returns a node's copies of the watched keys, as its cards show them. */
  const watchedCopies = (index: number): (Copy & { key: string })[] =>
    views.flatMap(({ key, holders }) =>
      holders.flatMap(({ node, hint_for, versions }) => {
        const hintFor = hint_for === undefined ? undefined : nameOf(members[hint_for]?.id ?? -1);
        return node === index && versions.length > 0 ? { key, versions, hintFor } : [];
      }),
    );

  const nodes = members.flatMap(({ name, observed }, index) => {
    const node = picture.state.nodes[name];
    const hints = watchedCopies(index).flatMap(({ key, hintFor }) =>
      hintFor ? { key, for: hintFor } : [],
    );
    const suspects = observed?.report?.node?.suspects.map(nameOf) ?? [];
    const known = members.flatMap((it) =>
      observed?.view?.ring.nodes.some(({ id }) => id === it.id) ? it.name : [],
    );
    return node ? [[name, { ...node, hints, suspects, members: known }]] : [];
  });

  const openNode = ({ name, state, observed }: Member, index: number): NodeView => {
    const unwatched = (observed?.page?.keys ?? []).filter(({ key }) =>
      views.every((it) => it.key !== key),
    );
    const others = unwatched.flatMap(({ key, copies }) =>
      copies.map((copy): Copy => {
        const hintFor = copy.hint_for === null ? undefined : nameOf(copy.hint_for);
        return { key, versions: versionsOf(copy), hintFor };
      }),
    );
    const copies = [...watchedCopies(index), ...others];
    // A report has none of the other fields, and the whiteboard reads none of them.
    return {
      name,
      index,
      state: state === 'up' ? 'up' : 'crashed',
      keys: copies.flatMap(({ hintFor, ...copy }) => (hintFor ? [] : copy)),
      hints: copies.flatMap(({ hintFor, ...copy }) => (hintFor ? { ...copy, for: hintFor } : [])),
      suspects: (observed?.report?.node?.suspects ?? []).map((id) => ({ node: nameOf(id) })),
    } as NodeView;
  };

  const marks = deliveries.all.flatMap(({ from, to, ...delivery }, id): LogEvent[] => {
    const ends = { node: indexOf(from), peer: indexOf(to) };
    const event = { ...delivery, ...ends, id, cause: null, text: '', notable: true };
    return ends.node < 0 || ends.peer < 0 ? [] : [event];
  });

  const open = members[indexOf(reports.listedNode)];
  return {
    ...picture,
    marks,
    // Suspicions have marks of their own.
    news: picture.news?.kind === 'join' ? picture.news : null,
    faults: picture.actions.filter(({ fault, to_ms }) => fault && to_ms === undefined),
    state: { nodes: Object.fromEntries(nodes) },
    node: open ? openNode(open, indexOf(open.id)) : null,
    spots: Object.fromEntries(views.map((view) => [view.key, spotOf(view)])),
  };
}
