/** Tells the copies of one write from those of other writes of the same key. */

import type { KeyView, OpView, Version } from '../engine/types';
import { shortened, valueText } from '../state/text';
import { descendsFrom } from '../state/versions';
import type { Facts } from './facts';

/** A real node reports only the beginning of a long value. */
const REPORTED_CHARS = 40;

export interface Hint {
  holder: string;
  owner: string;
}

export interface Copies {
  /** The nodes that store it for themselves, in the order of the preference list. */
  nodes: string[];
  hints: Hint[];
}

export const holdersOf = ({ nodes, hints }: Copies): string[] => [
  ...new Set([...nodes, ...hints.map(({ holder }) => holder)]),
];

const VALUE_CHARS_MAX = 24;

export const quoted = (value: Version['value']): string =>
  `“${shortened(valueText(value), VALUE_CHARS_MAX)}”`;

export const versionText = ({ deleted, value }: Version): string =>
  deleted ? 'the tombstone' : `the version ${quoted(value)}`;

/** Returns where any of these versions is stored. */
export function copiesOf(facts: Facts, view: KeyView, versions: readonly Version[]): Copies {
  const name = (index: number): string => facts.snap.ring.nodes[index]?.name ?? 'a former member';
  const copies: Copies = { nodes: [], hints: [] };
  for (const { node, hint_for, versions: stored } of view.holders) {
    if (!stored.some((one) => includes(facts, versions, one))) continue;
    if (hint_for === undefined) copies.nodes.push(name(node));
    else copies.hints.push({ holder: name(node), owner: name(hint_for) });
  }
  return copies;
}

function contentOf({ snap }: Facts, { deleted, value }: Version): string | undefined {
  if (deleted) return undefined;
  return snap.live ? valueText(value).slice(0, REPORTED_CHARS) : valueText(value);
}

/** Real nodes may number a node's incarnations differently, as in `A` and `A~2`. */
function clockOf({ snap }: Facts, { clock }: Version): string {
  const entries = Object.entries(clock).map(
    ([actor, counter]) => `${snap.live ? actor.split('~')[0] : actor}:${counter}`,
  );
  return entries.sort().join();
}

const isIdentical = (facts: Facts, one: Version, other: Version): boolean =>
  contentOf(facts, one) === contentOf(facts, other) &&
  clockOf(facts, one) === clockOf(facts, other);

/** Under a record clock, a version's clock changes whenever it gains a sibling. */
export const includes = (facts: Facts, versions: readonly Version[], version: Version): boolean =>
  versions.some((one) =>
    facts.versioning === 'record-clock'
      ? contentOf(facts, one) === contentOf(facts, version)
      : isIdentical(facts, one, version),
  );

export interface Made {
  /** The stored versions that the write has made. There are two if it had two coordinators. */
  versions: Version[];
  /** Whether another write of the same value may have made them instead. */
  isAmbiguous: boolean;
}

/**
 * Only an acknowledgement names a write's version. Any other version of the write is recognised by
 * its value and its coordinator, among those that no other request accounts for.
 */
export function madeBy(facts: Facts, view: KeyView, write: OpView): Made {
  const stored: Version[] = [];
  for (const version of view.holders.flatMap(({ versions }) => versions)) {
    if (!includes(facts, stored, version)) stored.push(version);
  }
  const others = facts.requests.filter(({ id, key }) => key === write.key && id !== write.id);
  const isEarlierRead = ({ started_ms, latency_ms = Infinity }: OpView): boolean =>
    started_ms + latency_ms < write.started_ms;
  const foreign = [
    ...(facts.earlier ?? []),
    ...others.flatMap((op) => (op.kind !== 'get' || isEarlierRead(op) ? op.versions : [])),
  ];
  const acknowledged = stored.filter((one) => includes(facts, write.versions, one));
  const unnamed = stored.filter(
    (one) =>
      !acknowledged.includes(one) &&
      !foreign.some((other) => isIdentical(facts, other, one)) &&
      mayHaveMade(facts, view, write, one),
  );
  const isContested = (version: Version): boolean =>
    includes(facts, foreign, version) ||
    others.some((op) => op.outcome !== 'ok' && mayHaveMade(facts, view, op, version));
  if (write.outcome !== 'ok') return { versions: unnamed, isAmbiguous: unnamed.some(isContested) };
  // Dotted versions can be siblings although their counters seem ordered.
  const isSibling = (version: Version): boolean =>
    isConcurrent(write.versions, version) ||
    [...write.versions, version].every((one) => includes(facts, view.alive, one));
  const twins = unnamed.filter((one) => !isContested(one) && isSibling(one));
  return { versions: [...acknowledged, ...twins], isAmbiguous: false };
}

const isConcurrent = (versions: readonly Version[], { clock }: Version): boolean =>
  versions.every((one) => !descendsFrom(one.clock, clock) && !descendsFrom(clock, one.clock));

function mayHaveMade(facts: Facts, view: KeyView, write: OpView, version: Version): boolean {
  if (write.kind === 'get' || write.outcome === 'refused') return false;
  const written = { clock: {}, value: write.value, deleted: write.kind === 'delete' };
  if (contentOf(facts, written) !== contentOf(facts, version)) return false;
  // Real nodes do not tell the page who coordinated a write that failed.
  if (facts.snap.live) return true;
  if (!write.coordinator) return false;
  const { nodes, n } = facts.snap.ring;
  const isAtReplica = view.walk.some(
    ({ node, place = Infinity }) => place <= n && nodes[node]?.name === write.via,
  );
  // A forwarded write gets a second coordinator if the first does not respond.
  if (!isAtReplica || write.via !== write.coordinator) return true;
  const context = facts.requests.find(({ id }) => id === write.context)?.versions ?? [];
  return Object.entries(version.clock).some(
    ([actor, counter]) =>
      actor.split('~')[0] === write.coordinator &&
      context.every(({ clock }) => counter > (clock[actor] ?? 0)),
  );
}

/** Whether another write has replaced the versions of this one, wherever they may still be. */
export function isSuperseded(facts: Facts, view: KeyView, write: OpView, made: Made): boolean {
  if (made.versions.length > 0)
    return !view.alive.some((one) => includes(facts, made.versions, one));
  if (view.superseded.flat().includes(write.id)) return true;
  // The other versionings have clocks that can seem ordered when they are not.
  const [own] = facts.versioning === 'vector-clock' && !facts.snap.live ? write.versions : [];
  return own !== undefined && view.alive.some(({ clock }) => descendsFrom(clock, own.clock));
}
