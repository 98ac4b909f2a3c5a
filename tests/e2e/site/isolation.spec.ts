/** The shared context of `support/light.ts` carries nothing from one test to the next. */

import { expect } from '@playwright/test';
import { test } from '../support/light';
import { Playground } from '../support/page';

test.describe.configure({ mode: 'serial' });

for (const turn of ['first', 'second']) {
  test(`the ${turn} test in a shared context begins as a new visitor`, async ({
    page,
    context,
  }) => {
    await page.goto('/manual/');
    const traces = await page.evaluate(async () => ({
      stored: [...Object.keys(localStorage), ...Object.keys(sessionStorage)],
      entries: history.length,
      name: window.name,
      mayLocate: (await navigator.permissions.query({ name: 'geolocation' })).state === 'granted',
    }));
    expect(traces).toEqual({ stored: [], entries: 2, name: '', mayLocate: false });

    await context.grantPermissions(['geolocation']);
    const ring = await Playground.open(page);
    await ring.act('C', 'Kill C');
    await page.evaluate("name = sessionStorage.left = 'over'");
  });
}
