import { expect, test } from 'vitest';
import { Rng } from '../../../shared/rng';
import type { Write } from '../../../shared/stress/history';
import type { StressTest } from '../../../shared/stress/stress-test';
import { CLIENTS, EXPERIMENTS, NODES } from './experiments';
import type { Run } from './run';
import { captionOf, explanationOf } from './words';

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

test('the explanation of a lost write mentions the partition only if it played that part', () => {
  const experiment = EXPERIMENTS.find(({ settings }) => settings.versioning === 'last-write-wins');
  const faults = [{ ...PARTITION, fromMs: 10, toMs: 20 }];
  const sideOf = (client: number) => (client < 2 ? 'small' : 'large');
  const phaseOf = (ms: number) => (ms < 10 ? 'before' : ms < 20 ? 'during' : 'after');
  const rng = new Rng('lost');
  for (let i = 0; i < 500; i++) {
    const first = rng.below(25);
    const writes = [first, first + 1 + rng.below(10)].map((startMs, number) => {
      const client = rng.below(CLIENTS.length);
      const receipt = { nodes: [NODES[client]], timestamp_ms: startMs };
      const request = { number, client, node: NODES[client], key: 'k', startMs, parents: [] };
      return { ...request, outcome: 'acknowledged', receipt } as unknown as Write;
    });
    const [lost, by] = writes as [Write, Write];
    const test = { found: new Set([1]), history: { writes, faults } } as unknown as StressTest;
    const [, text] = explanationOf({ experiment } as Run, test, lost);
    const phases = writes.map(({ startMs }) => phaseOf(startMs)).join();
    const isAcross = phases === 'during,during' && sideOf(lost.client) !== sideOf(by.client);
    expect(text).toContain(`${CLIENTS[by.client]} had not read 0.`);
    expect(text.includes('on the other side'), text).toBe(isAcross);
    expect(text.includes('After the partition'), text).toBe(/(before|during),after/.test(phases));
  }
});
