import { expect, test } from 'vitest';
import { Knowledge } from './gossip-knowledge';
import type { Absence } from './shop/gossip';

/** Node 0 is followed. It has counted to 9, but has told nobody more than 8. */
function afterGossip(): Knowledge {
  const knowledge = new Knowledge(0);
  for (const [node, number] of [9, 8, 7].entries()) {
    const heartbeat = { incarnation: 1, number };
    knowledge.apply({ kind: 'heartbeat', at_ms: 0, node, about: 0, heartbeat });
  }
  return knowledge;
}

function newestWith(knowledge: Knowledge, down: Record<number, Absence>): number {
  knowledge.apply({ kind: 'faults', at_ms: 1, down, cuts: [] });
  return knowledge.newest().number;
}

test.each<Absence>(['crashed', 'paused', 'left', 'unknown'])(
  'a heartbeat that only absent nodes have is not the newest (%s)',
  (absence) => {
    const knowledge = afterGossip();
    expect(newestWith(knowledge, {})).toBe(9);
    expect(newestWith(knowledge, { 0: absence })).toBe(8);
    expect(newestWith(knowledge, { 0: absence, 1: absence })).toBe(7);
  },
);

test('a node still has its heartbeat after a pause, but not after a crash', () => {
  const knowledge = afterGossip();
  newestWith(knowledge, { 0: 'crashed', 1: 'paused' });
  expect(newestWith(knowledge, {})).toBe(8);
});
