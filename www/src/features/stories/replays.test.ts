import { expect, onTestFinished, test } from 'vitest';
import SHOP from '../../../content/shop.json';
import { type Replay, Sim } from '../../../pkg/dynamo_playground.js';
import { HALVES, kill, traffic } from '../../state/shop.test-support';
import '../../state/test-engine';
import { Replays } from '../../engine/replays';

const SLOW = 120_000;

/** Its only checkpoint is the start, so it is as far from one as a long run is. */
function shopAt60s(command: object) {
  const script = [...SHOP.script, { at_ms: 45_000, ...command }];
  const sim = Sim.withoutHistory(JSON.stringify({ ...SHOP, script }));
  sim.monitorHealth();
  sim.seek(60_000);
  const replays = new Replays();
  onTestFinished(() => {
    replays.clear();
    sim.free();
  });
  /** Checks the result against that of a fresh replay. Returns the time from which it has run. */
  const startOf = (open: () => Replay | undefined, to_ms = 60_000) => {
    replays.start('story', open());
    let { from_ms, result } = replays.advance('story', to_ms);
    while (result === undefined) ({ result } = replays.advance('story', to_ms));
    const fresh = open();
    fresh.advance(to_ms, 2 ** 32 - 1);
    expect(result).toEqual(fresh.result());
    fresh.free();
    return from_ms;
  };
  return { sim, startOf };
}

test.each([
  { kind: 'stale', command: HALVES },
  { kind: 'failed', command: traffic(280) },
])(
  'a replay skips what the one before has run, and finds the same $kind request',
  ({ kind, command }) => {
    const { sim, startOf } = shopAt60s(command);
    expect(startOf(() => sim.traceKey('cart-1', 58_000))).toBe(0);
    expect(startOf(() => sim.findExample(kind, undefined, false))).toBeGreaterThan(50_000);
    expect(startOf(() => sim.traceKey('cart-2', 57_000))).toBeGreaterThan(45_000);
    expect(startOf(() => sim.findExample('current', 10, false))).toBe(0);
    expect(startOf(() => sim.traceKey('cart-2', 10_000), 15_000)).toBe(0);
  },
  SLOW,
);

test(
  'a replay skips nothing after a command in the past',
  () => {
    const { sim, startOf } = shopAt60s(HALVES);
    startOf(() => sim.traceKey('cart-1', 58_000));
    sim.seek(1000);
    sim.command(JSON.stringify(kill('E')));
    sim.seek(60_000);
    expect(startOf(() => sim.traceKey('cart-1', 58_000))).toBe(0);
  },
  SLOW,
);
