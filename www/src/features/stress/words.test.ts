import { expect, test } from 'vitest';
import { Rng } from '../../../shared/rng';
import type { Write } from '../../../shared/stress/history';
import { CLIENTS, EXPERIMENTS, NODES } from './experiments';
import type { Run } from './run';
import { captionOf } from './words';

const OUTCOMES = ['acknowledged', 'acknowledged', 'acknowledged', 'failed', 'unknown', 'pending'];
const PARTITION = { kind: 'partition', nodes: ['A', 'B'], fromMs: 4.5, toMs: Infinity };

test('during the partition, the caption says of each client what its latest write shows', () => {
  const captions = new Set<string>();
  for (let seed = 0; seed < 500; seed++) {
    const rng = new Rng(String(seed));
    const writes = Array.from({ length: rng.below(25) }, (_, startMs) => {
      const client = rng.below(CLIENTS.length);
      return { client, node: NODES[client], startMs, outcome: rng.pick(OUTCOMES) } as Write;
    });
    const test = { phase: 'writing', history: { writes, faults: [PARTITION] } };
    const run = { test, layout: {}, experiment: rng.pick([...EXPERIMENTS]) } as unknown as Run;
    const caption = captionOf(run, undefined);
    const latest = new Map<number, boolean>();
    for (const { client, outcome } of writes.slice(5)) {
      if (outcome !== 'pending') latest.set(client, outcome === 'acknowledged');
    }
    for (const [i, name] of CLIENTS.entries()) {
      expect(caption.includes(name), `${seed}: ${caption}`).toBe(latest.get(i) === false);
    }
    const succeeds = (...clients: number[]) => clients.some((client) => latest.get(client));
    if (caption.includes('both sides')) expect(succeeds(0, 1) && succeeds(2, 3, 4)).toBe(true);
    if (caption.includes('succeed')) expect(succeeds(0, 1, 2, 3, 4)).toBe(true);
    captions.add(caption.slice(0, 10));
  }
  expect(captions.size).toBe(3);
});
