import { expect, test } from 'vitest';
import { type KeptRun, Runs, sourceOf } from './runs';

function store() {
  const kept = new Map<string, string>();
  return {
    getItem: (name: string) => kept.get(name) ?? null,
    setItem: (name: string, text: string) => void kept.set(name, text),
  };
}

const run = (name: string, length = 10): KeptRun => {
  const scenario = JSON.stringify({ title: name, note: 'x'.repeat(length) });
  return { name, scenario, given: 0, at_ms: 1200 };
};

test('after a reload the tab has the runs that it left', () => {
  const place = store();
  const runs = new Runs(place);
  runs.leave(run('first'));
  runs.leave(run('second'));
  runs.save();
  const again = new Runs(place);
  again.recall();
  expect(again.left.map(({ name }) => name)).toEqual(['second', 'first']);
});

test('there is a limit, and the oldest go first', () => {
  const runs = new Runs(store());
  for (let i = 0; i < 9; i++) runs.leave(run(`run ${i}`));
  expect(runs.left.map(({ name }) => name)).toEqual([8, 7, 6, 5, 4, 3].map((i) => `run ${i}`));
  for (let i = 0; i < 3; i++) runs.leave(run(`long ${i}`, 600_000));
  expect(runs.left[0]?.name).toBe('long 2');
  expect(runs.left.some(({ name }) => name === 'long 1')).toBe(false);
});

test('what is kept by somebody else is not taken for a run', () => {
  const place = store();
  place.setItem('dynamo-playground.runs', '{"shown":{"name":3},"left":[null,{}]}');
  const runs = new Runs(place);
  expect(runs.recall()).toBeNull();
  expect(runs.left).toEqual([]);
  place.setItem('dynamo-playground.runs', 'no JSON');
  expect(new Runs(place).recall()).toBeNull();
});

test('a new seed begins from what was opened, without people’s acts', () => {
  const script = [
    { at_ms: 1, heal: {} },
    { at_ms: 2, crash: { node: 'A' } },
  ];
  const kept = { name: '', scenario: JSON.stringify({ script }), given: 1, at_ms: 5 };
  expect(sourceOf(kept).script).toEqual([script[0]]);
});
