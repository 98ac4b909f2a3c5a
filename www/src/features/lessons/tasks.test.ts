/**
 * Tries every short sequence of moves in each lesson's task. What counts as a solution is stated
 * here by the moves and their replies, and not by the lesson's predicates.
 */

import { expect, onTestFinished, test } from 'vitest';
import { Rng } from '../../../shared/rng';
import { LESSONS } from '../../state/content/lessons';
import { click, type Move, movesOf, TaskReader } from './task-reader.test-support';

type Judge = (reader: TaskReader) => boolean;

const made = ({ done }: TaskReader, pattern: RegExp) =>
  pattern.test(done.map(({ name }) => name).join(';'));
const oks = ({ ops }: TaskReader, kind: string) =>
  ops.filter((op) => op.kind === kind && op.outcome === 'ok');
const reads = (reader: TaskReader) =>
  oks(reader, 'get').map(({ versions }) =>
    versions
      .map(({ value }) => value ?? 'deleted')
      .sort()
      .join('|'),
  );
const lastFailed = ({ ops }: TaskReader) => ops.at(-1)?.outcome === 'timeout';

/** Whether the last read lacks a counter of an earlier write. */
function missesWrite(reader: TaskReader): boolean {
  const seen = (node: string) =>
    Math.max(0, ...(reader.ops.at(-1)?.versions ?? []).map(({ clock }) => clock[node] ?? 0));
  const counters = oks(reader, 'put').flatMap(({ versions }) =>
    Object.entries(versions[0]?.clock ?? {}),
  );
  return made(reader, /get[^;]*$/) && counters.some(([node, counter]) => seen(node) < counter);
}

/** Whether a read returned an unfinished write, and the last read something else. */
function goesBack(reader: TaskReader): boolean {
  const unfinished = reader.ops.flatMap(
    ({ outcome, value }) => (outcome === 'timeout' && value) || [],
  );
  const values = reads(reader);
  return unfinished.some((value) => values.includes(value) && values.at(-1) !== value);
}

/** For each lesson: the nodes that a reader may click, solutions, and what the task asks for. */
const TASKS: Record<number, [clicks: string, solution: string, isRight: Judge]> = {
  1: ['', 'put Ben C', (it) => oks(it, 'put').some((op) => op.via === op.coordinator)],
  2: [
    'ABE',
    'crash B;put Ann A|crash A;put Ann B',
    (it) => /^[AB],C(,E)?$/.test(`${it.down}`) && oks(it, 'put').length > 0,
  ],
  3: [
    'ABE',
    'crash B;put Ann A;restart B|crash A;put Ann B;restart A',
    (it) => made(it, /crash ([ABC]);.*put.*restart \1/) && it.down.length === 0,
  ],
  4: [
    'ABC',
    'crash B;crash C;put Ann A|crash A;crash C;put Ann B|crash A;crash B;put Ann C',
    (it) => it.down.length === 2 && lastFailed(it),
  ],
  5: ['', 'cut C,D,E;put Ann C;get Bob A', missesWrite],
  6: [
    '',
    'get Ann;put Ann jam, milk, tea read;get Ann',
    (it) => reads(it).at(-1) === 'jam, milk, tea',
  ],
  7: ['', 'put Ann A;put Bob B;get Bob', (it) => reads(it).at(-1) === 'sold to Ann|sold to Bob'],
  8: ['', 'get A cart:52', (it) => oks(it, 'get').some(({ key }) => key === 'cart:52')],
  9: ['AB', 'leave B', (it) => made(it, /leave B/) && !made(it, /leave A/)],
  11: ['C', 'cut C;put Ann;put Ann', (it) => made(it, /cut.*put/) && !made(it, /crash/)],
  12: [
    'AE',
    'put Ann;crash E;crash F;crash A;restart E;restart F;restart A;get Ann',
    (it) => oks(it, 'put').length > 0 && made(it, /put.*crash/) && reads(it).at(-1) === '',
  ],
  13: ['', 'get Ann;put Ann read', (it) => made(it, /get Ann.*put Ann read$/)],
  14: [
    '',
    'cut A;put Referee A 1:0;get Ann A;get Ann B|cut A;put Referee A 2:0;get Ann A;get Ann B',
    goesBack,
  ],
  15: ['', 'delete Ann;put Bob;get Bob', (it) => reads(it).at(-1) === 'deleted|tea, jam'],
  16: ['ABCE', 'crash A;crash E;put Ann', (it) => `${it.down}` === 'A,E' && lastFailed(it)],
};

