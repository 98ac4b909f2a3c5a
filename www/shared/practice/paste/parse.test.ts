import { readFileSync } from 'node:fs';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { problemOf } from '../problem.ts';
import { parsePaste } from './parse.ts';
import type { Sheet } from './sheet.ts';
import { drawnRing, printedRing, ringIn } from './test-support.ts';

const show = ({ entries, settings, notes }: Sheet): string =>
  [
    ...entries.map(
      ({ role, name, positions }) =>
        `${role === 'node' ? '' : `${role}:`}${name}=${positions.join('&')}`,
    ),
    ...Object.entries(settings).map(([name, value]) => `[${name} ${value}]`),
    ...notes.map((note) => `(${note})`),
  ].join(' ') || 'nothing';

/** Returns every reading that some answers lead to. */
function readings(text: string, answers = {}): Sheet[] {
  const { result, question } = parsePaste(text, { answers });
  if (result) return [result];
  return question.offers.flatMap(({ id }) => readings(text, { ...answers, [question.id]: id }));
}

test('a random ring, printed in any notation and layout, is read back', { timeout: 0 }, () => {
  let [runs, direct] = [0, 0];
  fc.assert(
    fc.property(printedRing, (printed) => {
      const { result } = parsePaste(printed.text);
      const all = result ? [result] : readings(printed.text);
      expect(
        all.map((sheet) => ringIn(sheet, printed)),
        printed.text,
      ).toContainEqual(drawnRing(printed));
      runs += 1;
      direct += result ? 1 : 0;
    }),
    { seed: 1, numRuns: 1000 },
  );
  expect(direct / runs).toBeGreaterThan(0.9);
});

/** Returns what is read, unless the page asks a question or refuses it. */
function opened(text: string): Sheet | undefined {
  const { result } = parsePaste(text);
  try {
    return result && problemOf(result.entries, result.settings) && result;
  } catch {
    return undefined;
  }
}

const STRAYS = [...'#$%&*?!~^/\\"\'`()[]{}<>+§€×°·…\u00a7\u2603\u{1f600}\u200b\ufffd'];

test('a stray character gives the same ring or a question, never another ring', {
  timeout: 0,
}, () => {
  const counts = { same: 0, asked: 0 };
  fc.assert(
    fc.property(printedRing, fc.nat(), fc.constantFrom(...STRAYS), (printed, place, stray) => {
      const at = place % (printed.text.length + 1);
      const [before, after] = [printed.text.slice(0, at), printed.text.slice(at)];
      // These spell another number, another list or another name, so they are not stray.
      const isBetweenDigits = /[\da-f°%]$/i.test(before) && /^[\d.a-f-]/i.test(after);
      fc.pre(!(isBetweenDigits && '^/&+*×·'.includes(stray)));
      fc.pre(!(stray === '#' && /\w$/.test(before) && /^\w/.test(after)));
      const result = opened(before + stray + after);
      if (result)
        expect(ringIn(result, printed), before + stray + after).toEqual(drawnRing(printed));
      counts[result ? 'same' : 'asked'] += 1;
    }),
    { seed: 2, numRuns: 2000 },
  );
  // The mutation tests end a property early.
  const { same, asked } = counts;
  if (same + asked === 2000) expect(Math.min(same, asked)).toBeGreaterThan(100);
});

test.each([
  'n1: −6\r\nn2: –5; 7\r\n',
  '\ufeffn1=-6, n2=-5, n2=7',
  'n1 is at −6, n2 at −5 and 7.',
  'n1 -6 n2 -5 7',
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
  expect(readings(text).map(show)).toEqual(['n1=−6 n2=−5&7']);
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
  const text = `A: 10, B: 20. ${'Then 30. '.repeat(12)}`;
  const { question } = parsePaste(text);
  expect(question?.offers.map(({ id }) => id)).toEqual(['key', 'token', 'node', 'ignore']);
});

test('a text that is too long is refused', () => {
  expect(parsePaste('A: 1 '.repeat(5000)).question?.text).toContain('longer than 20,000');
});
