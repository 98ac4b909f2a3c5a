import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { problemOf } from '../problem.ts';
import { parsePaste } from './parse.ts';
import type { Sheet } from './sheet.ts';
import { drawnRing, printedRing, ringIn } from './test-support.ts';

/** Returns every reading that some answers lead to. */
function readings(text: string, answers = {}): Sheet[] {
  const { result, question } = parsePaste(text, { answers });
  if (result) return [result];
  return question.offers.flatMap(({ id }) => readings(text, { ...answers, [question.id]: id }));
}

test('a random ring, printed in any notation and layout, is read back', {
  timeout: 0,
}, async () => {
  let [runs, direct] = [0, 0];
  await fc.assert(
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
}, async () => {
  const numRuns = process.env.ALL_SEEDS ? 2000 : 400;
  const counts = { same: 0, asked: 0 };
  await fc.assert(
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
    { seed: 2, numRuns },
  );
  // The mutation tests end a property early.
  const { same, asked } = counts;
  if (same + asked === numRuns) expect(Math.min(same, asked)).toBeGreaterThan(numRuns / 20);
});