const DEPTH = 2;
/** These two tasks take longer than all others together, so CI tries only this many sequences. */
const SAMPLES: Record<number, number> = process.env.ALL_SEEDS ? {} : { 12: 30, 14: 100 };
const RESTART = /restart (the )?step/i;

function* sequences(moves: readonly Move[], length: number): Generator<Move[]> {
  if (length === 0) return;
  for (const move of moves) {
    yield [move];
    for (const rest of sequences(moves, length - 1)) yield [move, ...rest];
  }
}

const TASKED = LESSONS.filter(({ scenario }) => scenario.guide?.some((step) => step.do));

test.each(TASKED)('the task of lesson $number cannot mislead', { timeout: 0 }, async (lesson) => {
  const reader = await TaskReader.open(lesson);
  onTestFinished(() => reader.stop());
  const [clicks = '', shown = '', isRight = () => false] = TASKS[lesson.number] ?? [];
  const controls = (reader.step.do?.controls ?? []).flatMap((control) => movesOf(reader, control));
  const clickOf = (name: string) => click(...(name.split(' ') as ['crash', string]));
  const verbs = lesson.number === 9 ? ['crash', 'restart', 'leave'] : ['crash', 'restart'];
  const moves = [
    ...controls,
    ...[...clicks].flatMap((node) => verbs.map((verb) => clickOf(`${verb} ${node}`))),
  ];
  const moveOf = (name: string) => controls.find((one) => one.name === name) ?? clickOf(name);
  const solutions = shown.split('|').map((one) => one.split(';').map(moveOf));
  const [solution = []] = solutions;
  const undo = moves.filter(({ name }) => /^(restart|heal)/.test(name));
  const faults: string[] = [];
  const judged = new Set<string>();

  /** Whether going on leads to a solution or, if nothing was said yet, to the advice to restart. */
  async function leadsOn(tried: readonly Move[], isSilent: boolean): Promise<boolean> {
    const ways = [
      ...solutions.flatMap((one) => one.map((_, i) => one.slice(i))),
      ...solutions.map((one) => [...undo, ...one, ...one]),
    ];
    for (const [i, way] of ways.entries()) {
      if (i > 0) await reader.attempt(tried);
      for (const move of way) await reader.go([move]);
      if (reader.isSolved || (isSilent && RESTART.test(reader.message))) return true;
    }
    return false;
  }

  async function judge(tried: readonly Move[]): Promise<void> {
    if (!(await reader.attempt(tried))) return;
    const { isSolved, message, situation } = reader;
    const report = (fault: string) =>
      faults.push(`${tried.map(({ name }) => name).join('; ')}: ${fault}`);
    if (isSolved) {
      if (!isRight(reader)) report('is accepted');
    } else if (RESTART.test(message)) {
      if (tried.every(({ isDefault }) => isDefault)) report('uses only defaults, and must restart');
    } else if (!judged.has(situation)) {
      judged.add(situation);
      if (!(await leadsOn(tried, message === ''))) report(`is a dead end, with “${message}”`);
    }
  }

  await reader.attempt(solution);
  expect([reader.isSolved, isRight(reader)], reader.message).toEqual([true, true]);
  const defaults = moves.filter(({ isDefault }) => isDefault);
  const all = [
    ...sequences(moves, DEPTH),
    ...sequences(defaults, 3),
    // The solution with one more move anywhere in it.
    ...solution.flatMap((_, i) => moves.map((move) => solution.toSpliced(i, 0, move))),
  ];
  const sample = new Set(
    new Rng(`${lesson.number}`).shuffled(all).slice(0, SAMPLES[lesson.number]),
  );
  for (const tried of all) if (sample.has(tried)) await judge(tried);
  expect(faults).toEqual([]);
});
