/** `POST /rings/{ring}/import`: adds the versions that the ring does not have yet. */

import type { Reply } from '../../../shared/peer.ts';
import { badRequest, json, Refusal, readBody } from '../answer.ts';
import { asJson, failed, NODE_ERRORS, object, RING } from '../openapi.ts';
import { BATCH, decodeRecord, encodeBytes, fingerprint, type KeyRecord } from '../record.ts';
import type { Route } from '../route.ts';
import type { RequestOptions, RingNode, RingService } from '../service.ts';
import { textOf } from '../text.ts';

export interface ImportCounts {
  keys: number;
  /** Versions that were written. */
  written: number;
  /** Versions that the ring had already. */
  unchanged: number;
}

/** How many keys are imported at a time, and about how many bytes of values. */
const WAVE = { keysMax: 128, bytesMax: 512 << 10 };
const DEFAULTS: RequestOptions = { context: '', r: 0, w: 0, timeoutMs: 0 };
const COUNTS = object({ keys: 'integer', written: 'integer', unchanged: 'integer' });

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
      200: { description: 'All records are stored', content: asJson(COUNTS) },
      409: failed('A key cannot take the siblings. Other records may have been written'),
      413: failed(`More than ${BATCH.recordsMax} records or ${BATCH.bytesMax} bytes`),
      ...NODE_ERRORS,
    },
    async handle({ request }, service) {
      const body = readBody(request, BATCH.bytesMax, 'send fewer records at a time');
      const records = parse(await body.then(textOf).catch(badRequest));
      return json(await importRecords(await service.node(), records));
    },
  },
};

/** Writes the versions that the ring lacks. Throws a `Refusal` at the first failure. */
export async function importRecords(node: RingNode, records: KeyRecord[]): Promise<ImportCounts> {
  const { versioning, reachable_replicas: r, problem } = node.operator.status();
  if (problem) throw new Refusal(503, problem, {}, { definite: true });
  const counts: ImportCounts = { keys: records.length, written: 0, unchanged: 0 };
  for (const wave of waves(records)) {
    const imports = wave.map(async (record) => {
      const written = await importRecord(node, record, r, versioning === 'dotted');
      counts.written += written;
      counts.unchanged += record.versions.length - written;
    });
    // No write may still be running when the client retries.
    await Promise.allSettled(imports);
    await Promise.all(imports);
  }
  return counts;
}

function parse(text: string): KeyRecord[] {
  const records: KeyRecord[] = [];
  for (const [index, line] of text.split('\n').entries()) {
    if (!line.trim()) continue;
    if (records.length === BATCH.recordsMax) {
      throw new Refusal(413, `send at most ${BATCH.recordsMax} records at a time`);
    }
    try {
      records.push(decodeRecord(JSON.parse(line)));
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

/**
 * Writes the versions that are missing, and returns their number. Reads all `r` reachable
 * replicas, so that it also finds a write of an earlier attempt that timed out.
 */
async function importRecord(
  node: RingNode,
  { key, versions }: KeyRecord,
  r: number,
  keepsSiblings: boolean,
): Promise<number> {
  if (versions.every(({ deleted }) => deleted)) return 0;
  const read = succeeded(key, await node.get(key, { ...DEFAULTS, r }));
  const stored = read.versions ?? [];
  // Equal siblings are matched one to one.
  const unmatched = stored.map(fingerprint);
  const missing = versions.filter((version) => {
    const index = unmatched.indexOf(fingerprint(version));
    if (index >= 0) unmatched.splice(index, 1);
    return index < 0;
  });
  if (!keepsSiblings && missing.length > 0 && stored.length + missing.length > 1) {
    throw refusal(409, key, 'siblings can be imported only into a ring with dotted versioning');
  }
  // Supersede the tombstone of a deleted key, and nothing else.
  const options = { ...DEFAULTS, context: stored.length === 0 ? (read.context ?? '') : '' };
  for (const { value, metadata, deleted } of missing) {
    succeeded(
      key,
      await (deleted ? node.delete(key, options) : node.put(key, value, metadata, options)),
    );
  }
  return missing.length;
}

function succeeded(key: Uint8Array, reply: Reply): Reply {
  if (reply.outcome !== 'failed') return reply;
  const isPermanent = reply.reason === 'too many siblings' || reply.reason === 'too large';
  throw refusal(isPermanent ? 409 : 504, key, reply.error ?? 'the request failed');
}

function refusal(status: number, key: Uint8Array, reason: string): Refusal {
  const message = `cannot import ${JSON.stringify(encodeBytes('key', key))}: ${reason}`;
  return new Refusal(status, message, {}, { definite: false });
}
