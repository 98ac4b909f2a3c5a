/** Every example and every lesson is legible on the whiteboard, and an example at each step in the course. */

import { expect, test } from '@playwright/test';
import type { Step } from '../../../www/src/state/content/format';
import { screensOf } from '../../../www/src/state/content/screens';
import { expectLegible, LAPTOP, PHONE } from '../support/drawing';
import { animations } from '../support/page';
import { outOfReach } from '../support/reach';
import { LESSONS } from '../support/reader';
import { SCENARIOS } from '../support/scenarios';
import { type Size, sweep, type Tools } from '../support/sweep';

/** Scenarios share a page, which saves loading it, and two workers share the batches. */
const BATCH = 9;

test.use({ viewport: { width: LAPTOP.width, height: PHONE.height } });

interface Batch {
  scenarios: { id: string; title: string; guide: Step[] }[];
  sizes: Size[];
}

async function walk({ find, press, checkDrawing }: Tools, { scenarios, sizes }: Batch) {
  const element = document.querySelector('dynamo-playground');
  const show = (layout: 'learn' | 'explore') => {
    element?.setAttribute('layout', layout);
    return find(layout === 'learn' ? '.app.learn' : '.views summary');
  };
  for (const { id, title, guide } of scenarios) {
    element?.setAttribute('scenario', id);
    await find('.lesson .title', title);
    for (const [i, step] of guide.entries()) {
      await find('.lesson', `Step ${i + 1} of`);
      if (step.ask) await press('Not sure');
      if (step.at_ms ?? step.until) await find('.lesson button', 'Replay');
      const onward = await find('.lesson .go[aria-disabled=false]', /^(Next|All lessons)$/);
      await checkDrawing(`${id}-${i + 1}`, sizes);
      if (i === 0) {
        await show('explore');
        await checkDrawing(`${id}-explore`, sizes);
        await show('learn');
      }
      if (i + 1 < guide.length) await press(onward.innerText, '.lesson .go');
    }
    await show('explore');
    for (const [view, drawn] of [
      ['Sequence', '.seq, .view .first'],
      ['Versions', '.lineage'],
    ] as const) {
      await press('View:', '.views summary');
      await press(RegExp(`^${view} `), '.view-list button');
      await find(drawn);
      await checkDrawing(`${id}-${view}`, sizes);
    }
    await press('View:', '.views summary');
    await press(/^Ring /, '.view-list button');
    await show('learn');
  }
}

for (let first = 0; first < SCENARIOS.length; first += BATCH) {
  const scenarios = SCENARIOS.slice(first, first + BATCH).map(({ id, scenario }) => {
    return { id, title: scenario.title, guide: scenario.guide };
  });

  test(`these scenarios are legible: ${scenarios.map(({ id }) => id).join(', ')}`, async ({
    page,
  }) => {
    await animations(page, 'skip');
    await page.goto('/');
    await sweep(page, { scenarios, sizes: [PHONE, LAPTOP] }, walk);
  });
}

for (const [index, { guide }] of LESSONS.entries()) {
  const number = index + 1;
  test(`lesson ${number} is legible on the whiteboard, and hides the table in a question`, async ({
    page,
  }) => {
    const step = guide.findIndex(({ ask }) => ask);
    const screen = screensOf(guide[step] as Step).indexOf(0) + 1;
    await page.setViewportSize(LAPTOP);
    await animations(page, 'skip');
    await page.goto(`/?lesson=${number}&step=${step + 1}&screen=${screen}&layout=explore`);
    await expect(page.locator('.app.whiteboard')).toHaveAttribute('aria-busy', 'false');
    const unsure = page.getByRole('button', { name: 'Not sure' });
    const next = page.locator('.lesson .go');
    await expect(unsure).toBeVisible();
    const table = page.getByRole('table', { name: 'Who stores what' });
    await expect(table).toBeHidden();
    await unsure.click();
    // Lessons 4 and 12 ask about their charts. Lessons 9 and 10 are about membership, and name no key.
    await expect(table).toBeVisible({ visible: ![4, 9, 10, 12].includes(number) });
    await expect(next).toHaveAttribute('aria-disabled', 'false');
    for (const size of [LAPTOP, PHONE]) {
      await page.setViewportSize(size);
      await expectLegible(page, `lesson-${number}-whiteboard`);
      // On the ring, many keys and messages overlap, and the arrow keys reach them.
      const unreachable = (await outOfReach(page)).filter((one) => !/^(Key|Node) /.test(one));
      expect.soft(unreachable).toEqual([]);
    }
  });
}
