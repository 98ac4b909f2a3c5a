import { expect, test } from 'vitest';
import { Sim } from '../../../pkg/dynamo_playground.js';
import type { Step } from '../../state/content/format';
import { PlayedBoard, staleRead } from './ask.test-support';
import type { AskDraft } from './ask-draft';
import { fitted, quoted, wordsIn } from './lesson-text';

const put = (value: string, more = {}) => ({
  put: { key: 'k', value, client: 'Ann', via: 'A', ...more },
});
const get = { get: { key: 'k', client: 'Bob', via: 'B' } };

async function proposed(board: PlayedBoard): Promise<AskDraft> {
  const draft = await board.draft();
  await draft.propose();
  return draft;
}

const stepsOf = async (board: PlayedBoard): Promise<Step[]> =>
  (await proposed(board)).lesson().guide;

test('a stale read becomes its earlier actions, and a question that offers the newest value', async () => {
  const steps = await stepsOf(staleRead());
  expect(steps.map(({ say }) => say)).toEqual([
    expect.stringContaining('6 nodes, and stores each key on N = 3'),
    expect.stringMatching(/^Ann writes “milk” to cart:ann through A\. .*A, B and C store it\.$/),
    expect.stringContaining('separates C from A, B, D, E and F'),
    expect.stringMatching(/^Ann writes “milk, eggs” .*D keeps a hint for C\.$/),
    'Bob reads cart:ann through C (R = 1).',
  ]);
  const { question, choices, wrong } = steps[4].ask;
  expect(question).toBe('What does Bob’s read return?');
  expect(choices.map(({ text }) => text).sort()).toEqual([
    'It fails.',
    'It returns nothing.',
    'It returns “milk, eggs”.',
    'It returns “milk”.',
  ]);
  expect(wrong).toContain('returned “milk” from C (R = 1). That is stale');
});

test('a question names what is done while its request is under way, but not the result', async () => {
  const board = new PlayedBoard();
  board.act(put('milk'), 20);
  board.act({ crash: { node: 'A' } });
  const { say, ask } = (await stepsOf(board)).at(-1);
  expect(say).toBe(
    'Ann writes “milk” to k through A (W = 2). After 20 ms: A crashed. Its disk is intact.',
  );
  expect(ask.wrong).toMatch(/Ann’s write time[sd] out/);
});

test('an entry that is neither a request nor a fault gets a step of its own', async () => {
  const board = new PlayedBoard();
  board.act(put('milk'));
  board.act({ workload: { clients: 1, keys: 3, for_ms: 300 } });
  board.act(get);
  const steps = await stepsOf(board);
  expect(steps).toHaveLength(4);
  expect(steps[2].say).toMatch(/workload|load/);
  expect(steps[2].say).not.toContain('Ann');
});

test('the earliest actions of a long board share a step, and its later ones are left out', async () => {
  const board = new PlayedBoard();
  const ids = Array.from({ length: 42 }, (_, i) => board.act(put(`v${i}`, { key: `k${i}` }), 400));
  const draft = await board.draft();
  draft.ticked.clear();
  draft.ticked.add(ids[40]);
  await draft.propose();
  const { guide, script } = draft.lesson();
  expect(guide).toHaveLength(30);
  expect(guide[1].say).toMatch(/^The picture skips 12 actions\. Ann writes “v12”/);
  expect(guide[28].say).toMatch(/^Ann writes “v39”/);
  expect(script).toHaveLength(41);
});

test('a read of two tombstones returns nothing, and not siblings', async () => {
  const board = new PlayedBoard();
  const context = board.act(put('milk'));
  for (const via of ['B', 'C']) board.act({ delete: { key: 'k', via, context } });
  board.act(get);
  const { ask } = (await stepsOf(board)).at(-1);
  const holding = ask.choices.filter(({ when }) => board.sim.holds(JSON.stringify(when)));
  expect(holding.map(({ text }) => text)).toEqual(['It returns nothing.']);
});

test('a board that makes no lesson gets a plain reason', async () => {
  const board = new PlayedBoard();
  board.act({ crash: { node: 'F' } });
  await expect(proposed(board)).rejects.toThrow('no request to ask about');

  const first = board.act(put('milk'), 10);
  board.act(put('jam', { client: 'Bob' }));
  const draft = await board.draft();
  draft.ticked.add(first);
  await expect(draft.propose()).rejects.toThrow(/overlap.*Ann writes “milk”.*Bob writes “jam”/);
  draft.ticked.clear();
  await expect(draft.propose()).rejects.toThrow('Tick a request');
});

test('the teacher’s words outlast a tick, and have the format’s limits', async () => {
  const draft = await proposed(staleRead());
  const question = () => draft.steps.at(-1);
  draft.title = ' Week 5 ';
  draft.reword(question(), 'question', 'word '.repeat(31));
  expect(() => draft.lesson()).toThrow('In step 5, “word word word…” has 31 words');
  draft.reword(question(), 'question', 'word '.repeat(30));
  draft.reword(question(), 0, 'The first');
  draft.reword(question(), 'say', ' ');
  draft.ticked.add(draft.requests[0].request.id);
  await draft.propose();
  const lesson = draft.lesson();
  expect(Sim.check(JSON.stringify(lesson))).not.toHaveProperty('place');
  const { say, ask } = lesson.guide.at(-1);
  expect([lesson.title, say, wordsIn(ask.question).length, ask.choices[0].text]).toEqual([
    'Week 5',
    'Bob reads cart:ann through C (R = 1).',
    30,
    'The first',
  ]);
});

test('a text is cut between sentences, and a value in its middle', () => {
  expect(fitted('Ann writes “a. b”. It is saved.', 6)).toBe('Ann writes “a. b”.');
  expect(fitted('One two three. Four.', 2)).toBe('One two…');
  expect(quoted('milk,\n eggs, bread, jam', 12)).toBe('“milk, …, jam”');
});
