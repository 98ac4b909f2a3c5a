/** What the ring says at the end of the steps whose point is a loss or a transfer. */

import { expect, test } from 'vitest';
import { LESSONS } from '../../state/content/lessons';
import { CART, FIRST_MINUTE } from '../../state/content/scenarios';
import { lostWrite } from '../../state/losses';
import { openApp } from '../../state/test-engine';
import { clientLabels, replicaLabels } from './labels';
import { transfersOf } from './transfers';

/** Opens a step, counted from 1, and runs it to its end. */
async function endOf(lesson: number, step: number) {
  const app = await openApp();
  await app.guide.open(LESSONS[lesson - 1]?.scenario ?? {}, step - 1);
  await app.guide.choose(-1);
  if (app.guide.phase === 'playing') await app.guide.next();
  await app.session.pull();
  return app;
}

function cards({ run }: Awaited<ReturnType<typeof openApp>>): Record<string, string> {
  const detail = { hasClocks: false, isNumbered: false, hasPlaces: false };
  const labels = run.snap?.key ? replicaLabels(run, run.snap.key, detail) : [];
  return Object.fromEntries(labels.map(({ of, lines }) => [of, lines.at(-1)?.text ?? '']));
}

test('the node that lost the only copy says what it lost', async () => {
  expect(cards(await endOf(3, 4))).toMatchObject({ A: 'milk, eggs', D: '✕ lost: milk, eggs, jam' });
});

test('a buffered copy is told from a durable one, before and after a power failure', async () => {
  const app = await endOf(12, 5);
  await app.playback.seek(32_500);
  expect(cards(app)).toEqual({ C: '● on disk', A: '✕ lost from memory', B: '✕ lost from memory' });
  await app.playback.seek(30_150);
  expect(cards(app)).toEqual({ C: '● on disk', A: '◌ only in memory', B: '◌ only in memory' });
});

test('a suspicion shows on the card of the node that has it', async () => {
  expect(cards(await endOf(11, 4))).toMatchObject({ A: '? suspects C', B: 'believes C is up' });
});

test.each([
  [13, 1, 'missed the other write'],
  [12, 5, 'previous read: empty'],
  [7, 4, '✕ lost: sold to Ann'],
])('in lesson %i, step %i, a client’s card says “%s”', async (lesson, step, text) => {
  const { run } = await endOf(lesson, step);
  const lines = clientLabels(run.snap?.ops ?? [], false).flatMap((label) => label.lines);
  expect(lines.map((line) => line.text)).toContain(text);
});

test.each([
  ['sloppy', 2, 'stale'],
  ['strict', 4, 'last saved'],
])(
  'under a %s quorum, step 5.%i calls a copy that lacks the eggs “%s”',
  async (quorum, step, note) => {
    const { run, guide } = await endOf(5, step);
    const detail = { hasClocks: false, isNumbered: false, hasPlaces: false, look: guide.look };
    const label = replicaLabels(run, run.snap.key, detail).find(({ of }) => of === 'A');
    expect(run.snap.ring.quorum).toBe(quorum);
    expect(label.lines.map(({ text }) => text)).toEqual([note, 'milk']);
    expect(label.mark).toBe(note === 'stale' ? note : undefined);
  },
);

test('anti-entropy names and counts the keys that it sent', async () => {
  const { run, guide } = await endOf(8, 5);
  const transfers = guide.shownRun && transfersOf(run, guide.shownRun);
  const keys = transfers?.routes.flatMap(({ cargo }) => cargo).sort();
  expect([keys, transfers?.total?.[0]]).toEqual([['cart:50', 'cart:51', 'cart:52'], '3 of 100']);
});

