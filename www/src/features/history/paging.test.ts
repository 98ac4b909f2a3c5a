import { expect, test } from 'vitest';
import { Sim } from '../../../pkg/dynamo_playground.js';
import type { History } from '../../engine/types';
import '../../state/test-engine';
import { earlier, later, type Position, WINDOW } from './paging';

test.each([25, 48, 49, 100])('paging shows all of %i requests, in both directions', (total) => {
  const script = Array.from({ length: total }, (_, i) => ({ at_ms: i, get: { key: 'k' } }));
  const sim = new Sim(JSON.stringify({ version: 1, config: {}, script, until_ms: 2000 }));
  sim.advance(1000, 1e6);
  const at = ({ focus, first }: Position): History => sim.history('k', WINDOW, focus, first);
  for (const [start, move] of [
    [{}, earlier],
    [{ first: 0 }, later],
  ] as const) {
    const pages: History[] = [];
    for (let to: Position | null = start; to; to = move(pages.at(-1)!)) pages.push(at(to));
    expect(new Set(pages.flatMap(({ requests }) => requests.map(({ op }) => op))).size).toBe(total);
    expect(pages).toHaveLength(Math.ceil(total / WINDOW));
  }
  sim.free();
});
