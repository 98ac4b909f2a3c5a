/**
 * Sequences of documented addresses, attributes and properties show what they showed in a release.
 *
 * Never write the expected values yourself. Add the sequence with an empty list to
 * tests/fixtures/released/browser/sequences.json, under the release that introduced the behaviour.
 * sequence-steps.ts defines the steps. Then serve that release's build, and record it:
 *
 *   RECORD_RELEASE=68ead2fd E2E_URL=http://127.0.0.1:4173/ \
 *     npm test -- tests/e2e/released/released-sequences.spec.ts --workers 1
 */

import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { animations } from '../support/page';
import { perform, recordEvents, shownOn } from './sequence-steps';

/** For each release and sequence, what was shown after every step. */
type Table = Record<string, Record<string, string[]>>;

const FILE = new URL('../../fixtures/released/browser/sequences.json', import.meta.url);
const readTable = (): Table => JSON.parse(readFileSync(FILE, 'utf8'));

/** The release that `E2E_URL` serves, if its rows are to be recorded. */
const recorded = process.env.RECORD_RELEASE;
/** A recording has no expected value to wait for. */
const RECORDING_PAUSE_MS = 1500;

/** Alone, this layout now opens the whiteboard in place of the six nodes with many tokens. */
const ONLY_EXPLORE = /(\?|element )layout=explore( |$)/;

function expectedToday(steps: string[], shown = ''): string {
  const isWhiteboard = steps.some((step) => ONLY_EXPLORE.test(step));
  return isWhiteboard ? shown.replace('A cart in six places', 'The whiteboard') : shown;
}

test.use({ viewport: { width: 1600, height: 700 } });

for (const [release, rows] of Object.entries(readTable())) {
  if (recorded && recorded !== release) continue;
  for (const [sequence, expected] of Object.entries(rows)) {
    test(`as in ${release}: ${sequence}`, async ({ page, baseURL }) => {
      await animations(page, 'hold');
      await page.addInitScript(recordEvents);
      const seen: string[] = [];
      const steps = sequence.split(' > ');
      for (const [i, step] of steps.entries()) {
        await perform(page, new URL(baseURL ?? ''), step);
        const shown = expect.poll(() => shownOn(page), { message: `after "${step}"` });
        if (recorded) {
          await page.waitForTimeout(RECORDING_PAUSE_MS);
          await shown.not.toBeNull();
          seen.push(`${await shownOn(page)}`);
        } else await shown.toBe(expectedToday(steps.slice(0, i + 1), expected[i]));
      }
      if (!recorded) return;
      const table = readTable();
      table[release] = { ...table[release], [sequence]: seen };
      writeFileSync(FILE, `${JSON.stringify(table, null, 2)}\n`);
    });
  }
}

// Both releases confuse these frames, so no recording can supply the expected values.
test('frames with the same address keep their own runs', async ({ page, baseURL }) => {
  test.skip(recorded !== undefined);
  await page.addInitScript(recordEvents);
  const fresh = 'The first minute, ring, learn';
  const changed = `${fresh}, changed + ${fresh}`;
  for (const [step, expected] of [
    ['frames ./ ./', `${fresh} + ${fresh}`],
    ['change', changed],
    ['reload', changed],
    ['frames ./', fresh],
    ['back', changed],
  ] as const) {
    await perform(page, new URL(baseURL ?? ''), step);
    await expect.poll(() => shownOn(page), { message: `after "${step}"` }).toBe(expected);
  }
});
