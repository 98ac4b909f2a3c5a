/**
 * Tests by experiment what stories blame. For a pair of actions, the oracle runs the shop with both,
 * and without each, and so learns what each does to the share of an outcome.
 */

import { expect, test } from 'vitest';
import { Sim } from '../../../pkg/dynamo_playground.js';
import { Rng } from '../../../shared/rng.ts';
import { failedRequests, readsWithSiblings, staleReads } from '../../state/shop/outcomes';
import { SHOP } from '../../state/shop/scenario';
import { EAST_CUT_OFF, HALVES, kill, traffic } from '../../state/shop.test-support';
import { causeOf, shopAfter, textOf } from './test-support';

const join = (name, zone, token) => ({ join: { name, zone, via: 'A', tokens: [token] } });

/** Each action, and the words by which a story names it. */
const ACTIONS = {
  'E killed': [[kill('E')], /you killed[^;]*\bE\b/],
  'East off': [[...'CFIL'].map((node) => kill(node)), /you killed[^;]*\b[CFIL]\b/],
  'K erased': [[kill('K', 'lose')], /you erased/],
  'East cut off': [[EAST_CUT_OFF], /you partitioned/],
  halves: [[HALVES], /you partitioned/],
  'H slow': [[{ slow: { node: 'H', factor: 20 } }], /you slowed/],
  'B removed': [[{ leave: { node: 'B' } }], /you removed/],
  'two joins': [[join('M', 'West', 45), join('N', 'Central', 195)], /you added/],
  'less traffic': [[traffic(10)], /traffic at TIME/],
  'more traffic': [[traffic(140)], /you raised the traffic at TIME/],
  'a rush': [[traffic(280)], /you raised the traffic at TIME/],
};
const OUTCOMES = {
  failed: failedRequests,
  stale_or_missing: staleReads,
  siblings: readsWithSiblings,
};
const [FIRST_MS, SECOND_MS, END_MS] = [1000, 5000, 17_000];
const STORIES = 7;
/** Fewer examples than these give no ratio. */
const COUNT_MIN = 10;

/** Returns the outcomes after the time of the second action. */
function outcomesWith(seed: string, settings: object, first: object[], second: object[]) {
  const at = (at_ms: number, commands: object[]) => commands.map((one) => ({ at_ms, ...one }));
  const script = [...SHOP.script, ...at(FIRST_MS, first), ...at(SECOND_MS, second)];
  const config = { ...SHOP.config, ...settings };
  const sim = Sim.withoutHistory(JSON.stringify({ ...SHOP, seed, config, script }));
  sim.monitorHealth();
  sim.seek(SECOND_MS);
  sim.resetOutcomes();
  sim.seek(END_MS);
  const outcomes = sim.outcomesByHistory();
  sim.free();
  return outcomes;
}

/** Returns how many claims it could check. */
async function experiment(names: string[], settings = {}): Promise<number> {
  const seed = names.join();
  const [first, second] = names.map((name) => ACTIONS[name][0]);
  const both = outcomesWith(seed, settings, first, second);
  const without = [
    outcomesWith(seed, settings, [], second),
    outcomesWith(seed, settings, first, []),
  ];
  const shop = await shopAfter({});
  await shop.app.actions.load({ ...SHOP, seed, config: { ...SHOP.config, ...settings } });
  await shop.run(FIRST_MS, ...first, SECOND_MS - FIRST_MS, ...second, END_MS - SECOND_MS);
  const finder = await shop.finder();
  let checked = 0;
  for (const [kind, shareOf] of Object.entries(OUTCOMES)) {
    const { part, whole } = shareOf(both);
    if (part < COUNT_MIN) continue;
    const ratios = without.map(shareOf).map((it) => part / whole / (it.part / it.whole));
    if (ratios.every((ratio) => ratio > 0.7 && ratio < 10)) continue;
    const stories = [await finder.example(kind)];
    for (let i = 1; i < STORIES; i++) {
      const ordinal = stories[0].ordinal - Math.floor((i * (part - 1)) / STORIES);
      stories.push(await finder.example(kind, ordinal));
    }
    for (const [i, ratio] of ratios.entries()) {
      const time = `${[FIRST_MS, SECOND_MS][i] / 1000}.0 s`;
      const words = new RegExp(ACTIONS[names[i]][1].source.replace('TIME', time));
      const naming = stories.filter((story) => words.test(causeOf(story) ?? ''));
      const causes = stories.map((story) => causeOf(story) ?? textOf(story).split('\n').at(-1));
      const label = `${names[i]} makes ${kind} ${ratio} times as common:\n${causes.join('\n')}`;
      if (ratio >= 10) expect.soft(naming.length, label).toBeGreaterThan(STORIES / 2);
      // A fault that keeps shoppers apart still causes the odd pair of siblings, by stopping a message.
      const allowed = kind === 'siblings' && !ACTIONS[names[i]][0][0].traffic ? STORIES / 2 : 0;
      if (ratio <= 0.7) expect.soft(naming.length, label).toBeLessThanOrEqual(allowed);
      checked += Number(ratio >= 10 || ratio <= 0.7);
    }
  }
  return checked;
}

test.each([
  ['more traffic', 'East off', {}],
  ['a rush', 'more traffic', {}],
  ['East cut off', 'less traffic', { quorum: 'strict' }],
  ['E killed', 'East cut off', { versioning: 'last-write-wins' }],
  ['a rush', 'East cut off', {}],
  ['more traffic', 'H slow', { service_ms: 0, replica_timeout_ms: 100, request_timeout_ms: 1000 }],
])(
  'the stories after %s and %s blame what the experiment does (%o)',
  async (first, second, settings) => {
    expect(await experiment([first, second], settings)).toBeGreaterThan(0);
  },
  300_000,
);

const NAMES = Object.keys(ACTIONS);
const isCut = (name: string) => ACTIONS[name][0][0].cut;
/** Two actions with the same words cannot be told apart, and the page refuses a join during a cut. */
const PAIRS = NAMES.flatMap((first) => NAMES.map((second) => [first, second])).filter(
  (pair) =>
    pair[0] !== pair[1] &&
    !pair.every(isCut) &&
    !pair.every((name) => ACTIONS[name][0][0].traffic) &&
    !(isCut(pair[0]) && pair[1] === 'two joins'),
);

test.for(process.env.ALL_SEEDS ? PAIRS : new Rng('blame').shuffled(PAIRS).slice(0, 4))(
  'the stories after %s and %s blame what the experiment does',
  { timeout: 300_000 },
  async (pair, { skip }) => skip((await experiment(pair)) === 0, 'neither has a clear effect'),
);
