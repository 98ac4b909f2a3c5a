import { expect, test, vi } from 'vitest';
import { presenterMessage } from '../../../shared/room-schemas';
import type { Slide, ToAll } from '../../../shared/room-texts';
import { plain, withAsk } from '../../state/content/format';
import { LESSONS } from '../../state/content/lessons';
import type { Stories } from '../../state/shop/stories';
import { openApp } from '../../state/test-engine';
import { Follower } from './follower';
import { Mirror } from './mirror';
import { slideOf } from './slide';

/** Returns what the room passes on. */
const relayed = (field: string, value: unknown) =>
  presenterMessage(JSON.stringify({ [field]: value }))[1];
const until = (check: () => void) => vi.waitFor(check, { timeout: 30_000, interval: 5 });

async function openClass() {
  const [presenter, phone] = [await openApp(), await openApp()];
  const follower = new Follower(phone, () => {});
  const mirror = new Mirror(presenter, (field, value) => {
    if (field === 'run') void follower.run(value as ToAll['run']);
    if (field === 'slide') follower.show(relayed(field, value) as Slide);
  });
  mirror.stop();
  follower.begin();
  const show = (view: string, state?: object) => {
    presenter.ui.asked[view] = state;
    presenter.ui.showView(view);
    return mirror.look();
  };
  return { presenter, ui: phone.ui, follower, show };
}

test('a phone follows a figure, keeps its own changes, and returns to the latest', async () => {
  const { ui, follower, show } = await openClass();
  for (const setup of [1, 2]) {
    await show('overlap', { setup });
    await until(() => expect([ui.view, ui.asked.overlap]).toEqual(['overlap', { setup }]));
    expect(follower.isTouched).toBe(false);
  }
  ui.asked.overlap = { setup: 'own' };
  expect(follower.isTouched).toBe(true);
  follower.leave();
  await show('overlap', { setup: 3 });
  expect(follower.isBehind).toBe(false);
  await show('clocks', { setup: 4 });
  expect([ui.view, ui.asked.overlap, follower.isBehind]).toEqual([
    'overlap',
    { setup: 'own' },
    true,
  ]);
  follower.comeBack();
  expect([ui.view, ui.asked.clocks, follower.isTouched]).toEqual(['clocks', { setup: 4 }, false]);
  follower.stop();
});

test('a phone shows a story’s key and arrows, until it takes over the run', async () => {
  const { presenter, ui, follower, show } = await openClass();
  const spotlight = { op: -1, edges: [{ from: 0, to: 1, look: 'hinted' }] };
  Object.assign(presenter.ui, { spotlight, stories: { text: 'A writes.' } as Stories });
  presenter.ui.select({ tab: 'key', key: 'other' });
  await show('');
  await until(() => expect(follower.slide?.story?.text).toBe('A writes.'));
  expect([ui.spotlight, ui.selection.key]).toEqual([spotlight, 'other']);
  follower.leave();
  expect([ui.spotlight, follower.slide]).toEqual([null, null]);
});

test('a slide only names a tool, and what is too large for the room', async () => {
  const app = await openApp();
  app.ui.showView('compare');
  expect(slideOf(app)).toMatchObject({ view: '', unshared: 'a comparison of designs' });
  app.ui.adjust({ page: { kind: 'course' } });
  expect(slideOf(app).unshared).toBe('the list of lessons');
  app.ui.select({ key: 'k'.repeat(40_000) });
  expect(relayed('slide', slideOf(app))).toMatchObject({
    unshared: 'more than fits on this device',
  });
});

test('the room passes on every step of the course, and no answer before its reveal', async () => {
  const app = await openApp();
  for (const { scenario } of LESSONS) {
    const steps = (scenario.guide ?? []).map(withAsk);
    for (const [at, { ask, quiz, table }] of steps.entries()) {
      for (const truth of [null, 0]) {
        const traces = steps.map(() => ({ truth }));
        Object.assign(app.guide, { scenario, steps, at, traces, phase: 'over' });
        const { step } = relayed('slide', slideOf(app)) as Slide;
        expect(step?.heading).toContain(`Step ${at + 1} of`);
        expect(step?.table?.columns).toEqual(table?.columns);
        expect(Boolean(step?.explanation)).toBe(Boolean(ask) && truth !== null);
        const why = truth === null ? undefined : (quiz ?? ask)?.choices[1]?.why;
        expect(step?.rebuttals?.[1] || undefined).toBe(why && plain(why));
      }
    }
  }
});
