import { expect, test, vi } from 'vitest';
import { EAST_CUT_OFF, HALVES } from '../../state/shop.test-support';
import { plainestOf } from './plainest';
import { shopAfter } from './test-support';

const SLOW = 120_000;

test.each([
  { least: [0, 0], actual: [0, 0], chosen: 0, completed: [0] },
  { least: [100, 0, 0], actual: [100, 0, 0], chosen: 1, completed: [1] },
  { least: [3, 4, 3, 3, 0], actual: [4, 4, 3, 3, 0], chosen: 2, completed: [0, 2] },
  { least: [1, 0], actual: [1, 1], chosen: 0, completed: [1, 0] },
  { least: [0, 2], actual: [null, 2], chosen: 1, completed: [0, 1] },
])('of drafts with at least $least complications, $completed are completed', async (row) => {
  const completed: number[] = [];
  const drafts = row.least.map((least, index) => {
    const complete = async () => {
      completed.push(index);
      const complications = row.actual[index];
      return complications === null
        ? null
        : { title: '', key: '', steps: [], index, complications };
    };
    return { least, index, complete };
  });
  const story = await plainestOf(drafts[0], async ({ index }) => drafts[index + 1] ?? null);
  expect([story?.index, completed]).toEqual([row.chosen, row.completed]);
});

test.each([
  { settings: {}, fault: HALVES },
  { settings: { versioning: 'last-write-wins' }, fault: EAST_CUT_OFF },
])(
  'drafts lead to the same example as complete stories, under $settings',
  async ({ settings, fault }) => {
    expect.hasAssertions();
    const shop = await shopAfter(settings, 10_000, fault, 20_000, { heal: {} }, 5000);
    const find = await shop.finder();
    for (const kind of ['siblings', 'stale', 'missing'] as const) {
      const latest = await find.candidate(kind);
      if (!latest) continue;
      const stories = [];
      for (
        let draft = latest;
        draft && stories.length < 4;
        draft = await find.candidate(kind, draft.earlier)
      ) {
        stories.push(await draft.complete());
        expect(draft.least).toBeLessThanOrEqual(stories.at(-1).complications);
      }
      stories.sort((one, other) => one.complications - other.complications);
      expect(await find.plainest(kind, { ...latest, plain: [] }, 0)).toEqual(stories[0]);
    }
  },
  SLOW,
);

test(
  'the search for a missing cart ends at an example that no other can beat',
  async () => {
    const { stories, app } = await shopAfter({}, 30_000, HALVES, 20_000);
    const ask = vi.spyOn(app.session, 'ask');
    await stories.showExample('missing', Infinity);
    const searches = ask.mock.calls.filter(([, { start }]) => start?.[0] === 'findExample');
    expect(searches.length).toBeOneOf([1, 2, 3]);
  },
  SLOW,
);
