/** The page as one file: from a disk, without a server. */

import { writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { expect, test } from '@playwright/test';
import { singlePage } from '../../../tools/lib/single.mjs';
import { ACTS } from '../support/acts';
import { showView } from '../support/page';
import { LESSONS, Reader } from '../support/reader';

test('lesson 1 is played to its end from a file, and nothing else is asked for', async ({
  page,
}, info) => {
  const file = info.outputPath('dynamo-playground.html');
  writeFileSync(file, await singlePage());
  const asked: string[] = [];
  page.on('request', (request) => {
    if (!/^(blob|data):/.test(request.url())) asked.push(request.url().replace(/#.*/, ''));
  });
  const [lesson] = LESSONS;
  const act = ACTS['01'];
  if (!lesson || !act) throw new Error('there is no lesson 1');
  const address = pathToFileURL(file).href;
  const reader = await Reader.open(page, lesson.title, address);
  await reader.take(lesson, act);
  await expect(reader.ring.button('Next lesson')).toBeVisible();
  await reader.ring.button('Whiteboard').click();
  await showView(page, 'Versions');
  await expect(page.locator('.lineage')).toBeVisible();
  expect(asked.filter((one) => one !== address)).toEqual([]);
});
