// The first minute, a lecture and a practice question.

import { label, savePng } from './save.mjs';

export async function record(browser, url) {
  for (const [address, height, draw] of [
    ['', 630, firstMinute],
    ['?lesson=2', 675, lecture],
    ['?practice&question=replicas.7', 470, practice],
  ]) {
    const page = await browser.newPage({ colorScheme: 'dark', viewport: { width: 1200, height } });
    await page.goto(url + address);
    await draw(page);
    await page.close();
  }
}

const button = (page, name) => page.getByRole('button', { name, exact: true });

async function firstMinute(page) {
  for (const name of ['Add milk', 'Kill C', 'Add eggs']) await button(page, name).click();
  await button(page, 'Kill B too').waitFor();
  await savePng(page, 'preview', { folder: 'www/public' });
  await label(page, '.key .dia', 'The key’s hash', [-200, 10]);
  await label(page, '.label.stored.tint-1', 'A current replica', [170, 0]);
  await label(page, '.label.is-stale', 'A stale replica', [180, 0]);
  await label(page, '.label.is-hint', 'A hinted replica,\non a fallback node', [-190, 0]);
  await label(page, '.slot.tint-1', 'Acknowledgements\nthat count toward W', [300, 0]);
  await savePng(page, 'ring');
}

async function lecture(page) {
  await button(page, 'Present').click();
  const opened = page.waitForEvent('popup');
  await page.keyboard.press('s');
  const speaker = await opened;
  await speaker.setViewportSize({ width: 900, height: 620 });
  await speaker.getByRole('heading', { name: 'On the screen' }).waitFor();
  await page.bringToFront();
  // The first press ends the step's animation, and the second leads to a question.
  await page.keyboard.press('PageDown');
  await button(page, 'To the end').waitFor({ state: 'hidden' });
  await page.keyboard.press('PageDown');
  await speaker.getByText('The answer to come').waitFor();
  await savePng(page, 'presenter');
  await savePng(speaker, 'speaker');
}

async function practice(page) {
  await button(page, 'Check').waitFor();
  await savePng(page, 'practice');
}
