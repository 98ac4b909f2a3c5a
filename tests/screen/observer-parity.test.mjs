// The same requests and faults on simulated and on real nodes: the observer gives the same account
// of the key. Only times and the order of concurrent messages differ.

import { beforeAll, expect, test } from 'vitest';
import { Rng } from '../../www/shared/rng';
import { FIRST_MINUTE } from '../../www/src/state/content/scenarios';
import { tracerOf } from '../../www/src/state/outlook/key';
import { openApp } from '../../www/src/state/test-engine';
import { loadModule } from '../stack/world.mjs';
import { ALL } from './held.mjs';
import { CART, settingsOf, withVisit } from './visit.mjs';

beforeAll(loadModule);

const NODES = [...'ABCDEF'];
/** Long enough for every node to notice a fault or its end, and for the hints to go home. */
const SETTLE_MS = 20_000;

/** Every response counts toward R, so no read depends on which replica is fastest. */
const settingsFor = (rng) => ({
  ...settingsOf(0),
  r: 3,
  w: rng.pick([1, 2, 3]),
  versioning: rng.pick(['dotted', 'vector-clock', 'record-clock']),
  forward_puts: rng.pick([true, false]),
  hinted_handoff: rng.pick([true, true, false]),
  anti_entropy: false,
});

/** Returns rounds of a write, a fault of a replica, a write, the fault's end, and a read. */
function movesFor(rng) {
  return [1, 2].flatMap((round) => {
    const [victim, replica] = rng.shuffled([...'ABC']);
    const via = () => rng.pick([replica, 'E', 'F']);
    const fault = rng.pick(['kill', 'erase', 'isolate']);
    return [
      { do: 'put', via: via(), value: `before ${round}`, client: 'Ann' },
      { do: fault, node: victim },
      { do: 'put', via: via(), value: `during ${round}`, client: 'Bob' },
      { do: fault === 'isolate' ? 'heal' : 'restart', node: victim },
      { do: 'get', via: rng.pick([victim, replica]), client: 'Ann' },
    ];
  });
}

const othersThan = (node) => NODES.filter((name) => name !== node);
const isRequest = (move) => move.via !== undefined;

/** Who refills an empty disk first is chance, so this joins the steps of a refill. */
function withRefills(changes) {
  const isRefill = ({ reason }, index) =>
    ['handoff', 'anti_entropy'].includes(reason) &&
    index > 0 &&
    (changes[index - 1].reason === 'lost_disk' || isRefill(changes[index - 1], index - 1));
  return changes.flatMap((change, index) => {
    if (!isRefill(change, index)) return change;
    const next = changes[index + 1];
    return next && isRefill(next, index + 1) ? [] : { ...change, reason: 'refill', peer: null };
  });
}

/** Only the simulator's oracle knows what plain clocks have discarded although no writer had seen it. */
const outcomeOf = ({ outcome, unseen, lacks, versions }) =>
  unseen === null || lacks.length > 0 ? outcome : versions.length > 1 ? 'siblings' : 'current';

/** Describes a trace without its times. */
function accountOf({ versions, changes, requests }, nameOf) {
  const name = (node) => (node === null ? '-' : nameOf(node));
  const values = (numbers) => numbers.map((number) => versions[number].value).sort();
  const callText = ({ from, node, fallback_for, answered_ms }) =>
    `${name(from)}>${name(node)} for ${name(fallback_for)} ${answered_ms !== null}`;
  const changesOf = (node) =>
    withRefills(changes.filter((change) => name(change.node) === node)).map((it) =>
      [it.reason, name(it.hint_for), name(it.peer), values(it.versions)].join(' '),
    );
  return {
    changes: Object.fromEntries(NODES.map((node) => [node, changesOf(node)])),
    requests: requests.map((request) => ({
      ...{ client: request.client, value: request.value, need: request.need },
      ...{ outcome: outcomeOf(request), counted: request.quorum.length },
      nodes: [request.via, request.coordinator].map(name),
      calls: [...request.forwards, ...request.calls].map(callText).sort(),
      versions: values(request.versions),
      lacks: values(request.lacks),
    })),
  };
}

