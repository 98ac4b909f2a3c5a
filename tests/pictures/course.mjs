// The first minute, a lecture and a practice question.

import { savePng } from './save.mjs';

export const pictures = {
  preview: { query: '', record: firstMinute, height: 630 },
  lecture: { query: '?lesson=2&step=2', record: lecture, height: 675 },
  practice: { query: '?practice&question=replicas.7', record: practice, height: 510 },
};

const button = (page, name) => page.getByRole('button', { name, exact: true });

async function firstMinute(page) {
  for (const name of ['Add milk', 'Kill C', 'Add eggs', 'Kill B too', 'Add jam']) {
    await button(page, name).click();
  }
  await button(page, 'Restart both').waitFor();
  await savePng(page, 'preview', { folder: 'www/public' });
}

async function lecture(page) {
  await button(page, 'Present').click();
  const opened = page.waitForEvent('popup');
  await page.keyboard.press('s');
  const speaker = await opened;
  await speaker.setViewportSize({ width: 900, height: 660 });
  await speaker.getByRole('heading', { name: 'On the screen' }).waitFor();
  await page.bringToFront();
  await speaker.getByText('The answer to come').waitFor();
  await savePng(page, 'presenter');
  await savePng(speaker, 'speaker');
}

async function practice(page) {
  await button(page, 'Check').waitFor();
  await savePng(page, 'practice');
}
