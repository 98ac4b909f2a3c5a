/** What every figure owes to links, lessons and classes. */

import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import type { App } from '../../state/app';
import { FIGURES } from '../../state/content/format';
import { UiState } from '../../state/ui-state';
import { type Figure, viewOf } from './figure';
import { app, controlsOf, show, textOf } from './test-support';

const load = async (id: unknown): Promise<Figure<object, unknown>> =>
  (await import(`../figures/${id}.ts`)).FIGURE;

/** `tail.test.ts` has the figure with long runs. */
const QUICK = FIGURES.filter((id) => id !== 'tail');

async function open(id: unknown, state?: unknown, guide: object = {}) {
  const figure = await load(id);
  const ui = new UiState();
  ui.showView(figure.id);
  ui.asked[figure.id] = state;
  const runs = vi.spyOn(ui, 'guard');
  const view = viewOf(figure)({ ...app, ui, guide } as unknown as App, {} as HTMLElement);
  const render = async () => {
    view.template();
    await Promise.all(runs.mock.calls.flat());
    return view.template();
  };
  return { ui, render, text: async () => textOf(await render()) };
}

test.each(QUICK)(
  'each goal of %s is open at first, and Show me reaches it',
  async (id) => {
    const figure = await load(id);
    for (const [stage, { examples }] of figure.stages.entries()) {
      const [first, last] = [await show(figure, stage), await show(figure, stage, examples.at(-1))];
      expect([stage, first.isReached, last.isReached]).toEqual([stage, false, true]);
    }
  },
  60_000,
);

test.each(QUICK)(
  'whatever is pressed in %s, another device shows the same',
  async (id) => {
    const { stages } = await load(id);
    for (const [stage, { start }] of stages.entries()) {
      const own = await open(id, { stage, setup: start });
      for (const choice of await fc.sample(fc.noBias(fc.nat()), { seed: stage, numRuns: 6 })) {
        // Neither the menu of stages nor Show me.
        const controls = controlsOf(await own.render()).slice(stages.length, -1);
        controls[choice % controls.length]?.(choice >> 8);
      }
      const other = await open(id, JSON.parse(JSON.stringify(own.ui.asked[`${id}`])));
      expect([await other.text(), other.ui.notice]).toEqual([await own.text(), '']);
    }
  },
  60_000,
);

test.each<[string, number, object]>([
  ['hashing', 0, { key: 'k'.repeat(5000) }],
  ['hashing', 0, { tokens: 4 }],
  ['hashing', 2, { tokens: 3 }],
  ['overlap', 0, { n: 1e12 }],
  ['overlap', 0, { writers: ['E'] }],
  ['overlap', 0, { tried: ['AB A'] }],
  ['overlap', 1, { writers: ['A', 'C'] }],
  ['clocks', 1, { moves: [{ client: 'Bob', via: null }] }],
  ['clocks', 1, { moves: Array(8).fill({ client: 'Bob', via: 'A' }) }],
  ['difference', 1, { opened: [105] }],
  ['gossip', 3, { nodes: 200 }],
  ['detector', 0, { timeout: '3' }],
])(
  'a link to %s, stage %i, with impossible setup %# opens the stage’s start',
  async (id, stage, part) => {
    const setup = (await load(id)).stages[stage]?.start;
    const { ui, render } = await open(id, { stage, setup: { ...setup, ...part } });
    await render();
    expect(ui.asked[id]).toEqual({ stage, setup });
    expect(ui.notice).toContain('invalid');
  },
);

test.each([null, 'x', { stage: 9, setup: {} }])('the state %j gives a notice', async (state) => {
  const { ui, text } = await open('overlap', state);
  expect(await text()).toContain('Goal: rule out a stale read');
  expect(ui.notice).toContain('invalid');
});

test('a link of release 0.13.0 to the quorums opens with its picks', async () => {
  const setup = { n: 3, writers: ['A'], readers: ['A'], hasFailure: false, tried: ['A C'] };
  const { ui, text } = await open('overlap', { stage: 0, setup: { ...setup, hasMissed: true } });
  expect(await text()).toContain('Ann sees milk, eggs');
  expect(ui.asked.overlap).toEqual({ stage: 0, setup });
});

test('a received state waits for its step, and a deleted one starts afresh', async () => {
  const look = { view: 'detector', depth: 0 };
  const state = { stage: 1, setup: { isLocal: true, timeout: 10, interval: 4 } };
  const { ui, text } = await open('detector', state, {
    isLesson: true,
    shown: { look },
    screen: 0,
  });
  expect(await text()).toContain('Timeout: 3 s');
  look.depth = 1;
  expect(await text()).toMatch(/Goal reached.*every 4 s/);
  delete ui.asked.detector;
  expect(await text()).toContain('No requests');
  ui.asked = { detector: state };
  expect(await text()).toContain('every 4 s');
});

test('the screens around a step show its start and its result, which a later step does not inherit', async () => {
  const guide = { isLesson: true, shown: { look: { view: 'hashing', depth: 2 } }, screen: -1 };
  const { text, ui } = await open('hashing', undefined, guide);
  expect(await text()).toContain('29%');
  expect(await text()).not.toMatch(/Goal|per node/);
  guide.screen = 0;
  expect(await text()).toMatch(/Goal:.*1 token per node/);
  guide.screen = 1;
  expect(await text()).toContain('all 1,536 tokens');
  Reflect.get(ui.figure, 'stop').call(ui.figure);
  expect(ui.asked.hashing).toBeUndefined();
});

test('a prediction shows its setup, and the answer shows the result', async () => {
  const step = { look: { view: 'detector', depth: 1 }, ask: {} };
  const guide = { isLesson: true, step, shown: step, screen: 0, phase: 'asked' };
  const { text } = await open('detector', undefined, guide);
  for (const phase of ['asked', 'over', 'asked']) {
    guide.phase = phase;
    expect((await text()).includes('Goal reached')).toBe(phase === 'over');
  }
});
