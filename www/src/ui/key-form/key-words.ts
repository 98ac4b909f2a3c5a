/** What the form says of a key's place, and of a request's result. */

import { listed, plural } from '../../../shared/prose.ts';
import type { OpView, Version } from '../../engine/types';
import { looksOrdered } from '../../state/dots';
import { count, shortened, valueText } from '../../state/text';
import { visible } from '../invisible';

const QUOTED_MAX = 3;

const quoted = (versions: readonly Version[]): string =>
  versions.length > QUOTED_MAX
    ? count(versions.length, 'version')
    : listed(versions.map(({ value }) => `“${shortened(valueText(value))}”`));

/** Says what a write with the context of `seen` supersedes. */
function effectOf(seen: OpView | undefined): string {
  if (seen?.kind === 'delete') return 'supersedes a tombstone';
  return `supersedes ${quoted(seen?.versions ?? []) || 'nothing'}`;
}

/** What a write supersedes where that is not exactly what its client has seen. */
const OTHER_EFFECTS: Record<string, string> = {
  'last-write-wins': 'supersedes every version with an earlier timestamp',
  'vector-clock': 'supersedes every version that its vector clock descends from',
  'record-clock': 'supersedes the stored versions only if its client has seen them all',
};

/** `hash` is a key's MD5 hash in hex. */
export function placeText(hash: string, replicas: readonly string[]): string {
  const percent = Math.floor((100 * Number.parseInt(hash.slice(0, 8), 16)) / 2 ** 32);
  const place = `${percent}% round the ring.`;
  return replicas.length > 0
    ? `${place} ${plural(replicas.length, 'Replica')}: ${listed(replicas)}.`
    : place;
}

/** `requests` may include the one whose context a write has passed. */
export function resultText(op: OpView, requests: readonly OpView[], versioning: string): string {
  const { kind, via, outcome, error, versions, context } = op;
  const key = shortened(visible(op.key));
  if (outcome === 'pending') return `Waiting for ${via}…`;
  if (outcome === 'timeout' && kind !== 'get')
    return 'The request timed out. It may still take effect.';
  if (outcome !== 'ok') return `The request failed: ${error?.replace(/\.$/, '')}.`;
  if (kind === 'get') {
    if (versions.length === 0) return `${key} was not found.`;
    if (versions.length === 1) return `${key} has the value:`;
    return `${key} has ${versions.length} siblings${looksOrdered(versions) ? ', although their counters look ordered' : ''}:`;
  }
  const done = kind === 'put' ? `${key} was saved.` : `The delete of ${key} succeeded.`;
  const seen = requests.find(({ id }) => id === context);
  return context && !seen
    ? done
    : `${done} ${kind === 'put' ? 'The put' : 'It'} ${OTHER_EFFECTS[versioning] ?? effectOf(seen)}.`;
}
