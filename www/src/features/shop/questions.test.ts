/** Each answer follows from the run's figures, also where they are not those of the shop. */

import { expect, test } from 'vitest';
import { QUESTIONS } from './questions';

const answer = (id: string, situation: object, ui = {}, news = {}) => {
  const question = QUESTIONS.find((one) => one.id === id);
  const found = question.answer(situation, {
    ui,
    run: {
      snap: { news },
      actions: [
        { nodes: ['F'], from_ms: 2000 },
        { nodes: ['E'], from_ms: 3000 },
      ],
      nodeName: (node) => 'ABCD'[node],
    },
  });
  return found && `${question.choices[found.choice] ?? 'None'}: ${found.reason}`;
};

const outcomes = (failed: number, stale = 0) => ({
  changes: { failed, acknowledged: 100 - failed },
  reads: { current: 200 - stale, siblings: 0, stale, missing: 0, failed: 0 },
  reads_lacking_stored_write: stale,
});

test.each([
  [4, 'Fewer than 1 in 20'],
  [5, 'In between'],
  [20, 'In between'],
  [21, 'More than 1 in 5'],
])('%i failed changes in 100 are %s', (failed, choice) => {
  expect(answer('kill', { report: { outcomes: outcomes(failed) } })).toBe(
    `${choice}: ${failed} of 100 cart changes failed.`,
  );
});

test('most changes succeed only if more were saved than failed', () => {
  const saved = (saved_changes) =>
    answer('neighbour', {
      ring: { n: 3, r: 2, w: 2 },
      report: { saved_changes, outcomes: outcomes(7) },
    });
  expect(saved(7)).toBe('Most fail: 7 of 100 cart changes failed.');
  expect(saved(8)).toMatch(/^Most succeed: Of these 100 changes, 8 succeeded with only 1 replica/);
});

test('the holders of hints are those of the story', () => {
  const paths = ['writing', 'hinted', 'blocked', 'hinted'].map((look, i) => ({
    look,
    from: 1,
    to: 3 - i,
  }));
  expect(answer('write', {}, { spotlight: { paths } })).toBe(
    'Other nodes: This write’s copies went to A and C, as hinted replicas. That is a sloppy quorum.',
  );
  expect(answer('write', {}, { spotlight: { paths: paths.slice(0, 1) } })).toBeUndefined();
});

test('detection counts the timeouts within four seconds of F’s kill', () => {
  const noticed = (...all: [string, number][]) =>
    answer('detection', {}, {}, { informed: all.map(([by, at_ms]) => ({ by, at_ms })) });
  expect(noticed(['timeout', 6000], ['timeout', 6001], ['old_heartbeat', 12_000])).toBe(
    'Each noticed by itself: After 4.0 s, requests to F have timed out at 1 node. At the other 2, its heartbeat is growing old.',
  );
  expect(noticed(['timeout', 3000], ['gossip', 3000])).toMatch(/^None/);
  expect(noticed()).toBeUndefined();
});

test.each([
  [4, 3, 2, 1, 'From fallback nodes'],
  [3, 4, 2, 4, 'From read repair'],
  [2, 3, 4, 1, 'By comparing Merkle trees'],
  [4, 4, 2, 1, 'None'],
  [4, 3, 2, 5, 'None'],
])(
  'a recovery of %i, %i, %i and %i carts: %s',
  (handoff, read_repair, anti_entropy, write, choice) => {
    const restored = { handoff, read_repair, anti_entropy, write };
    const hints = [3, 0, 2].map((waiting, target) => ({
      target,
      waiting,
      delivered: 4,
      dropped: 0,
    }));
    expect(answer('recovery', { report: { recovery: { restored, hints } } })).toBe(
      `${choice}: Fallback nodes have delivered 12 of 17 hints. That leaves 5, with 3 for A and 2 for C. Read repair has restored ${read_repair} carts, and Merkle trees ${anti_entropy}.`,
    );
  },
);

test.each([
  [4, 0, 'Nothing'],
  [5, 0, 'Failed cart changes'],
  [0, 1, 'Stale reads'],
  [30, 9, 'Both'],
])('%i failed changes and %i stale reads cost: %s', (failed, stale, choice) => {
  const counts = outcomes(failed, stale);
  const reason = `${failed} of 100 cart changes failed, and ${stale} of 200 reads were stale.`;
  expect(answer('partition', { report: { outcomes: counts } })).toBe(`${choice}: ${reason}`);
  expect(answer('majority', {}, { outcomesOfDesign: (id) => id === 'majority' && counts })).toBe(
    `${choice}: Under Majority, ${reason}`,
  );
});

test('a replay that has failed makes no choice true', () => {
  expect(answer('majority', {}, { outcomesOfDesign: () => 'It failed.' })).toBe('None: It failed.');
});

test('news of a join counts by how it came', () => {
  const heard = (...ways: string[]) =>
    answer('join', {}, {}, { about: 3, informed: ways.map((by) => ({ by })) });
  expect(heard('gossip', 'command', 'message')).toBe(
    'From a peer: The operator told 1 node about D. The other 2 heard of it from a peer.',
  );
  expect(heard('command')).toMatch(/^From an operator/);
});