async function simulated(settings, moves) {
  const commandOf = ({ do: verb, node, via, value, client }) =>
    ({
      put: { put: { key: CART, value, via, client } },
      get: { get: { key: CART, via, client } },
      kill: { crash: { node } },
      erase: { crash: { node, disk: 'lose' } },
      isolate: { cut: { from: [node], to: othersThan(node) } },
      restart: { restart: { node } },
      heal: { reconnect: {} },
    })[verb];
  const script = moves.map((move, i) => ({ at_ms: SETTLE_MS * (i + 1), ...commandOf(move) }));
  const config = { ...FIRST_MINUTE.config, profile: 'production', ...settings };
  const { actions, session } = await openApp();
  await actions.load({ ...FIRST_MINUTE, config, script });
  const trace = await tracerOf(session)(['traceKey', CART, 0], SETTLE_MS * (moves.length + 1));
  return accountOf(trace, (index) => NODES[index]);
}

async function real(seed, settings, moves) {
  let account;
  await withVisit({ seed, hosts: 'durable-object', settings }, async (one) => {
    const { ring, commands, world } = one;
    for (const move of moves) {
      const { do: verb, node, ...request } = move;
      await one.run(JSON.stringify(move), () => {
        if (isRequest(move)) return commands.request({ ...request, kind: verb, key: CART }).done;
        if (verb === 'isolate') return commands.partition([node], othersThan(node));
        if (verb === 'heal') return commands.heal();
        return commands.fault(node, verb === 'erase' ? 'lose-disk' : verb);
      });
      await world.scheduler.pass(isRequest(move) ? 2_000 : SETTLE_MS);
    }
    account = accountOf(ring.reports.observer.traceKey(CART), (id) => ring.reports.names.get(id));
  });
  return account;
}

test.each([...Array(ALL ? 24 : 3).keys()])(
  'seed %i has one account on both engines',
  async (seed) => {
    const rng = new Rng(`parity ${seed}`);
    const [settings, moves] = [settingsFor(rng), movesFor(rng)];
    const expected = await simulated(settings, moves);
    expect(expected.requests).toHaveLength(moves.filter(isRequest).length);
    expect(await real(seed, settings, moves), JSON.stringify({ settings, moves })).toEqual(
      expected,
    );
  },
);

test('a real read is marked stale if, and only if, it lacks an acknowledged write', () =>
  withVisit(
    { seed: 0, hosts: 'worker', settings: { ...settingsOf(0), r: 1, w: 1 } },
    async (one) => {
      const { ring, commands, world } = one;
      const send = (request) =>
        one.run('request', () => commands.request({ key: CART, ...request }).done);
      const read = async (via) => {
        await send({ kind: 'get', via, client: 'Bob' });
        await world.scheduler.pass(12_000);
        const [[own], [drawn]] = [ring.client.requests, ring.run.snap.ops];
        return [own, drawn].map(({ versions, stale }) => [versions[0]?.value, Boolean(stale)]);
      };
      await send({ kind: 'put', value: 'milk', via: 'A', client: 'Ann' });
      const context = ring.client.requests[0].id;
      expect(await read('C')).toEqual(Array(2).fill(['milk', false]));
      await one.run('isolate C', () => commands.partition(['C'], othersThan('C')));
      await send({ kind: 'put', value: 'eggs', via: 'A', client: 'Ann', context });
      expect(await read('C')).toEqual(Array(2).fill(['milk', true]));
      expect(await read('B')).toEqual(Array(2).fill(['eggs', false]));
      await send({ kind: 'delete', via: 'A', client: 'Ann', context: ring.client.requests[0].id });
      expect(await read('A')).toEqual(Array(2).fill([undefined, false]));
      expect(await read('C')).toEqual(Array(2).fill(['milk', true]));
    },
  ));
