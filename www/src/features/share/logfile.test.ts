import { expect, test } from 'vitest';
import type { LogEvent } from '../../engine/types';
import { csvOf, rowsOf } from './logfile';

const event = (more: Partial<LogEvent>): LogEvent => ({
  id: 7,
  at_ms: 12.5,
  cause: null,
  kind: 'send',
  notable: true,
  text: 'A sends it to C',
  ...more,
});
const names = (node: number) => 'ABC'[node] ?? '?';

test('events have the names of their nodes and nothing that is not so', () => {
  const rows = rowsOf([event({ cause: 3, node: 0, peer: 2 }), event({})], names);
  expect(rows).toEqual([
    { id: 7, at_ms: 12.5, cause: 3, kind: 'send', node: 'A', peer: 'C', text: 'A sends it to C' },
    { id: 7, at_ms: 12.5, kind: 'send', text: 'A sends it to C' },
  ]);
});

test('a key stays a text in a spreadsheet, whatever is in it', () => {
  const keys = ['=1+1', 'a,b', 'say "hi"', 'two\nlines'];
  const csv = csvOf(
    rowsOf(
      keys.map((key) => event({ key, text: 't' })),
      names,
    ),
  );
  expect(csv.startsWith('\uFEFFid,at_ms,cause,kind,node,peer,op,key,text\r\n')).toBe(true);
  for (const written of ["'=1+1", '"a,b"', '"say ""hi"""', '"two\nlines"']) {
    expect(csv).toContain(`7,12.5,,send,,,,${written},t\r\n`);
  }
});
