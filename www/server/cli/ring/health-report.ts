/** Puts the result of a health check into words, for `ring health`. */

import type { FullNode, NodeCheck, RingCheck } from '../../../shared/generated/api.ts';
import { listed } from '../../../shared/prose.ts';
import { fullLine } from '../../../shared/refusal-text.ts';
import { damageLine } from './damage.ts';
import { count } from './progress.ts';
import { table } from './table.ts';
import { withZones, zoneLossLines, zoneWarnings } from './zones.ts';

export type Health = RingCheck & { ring: string; full_causes: FullNode[] };

const figure = (number: number): string => number.toLocaleString('en');
const some = (parts: (string | false | null)[]): string[] => parts.flatMap((part) => part || []);

function outstandingAt(node: NodeCheck): string[] {
  return some([
    node.problem,
    node.journal_damage?.is_repaired === false && 'has a damaged journal',
    node.is_refilling && 'is refilling',
    node.lacks > 0 && `lacks ${count(node.lacks, 'key')}`,
    node.hints > 0 && `stores ${count(node.hints, 'hint')}`,
    node.suspects.length > 0 && `suspects ${listed(node.suspects)}`,
    node.has_other_view && 'has another view of the membership',
    node.is_full && 'is full',
  ]);
}

function keysLine({ keys, deleted_keys, n, members, is_exact }: Health): string {
  const { replicated, hinted, under_replicated } = keys;
  const all = replicated + hinted + under_replicated;
  const parts = some([
    `${figure(replicated)} of ${count(all, 'key')} fully replicated (N = ${n})`,
    hinted > 0 && `${figure(hinted)} with a copy in a hint`,
    under_replicated > 0 && `${figure(under_replicated)} under-replicated`,
  ]);
  const deleted = deleted_keys > 0 ? `; ${count(deleted_keys, 'deleted key')}` : '';
  return `${count(members, 'member')}; ${is_exact ? '' : 'about '}${parts.join(', ')}${deleted}.`;
}

function remarks(health: Health): string[] {
  const { outstanding, offline_partitions, n, status, nodes, zones } = health;
  const incompatible = nodes.flatMap((node) => (node.is_incompatible ? node.name : []));
  const down = outstanding.down.filter((name) => !incompatible.includes(name));
  const { full, refused, moving, missing_members } = outstanding;
  const { is_partitioned, need_handoff, need_anti_entropy } = outstanding;
  const stuck = (keys: number, mechanism: string) =>
    keys > 0 && `${mechanism} is off, and nothing else will repair ${count(keys, 'key')}.`;
  return some([
    down.length > 0 && `Restart or remove ${listed(down)}.`,
    incompatible.length > 0 &&
      `Give ${listed(incompatible)} and the other nodes the same release and settings.`,
    ...nodes.map(({ name, journal_damage }) => journal_damage && damageLine(name, journal_damage)),
    is_partitioned && 'An injected network partition is in effect.',
    offline_partitions > 0 &&
      `No replica of ${count(offline_partitions, 'partition')} responded; their keys are not counted.`,
    missing_members > 0 && `Add ${count(missing_members, 'node')}, so that the ring has N = ${n}.`,
    full.length > 0 && fullLine(full, health.full_causes),
    refused.length > 0 &&
      `Replicas refuse versions of ${listed(refused.map((key) => JSON.stringify(key)))}; ` +
        '`ring status` says how to merge them.',
    stuck(need_handoff, 'Hinted handoff'),
    stuck(need_anti_entropy, 'Anti-entropy'),
    moving > 0 && `Rebalancing: ${count(moving, 'partition')} still to move.`,
    ...(zones.length > 0 ? zoneLossLines(health) : []),
    ...zoneWarnings(zones),
    status === 'healthy' && 'A write that was lost from all its replicas cannot be detected.',
  ]);
}

export function report(health: Health): string {
  const { ring, status, problem, nodes, zones } = health;
  const hasDeleted = nodes.some(({ deleted_keys }) => deleted_keys > 0);
  const header = ['NODE', 'STATE', 'KEYS', ...(hasDeleted ? ['DELETED'] : []), 'OUTSTANDING'];
  const rows = nodes.map((node) => [
    node.name,
    node.membership === 'member' ? node.state : `${node.state}, ${node.membership}`,
    node.state === 'up' ? figure(node.keys) : '-',
    ...(hasDeleted ? [node.state === 'up' ? figure(node.deleted_keys) : '-'] : []),
    outstandingAt(node).join('; ') || '-',
  ]);
  const notes = remarks(health);
  return [
    status === 'unknown'
      ? `The health of ring ${ring} is unknown: ${problem}.`
      : `Ring ${ring} is ${status}.`,
    keysLine(health),
    '',
    ...table(withZones([header, ...rows], zones)),
    ...(notes.length > 0 ? ['', ...notes] : []),
  ].join('\n');
}

/** Returns one line for a wait: the status, and the first node at which something is outstanding. */
export function summary({ status, nodes, outstanding, keys }: Health): string {
  const busy = nodes.filter((node) => outstandingAt(node).length > 0);
  const node = busy.find(({ problem, lacks }) => problem || lacks > 0) ?? busy[0];
  const short = keys.hinted + keys.under_replicated;
  const parts = some([
    short > 0 && `${count(short, 'key')} short of a replica`,
    outstanding.moving > 0 && `${count(outstanding.moving, 'partition')} to move`,
    node !== undefined && `${node.name}: ${outstandingAt(node)[0]}`,
  ]);
  return [status, ...parts].join('; ');
}
