/** Describes the damage that a node has found in its journal. */

import type { JournalDamage } from '../../../shared/generated/api.ts';

export function damageLine(node: string, damage: JournalDamage): string {
  const { at, count, was_found_at_start, is_repaired } = damage;
  const where = `${count > 1 ? `${count} times, last ` : ''}at byte ${at}`;
  const repair = is_repaired ? 'has rewritten it' : 'has not rewritten it yet, so keep it running';
  const loss = was_found_at_start
    ? 'It started without the damaged records, which only other replicas can restore'
    : 'It has lost no record';
  return `${node} found its journal damaged ${where}, and ${repair}. ${loss}. Check its disk.`;
}
