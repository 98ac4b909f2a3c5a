/** A story in a link, and in a stored place. */

import { expect, test } from 'vitest';
import { plainText } from '../../state/node-marks';
import { openRun, readRun, runOf, writeRun } from '../../state/share';
import { EAST_CUT_OFF } from '../../state/shop.test-support';
import { shopAfter } from './test-support';

const SLOW = 120_000;

test(
  'a link opens the same step of each kind of story',
  async () => {
    const { app, stories } = await shopAfter({}, 3000, EAST_CUT_OFF, 15_000);
    const other = await shopAfter({});
    for (const open of [
      () => stories.showExample('stale_or_missing', 9).then(() => stories.anotherOffer().act()),
      () => stories.followWrite(),
      () => stories.followWrite([2, 5, 8, 11]),
      () => stories.showExampleAmong('stale_or_missing', [9, 4]),
    ]) {
      await open();
      await stories.player.move(1);
      const link = await readRun(await writeRun(await runOf(app)));
      await openRun(other.app, link, link.subject);
      await other.stories.reopen(link.story);
      expect(other.stories.story).toEqual(stories.story);
      expect([other.stories.text, other.app.run.frame.digest]).toEqual([
        plainText(stories.story.steps[1].text),
        app.run.frame.digest,
      ]);
    }
  },
  SLOW,
);

test(
  'a bookmark keeps its format, and a damaged one leaves the run open',
  async () => {
    const { app, stories } = await shopAfter({}, 3000, EAST_CUT_OFF, 15_000);
    const sample = {
      query: { is: 'example', kind: 'stale', count: 2, ordinal: 1, newest: 2 },
      at_ms: 18_000,
      step: 2,
    };
    for (const damage of [
      { query: null },
      { query: { is: 'why', about: { hint: 1 } } },
      { at_ms: 1e99 },
      { step: -1 },
      { query: { ...sample.query, among: 3 } },
      { query: { ...sample.query, among: ['3'] } },
    ]) {
      app.ui.dismissNotice();
      await stories.reopen({ ...sample, ...damage });
      expect([stories.isOpen, app.ui.notice]).toEqual([false, expect.stringContaining('damaged')]);
    }
    await stories.reopen(sample);
    expect([stories.story.title, stories.bookmark()]).toEqual(['A stale read', sample]);
    const current = { ...sample, query: { ...sample.query, byHistory: true } };
    await stories.reopen(current);
    expect([stories.story.title, stories.bookmark()]).toEqual(['A stale read', current]);
    const ofSide = { ...current, query: { ...current.query, among: [2, 1] } };
    await stories.reopen(ofSide);
    expect([stories.story.title, stories.bookmark()]).toEqual(['A stale read', ofSide]);
    // Release 0.7 stored the steps themselves.
    const steps = ['One.', 'Two.'].map((text) => ({
      at_ms: 5000,
      text,
      spotlight: { op: -1, edges: [] },
    }));
    await stories.reopen({
      title: 'A stale read',
      key: 'cart-1',
      steps,
      first: 1,
      autoplays: false,
    });
    expect(stories.text).toBe('Two.');
  },
  SLOW,
);

test(
  'the first example is the plainest of the latest few',
  async () => {
    const { stories, finder } = await shopAfter({}, 10_000, EAST_CUT_OFF, 20_000);
    const latest = await (await finder()).example('stale_or_missing');
    await stories.showExample('stale_or_missing', 20);
    expect(stories.story.complications).toBeLessThan(latest.complications);
  },
  SLOW,
);
