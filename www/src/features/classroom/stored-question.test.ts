import { expect, test, vi } from 'vitest';
// biome-ignore lint/style/noRestrictedImports: a sample of stored data is no feature.
import SAMPLE from '../../../../tests/fixtures/demonstration-class.json';
import { earlierVotes, storeVotes } from './earlier-votes';
import { isAtEnding, questionIdOf } from './stored-question';
import { votesCsv } from './votes-csv';

test.each([
  ['voting', 'kill recovery partition majority majority conflict join'],
  ['running', 'kill recovery partition majority majority conflict join'],
  ['answered', 'recovery partition majority majority conflict join '],
  ['dismissed', 'recovery partition majority majority conflict join '],
] as const)('the positions of release 0.9.0, when %s, continue at %s', (phase, ids) => {
  expect([0, 1, 2, 3, 4, 5, 6].map((index) => questionIdOf({ index, phase })).join(' ')).toBe(ids);
});

test.each([
  ['kill', 'asked', 'kill', false],
  ['kill', 'answered', 'neighbour', false],
  ['majority', 'running', 'majority', false],
  ['majority', 'answered', 'conflict', false],
  ['majority', 'ended', 'conflict', false],
  ['conflict', 'answered', 'conflict', true],
  ['join', 'asked', 'join', false],
  ['join', 'ended', 'join', true],
] as const)('the question %s, when %s, continues at %s (its ending: %s)', (id, phase, ...next) => {
  expect([questionIdOf({ id, phase }), isAtEnding({ id, phase })]).toEqual(next);
});

test('a stored question has its id, and stored counts last for ten classes', () => {
  expect([SAMPLE.question, { id: 'write' }, undefined].map(questionIdOf)).toEqual([
    'partition',
    'write',
    undefined,
  ]);

  const items = new Map([['dynamo-playground.votes', JSON.stringify(SAMPLE.votes)]]);
  vi.stubGlobal('localStorage', { getItem: items.get.bind(items), setItem: items.set.bind(items) });
  const polls = earlierVotes().flatMap((one) => one.polls);
  expect(votesCsv(polls)).toContain('"Yes","yes",17');
  for (const code of '01234567899') storeVotes(code, polls);
  storeVotes('5', []);
  expect(earlierVotes().map(({ code }) => code)).toEqual([...'012346789']);
});
