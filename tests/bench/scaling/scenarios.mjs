// Scenarios of any size.

const INTERVAL_MS = 100;

export const times = (count, make) => Array.from({ length: count }, (_, i) => make(i));

export const put = (i) => ({ put: { as: `w${i}`, key: `k${i}`, value: 'v' } });

/** `entriesOf(i)` returns what happens in round `i`. The entries of a round are evenly spaced. */
export function scenarioOf(rounds, entriesOf, config = {}) {
  const script = times(rounds, (i) =>
    entriesOf(i).map((entry, at, all) => ({
      at_ms: (i + at / all.length) * INTERVAL_MS,
      ...entry,
    })),
  ).flat();
  return { version: 1, seed: 1, config, script, until_ms: rounds * INTERVAL_MS + 1000 };
}

/** Each predicate, as asked after the put of round `i`. */
export const PREDICATES = {
  outcome: (i) => ({ outcome: { op: `w${i}`, is: 'ok' } }),
  'outcome of the last': () => ({ outcome: { op: { last: 'put', key: 'k0' }, is: 'ok' } }),
  value: (i) => ({ value: { op: `w${i}`, equals: 'v' } }),
  siblings: (i) => ({ siblings: { key: `k${i}`, count: 1 } }),
  hints: () => ({ hints: { count: 0 } }),
  replicas: (i) => ({ not: { replicas: { key: `k${i}`, on: ['A'] } } }),
  converged: () => ({ converged: {} }),
  status: () => ({ status: 'healthy' }),
  kept: () => ({ kept: {} }),
  'kept key': (i) => ({ kept: { key: `k${i}` } }),
  linearizable: (i) => ({ linearizable: { key: `k${i}`, is: true } }),
  members: () => ({ not: { members: { equals: ['A'] } } }),
  suspects: () => ({ suspects: { node: 'A', whom: 'B', is: false } }),
  keys: () => ({ keys: { at_least: 0 } }),
  counter: () => ({ counter: { name: 'crashes', equals: 0 } }),
  latency: () => ({ not: { latency: { of: 'reads', is: 'p99', at_most_ms: 1 } } }),
  invariants: () => ({ invariants: { ok: true } }),
};

/** Begins with C down, so that hints and keys without all their replicas pile up. */
export const whileDown = (entriesOf) => (i) =>
  i === 0 ? [{ crash: { node: 'C' } }, ...entriesOf(i)] : entriesOf(i);

const get = (i) => ({ get: { key: `k${i}` } });
export const overwrite = (i) => ({
  put: { as: `w${i}`, key: 'k', value: `${i}`, ...(i > 0 && { context: `w${i - 1}` }) },
});

/** What happens in round `i`, by the kind of script. */
export const ROUNDS = {
  puts: (i) => [put(i)],
  'puts of one key': (i) => [overwrite(i)],
  'puts and gets': (i) => [put(i), get(i)],
  'puts and deletes': (i) => [put(i), { delete: { key: `k${i}`, context: `w${i}` } }],
  'puts with key_for': () => [{ put: { key_for: ['A'], value: 'v' } }],
  'puts while a node is down': whileDown((i) => [put(i)]),
  'crashes and restarts': () => [{ crash: { node: 'C' } }, { restart: { node: 'C' } }],
  'pauses and resumes': () => [{ pause: { node: 'C' } }, { resume: { node: 'C' } }],
  'network partitions': () => [{ cut: { from: ['A'], to: ['B', 'C'] } }, { heal: {} }],
  clogs: () => [{ clog: { from: ['A'], to: ['B'], for_ms: 50 } }],
  'puts and other faults': (i) => [
    put(i),
    { slow: { node: 'B', factor: 1 + (i % 2) } },
    { skew: { node: 'C', ms: i % 5 } },
    { chance: `word${i}` },
  ],
};
