import { expect, test } from 'vitest';
import type { ScenarioJson } from '../state/content/scenarios';
import { expectation, questionsOf } from './expected';

test('an expectation is told without the words of testers', () => {
  const told = expectation({
    all: [
      { counter: { name: 'false_siblings', at_least: 97 } },
      { siblings: { key: 'cart:ann', count: 2 } },
    ],
  });
  const meaning = 'a superseded version kept as a sibling';
  expect(told).toEqual([`At least 97 false siblings (${meaning}).`, 'cart:ann has 2 versions.']);
  expect(expectation({ counter: { name: 'stale_reads', equals: 0 } })[0]).toMatch(/^No stale/);
  expect(expectation({ not: { outcome: { op: 'p1', is: 'ok' } } })).toEqual([
    'It is false that request p1 succeeds.',
  ]);
});

test('every expectation of the scenarios on offer has words', () => {
  const files = import.meta.glob<ScenarioJson>('../../content/scenarios/*.json', {
    eager: true,
    import: 'default',
  });
  const told = Object.values(files).flatMap(questionsOf).flatMap(expectation);
  expect(told.length).toBeGreaterThan(50);
  for (const text of told) {
    expect(text).not.toMatch(/_|undefined|wanted|expectation|antichain|\[object/);
  }
});

test('questions come in the order of time, not of the script', () => {
  const script = [
    { at_ms: 9, expect: { converged: {} } },
    { at_ms: 2, heal: {} },
    { at_ms: 3, expect: { invariants: { ok: true } } },
  ];
  expect(questionsOf({ script })).toEqual([{ invariants: { ok: true } }, { converged: {} }]);
});
