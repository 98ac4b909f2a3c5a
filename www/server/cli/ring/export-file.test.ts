import { Readable } from 'node:stream';
import { expect, test } from 'vitest';
import { asciiLine, HEADER, readRecords, trailer } from './export-file.ts';

function read(version: unknown) {
  const text = asciiLine({ ...HEADER, version }) + asciiLine(trailer(0));
  return readRecords('keys.jsonl', Readable.from([Buffer.from(text)])).next();
}

test('an export of a later version needs a newer release', async () => {
  expect(await read(1)).toMatchObject({ done: true });
  await expect(read(2)).rejects.toThrow('keys.jsonl, line 1: this export needs a newer release');
});

test.for(['1', '2', 0, -1, 1.5, null, undefined])('the version %j is invalid', (version) =>
  expect(read(version)).rejects.toThrow(`line 1: the header's "version" must be the number 1`),
);

/** Reads a text as PowerShell's `>` saves it. */
async function keysOfRedirected(text: string) {
  const bytes = Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`, 'utf16le');
  const keys = [];
  for await (const { record } of readRecords('keys.jsonl', Readable.from([bytes]))) {
    keys.push(record.key);
  }
  return keys;
}

const record = (key: string) => ({ key, versions: [{ value: '1' }] });
const exported = (line: string) => asciiLine(HEADER) + line + asciiLine(trailer(1));

test('an export, or a script’s records, can be redirected in PowerShell', async () => {
  expect(await keysOfRedirected(exported(asciiLine(record('Zoë'))))).toEqual(['Zoë']);
  expect(await keysOfRedirected(JSON.stringify(record('Zoë')))).toEqual(['Zoë']);
});

test.for([
  [437, 'Zo├½'],
  [866, 'Zo├л'],
  [1252, 'ZoÃ«'],
] as const)('an old export that code page %i has garbled is refused', ([, key]) =>
  expect(keysOfRedirected(exported(`${JSON.stringify(record(key))}\n`))).rejects.toThrow(
    `line 2: a redirect in Windows PowerShell may have garbled this export. If "${key.slice(2)}"`,
  ),
);

test('an old export in UTF-8 may have characters beyond ASCII', async () => {
  const bytes = Buffer.from(exported(`${JSON.stringify(record('Zoë'))}\n`));
  const { value } = await readRecords('keys.jsonl', Readable.from([bytes])).next();
  expect(value.record.key).toBe('Zoë');
});
