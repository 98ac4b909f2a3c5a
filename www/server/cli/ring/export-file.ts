/**
 * The export format: a header, one record per line, and a trailer with the number of records. A
 * file without a header, such as one that a script wrote, needs no trailer.
 */

import { FileDecoder } from '../../../shared/file-text.ts';
import { parseLine } from '../../http/json-line.ts';
import { decodeRecord, type KeyRecord } from '../../http/record.ts';
import type { ExportPage } from '../../http/routes/export.ts';
import { BadFlag } from '../flags.ts';
import { whereUnixToolsRun } from '../shell.mjs';
import { decompress } from './decompress.ts';

export const HEADER = { format: 'dynamo-playground-export', version: 1 };
export const trailer = (keys: number) => ({ end: true, keys });

/** Room for a full record from each of 16 replicas and from a hint for each, all escaped. */
const LINE_CHARS_MAX = 128 << 20;

/** A valid record as the file has it, and the number of its line. */
export interface RecordLine {
  line: number;
  record: { key?: string; key_base64?: string; versions: unknown[] };
}

/** The fields that tell a header and a trailer from a record. */
type Fields = { format?: unknown; version?: unknown; end?: unknown; keys?: unknown };

/** Returns a record's key as messages show it. */
export function keyText({ key, key_base64 }: RecordLine['record']): string {
  return key === undefined ? `${key_base64} (base64)` : JSON.stringify(key);
}

/** Returns a line of ASCII, which no shell, editor or mail program re-encodes. */
export function asciiLine(json: unknown): string {
  const escaped = (unit: string) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return `${JSON.stringify(json).replace(/[\x7f-\uffff]/g, escaped)}\n`;
}

/** Yields the text of an export, a page at a time. */
export async function* exportText(pages: AsyncIterable<ExportPage>): AsyncGenerator<string> {
  let keys = 0;
  yield asciiLine(HEADER);
  for await (const { records } of pages) {
    yield records.map(asciiLine).join('');
    keys += records.length;
  }
  yield asciiLine(trailer(keys));
}

/** Yields each record. Throws at an invalid line, or if the file is cut short. */
export async function* readRecords(
  name: string,
  chunks: AsyncIterable<Uint8Array>,
): AsyncGenerator<RecordLine & { decoded: KeyRecord }> {
  let [number, keys, isOpen, isEmpty] = [1, 0, false, true];
  let isUtf16 = false;
  const texts = decode(decompress(name, chunks), (decoder) => {
    isUtf16 = decoder.isUtf16;
  });
  try {
    for await (const line of lines(texts)) {
      if (isUtf16 && isOpen) checkAscii(line);
      const json = line.trim() ? (parseLine(line) as Fields | null) : undefined;
      if (json?.format === HEADER.format) {
        if (isOpen) break;
        if (json.version !== HEADER.version) throw versionError(json.version);
        [keys, isOpen] = [0, true];
      } else if (json?.end === true) {
        if (json.keys !== keys) throw countError(json.keys, keys);
        isOpen = false;
      } else if (json !== undefined) {
        const decoded = decodeRecord(json);
        keys += 1;
        yield { line: number, record: json as RecordLine['record'], decoded };
      }
      isEmpty &&= json === undefined;
      number += 1;
    }
  } catch (error) {
    if (error instanceof BadFlag) throw error;
    const hint = error instanceof SyntaxError ? 'the JSON is invalid or incomplete: ' : '';
    throw new BadFlag(`${name}, line ${number}: ${hint}${(error as Error).message}`);
  }
  if (isEmpty) throw new BadFlag(`${name} is empty`);
  if (isOpen) throw new BadFlag(`${name} is an incomplete export: its last line is missing`);
}

function versionError(version: unknown): Error {
  if (Number.isInteger(version) && Number(version) > HEADER.version) {
    return new Error('this export needs a newer release');
  }
  const found = JSON.stringify(version)?.slice(0, 40) ?? 'missing';
  return new Error(`the header's "version" must be the number ${HEADER.version}, but is ${found}`);
}

function countError(expected: unknown, found: number): Error {
  return new Error(
    `expected ${expected} keys, but found ${found}. If you filtered or edited the export on ` +
      'purpose, delete its header and trailer (the lines with "format" and "end", normally the ' +
      'first and last line), and import it again',
  );
}

/**
 * An early release exported UTF-8. The `>` of Windows PowerShell decodes that with the console's code
 * page, which the file does not name, and saves the result as UTF-16.
 */
function checkAscii(line: string): void {
  const [found] = /[\x80-\u{10ffff}]{1,12}/u.exec(line) ?? [];
  if (!found) return;
  throw new Error(
    `a redirect in Windows PowerShell may have garbled this export. If ${JSON.stringify(found)} ` +
      'is correct, save the file as UTF-8. Otherwise export again, or repair it with ' +
      `"iconv -f UTF-16 -t CP437"${whereUnixToolsRun}, giving that console's code page`,
  );
}

async function* decode(
  chunks: AsyncIterable<Uint8Array>,
  onStart: (decoder: FileDecoder) => void,
): AsyncGenerator<string> {
  let decoder: FileDecoder | undefined;
  for await (const chunk of chunks) {
    if (!decoder) {
      decoder = new FileDecoder(chunk);
      onStart(decoder);
    }
    yield decoder.decode(chunk, { stream: true });
  }
  yield decoder?.decode(new Uint8Array()) ?? '';
}

/** Splits text into lines. Unlike `node:readline`, it limits their length. */
async function* lines(texts: AsyncIterable<string>): AsyncGenerator<string> {
  let [rest, endedWithReturn] = ['', false];
  for await (const text of texts) {
    // A carriage return at the end of a chunk may be the first half of a line break.
    const parts = (endedWithReturn ? text.replace(/^\n/, '') : text).split(/\r\n|\n|\r/);
    if (text) endedWithReturn = text.endsWith('\r');
    parts[0] = rest + parts[0];
    if (parts[0].length > LINE_CHARS_MAX) {
      throw new Error(`the line is longer than ${LINE_CHARS_MAX} characters`);
    }
    rest = parts.pop() ?? '';
    yield* parts;
  }
  yield rest;
}
