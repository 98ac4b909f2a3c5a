/** `ring status`: the settings and members of a ring, as one node sees them. */

import type { MemberStatus } from '../../../shared/generated/api.ts';
import type { Status } from '../../../shared/host/operator.ts';
import { listed } from '../../../shared/prose.ts';
import { fullLine } from '../../../shared/refusal-text.ts';
import { parseFlags } from '../flags.ts';
import { CONNECTION_OPTIONS, CONNECTION_USAGE, RingClient } from '../ring/client.ts';
import { damageLine } from '../ring/damage.ts';
import { count } from '../ring/progress.ts';
import { refusedKeyLines } from '../ring/refused-keys.ts';
import { table } from '../ring/table.ts';
import { waitingForDown } from '../ring/waiting.ts';
import { withZones, zonesLine, zoneWarnings } from '../ring/zones.ts';

export const usage = (invocation: string): string => `Usage: ${invocation} [OPTIONS]

Shows the settings, members and zones of a ring, as one node sees them.

  --json               print JSON instead of a table
${CONNECTION_USAGE}`;

export async function main(args: string[]): Promise<void> {
  const options = { ...CONNECTION_OPTIONS, json: { type: 'boolean' } } as const;
  const { values } = parseFlags({ args, options });
  const client = await RingClient.connect(values);
  const status = await client.request<Status>('GET', '/members');
  console.log(values.json ? JSON.stringify(status, null, 2) : report(status));
}

function report(status: Status): string {
  const { ring, node, n, r, w, keys, hints, problem, conflicts, full_nodes } = status;
  const { zones, zone_error, waiting_for } = status;
  const members = status.members.filter(({ membership }) => membership !== 'removed');
  if (status.members.length === 0) return `${node} cannot serve: ${problem}.`;
  const rows = members.map((one) => [
    one.name,
    stateOf(one, status),
    `${one.partitions}`,
    one.address || '-',
  ]);
  const deleted = status.deleted_keys > 0 ? `, ${count(status.deleted_keys, 'deleted key')}` : '';
  const lines = [
    `Ring ${ring} (N = ${n}, R = ${r}, W = ${w}), as node ${node} sees it`,
    settingsOf(status),
    ...(zones.length > 0 ? [zonesLine(zones)] : []),
    '',
    ...table(withZones([['NODE', 'STATE', 'PARTITIONS', 'ADDRESS'], ...rows], zones)),
    '',
    `${node} stores ${count(keys, 'key')}${deleted} and ${count(hints, 'hinted replica')}.`,
  ];
  for (const { name, reason } of conflicts) lines.push(`${name} cannot connect: ${reason}.`);
  if (status.moving_partitions > 0) {
    lines.push(`Rebalancing: ${count(status.moving_partitions, 'partition')} still to move.`);
  }
  const waiting = waitingForDown(status);
  if (waiting) lines.push(`Transfers are ${waiting}.`);
  else if (waiting_for.length > 0) lines.push(`Transfers are waiting for ${listed(waiting_for)}.`);
  if (members.length < n) lines.push(`Keys have fewer than ${n} replicas until more nodes join.`);
  lines.push(...zoneWarnings(zones));
  if (zone_error && !problem?.includes(zone_error)) lines.push(`Warning: ${zone_error}.`);
  if (status.journal_damage) lines.push(damageLine(node, status.journal_damage));
  if (status.is_refilling) lines.push(`${node} is refilling its storage from the other replicas.`);
  if (full_nodes.length > 0) lines.push(fullLine(full_nodes, status.full_causes));
  lines.push(...refusedKeyLines(status));
  if (problem) lines.push(`${node} cannot serve: ${problem}.`);
  return lines.join('\n');
}

/** Uses the words of the flags and of `CONFIG`, so that they can be copied for a new node. */
function settingsOf({ versioning, quorum, read_repair, partitioning }: Status): string {
  const { strategy, tokens_per_node: tokens, partitions } = partitioning;
  const layout = [
    `strategy ${strategy}`,
    tokens && `${count(tokens, 'token')} per node`,
    partitions && count(partitions, 'partition'),
  ];
  const modes = `Versioning: ${versioning}. Quorum: ${quorum}. Read repair: ${read_repair}.`;
  return `${modes}\nPartitioning: ${layout.filter(Boolean).join(', ')}.`;
}

function stateOf({ id, name, is_up, membership }: MemberStatus, status: Status): string {
  const { conflicts, unheard } = status;
  const liveness = unheard.includes(name) ? 'unknown' : is_up ? 'up' : 'down';
  const state = conflicts.some((one) => one.id === id) ? 'incompatible' : liveness;
  return membership === 'member' ? state : `${state}, ${membership}`;
}
