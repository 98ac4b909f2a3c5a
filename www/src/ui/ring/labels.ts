/** Puts the ring's cards into words: each replica's value, each client's view, and the load. */

import type { KeyView, OpView, ReplicaMoves, Version } from '../../engine/types';
import type { Look } from '../../state/content/format';
import { dotOf, needsDots } from '../../state/dots';
import type { RunView } from '../../state/run-store';
import { isShop, isShopCart } from '../../state/shop/scenario';
import { cartText, clockText, count, duration, valueText } from '../../state/text';
import { timeOfDay } from '../../state/timestamps';
import { hasMade } from '../../state/versions';
import { tintOf } from '../tint';
import type { Label, Line } from './label';
import {
  type ClientRemark,
  type ClientStatement,
  type CopyStatement,
  clientStatements,
  copyStatements,
} from './label-statements';
import { gainOf } from './transfers';
import { tintsOf } from './turns';

export type NodeLabel = Label & { node: number };
export type ClientLabel = Label & Pick<ClientStatement, 'op' | 'first'>;

const UNKNOWN: Line = { kind: 'datum', text: 'unknown' };
const VERSIONS_MAX = 2;
/** Load bars appear once a node stores this many keys. */
const MANY_KEYS = 10;

/** A generated load writes bytes, which arrive as base64 or with unprintable characters. */
const readable = (value: Version['value']): string =>
  typeof value === 'object' || /(?!\s)\p{Cc}|\ufffd/u.test(value ?? '')
    ? '(binary)'
    : valueText(value) || '(empty)';

/** Among many keys, "empty" would be taken for the whole node. */
const hasManyKeys = ({ snap }: RunView): boolean => (snap?.health?.keys.length ?? 0) > 100;

/** `detail` returns the line below a value, if it has one. */
function valueLines<V extends Pick<Version, 'value'>>(
  versions: readonly V[],
  detail: (version: V) => string | undefined = () => undefined,
  none = 'empty',
): Line[] {
  if (versions.length === 0) return [{ kind: 'datum', text: none }];
  if (versions.length > VERSIONS_MAX)
    return [{ kind: 'datum', text: `${versions.length} versions` }];
  return versions.flatMap((version): Line[] => {
    const [line, text] = [
      { kind: 'datum', text: readable(version.value) } as const,
      detail(version),
    ];
    return text ? [line, { kind: 'detail', text }] : [line];
  });
}

/** A missing cart must not be taken for an empty one. The spaces let a cart's items wrap. */
function cartLines(
  versions: readonly Version[],
  detail?: (version: Version) => string | undefined,
): Line[] {
  if (versions.length === 0) return [{ kind: 'datum', text: 'nothing' }];
  return valueLines(versions, detail).map((line) => ({
    ...line,
    text: cartText(line.text),
  }));
}

const SHORTER: readonly [RegExp, string][] = [
  [/^✕ lost from memory/, '✕ lost'],
  [/^✕ its disk failed/, ''],
  [/^was restored from a backup/, 'was restored'],
  [/^deleted, but back/, 'is back'],
  [/^◌ only in/, '◌ in'],
  [/^previous read/, 'was'],
  [/^missed the other write/, 'missed a write'],
];

function remark(text: string): Line[] {
  const short = SHORTER.reduce((shorter, [long, by]) => shorter.replace(long, by), text);
  return text ? [{ kind: 'remark', text, short }] : [];
}

/**
 * Under local failure detection, each node's suspicions follow from its own requests. Otherwise only
 * the node that a lesson points at shows them.
 */
function suspicionOf(run: RunView, node: number, look?: Look): string {
  const [nodes, name] = [run.snap?.state.nodes ?? {}, run.nodeName(node)];
  const { suspects, state } = nodes[name] ?? {};
  const isLocal = hasLocalDetection(run);
  if (!(isLocal || look?.node === name) || state !== 'up') return '';
  if (suspects?.length) return `? suspects ${suspects.join(', ')}`;
  const [suspected] = Object.values(nodes).flatMap((other) => other.suspects ?? []);
  return isLocal && suspected && suspected !== name ? `believes ${suspected} is up` : '';
}

export const hasLocalDetection = (run: RunView): boolean =>
  run.settings.failure_detection === 'local';

export interface ReplicaDetail {
  hasClocks: boolean;
  /** Only nodes at their true positions are numbered, so that the numbers run clockwise. */
  isNumbered: boolean;
  /** Whether to say where a node runs, if that is known. */
  hasPlaces: boolean;
  /** Omits a title that would only say "replica". */
  isBare?: boolean;
  /** Whether a replica that has only some of the siblings says so. */
  namesMissing?: boolean;
  /** Whether a version shows its timestamp, under last write wins. */
  hasTimestamps?: boolean;
  /** Among many nodes a card may stand beside a neighbour, so it names its own. */
  isNamed?: boolean;
  /** Further nodes that get a card. */
  asked?: readonly number[];
  /** Given on a lesson's screen. */
  look?: Look;
}

