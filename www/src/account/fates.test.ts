/** Every single fault, at every moment of one write, on the first minute's ring. */

import { expect, test } from 'vitest';
import { Sim } from '../../pkg/dynamo_playground.js';
import { CART, FIRST_MINUTE } from '../state/content/scenarios';
import '../state/test-engine';
import { accountOf, claimsOf } from './account';
import { accountFlaws } from './oracle-judge.test-support';
import { nodesOf, seenIn, Witness } from './oracle-witness.test-support';

const NODES = [...'ABCDEF'];
const FAULTS = {
  kill: (node) => ({ crash: { node } }),
  erase: (node) => ({ crash: { node, disk: 'lose' } }),
  isolate: (node) => ({ cut: { from: [node], to: NODES.filter((it) => it !== node) } }),
};
const STARTS = [
  ['', 'A'],
  ['', 'D'],
  ['C', 'A'],
  ['BC', 'A'],
];
const SENT_MS = 1000;

/** With `older`, the cart has that value on all its replicas before the write. */
async function start({ down, via, older, settings }) {
  const config = { ...FIRST_MINUTE.config, ...settings };
  const sim = new Sim(JSON.stringify({ ...FIRST_MINUTE, config }));
  sim.monitorHealth();
  const issue = (command) => sim.command(JSON.stringify(command));
  const context = older && issue({ put: { key: CART, value: older, via: 'A' } });
  sim.seek(SENT_MS - 50);
  for (const node of down) issue({ crash: { node } });
  sim.seek(SENT_MS);
  const before = nodesOf(sim);
  const id = issue({ put: { key: CART, value: 'milk', via, client: 'Ann', context } });
  const factsOf = (more) => ({
    snap: { ring: sim.ring(), state: sim.state(), actions: sim.actions() },
    versioning: sim.settings().versioning,
    view: sim.key(CART),
    keyName: CART,
    requests: sim.ops(),
    lost: sim.healthReport().lost,
    ...more,
  });
  return { sim, id, issue, before, factsOf, tell: (more) => accountOf(factsOf(more)) };
}

async function* cases(older, settings, starts = STARTS) {
  for (const [down, via] of starts) {
    const setup = { down, via, older, settings };
    const { sim, id } = await start(setup);
    sim.seek(SENT_MS + 1400);
    const deliveries = sim.events(0, 1e5).filter(({ op, kind }) => op === id && kind === 'deliver');
    sim.free();
    for (const at of [SENT_MS + 0.01, ...new Set(deliveries.map(({ at_ms }) => at_ms + 1))])
      for (const node of NODES.filter((it) => !down.includes(it)))
        for (const kind of Object.keys(FAULTS)) yield { setup, at, node, kind };
  }
}

/** Returns the account, and its flaws just after the fault, once it has settled, and after a read. */
async function judge({ setup, at, node, kind }) {
  const { sim, id, issue, before, factsOf } = await start(setup);
  const flaws = [];
  const witness = (name) => new Witness({ ...seenIn(sim, CART), before }, name);
  const check = (name) => {
    const facts = factsOf({ request: name && sim.op(name), node });
    const text = accountOf(facts);
    flaws.push(...accountFlaws(witness(name), facts).map((flaw) => `${flaw}: ${text}`));
    return { text, kinds: claimsOf(facts).map(({ is }) => is) };
  };
  sim.seek(at);
  issue(FAULTS[kind](node));
  check(id);
  sim.seek(at + 3000);
  const { text, kinds } = check(id);
  check(undefined);
  const isStored = witness(id).madeBy(sim.op(id)).length > 0;
  issue({ heal: {} });
  sim.seek(at + 23_000);
  const read = issue({ get: { key: CART, via: 'F', client: 'Ann' } });
  sim.seek(at + 26_000);
  const { versions } = sim.op(read);
  const reading = check(read);
  const isTimeout = sim.op(id).outcome === 'timeout';
  if (!setup.older) {
    if (kinds.includes('gone') !== (versions.length === 0)) flaws.push(`a read disagrees: ${text}`);
    if (kinds.includes('twins') !== versions.length > 1) flaws.push(`siblings: ${text}`);
    if (reading.kinds.includes('took-effect') !== (isTimeout && isStored)) flaws.push(reading.text);
  }
  sim.free();
  const where = `${kind} ${node} at ${at} ms, ${JSON.stringify(setup)}`;
  return { text, flaws: flaws.map((flaw) => `${where}: ${flaw}`) };
}

