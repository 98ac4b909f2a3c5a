/** The clock in the speaker's window, whose document a reload replaces. */

import { render } from 'lit';
import { afterEach, expect, test, vi } from 'vitest';
import { textOf } from '../features/figures/test-support';
import { openLesson } from '../features/lessons/lesson.test-support';
import { Speaker } from '../features/lessons/speaker';
import { fill } from '../features/lessons/speaker-page';
import { toLesson } from '../state/place';
import { openTab } from './navigation/tab.test-support';

vi.mock('lit', async (original) => ({ ...(await original()), render: vi.fn() }));

afterEach(() => vi.unstubAllGlobals().useRealTimers());

const blankDocument = () => ({
  documentElement: { dataset: {} },
  defaultView: {
    CSSStyleSheet: class {
      replaceSync() {}
    },
  },
  open() {},
  write() {},
  close() {},
  addEventListener() {},
});

test('the talk’s minutes go on after a reload of the window, or of the wall', async () => {
  const app = { ...(await openLesson(2)), speaker: {} };
  const shownIn = (tab: object): string => {
    const leave = fill(tab as Window, app);
    const text = textOf(vi.mocked(render).mock.lastCall?.[0]);
    leave();
    return text;
  };
  vi.useFakeTimers({ toFake: ['Date'] });
  const tab = { document: blankDocument() };
  expect(shownIn(tab)).toContain(' 0 min since the start');
  vi.setSystemTime(Date.now() + 12 * 60_000);
  tab.document = blankDocument();
  expect(shownIn(tab)).toContain(' 12 min since the start');
  // A reloaded wall has not seen the window before, but finds its document.
  expect(shownIn({ ...tab })).toContain(' 12 min since the start');
});

test('O in the window visits the whiteboard, and the window and its minutes stay', async () => {
  const { app, go, router } = await openTab();
  const document = Object.assign(new EventTarget(), blankDocument(), {
    addEventListener: EventTarget.prototype.addEventListener,
  });
  const tab = { document, close: vi.fn() };
  vi.stubGlobal('window', Object.assign(new EventTarget(), { open: () => tab }));
  const speaker = new Speaker(app);
  await go({ ...toLesson(2), isPresented: true });
  speaker.open();
  await vi.dynamicImportSettled();
  vi.useFakeTimers({ toFake: ['Date'], now: Date.now() + 12 * 60_000 });
  for (const [kind, heading] of [
    ['whiteboard', 'Whiteboard'],
    ['lesson', 'Lesson 2'],
  ]) {
    document.dispatchEvent(Object.assign(new Event('keydown'), { key: 'o' }));
    await vi.waitUntil(() => app.ui.place.subject.kind === kind && !router.isBusy, 20_000);
    expect(textOf(vi.mocked(render).mock.lastCall?.[0])).toMatch(
      new RegExp(`^${heading}.*12 min since the start`),
    );
  }
  expect(tab.close).not.toHaveBeenCalled();
  await go({ subject: { kind: 'first-minute' } });
  expect(tab.close).toHaveBeenCalled();
}, 60_000);