function roleText({ role }: CopyStatement, isNumbered: boolean): string {
  if (role.is === 'hint') return `hint for ${role.owners.join(', ')}`;
  return role.is === 'replica' && isNumbered ? `replica ${role.place}` : role.is;
}

const olderHints = ({ role }: CopyStatement): string =>
  role.is === 'hint' && role.older.length > 0 ? `older hint for ${role.older.join(', ')}` : '';

/** Explains a node's own later name in the clocks on its card. */
function laterActor(versions: readonly Version[], node: string): string {
  const actors = versions.flatMap(({ clock }) => Object.keys(clock));
  const actor = actors.find((name) => name.startsWith(`${node}~`));
  return actor && versions.length <= VERSIONS_MAX ? `${actor}: ${node}, restarted` : '';
}

function lossText({ loss }: CopyStatement): string {
  if (!loss) return '';
  return loss.is === 'buffer' ? '✕ lost from memory' : `✕ lost: ${readable(loss.write.value)}`;
}

function markOf({ state, isResurrected }: CopyStatement): Label['mark'] {
  if (isResurrected) return 'returned';
  if (state === 'concurrent') return 'siblings';
  return state === 'stale' ? state : undefined;
}

/** Whether a copy has the last saved write, and lacks only one that a strict quorum has failed. */
function isLastSaved(run: RunView, key: string, { state, versions }: CopyStatement): boolean {
  const writes = run.snap?.ops.filter((op) => op.key === key && op.kind !== 'get') ?? [];
  const saved = writes.find(({ outcome }) => outcome !== 'timeout');
  const isStrict = run.snap?.ring.quorum === 'strict';
  if (!isStrict || state !== 'stale' || saved?.outcome !== 'ok') return false;
  return versions.some((version) => hasMade(saved, version));
}

const timeOf = ({ timestamp_ms = 0 }: Version): string => timeOfDay(timestamp_ms);

/** One label for each node that stores the key, or should. */
export function replicaLabels(run: RunView, view: KeyView, detail: ReplicaDetail): NodeLabel[] {
  const hasDots = needsDots(run, view);
  const clockOf = (version: Version): string | undefined => {
    const dot = hasDots && dotOf(run, version);
    return hasDots ? (dot ? `dot ${dot}` : undefined) : `[${clockText(version.clock)}]`;
  };
  return copyStatements(run, view, detail.asked).map((copy) => {
    const { node, versions, medium } = copy;
    // A read of such a copy is not stale, so a lesson does not call the copy that.
    const isSaved = detail.look && isLastSaved(run, view.key, copy);
    const state = isSaved ? 'current' : copy.state;
    const [role, isHint] = [roleText(copy, detail.isNumbered), copy.role.is === 'hint'];
    // Two carts of one item each would otherwise look like one cart with both.
    const isPair = isShop(run) && state === 'concurrent' && versions.length === 2;
    const isPartial = detail.namesMissing && !copy.isDown && versions.length < view.alive.length;
    const concurrency = isPartial ? 'lacks a sibling' : isPair ? '2 versions' : state;
    const notes = [
      isHint && run.snap?.ring.quorum === 'strict' && 'not counted',
      isSaved && 'last saved',
      copy.isDown && 'down',
      state === 'stale' && state,
      state === 'concurrent' && !isHint && concurrency,
    ];
    const note = notes.filter(Boolean).join(', ');
    const plainRole = detail.isBare && copy.role.is === 'replica' ? '' : role;
    const status = note ? [role.replace(/^replica ?/, ''), note] : [plainRole];
    const owner = detail.isNamed && run.nodeName(node);
    // A longer note leaves no room for the place.
    const hasPlace = detail.hasPlaces && note.length <= 'concurrent'.length;
    const text = [owner, ...status, hasPlace && run.snap?.places?.[node]]
      .filter(Boolean)
      .join(' · ');
    const clocks = detail.hasClocks && !isHint ? clockOf : undefined;
    const details =
      detail.hasTimestamps && versions[0]?.timestamp_ms !== undefined ? timeOf : clocks;
    return {
      node,
      of: run.nodeName(node),
      mark: markOf({ ...copy, state }),
      look: `stored is-${state} ${tintOf(node, tintsOf(run.snap))} ${isHint ? 'is-hint' : ''}
        ${medium === 'memory' ? 'is-buffered' : ''} ${copy.isResurrected ? 'is-back' : ''}`,
      lines: [
        ...(text ? [{ kind: 'role' as const, text }] : []),
        ...(state === 'unknown'
          ? [UNKNOWN]
          : isShop(run) && isShopCart(view.key)
            ? cartLines(versions, clocks)
            : valueLines(versions, details, hasManyKeys(run) ? 'no copy' : undefined)),
        ...remark(clocks ? laterActor(versions, run.nodeName(node)) : ''),
        ...remark(olderHints(copy)),
        ...remark(medium ? { memory: '◌ only in memory', disk: '● on disk' }[medium] : ''),
        ...remark(copy.hasLostDisk ? '✕ its disk failed' : ''),
        ...remark(copy.isRestored ? 'was restored from a backup' : ''),
        ...remark(copy.isResurrected ? 'deleted, but back' : ''),
        ...remark(lossText(copy)),
        ...remark(suspicionOf(run, node, detail.look)),
      ],
    };
  });
}

