/** Two tabs share one `localStorage`. Neither may save its own copy over what the other has stored. */

import { beforeEach, expect, test, vi } from 'vitest';

/** Loads the modules again, so that each tab has its own memory. */
async function openTab() {
  vi.resetModules();
  return {
    own: await import('../features/editor/own'),
    done: await import('../state/guide/done'),
    practice: await import('../features/practice/storage'),
    puzzles: await import('../features/puzzles/catalogue'),
    votes: await import('../features/classroom/earlier-votes'),
    rings: await import('../state/rings'),
    zones: new (await import('../engine/peer/zone-store')).ZoneStore('ring'),
  };
}

type Tab = Awaited<ReturnType<typeof openTab>>;

const link = (i: number) => ({
  ring: `r${i}`,
  secret: '0'.repeat(32),
  via: '',
  as: '',
  without: [],
});
const puzzle = ({ puzzles }: Tab, i: number) => puzzles.PUZZLES[i] ?? expect.unreachable();
const ATTEMPT = { kind: 'merkle', responses: ['1'], correct: true, at: '2026-01-01T00:00:00.000Z' };

/** How to add an entry to each stored collection, and how to list it. */
const COLLECTIONS: Record<string, { add(tab: Tab, i: number): void; list(tab: Tab): object }> = {
  scenarios: {
    add: ({ own }, i) => own.keepOwn(own.newOwn(`${i}`, '{}')),
    list: ({ own }) => own.owned(),
  },
  lessons: {
    add: ({ done }, i) => done.keepDone(`${i}`, 1),
    list: ({ done }) => done.storedProgress(),
  },
  'later steps': {
    add: ({ done }, i) => done.keepDone('lesson', 5 + i),
    list: ({ done }) => done.storedLaterSteps().lesson ?? [],
  },
  'answers in lessons': {
    add: ({ done }, i) => done.keepAnswer('2', i, true),
    list: ({ done }) => done.storedAnswers(),
  },
  'answers in practice': {
    add: ({ practice }, i) => practice.addAttempt({ ...ATTEMPT, seed: `s${i}` }),
    list: ({ practice }) => practice.storedAttempts(),
  },
  'solved puzzles': {
    add: (tab, i) => tab.puzzles.saveScore(puzzle(tab, i), 1),
    list: ({ puzzles }) => puzzles.PUZZLES.filter(puzzles.scoreOf),
  },
  'defended puzzles': {
    add: (tab, i) => tab.puzzles.saveDefended(puzzle(tab, i)),
    list: ({ puzzles }) => puzzles.PUZZLES.filter(puzzles.isDefended),
  },
  votes: {
    add: ({ votes }, i) => votes.storeVotes(`${i}`, [{}]),
    list: ({ votes }) => votes.earlierVotes(),
  },
  'joined rings': {
    add: ({ rings }, i) => rings.remember(link(i)),
    list: ({ rings }) => rings.knownRings(),
  },
  'watched rings': {
    add: ({ rings }, i) => rings.rememberWatched(link(i)),
    list: ({ rings }) => rings.watchedRings(),
  },
  zones: {
    add: ({ zones }, i) => zones.write([[`N${i}`, 'West']]),
    list: ({ zones }) => [...zones.read()],
  },
};

beforeEach(() => {
  const items = new Map<string, string>();
  vi.stubGlobal('navigator', {});
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: items.set.bind(items),
  });
});

test.each(Object.entries(COLLECTIONS))(
  'two tabs add to the %s in turn',
  async (_, { add, list }) => {
    const tabs = [await openTab(), await openTab()];
    const sizes = () => tabs.map((tab) => Object.keys(list(tab)).length);
    expect(sizes()).toEqual([0, 0]);
    for (const [i, tab] of [...tabs, ...tabs].entries()) add(tab, i);
    expect(sizes()).toEqual([4, 4]);
  },
);

test('a scenario that two tabs edit is kept twice, and further edits make no more copies', async () => {
  const { own: first } = await openTab();
  const { own: second } = await openTab();
  const draft = first.newOwn('draft', 'start');
  first.keepOwn(draft);
  const left = first.reviseOwn(draft, { text: 'left' });
  const right = second.reviseOwn(draft, { text: 'right' });
  first.reviseOwn(left, { text: 'left again' });
  second.reviseOwn(right, { text: 'right again' });
  expect(first.owned().map(({ text }) => text)).toEqual(['right again', 'left again']);
});
