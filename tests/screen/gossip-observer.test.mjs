// The observer's answers about gossip: to made-up reports, and to the same faults on both engines.

import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { RingObserver } from '../../www/pkg/dynamo_peer.js';
import { initSync, Sim } from '../../www/pkg/dynamo_playground.js';
import { perform } from '../../www/src/features/live/narration';
import { runningIds } from '../../www/src/live/observing/faults';
import { FIRST_MINUTE } from '../../www/src/state/content/scenarios';
import { loadModule } from '../stack/world.mjs';
import { withCart } from './held.mjs';
import { CART } from './visit.mjs';

beforeAll(loadModule);
initSync({
  module: readFileSync(new URL('../../www/pkg/dynamo_playground_bg.wasm', import.meta.url)),
});

const rules = { interval_ms: 1_000, judges_age: true, is_adaptive: false, suspect_after_ms: 1e4 };
const heartbeat = { incarnation: 2, number: 7 };
const faults = (at_ms, down) => ({ kind: 'faults', at_ms, down, cuts: [] });
const ids = (...nodes) => Uint32Array.from(nodes);

/** Node 1 is followed. */
function following(...history) {
  const observer = new RingObserver();
  observer.followGossip(1, history, 0);
  return observer;
}

/** The node's clock is off by minutes. It reports at `at_ms`, and its report takes `late_ms`. */
function report(observer, node, events, options = {}) {
  const { at_ms = 200, late_ms = 0, life = 2, clock = node * 60_000 } = options;
  const gossip = {
    rules,
    heartbeat: { incarnation: life, number: 1 },
    events: events.map((it) => ({
      kind: 'heartbeat',
      node,
      about: 1,
      heartbeat,
      by: 'gossip',
      ...it,
      at_ms: clock + it.at_ms,
    })),
    next_event: 0,
    heartbeats: [{ node: 1, heartbeat, age_ms: 0, is_suspected: false }],
    exchanges: [],
  };
  observer.onGossip(node, gossip, life, clock + at_ms, at_ms - 10, at_ms + late_ms);
}

const order = (observer, running, now_ms) =>
  observer
    .readGossip(running, now_ms)
    .entries.map(({ node, kind, at_ms }) => `${node ?? kind} at ${at_ms}`);

test('a teller comes before its hearer, however late it reports', () => {
  const observer = following();
  report(observer, 3, [{ from: 2, at_ms: 100 }], { late_ms: 1 });
  report(observer, 2, [{ from: 1, at_ms: 100 }], { late_ms: 50 });
  expect(order(observer, ids(1, 2, 3), 250)).toEqual([]);
  report(observer, 1, [{ by: 'command', at_ms: 100 }], { late_ms: 400 });
  expect(order(observer, ids(1, 2, 3), 600)).toEqual(['1 at 101', '2 at 101', '3 at 101']);
});

test('news from a node that was down waits until the page has seen it return', () => {
  const observer = following(faults(0, { 1: 'crashed' }));
  report(observer, 2, [{ from: 1, at_ms: 100 }], { late_ms: 1 });
  expect(order(observer, ids(2), 201)).toEqual(['faults at 0']);
  report(observer, 1, [{ by: 'command', at_ms: 100 }], { late_ms: 20 });
  observer.onGossipFaults(faults(400, {}));
  expect(order(observer, ids(1, 2), 400)).toEqual(['faults at 101', '1 at 101', '2 at 101']);
});

test('a call from a node that has restarted, but not reported, is not taken for gossip', () => {
  const observer = following();
  report(observer, 1, []);
  observer.onGossipFaults(faults(300, { 1: 'crashed' }));
  const calls = [
    [350, 2],
    [5_000, 3],
  ].map(([at_ms, incarnation]) => ({
    at_ms,
    from: 1,
    call: { caller: 1, heartbeat: { incarnation, number: 7 } },
  }));
  report(observer, 2, calls, { at_ms: 9_000 });
  const heard = observer.readGossip(ids(2), 9_000).entries.filter(({ node }) => node === 2);
  // The first message left before the kill.
  expect(heard.map(({ means }) => means)).toEqual(['gossip', 'message']);
});

test.each(['greeting', 'gossip'])(
  'an opinion is not reported until the caller has told of its %s',
  (means) => {
    const observer = new RingObserver();
    const opinion = () => observer.opinions(1, 0, CART, ids(1, 2))[0];
    const call = { caller: 1, heartbeat };
    report(observer, 1, [], { at_ms: 50 });
    expect(opinion()).toMatchObject({ node: 2, is_reported: false });
    report(observer, 2, [{ kind: 'trust', from: 1, call, at_ms: 100 }]);
    expect(opinion()).toMatchObject({ is_reported: false, trust: null });
    report(observer, 1, means === 'greeting' ? [{ kind: means, about: 2, call, at_ms: 99 }] : []);
    expect(opinion()).toMatchObject({ is_reported: true, trust: { means, from: 1 } });
  },
);

