import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { LESSONS } from '../../state/content/lessons';
import { FIGURE, SIZES } from './gossip';
import { type Faults, NO_FAULTS, PAIRS, type Pair, runExchanges, runSpread } from './gossip-trial';
import { upTo } from './parts';
import { show, trial } from './test-support';

const SLOW = { timeout: 120_000 };
const EXCHANGES_MAX = process.env.ALL_SEEDS ? 8 : 4;

test('an exchange gives both nodes what either knew, and the third nothing', SLOW, async () => {
  const check = async (pairs: Pair[]) => {
    const news: Record<string, string> = { A: 'E', B: 'D', C: '' };
    for (const [one = '', other = ''] of pairs)
      news[one] = news[other] = `${news[one]}${news[other]}`;
    const members = Object.values(news).map(
      (known) => `ABC${known.includes('D') ? '' : 'D'}${known.includes('E') ? 'E' : ''}`,
    );
    const { tables } = await runExchanges(trial, pairs);
    expect(tables.map(({ after }) => after.join(''))).toEqual(members);
    if (pairs.length === EXCHANGES_MAX || new Set(members).size === 1) return;
    for (const pair of PAIRS) await check([...pairs, pair]);
  };
  await check([]);
  const { caption, isReached } = await show(FIGURE, 0, { pairs: ['AB'] });
  expect(caption).toContain('A learns that D left. B learns that E joined.');
  expect(isReached).toBe(false);
});

test('ten times the nodes take two more rounds, as lesson 10 says', SLOW, async () => {
  const rounds = [];
  for (const nodes of SIZES) {
    const { result, caption } = await show(FIGURE, 2, { nodes });
    const { counts } = result.spread;
    expect([counts[0], counts.at(-1)]).toEqual([1, nodes]);
    expect(caption).toContain(`${nodes} nodes take ${counts.length - 1} rounds`);
    rounds.push(counts.length - 1);
  }
  expect(rounds).toEqual([4, 4, 5, 6]);
  const { say, quiz } = LESSONS[9]?.scenario.guide?.[2] ?? {};
  expect(say).toContain(`took ${rounds[0]} rounds`);
  expect(quiz?.choices.find(({ right }) => right)?.text).toBe(`About ${rounds[3]}`);
});

test('the mean agrees with a model of push-pull in which nodes act in turn', SLOW, async () => {
  const meanOf = async (nodes: number) => {
    let sum = 0;
    for (const seed of upTo(16)) {
      sum += (await runSpread(trial, nodes, Array(7).fill(NO_FAULTS), `${seed}`)).counts.length - 1;
    }
    return sum / 16;
  };
  expect(await meanOf(10)).toBeCloseTo(2.27, 0);
  expect(await meanOf(100)).toBeCloseTo(4.5, 0);
  expect([await meanOf(20), await meanOf(200)].map(Math.ceil)).toEqual([4, 6]);
});

test(
  'news passes no fault, the caption says when it is stuck, and it then recovers',
  SLOW,
  async () => {
    const faults = fc.record({ isDown: fc.boolean(), isSplit: fc.boolean() });
    const check = async (rounds: Faults[], next: Faults) => {
      const { result, caption } = await show(FIGURE, 3, { rounds, faults: next });
      const { informed } = result.spread;
      expect(new Set(informed.map(({ node }) => node)).size).toBe(informed.length);
      for (const [i, { node, from = -1, round }] of informed.slice(1).entries()) {
        expect(informed.slice(0, i + 1).map((one) => one.node)).toContain(from);
        if (rounds[round - 1]?.isDown) expect(from).not.toBe(0);
        if (rounds[round - 1]?.isSplit) expect(from < 10).toBe(node < 10);
      }
      const later = await runSpread(trial, 20, [...rounds, ...Array(20).fill(next)]);
      expect(later.informed.slice(0, informed.length)).toEqual(informed);
      expect(/waits on its disk|cannot cross/.test(caption)).toBe(later.informed.length < 20);
    };
    await fc.assert(fc.property(fc.array(faults, { maxLength: 8 }), faults, check), {
      seed: 1,
      numRuns: process.env.ALL_SEEDS ? 50 : 15,
    });
  },
);

test('no node starts two exchanges in a round, and the captions count pushes and pulls', async () => {
  const { informed } = await runSpread(trial, 20, Array(4).fill(NO_FAULTS));
  for (const round of [1, 2, 3, 4]) {
    const told = informed.filter((one) => one.round === round);
    const callers = told.map(({ node, from, hasPulled }) => (hasPulled ? node : from));
    expect(new Set(callers).size).toBe(told.length);
    const { caption } = await show(FIGURE, 1, { rounds: Array(round).fill(NO_FAULTS) });
    const counted = round < 4 ? told : informed.filter(({ from }) => from === 0);
    const pulls = counted.filter(({ hasPulled }) => hasPulled).length;
    const [, pushed, pulled = 0] =
      /Solid arrows: (\d+)(?:.*Dotted arrows: (\d+))?/.exec(caption) ??
      /it called (\d+), and (\d+) called it/.exec(caption) ??
      [];
    expect([pushed, pulled].map(Number)).toEqual([counted.length - pulls, pulls]);
  }
});