async function judgeAll(...args) {
  const results = [];
  for await (const one of cases(...args)) results.push(await judge(one));
  expect(results.flatMap(({ flaws }) => flaws).slice(0, 10)).toEqual([]);
  return results.map(({ text }) => text);
}

test('the account of a write names its outcome and its holders, whatever the fault', async () => {
  const texts = await judgeAll();
  expect(texts).toHaveLength(369);
  expect(texts).toEqual(
    expect.arrayContaining([
      'Ann’s write succeeded, and did not need D. A, B and C store it.',
      'Ann’s write succeeded without B. A and C store it, and D keeps a hint until B returns.',
      'A went down before it answered, so Ann’s write timed out. Yet A, B and C store it. The timeout means “unknown”: Ann should read the cart before trying again.',
    ]),
  );
}, 120_000);

test.each([
  ['milk', { versioning: 'vector-clock' }],
  ['milk', { versioning: 'dotted', quorum: 'strict' }],
  ['milk', { versioning: 'last-write-wins', w: 3 }],
  ['tea', { versioning: 'record-clock', w: 1, r: 1 }],
  ['tea', { n: 5, hinted_handoff: false }],
])(
  'it tells the write from an older “%s” under %o',
  async (older, settings) => {
    await judgeAll(older, settings, [['C', 'D']]);
  },
  120_000,
);

test('a write that a read did not find can still appear only until it is superseded', async () => {
  const { sim, id, issue, tell } = await start({
    down: '',
    via: 'A',
    older: undefined,
    settings: {},
  });
  const send = (command) => {
    const op = issue(command);
    sim.seek(sim.op(op).started_ms + 6000);
    return op;
  };
  issue(FAULTS.isolate('A'));
  sim.seek(SENT_MS + 6000);
  expect(sim.op(id).outcome).toBe('timeout');
  const read = send({ get: { key: CART, via: 'B', client: 'Ann' } });
  const told = () => tell({ request: sim.op(read) });
  expect(told()).toContain('did not find Ann’s write, which timed out but can still appear.');

  // A keeps its copy, but the other side now has a successor.
  const context = send({ get: { key: CART, via: 'A', r: 1 } });
  send({ put: { key: CART, value: 'milk, eggs', via: 'B', context } });
  expect(told()).toContain('did not find Ann’s write, which timed out.');
  sim.free();
});

test('two writes of one value that both time out are told apart', async () => {
  const { sim, id, issue, tell } = await start({ down: '', via: 'A' });
  for (const node of 'AB') issue(FAULTS.isolate(node));
  const other = issue({ put: { key: CART, value: 'milk', via: 'B', client: 'Bob' } });
  sim.seek(SENT_MS + 6000);
  expect(tell({ request: sim.op(id) })).toContain('Yet A stores it.');
  expect(tell({ request: sim.op(other) })).toContain('Yet B stores it.');
  const unreported = tell({ request: { ...sim.op(id), made: undefined } });
  expect(unreported).toContain('timed out. The nodes have not reported what became of it.');
  sim.free();
});

test('a delete names the value that it had not seen, until a write supersedes both', async () => {
  const { sim, id, issue, factsOf } = await start({ down: '', via: 'A' });
  const send = (kind, request) => {
    const op = issue({ [kind]: { key: CART, via: 'B', client: 'Ann', ...request } });
    sim.seek(sim.op(op).started_ms + 1000);
    return op;
  };
  send('put', { value: 'jam', client: 'Bob', via: 'C' });
  const removal = send('delete', { context: id });
  const told = () => {
    const facts = factsOf({ request: sim.op(removal) });
    expect(accountFlaws(new Witness(seenIn(sim, CART), removal), facts)).toEqual([]);
    return accountOf(facts);
  };
  expect(told()).toBe(
    'Ann’s delete succeeded, but it had not seen the version “jam”, which A, B and C still store.',
  );
  send('put', { value: 'tea', context: send('get') });
  expect(told()).toBe('Ann’s delete succeeded. Another write has superseded it.');
  sim.free();
});
