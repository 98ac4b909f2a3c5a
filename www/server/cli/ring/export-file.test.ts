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
