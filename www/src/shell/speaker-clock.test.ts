/** The clock in the speaker's window, whose document a reload replaces. */

import { render } from 'lit';
import { afterEach, expect, test, vi } from 'vitest';
import { textOf } from '../features/figures/test-support';
import { openLesson } from '../features/lessons/lesson.test-support';
import { fill } from '../features/lessons/speaker-page';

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
