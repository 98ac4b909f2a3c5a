import { expect, test } from 'vitest';
import { whyNoOverlap } from './quorums';

const NAMES = [...'ABCDEFGHIJ'];

/** A request whose quorum is a list of nodes. Those from `n` on are fallback nodes. */
const request = (n: number, quorum: number[]) => ({
  need: quorum.length,
  quorum,
  calls: quorum.map((node) => ({ node, fallback_for: node < n ? null : 0 })),
});

const range = (from: number, count: number) => Array.from({ length: count }, (_, i) => from + i);

test('disjoint quorums are explained by arithmetic exactly if both fit among the replicas', () => {
  for (const n of range(1, 5)) {
    const facts = { trace: { key: 0 }, moment: { n, names: NAMES, keyName: String } };
    for (const [w, r] of range(1, n).flatMap((w) => range(1, n).map((r) => [w, r]))) {
      const read = request(n, range(w, r));
      const text = whyNoOverlap(facts, request(n, range(0, w)), read);
      const fits = read.quorum.every((node) => node < n);
      expect(text).toContain(fits ? `R + W = ${r + w} is not more than N = ${n}.` : 'fallback');
    }
  }
});
