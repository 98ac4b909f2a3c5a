import { describe, expect, test, vi } from 'vitest';
import { initSync, Search } from '../../../pkg/dynamo_swarm.js';
import wasm from '../../../pkg/dynamo_swarm_bg.wasm?url&inline';
import { drive, type SearchAnswer, type SearchOptions, step } from '../../../shared/search';
import { openApp } from '../../state/test-engine';
import { Attempt } from './attempt';
import { PUZZLES, saveScore, scoreOf } from './catalogue';
import { questionOf, type Words } from './own-ring';
import { faultsOf, followsRules, type Question } from './question';
import { solutionOf } from './results';
import { SearchTask } from './searcher';

initSync({ module: await (await fetch(wasm)).arrayBuffer() });
vi.stubGlobal('dynamoAnimations', 'skip');

/** The first worker answers late, so tallies arrive out of order. */
async function search(
  question: Question,
  options: SearchOptions = {},
  onProgress: Parameters<typeof drive>[2] = () => true,
  workers = 1,
): Promise<SearchAnswer> {
  const copy = () => new Search(JSON.stringify(question), JSON.stringify(options));
  const leader = copy();
  const work = (own: Search, i: number) => async (job: string) => {
    if (i === 0 && workers > 1) await new Promise((resolve) => setTimeout(resolve));
    return own.work(job);
  };
  const copies = Array.from({ length: workers }, copy).map(work);
  await drive({ step: (tally, wanted) => step(leader, tally, wanted) }, copies, onProgress);
  return JSON.parse(leader.result()[0]);
}

const puzzle = (id: string) => PUZZLES.find((one) => one.id === id)!;

async function begin(question: Question) {
  const app = await openApp();
  const attempt = new Attempt(app);
  await attempt.open(question);
  return { app, attempt };
}

/** Runs moves such as "crash B, send A, next, drop A D, skip". */
async function play(attempt: Attempt, moves: string): Promise<void> {
  for (const [verb, ...nodes] of moves.split(', ').map((move) => move.split(' '))) {
    const [node = '', other] = nodes;
    const flight = attempt.flights.find(({ from, to }) => from === node && to === other);
    const rest = [...'ABCDEF'].filter((one) => !nodes.includes(one));
    if (verb === 'drop') await attempt.drop(flight!);
    else if (verb === 'cut') await attempt.cut(nodes, rest);
    else await attempt[verb as 'send'](node);
  }
}

const SOLUTIONS: Record<string, string> = {
  'no-quorum': 'crash B, crash C, next, skip',
  'one-lost-message': 'send A, drop A B, skip, send B, skip',
  'two-sides': 'cut A D E, send A, skip, send B, skip',
  'hinted-elsewhere': 'crash A, crash C, send B, skip, restart A, restart C, send C, skip',
  'empty-disks': 'send A, skip, wipe A, wipe B, send A, skip',
  'the-only-copy': 'cut A, send A, wipe A, skip',
  'the-coordinator': 'send D, next, crash A, skip',
  'the-write-buffer': 'send A, next, next, crash A, crash B, crash C, skip',
  'one-write-two-versions': 'send D, next, drop A D, next, next, drop A D, skip, send A, skip',
};

describe.each(Object.entries(SOLUTIONS))('%s', (id, moves) => {
  const { question } = puzzle(id);

  test('a learner can match the search, and its solution replays in the page', async () => {
    const best = await search(question);
    const { app, attempt } = await begin(question);
    await play(attempt, moves);
    expect([attempt.isOver, app.ui.notice]).toEqual([true, '']);
    expect((await search(attempt.question, { at_most: '0' })).verdict).toBe('found');
    expect(faultsOf(attempt.question).length).toBe(best.faults?.length);
    expect(followsRules(attempt.question, question)).toBe(true);

    await attempt.open(solutionOf(question, best));
    while (!attempt.isOver) await attempt.next();
    expect(followsRules(attempt.question, question)).toBe(false);
    await app.playback.seek(question.until_ms);
    expect(await app.session.ask('digest', {})).toBe(best.digest);
  }, 60_000);
});

test('the budget and the kinds of fault are enforced, and Undo returns a fault', async () => {
  const { app, attempt } = await begin(puzzle('the-coordinator').question);
  await play(attempt, 'wipe A');
  expect(app.ui.notice).toBe('This puzzle does not allow lost disks.');
  await play(attempt, 'crash A, crash B, crash C');
  expect(app.ui.notice).toMatch(/budget is used up/);
  await play(attempt, 'undo, crash F');
  expect(faultsOf(attempt.question).map(({ text }) => text)).toEqual(['A crashes', 'F crashes']);
});

test('time does not pass a request that has no entry node yet', async () => {
  const { app, attempt } = await begin(puzzle('two-sides').question);
  await play(attempt, 'next, skip, send A, skip, skip, next');
  expect([app.run.frame.now, attempt.due?.verb]).toEqual([799, 'get']);
});

test('several workers give the result of one', async () => {
  const { question } = puzzle('one-write-two-versions');
  for (const options of [{}, { runs_max: '700' }]) {
    expect(await search(question, options, undefined, 3)).toEqual(await search(question, options));
  }
});

test('Stop keeps what the search has shown so far', async () => {
  const task: SearchTask = new SearchTask({ search, close: () => {} }, () => {
    if (task.progress?.faults === 2) task.stop();
  });
  await task.start(puzzle('the-strict-quorum').question);
  expect(task.result).toMatchObject({ verdict: 'stopped', complete_up_to: 1 });
});

test('a question about the last requests of a long run stays within the bounds', async () => {
  const put = (at_ms: number) => ({ at_ms, put: { key: 'k', value: 'v', via: 'A' } });
  const run = { config: { nodes: 3 }, script: [1, 9, 10, 11, 11.5, 12].map((s) => put(s * 1000)) };
  const words: Words = {
    ...{ claim: 'writable', faults: ['cut'], at_most: 1 },
    ...{ requests: 'own', isShrunk: false },
  };
  const { verdict, bounds } = await search(questionOf(run, 'k', words));
  expect([verdict, bounds.requests, bounds.from_ms]).toEqual(['found', 4, 9999]);
});

test('stored scores are read, improved, and never made worse', () => {
  const items = new Map([['dynamo-playground.puzzles', '{"no-quorum":3,"retired":1}']]);
  vi.stubGlobal('localStorage', { getItem: items.get.bind(items), setItem: items.set.bind(items) });
  expect([scoreOf(puzzle('no-quorum')), scoreOf(puzzle('two-sides'))]).toEqual([3, undefined]);
  for (const faults of [2, 3]) saveScore(puzzle('no-quorum'), faults);
  expect([...items.values()]).toEqual(['{"no-quorum":2,"retired":1}']);
});