/** Replaces named labels that say the same by one, at the middle node, which names them all. */
export function sharedLabels(labels: readonly NodeLabel[]): NodeLabel[] {
  const roleOf = ({ of, lines }: NodeLabel) =>
    lines[0]?.text.replace(`${of} · `, '').replace(/hint for [^·]*\w/, 'hint');
  const contentOf = (label: NodeLabel) => JSON.stringify([roleOf(label), label.lines.slice(1)]);
  return labels.flatMap((label) => {
    const alike = labels.filter((other) => contentOf(other) === contentOf(label));
    if (alike.length === 1) return label;
    const text = `${alike.map(({ of }) => of).join(', ')} · ${roleOf(label)}`;
    const lines: Line[] = [{ kind: 'role', text }, ...label.lines.slice(1)];
    return label === alike[alike.length >> 1] ? { ...label, lines } : [];
  });
}

/** `moves` are those that are being shown. */
export function loadLabels(run: RunView, moves: readonly ReplicaMoves[] = []): NodeLabel[] {
  const keys = (run.snap?.ring.nodes ?? []).map((_, node) => run.frame.nodeKeys(node));
  const most = Math.max(0, ...keys);
  // A node that is down does not report its number of keys.
  if (run.snap?.unreported || most < MANY_KEYS) return [];
  // A full bar stands for all distinct keys, so that its scale survives a join.
  const distinct = keys.reduce((sum, stored) => sum + stored, 0) / (run.snap?.ring.n ?? 1);
  const change = (by: number) => (by ? ` (${by > 0 ? '+' : '−'}${Math.abs(by)})` : '');
  const full = Math.max(most, distinct);
  return keys.map((stored, node) => {
    const of = run.nodeName(node);
    const gain = gainOf(moves, of);
    return {
      node,
      of,
      look: tintOf(node, tintsOf(run.snap)),
      lines: [{ kind: 'role', text: count(stored, 'key') + change(gain) }],
      bar: { share: stored / full, former: Math.min(1, (stored - gain) / full) },
    };
  });
}

function resultOf(op: OpView, hasLatency: boolean, isLost: boolean): string {
  const { kind, outcome, stale, versions, latency_ms } = op;
  if (outcome === 'pending') return kind === 'get' ? 'Reading…' : 'Saving…';
  if (outcome !== 'ok') return outcome === 'timeout' ? '✕ Timed out' : '✕ Rejected';
  if (isLost && (stale || kind === 'put')) return '✕ Saved write is lost';
  if (stale) return 'Stale read';
  if (kind === 'get' && versions.length > 1) return `✓ Read ${versions.length} versions`;
  return `✓ ${kind === 'get' ? 'Read' : 'Saved'}${hasLatency && latency_ms !== undefined ? ` in ${duration(latency_ms)}` : ''}`;
}

function remarkText(one: ClientRemark): string {
  if (one.is === 'missed-write') return 'missed the other write';
  if (one.is === 'overwritten') return `✕ lost: ${readable(one.own.value)}`;
  return `previous read: ${valueLines(one.before)[0]?.text}`;
}

export function clientLabel(statement: ClientStatement, hasLatency = false): ClientLabel {
  const { client, op, first, sees, isLost, remarks } = statement;
  return {
    op,
    first,
    of: client,
    hasFigure: true,
    look: `client is-${isLost ? 'lost' : op?.stale ? 'stale' : (op?.outcome ?? 'idle')}`,
    mark: op?.stale && !isLost ? 'stale' : (sees?.length ?? 0) > 1 ? 'siblings' : undefined,
    lines: [
      { kind: 'role', text: client },
      ...valueLines(sees ?? [{ value: '…' }]),
      { kind: 'result', text: op ? resultOf(op, hasLatency, isLost) : 'Shopping cart' },
      ...remarks.flatMap((one) => remark(remarkText(one))),
    ],
  };
}

/** The most recent clients. The nodes' reports have true latencies, but no contexts. */
export function clientLabels(
  ops: readonly OpView[],
  areReported: boolean,
  lost?: OpView,
): ClientLabel[] {
  return clientStatements(ops, !areReported, lost).map((one) => clientLabel(one, areReported));
}
