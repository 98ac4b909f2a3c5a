/** Sends the records of an export to a ring, in batches that the node and its proxies accept. */

import { BATCH } from '../../http/record.ts';
import { type ImportCounts, type ImportResult, TOO_LARGE } from '../../http/routes/import.ts';
import { BodyRefused, ErrorResponse, type RingClient } from './client.ts';
import type { RecordLine } from './export-file.ts';

/** A record that is not stored whole. */
export interface Incomplete extends RecordLine {
  /** How many of its versions the ring lacks. */
  missing: number;
  reason: string;
}

export interface BatchResult extends ImportCounts {
  incomplete: Incomplete[];
}

interface Entry extends RecordLine {
  text: string;
  /** How many versions `text` lacks, so that it fits in a request. */
  omitted: number;
}

/** Yields the result of each batch. Halves the size of batches whenever a proxy refuses one. */
export async function* upload(
  client: RingClient,
  records: AsyncIterable<RecordLine>,
): AsyncGenerator<BatchResult> {
  const limit = { bytes: BATCH.bytesMax };
  async function* send(lines: AsyncIterable<RecordLine> | Entry[]): AsyncGenerator<BatchResult> {
    for await (const batch of batches(lines, limit)) {
      const body = batch.map(({ text }) => text).join('\n');
      try {
        yield resultOf(batch, await client.request<ImportCounts>('POST', '/import', body));
      } catch (error) {
        if (error instanceof BodyRefused && batch.length > 1) {
          limit.bytes = Buffer.byteLength(body) / 2;
          yield* send(batch);
          continue;
        }
        if (!(error instanceof ErrorResponse && 'refused' in error.body)) throw error;
        const isFinished = error.httpStatus === 409;
        yield resultOf(batch, error.body as ImportResult, isFinished);
        if (!isFinished) throw error;
      }
    }
  }
  yield* send(records);
}

function resultOf(
  batch: Entry[],
  { keys, written, unchanged, refused = [] }: ImportCounts & Partial<ImportResult>,
  isFinished = true,
): BatchResult {
  const incomplete = batch.flatMap(({ line, record, omitted }, index) => {
    const { missing = 0, reason = TOO_LARGE } = refused.find((one) => one.index === index) ?? {};
    const isKnown = missing > 0 || (omitted > 0 && isFinished);
    return isKnown ? { line, record, missing: missing + omitted, reason } : [];
  });
  // The node takes a shortened record for a whole one.
  const shortened = incomplete.length - refused.length;
  return { keys: keys - shortened, written, unchanged, incomplete };
}

/** Leaves out versions of a record that exceeds a request, which no key could store anyway. */
function entryOf({ line, record }: RecordLine): Entry {
  for (let count = record.versions.length; ; count >>= 1) {
    const text = JSON.stringify({ ...record, versions: record.versions.slice(0, count) });
    if (count === 1 || Buffer.byteLength(text) < BATCH.bytesMax) {
      return { line, record, text, omitted: record.versions.length - count };
    }
  }
}

/** Groups the records. One beyond the limit forms a batch of its own. */
async function* batches(
  lines: AsyncIterable<RecordLine> | RecordLine[],
  limit: { bytes: number },
): AsyncGenerator<Entry[]> {
  const batch: Entry[] = [];
  let bytes = 0;
  for await (const line of lines) {
    const entry = entryOf(line);
    const size = Buffer.byteLength(entry.text) + 1;
    if (batch.length === BATCH.recordsMax || (batch.length > 0 && bytes + size > limit.bytes)) {
      yield batch.splice(0);
      bytes = 0;
    }
    batch.push(entry);
    bytes += size;
  }
  if (batch.length > 0) yield batch;
}
