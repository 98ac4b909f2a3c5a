/** Each answer follows from the run's figures, also where they are not those of the shop. */

import { expect, test, vi } from 'vitest';
import { QUESTIONS } from './questions';

vi.mock('./rush-words', () => ({ scalingResult: () => 'More is served.' }));

const answer = (id: string, situation: object, ui = {}, news = {}) => {
  const question = QUESTIONS.find((one) => one.id === id);
  const found = question.answer(situation, {
    ui,
    run: { snap: { news }, nodeName: (node) => 'ABCD'[node] },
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
  expect(saved(8)).toMatch(/^Most succeed: Dynamo accepted 8 changes/);
});

test('the holders of hints are those of the story', () => {
  const paths = ['writing', 'hinted', 'blocked', 'hinted'].map((look, i) => ({
    look,
    from: 1,
    to: 3 - i,
  }));
  expect(answer('write', {}, { spotlight: { paths } })).toBe(
    'Other nodes of the ring: They went to A and C, as hinted replicas.',
  );
  expect(answer('write', {}, { spotlight: { paths: paths.slice(0, 1) } })).toBeUndefined();
});

test('detection is timed from the latest kill', () => {
  const noticed = (ways: string[], isFollowingGossip = true) =>
    answer(
      'detection',
      { actions: [{ from_ms: 1000 }, { from_ms: 2000 }] },
      { stories: { isFollowingGossip } },
      { informed: ways.map((by, i) => ({ by, at_ms: 9000 - 2500 * i })) },
    );
  expect(noticed(['timeout', 'old_heartbeat'])).toBe(
    'Each noticed by itself: 2 nodes noticed: the first after 4.5 s, and the last after 7.0 s.',
  );
  expect(noticed(['timeout', 'gossip'])).toMatch(/^None/);
  expect([noticed([]), noticed(['timeout'], false)]).toEqual([undefined, undefined]);
});

test.each([
  [4, 3, 2, 1, 'From fallback nodes'],
  [3, 4, 2, 4, 'By read repair'],
  [2, 3, 4, 1, 'By Merkle trees'],
  [4, 4, 2, 1, 'None'],
  [4, 3, 2, 5, 'None'],
])(
  'a recovery of %i, %i, %i and %i carts: %s',
  (handoff, read_repair, anti_entropy, write, choice) => {
    const restored = { handoff, read_repair, anti_entropy, write };
    expect(answer('recovery', { report: { recovery: { restored } } })).toBe(
      `${choice}: Hinted handoff restored ${handoff} carts, read repair ${read_repair}, anti-entropy ${anti_entropy}, and new writes ${write}.`,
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
  expect(heard('gossip', 'command', 'gossip')).toBe(
    'From a peer, by gossip: 2 of 3 nodes heard of D by gossip. More is served.',
  );
  expect(heard('command')).toMatch(/^From an operator/);
});
