/** `POST /rings/{ring}/import`: adds the versions that the ring does not have yet. */

import { SIBLINGS_MAX } from '../../../shared/generated/limits.ts';
import type { Reply } from '../../../shared/peer.ts';
import { bodyText, json, Refusal, readBody } from '../answer.ts';
import { parseLine } from '../json-line.ts';
import { asJson, failed, NODE_ERRORS, object, RING } from '../openapi.ts';
import {
  BATCH,
  decodeRecord,
  encodeBytes,
  fingerprint,
  type KeyRecord,
  type Sibling,
} from '../record.ts';
import type { Route } from '../route.ts';
import type { RequestOptions, RingNode, RingService } from '../service.ts';

export interface ImportCounts {
  /** Keys that are stored whole. */
  keys: number;
  /** Versions that were written. */
  written: number;
  /** Versions that the ring had already. */
  unchanged: number;
}

/** A record that cannot be stored whole. */
export interface RefusedRecord {
  /** Its position among the records of the request, from 0. */
  index: number;
  /** How many of its versions the ring lacks. */
  missing: number;
  reason: string;
}

export interface ImportResult extends ImportCounts {
  refused: RefusedRecord[];
}

export const TOO_LARGE = 'the siblings together exceed the limits of a key';
const NOT_DOTTED = 'siblings can be imported only into a ring with dotted versioning';

/** How many keys are imported at a time, and about how many bytes of values. */
const WAVE = { keysMax: 128, bytesMax: 512 << 10 };
const DEFAULTS: RequestOptions = { context: '', r: 0, w: 0, timeoutMs: 0 };
const COUNTS = { keys: 'integer', written: 'integer', unchanged: 'integer' };
const REFUSED = object({ index: 'integer', missing: 'integer', reason: 'string' });
const PARTIAL = asJson(
  object(
    { error: 'string', definite: 'boolean' },
    { ...COUNTS, refused: { type: 'array', items: REFUSED } },
  ),
);

export const importBatch: Route<RingService> = {
  path: '/rings/{ring}/import',
  parameters: [RING],
  post: {
    summary: 'Import records, one per line',
    description:
      'A version is written unless the key has one with the same value and metadata. Existing ' +
      'values remain as siblings. After a failure, send the same records again.',
    requestBody: { content: { 'application/jsonl': {} } },
    responses: {
      200: { description: 'All records are stored', content: asJson(object(COUNTS)) },
      409: { description: 'All records are stored, except those in `refused`', content: PARTIAL },
      413: failed(`More than ${BATCH.recordsMax} records or ${BATCH.bytesMax} bytes`),
      ...NODE_ERRORS,
      504: { description: 'A request failed. The counts are those so far', content: PARTIAL },
    },
    async handle({ request }, service) {
      const body = await readBody(request, BATCH.bytesMax, 'send fewer records at a time');
      const records = parse(bodyText(body));
      const { refused, ...counts } = await importRecords(await service.node(), records);
      const [first] = refused;
      if (!first) return json(counts);
      const error = errorOf((records[first.index] as KeyRecord).key, first.reason);
      return json({ error, definite: false, ...counts, refused }, 409);
    },
  },
};

/**
 * Writes the versions that the ring lacks, as far as their keys can take them. Any other failure
 * throws a `Refusal`, which has the result so far.
 */
export async function importRecords(node: RingNode, records: KeyRecord[]): Promise<ImportResult> {
  const { versioning, reachable_replicas: r, problem } = node.operator.status();
  if (problem) throw new Refusal(503, problem, {}, { definite: true });
  const result: ImportResult = { keys: 0, written: 0, unchanged: 0, refused: [] };
  const job = { node, r, keepsSiblings: versioning === 'dotted', result };
  let index = 0;
  for (const wave of waves(records)) {
    // No write may still be running when the client retries.
    const outcomes = await Promise.allSettled(wave.map((one) => importRecord(job, one, index++)));
    result.refused.sort((a, b) => a.index - b.index);
    const failure = outcomes.find((outcome) => outcome.status === 'rejected');
    if (failure?.reason instanceof Failed) {
      throw new Refusal(504, failure.reason.message, {}, { definite: false, ...result });
    }
    if (failure) throw failure.reason;
  }
  return result;
}