test('a node that has restarted unseen suspects nobody', () => {
  const observer = following();
  const suspicion = () => observer.opinions(1, 0, CART, ids(2))[0].suspicion;
  report(observer, 2, [{ kind: 'suspect', by: 'timeout', at_ms: 100 }]);
  expect(suspicion()).toMatchObject({ by: 'timeout' });
  report(observer, 2, [], { at_ms: 900, life: 3 });
  expect(suspicion()).toBeNull();
  const kinds = observer.readGossip(ids(2), 900).entries.map(({ kind }) => kind);
  expect(kinds).toEqual(['suspect', 'trust', 'heartbeat']);
});

test('the events of a restarted node keep their times although its clock has gone back', () => {
  const observer = following();
  const suspicion = (at_ms) => [{ kind: 'suspect', by: 'timeout', at_ms }];
  report(observer, 2, suspicion(100));
  report(observer, 2, suspicion(5_000), { at_ms: 5_100, life: 3, clock: -4_000 });
  expect(observer.opinions(1, 0, CART, ids(2))[0].suspicion).toMatchObject({ at_ms: 5_000 });
});

test('a record keeps the latest heartbeats, and none from before a gap', () => {
  const observer = following();
  const beat = (number, cause) => ({
    at_ms: number,
    heartbeat: { incarnation: 2, number },
    ...cause,
  });
  const kept = () => {
    observer.followGossip(1, [], 0);
    return observer.readGossip(ids(2), 200).entries.map((it) => it.heartbeat.number);
  };
  report(
    observer,
    2,
    Array.from({ length: 100 }, (_, number) => beat(number)),
  );
  expect(kept()).toEqual(Array.from({ length: 17 }, (_, i) => 83 + i));
  report(observer, 2, [beat(99, { by: undefined })]);
  expect(kept()).toHaveLength(17);
  report(observer, 2, [beat(150, { by: undefined })]);
  expect(kept()).toEqual([150]);
});

/** Leaves out the times, and why a node suspects: background work may time out on either engine. */
function summaryOf(opinions, nameOf) {
  const told = ({ means, from }) => `told by ${means} from ${nameOf(from)}`;
  return opinions.map(({ node, is_reported, suspicion, trust, delivered_ms }) =>
    [
      nameOf(node),
      !is_reported && 'not reported',
      suspicion && 'suspects',
      trust && told(trust),
      delivered_ms !== null && 'delivered',
    ]
      .filter(Boolean)
      .join(' '),
  );
}

function simulatedAnswers() {
  const script = [
    { at_ms: 5_000, crash: { node: 'C' } },
    { at_ms: 20_000, put: { key: CART, value: 'milk', via: 'A' } },
    { at_ms: 25_000, restart: { node: 'C' } },
  ];
  const config = { ...FIRST_MINUTE.config, profile: 'production' };
  const sim = new Sim(JSON.stringify({ ...FIRST_MINUTE, config, script }));
  const replay = sim.traceGossip(2, 5_000, CART);
  while (!replay.advance(30_000, 1e6));
  const { opinions } = replay.result();
  return [5_500, 20_000, 30_000].map((ms) => {
    const latest = (node) => opinions.findLast((it) => it.node === node && it.at_ms <= ms);
    return summaryOf([0, 1, 3, 4, 5].map(latest), (node) => 'ABCDEF'[node]);
  });
}

test('the same faults give the same opinions on both engines', () =>
  withCart(async (one) => {
    const { ring, commands, world } = one;
    const answers = [];
    await world.scheduler.pass(5_000);
    await one.run('kill', () => commands.fault('C', 'kill'));
    const failed_ms = performance.now();
    const askAfter = async (ms) => {
      await world.scheduler.pass(ms);
      const { observer, names } = ring.reports;
      const opinions = observer.opinions(
        ring.member('C').id,
        failed_ms,
        CART,
        runningIds(ring.members),
      );
      answers.push(summaryOf(opinions, (node) => names.get(node)));
    };
    await askAfter(500);
    await askAfter(14_500);
    const put = { key: CART, value: 'milk', via: 'A' };
    await one.run('write', () => perform(one.port, { do: 'add', command: { put } }));
    await world.scheduler.pass(5_000);
    await one.run('restart', () => commands.restart('C'));
    await askAfter(5_000);
    expect(answers).toEqual(simulatedAnswers());
    expect(answers.map((all) => all[2])).toEqual([
      'D',
      'D suspects',
      'D told by greeting from C delivered',
    ]);
  }));