test('the keys that a joining node receives add up to its total', async () => {
  const { run, guide } = await endOf(9, 2);
  const { routes = [] } = (guide.shownRun && transfersOf(run, guide.shownRun)) ?? {};
  expect(routes.map(({ from }) => run.nodeName(from)).sort()).toEqual(['A', 'B', 'C']);
  const moved = routes.reduce((sum, { cargo }) => sum + Number(cargo[0]), 0);
  expect(moved).toBe(run.frame.nodeKeys(run.nodeIndex('F')));
});

test('after an erased disk, the picture drops the join’s counts, and draws only the refill', async () => {
  const { run, guide, actions, playback } = await endOf(9, 2);
  await actions.command({ crash: { node: 'F', disk: 'lose' } });
  expect(guide.shownRun && transfersOf(run, guide.shownRun, run.frame.now)).toBeNull();
  await actions.command({ restart: { node: 'F' } });
  const moved_ms = run.frame.now;
  await playback.seek(moved_ms + 60_000);
  const refill = guide.shownRun && transfersOf(run, guide.shownRun, moved_ms);
  expect(refill?.total).toEqual([`${run.frame.nodeKeys(run.nodeIndex('F'))}`, 'keys repaired']);
  expect(guide.shownRun && transfersOf(run, guide.shownRun, run.frame.now)).toBeNull();
});

test('a deleted value that returns is marked, but not while its tombstone supersedes it', async () => {
  const marked = (app: Awaited<ReturnType<typeof endOf>>) =>
    Object.values(cards(app)).filter((remark) => remark?.includes('deleted, but back'));
  const app = await endOf(15, 5);
  expect(marked(app)).toHaveLength(3);
  await app.playback.seek(2500);
  expect(marked(app)).toEqual([]);
});

/** Opens the first minute's ring. `act` issues commands at one instant, and returns the cards 3 s later. */
async function firstMinute() {
  const { run, ui, actions, playback, session } = await openApp();
  await actions.load(FIRST_MINUTE);
  ui.select({ tab: 'key', key: CART });
  return async (...commands: object[]): Promise<Record<string, string>> => {
    await actions.actAtOnce(commands);
    await playback.seek(run.frame.now + 3000);
    await session.pull();
    const { key: view, ops } = run.snap;
    const labels = [
      ...replicaLabels(run, view, { hasClocks: true, isNumbered: false, hasPlaces: false }),
      ...clientLabels(ops, false, lostWrite(run, view)),
    ];
    return Object.fromEntries(labels.map(({ of, lines }) => [of, lines.at(-1).text]));
  };
}

const put = (value: string, via: string) => ({ put: { key: CART, value, via, client: 'Ann' } });
const erase = (node: string) => ({ crash: { node, disk: 'lose' } });

test.each(['milk', 'milk, eggs'])(
  'a write of “%s” is not taken for the lost “milk”',
  async (value) => {
    const act = await firstMinute();
    await act(put('milk', 'A'));
    const cards = await act(...[...'ABC'].map(erase), put(value, 'D'));
    const failed = Object.keys(cards).filter((name) => cards[name].startsWith('✕'));
    expect([cards.Ann, failed.sort()]).toEqual(['✓ Saved', ['A', 'B', 'C']]);
  },
);

test('a write is not lost while the version of its first coordinator survives', async () => {
  const act = await firstMinute();
  const cut = (from: string, to: string) => ({
    cut: { from: [...from], to: [...to], one_way: true },
  });
  // A stores the forwarded write but cannot respond, so F forwards it to B as well.
  await act(cut('A', 'BCDEF'), cut('BCDE', 'A'), put('milk', 'F'));
  expect((await act(...[...'BCDE'].map(erase))).Ann).toBe('✓ Saved');
  expect((await act(erase('A'))).Ann).toBe('✕ Saved write is lost');
});

test('a node’s card explains its later name in a clock', async () => {
  const act = await firstMinute();
  await act(put('milk', 'A'));
  await act(erase('A'));
  await act({ restart: { node: 'A' } });
  expect((await act(put('tea', 'A'))).A).toBe('A~2: A, restarted');
});