function parse(text: string): KeyRecord[] {
  const records: KeyRecord[] = [];
  for (const [index, line] of text.split('\n').entries()) {
    if (!line.trim()) continue;
    if (records.length === BATCH.recordsMax) {
      throw new Refusal(413, `send at most ${BATCH.recordsMax} records at a time`);
    }
    try {
      records.push(decodeRecord(parseLine(line)));
    } catch (error) {
      throw new Refusal(400, `line ${index + 1}: ${(error as Error).message}`);
    }
  }
  return records;
}

/** Splits the records into groups that may run concurrently: no group has a key twice. */
function* waves(records: KeyRecord[]): Generator<KeyRecord[]> {
  const wave = new Map<string, KeyRecord>();
  let bytes = 0;
  for (const record of records) {
    const id = record.key.join();
    if (wave.has(id) || wave.size === WAVE.keysMax || bytes > WAVE.bytesMax) {
      yield [...wave.values()];
      wave.clear();
      bytes = 0;
    }
    wave.set(id, record);
    for (const { value } of record.versions) bytes += value.length;
  }
  yield [...wave.values()];
}

interface Job {
  node: RingNode;
  /** All reachable replicas, so that a read also finds an earlier write that timed out. */
  r: number;
  keepsSiblings: boolean;
  result: ImportResult;
}

/** Writes the versions of one record that are missing, and adds the outcome to the result. */
async function importRecord(job: Job, { key, versions }: KeyRecord, index: number): Promise<void> {
  const { node, r, keepsSiblings, result } = job;
  // Older exports list tombstones beside values. Without a context, one would supersede nothing.
  const values = versions.filter(({ deleted }) => !deleted);
  const how = { ...DEFAULTS, r, trustsFallbacks: true };
  const read = values.length > 0 ? succeeded(key, await node.get(key, how)) : null;
  const stored = read?.versions ?? [];
  const missing = without(values, stored);
  result.unchanged += values.length - missing.length;
  if (!keepsSiblings && missing.length > 0 && stored.length + missing.length > 1) {
    result.refused.push({ index, missing: missing.length, reason: NOT_DOTTED });
    return;
  }
  // Supersede the tombstone of a deleted key, and nothing else.
  const options = { ...DEFAULTS, context: stored.length === 0 ? (read?.context ?? '') : '' };
  let written = 0;
  for (const { value, metadata } of missing.slice(0, SIBLINGS_MAX)) {
    const reply = await node.put(key, value, metadata, options);
    if (reply.reason === 'too many siblings' || reply.reason === 'too large') continue;
    succeeded(key, reply);
    written += 1;
    result.written += 1;
  }
  if (written === missing.length) result.keys += 1;
  else result.refused.push({ index, missing: missing.length - written, reason: TOO_LARGE });
}

/** Returns the versions that are not stored. Equal siblings are matched one to one. */
function without(versions: Sibling[], stored: Sibling[]): Sibling[] {
  const unmatched = stored.map(fingerprint);
  return versions.filter((version) => {
    const index = unmatched.indexOf(fingerprint(version));
    if (index >= 0) unmatched.splice(index, 1);
    return index < 0;
  });
}

/** A request that may succeed if it is repeated. */
class Failed extends Error {}

function succeeded(key: Uint8Array, reply: Reply): Reply {
  if (reply.outcome !== 'failed') return reply;
  throw new Failed(errorOf(key, reply.error ?? 'the request failed'));
}

function errorOf(key: Uint8Array, reason: string): string {
  return `cannot import ${JSON.stringify(encodeBytes('key', key))}: ${reason}`;
}
