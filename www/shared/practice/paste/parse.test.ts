import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parsePaste } from './parse.ts';
import { pinsIn } from './pins.ts';
import type { Sheet } from './sheet.ts';

const show = ({ entries, settings, notes }: Sheet): string =>
  [
    ...entries.map(
      ({ role, name, positions }) =>
        `${role === 'node' ? '' : `${role}:`}${name}=${positions.join('&')}`,
    ),
    ...Object.entries(settings).map(([name, value]) => `[${name} ${value}]`),
    ...notes.map((note) => `(${note})`),
  ].join(' ') || 'nothing';

test.each([
  'n1: −6\r\nn2: –5; 7\r\n',
  '\ufeffn1=-6, n2=-5, n2=7',
  'n1 is at −6, n2 at −5 and 7.',
  'n1 -6 n2 -5 7',
  'The nodes’ tokens are: n1 = -6, n2 = -5 and 7.',
  'On a “small” ring, n1 is at -6, n2 at -5 and 7.',
  'Ignore "virtual" nodes. n1 is at -6, n2 at -5 and 7.',
  'We use “consistent” hashing. n1 is at -6, n2 at -5 and 7.',
  'n1 is at -6, n2 at -5 and 7. The load is “uneven”.',
  '- n1 → -6\n- n2 -> -5, 7',
  '1. Node n1: -6\n2. Node n2: -5, 7',
  'node,token 1,token 2\nn1,-6,\nn2,"-5",7',
  '"Node";"Tokens"\n"n1";"-6"\n"n2";"-5, 7"',
  'n1\tn2\n-6\t-5\n\t7',
  '| Node | n1 | n2 |\n|---|---|---|\n| Tokens | -6 | -5, 7 |',
  'Token\tOwner\n-6\tn1\n-5\tn2\n7\tn2',
  'ｎ１：－６　ｎ２：－５、 ７',
  '   n1 n2       n2\n-7 -6 -5 -4 0  7  8',
])('reads %j', (text) => {
  expect(dialogue(text)).toEqual(['n1=−6 n2=−5&7']);
});

test.each([
  ['[A:2, B:1] and [A:3, C:4]', true],
  ['Are these vector clocks concurrent? [A:2, B:1] and [C:3, D:4]', true],
  ['D3 ([Sx, 2], [Sy, 1]) and D4 ([Sx, 2], [Sz, 1])', true],
  ['{"a": 1} or {"a": 2, "b": 3}', true],
  ['[A:2, B:1]', false],
  ['(A, 10), (B, 30), (A, 50)', false],
  ['Tokens: [A:10, B:30] and [A:50, B:70]', false],
])('%j is taken for vector clocks: %s', (text, areClocks) => {
  expect(dialogue(text)[0]?.includes('solves only rings')).toBe(areClocks);
});

/** Returns the reading of a text, or its question with the marked parts and each answer's result. */
function dialogue(text: string, answers = {}): string[] {
  const { result, question } = parsePaste(text, { answers });
  if (result) return [show(result)];
  const marks = question.marks.map(({ start, end }) => `‹${text.slice(start, end)}›`);
  const offers = question.offers.flatMap(({ id, label }) => {
    const [first, ...rest] = dialogue(text, { ...answers, [question.id]: id });
    return [`${label} → ${first}`, ...rest];
  });
  return [[question.text, ...marks].join(' '), ...offers.map((line) => `  ${line}`)];
}

const HANDOUTS = readFileSync(new URL('handouts.txt', import.meta.url), 'utf8')
  .trimEnd()
  .split(/\r?\n(?=")/)
  .slice(1)
  .map((block) => block.split(/\r?\n {2}/))
  .map(([text = '', ...expected]) => [JSON.parse(text) as string, expected] as const);

test.each(HANDOUTS)('reads or asks about %j', (text, expected) => {
  expect(dialogue(text)).toEqual(expected);
});

test('a field of keys or joins takes positions without names', () => {
  const read = (text: string, options: object) => show(parsePaste(text, options).result as Sheet);
  expect(read('5, k2=7', { role: 'key' })).toBe('key:=5 key:k2=7');
  expect(read('ff', { role: 'key', isHexRing: true })).toBe('key:=ff');
  expect(read('E: 50, 60', { role: 'join' })).toBe('join:E=50&60');
  expect(parsePaste('10,50', { role: 'key' }).question?.offers).toHaveLength(2);
});

test('a text with many ambiguities is asked about one at a time, with all options', () => {
  const text = `A: 10, B: 20. ${'It is at 30. '.repeat(12)}`;
  const { question } = parsePaste(text);
  expect(question?.offers.map(({ id }) => id)).toEqual(['key', 'token', 'node', 'ignore']);
});

test('a text that is too long is refused', () => {
  expect(parsePaste('A: 1 '.repeat(5000)).question?.text).toContain('longer than 20,000');
});

const markedIn = (text: string, answers = {}) =>
  parsePaste(text, { answers })
    .result?.marks.toSorted((a, b) => a.start - b.start)
    .map(({ start, end, as }) => `${as} ${text.slice(start, end)}`);

test('the marks say what each part of the original text became', () => {
  const text =
    'Walk back on a 0–127 ring, with 2x replication: Ａ=15, Ｂ=45. Key 110. C joins at ５.';
  expect(markedIn(text)).toEqual([
    ...['size 0–127', 'n 2x replication', 'node Ａ', 'node 15', 'node Ｂ', 'node 45'],
    ...['key 110', 'join C', 'join ５'],
  ]);
  expect(parsePaste(text).result?.notes).toEqual([
    'The answer does not take “Walk back” into account.',
  ]);
});

test('pinned numbers replace the nodes and the size that the text seems to give', () => {
  const text = 'A ring of size 9. t=1: proxies at 15, 45 and 75 of 128. Key 110.';
  const { nodes, size } = pinsIn(text);
  const shown = (spans: typeof nodes) => spans.map(({ start, end }) => text.slice(start, end));
  expect([shown(nodes), shown(size)]).toEqual([['15, 45 and 75'], ['1', '128', '110']]);
  expect(dialogue(text, { nodes: `${nodes[0]?.start}`, size: `${size[1]?.start}` })).toEqual([
    'N15=15 N45=45 N75=75 key:=110 [low 0] [high 127] (Not read: “1”.)',
  ]);
});
