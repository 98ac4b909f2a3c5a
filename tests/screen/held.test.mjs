// A request on a held ring: what is drawn, which clocks stop, and the ways in which a hold ends.

import { beforeAll, expect, test } from 'vitest';
import { LEASE_MS, QUEUE_MAX } from '../../www/src/engine/peer/hold';
import { perform, writeLive } from '../../www/src/features/live/narration';
import { killedWriteText } from '../../www/src/features/live/what-if';
import { UNATTENDED_MS } from '../../www/src/live/acting/hold-pace';
import { FLIGHT_MS } from '../../www/src/live/observing/replay';
import { clientLabels } from '../../www/src/ui/ring/labels';
import { loadModule } from '../stack/world.mjs';
import {
  ALL,
  arrowsOf,
  caption,
  finish,
  holdersOf,
  nextHop,
  pauseAfter,
  stopped,
  withCart,
} from './held.mjs';
import { expectNothingLost, shown, withShop } from './shop.mjs';
import { CART, settingsOf, withVisit } from './visit.mjs';

beforeAll(loadModule);

const NODES = [...'ABCDEF'];
const READ = { do: 'read', command: { get: { key: CART, via: 'A' } } };

const suspicions = ({ ring }) =>
  ring.members.flatMap(({ observed }) => observed.report.node?.suspects ?? []);
const cards = ({ ring: { run } }) => run.snap.key.holders.map(({ node }) => run.nodeName(node));
const annsCard = ({ ring }) => clientLabels(ring.run.snap.ops, false)[0].lines.at(-1).text;

test('a write is drawn as it happens', () =>
  withCart(async (one) => {
    const { ring, world } = one;
    const op = await pauseAfter(one, 0);
    await world.scheduler.pass(3_000);
    expect([stopped(one), holdersOf(one, 'milk'), cards(one)]).toEqual([NODES, ['A'], ['A']]);

    await one.run('continue', () => ring.held.setPaused(false));
    await world.scheduler.until(() => ring.held.hops === 1, 5_000, 10);
    expect(arrowsOf(one, ring.held.flights)).toEqual(['A→B', 'A→C']);
    expect([holdersOf(one, 'milk'), cards(one)]).toEqual([['A'], ['A']]);
    expect([op.outcome, annsCard(one)]).toEqual(['pending', 'Saving…']);

    const hops = (await finish(one)).flatMap(({ flights }) => (flights ? [flights] : []));
    expect(arrowsOf(one, hops[1])).toEqual(['B→A', 'C→A']);
    expect([hops.length, annsCard(one), stopped(one)]).toEqual([2, '✓ Saved', []]);
    // Nothing is replayed afterwards.
    const isDrawn = () => ring.replay.flights(performance.now()).length > 0;
    expect(await world.scheduler.until(isDrawn, 5_000)).toBe(false);

    await pauseAfter(one, 0, READ);
    await finish(one);
    expect(annsCard(one)).toBe('✓ Read');
  }));

test('a request that is sent during a pause waits too', () =>
  withCart(async (one) => {
    const { ring, world } = one;
    const write = await pauseAfter(one, 1);
    void one.thread.run(() => perform(one.port, READ));
    await world.scheduler.pass(20_000);
    expect([write.outcome, ring.held.op.kind, ring.held.hops]).toEqual(['ok', 'get', 0]);
    await finish(one);
    expect(ring.held.op.outcome).toBe('ok');
  }));

test('a skipped write has the same hops and outcome, within the time of one flight', () =>
  withCart(async (one) => {
    const { ring, world } = one;
    const op = await pauseAfter(one, 1);
    const skippedAt = world.scheduler.now;
    await one.run('skip', () => ring.held.skip());
    await finish(one);
    expect([op.outcome, ring.held.hops, holdersOf(one, 'milk')]).toEqual(['ok', 2, [...'ABC']]);
    expect(world.scheduler.now - skippedAt).toBeLessThan(FLIGHT_MS);
  }));

test('a paused write leaves the ring healthy, until a node is killed', () =>
  withCart(async (one) => {
    const status = () => one.ring.health.situation()?.report.health.status;
    await one.world.scheduler.until(() => status() === 'healthy', 30_000);
    await pauseAfter(one, 0);
    expect(await one.world.scheduler.until(() => status() !== 'healthy', 20_000)).toBe(false);
    await one.run('kill', () => one.commands.fault('B', 'kill'));
    await finish(one);
    expect(status()).toBe('degraded');
  }));

test('an isolated replica loses its packet, and time runs until a fallback node gets a hint', () =>
  withCart(async (one) => {
    await pauseAfter(one, 0);
    await one.run('isolate', () => one.commands.partition(['B'], [...'ACDEF']));
    const phases = await finish(one);
    const shown = phases.flatMap(({ flights, skippedMs }) =>
      flights ? arrowsOf(one, flights).join() : skippedMs ? 'time runs' : [],
    );
    expect(shown).toEqual(['A→C,A✕B', 'C→A', 'time runs', 'A→D', 'D→A']);
    expect(holdersOf(one, 'milk')).toEqual(['A', 'C', 'D for B']);
    expect(caption(one)).toMatch(/^Ann’s write succeeded without B/);
  }));

test('a hold ends although a handoff is retried for ever', () =>
  withCart(async (one) => {
    await pauseAfter(one, 0);
    // Gossip keeps telling D that B is up.
    await one.run('cut', () => one.commands.partition(['B'], ['A', 'D']));
    await finish(one);
    expect([holdersOf(one, 'milk'), stopped(one)]).toEqual([['A', 'C', 'D for B'], []]);
  }));

test.each(ALL ? [0, 1, 2] : [1])('a pause of 90 seconds after %i hops changes nothing', (hops) =>
  withCart(async (one) => {
    const op = await pauseAfter(one, hops);
    await one.world.scheduler.pass(90_000);
    expect([stopped(one), one.ring.run.snap.ops.length]).toEqual([NODES, 1]);
    await finish(one);
    expect([op.outcome, annsCard(one)]).toEqual(['ok', '✓ Saved']);
    expect(await one.world.scheduler.until(() => suspicions(one)[0], 15_000)).toBe(false);
    expect(holdersOf(one, 'milk')).toEqual([...'ABC']);
  }),
);

test('after a pause of 90 seconds, a read still repairs a stale replica', () =>
  withCart(async (one) => {
    const { commands, ring, world } = one;
    // A crashes with the only copy, so no node has a hint.
    await pauseAfter(one, 0);
    await one.run('kill', () => commands.fault('A', 'kill'));
    await finish(one);
    await one.run('restart', () => commands.restart('A'));
    await world.scheduler.pass(1_500);
    const op = await pauseAfter(one, 1, READ);
    await world.scheduler.pass(90_000);
    expect(holdersOf(one, 'milk')).toEqual(['A']);
    const phases = await finish(one);
    // No time has run, so this was read repair, and not anti-entropy.
    expect(phases.filter(({ skippedMs }) => skippedMs)).toEqual([]);
    expect([op.outcome, ring.held.hops, holdersOf(one, 'milk')]).toEqual(['ok', 4, [...'ABC']]);
  }));

test('a node that restarts during a hold starts held, and gossip is dated rightly afterwards', () =>
  withCart(async (one) => {
    const { commands, ring, world } = one;
    const op = await pauseAfter(one, 0);
    await one.run('kill', () => commands.fault('B', 'kill'));
    await one.run('pause', () => ring.held.setPaused(true));
    await world.scheduler.pass(30_000);
    await one.run('restart', () => commands.restart('B'));
    await one.run('pause', () => ring.held.setPaused(true));
    await world.scheduler.pass(30_000);
    expect(stopped(one)).toEqual(NODES);
    await finish(one);
    expect([op.outcome, holdersOf(one, 'milk')]).toEqual(['ok', [...'ABC']]);

    // B's clock is half a minute behind real time, and the others' a whole one.
    for (const { observed } of ring.members) {
      expect(observed.reportedAt - observed.report.node.now_ms).toBeCloseTo(0, -2);
    }
    // The cart's marks have had B's heartbeats recorded, until its return was known.
    await world.scheduler.pass(8_000);
    const since = performance.now();
    const record = () => one.gossip.record(ring.member('B').id, 0);
    const { value: read } = await world.scheduler.settle(one.thread.run(record));
    await world.scheduler.pass(8_000);
    const { entries } = await read();
    const heard = entries.filter(({ kind, from }) => kind === 'heartbeat' && from !== undefined);
    expect(new Set(heard.map(({ node }) => node)).size).toBe(5);
    for (const { at_ms } of heard) expect(at_ms - since).toBeGreaterThan(0);
  }));

test('after Next hop, two kills hit one picture: only the receiver’s death loses a message', () =>
  withCart(async (one) => {
    const { ring, commands, world } = one;
    const op = await pauseAfter(one, 0);
    await nextHop(one);
    const { now } = ring.held;
    expect([arrowsOf(one), now - ring.held.flights[0].sentAt]).toEqual([
      ['A→B', 'A→C'],
      FLIGHT_MS / 2,
    ]);
    for (const node of 'AB') await one.run('kill', () => commands.fault(node, 'kill'));
    await world.scheduler.pass(5_000);
    expect([ring.held.isPaused, ring.held.now, arrowsOf(one)]).toEqual([true, now, ['A→C', 'A✕B']]);
    expect(holdersOf(one, 'milk')).toEqual(['A']);
    await nextHop(one);
    expect(arrowsOf(one)).toEqual(['C✕A']);
    await finish(one);
    expect([op.outcome, holdersOf(one, 'milk'), ring.ui.notice]).toEqual([
      'timeout',
      ['A', 'C'],
      '',
    ]);
  }));

test('each fault gives the clocks their whole time again', () =>
  withCart(async (one) => {
    const { ring, commands, world } = one;
    await pauseAfter(one, 0);
    await one.run('kill', () => commands.fault('A', 'kill'));
    // The clocks have run for as long as they may, and found nothing to do.
    await world.scheduler.until(() => ring.held.phase.is === 'skipping', 30_000, 10);
    const { heldMs } = ring.held;
    const since = performance.now();
    await one.run('restart', () => commands.restart('A'));
    await world.scheduler.until(() => ring.held.phase.is === 'skipping', 30_000, 10);
    const ranMs = performance.now() - since - (ring.held.heldMs - heldMs);
    expect(ranMs).toBeGreaterThan(1_000);
  }));

test('if a hold ends early while its coordinator is dead, the request still times out', () =>
  withCart(async (one) => {
    const op = await pauseAfter(one, 0);
    await one.run('kill', () => one.commands.fault('A', 'kill'));
    await one.run('end', () => one.ring.held.end('gossip'));
    await one.world.scheduler.pass(16_000);
    expect([op.outcome, annsCard(one)]).toEqual(['timeout', '✕ Timed out']);
  }));

test.each([1_000, 60_000])('a hidden pause lasts, with a timer every %i ms', (everyMs) =>
  withCart(async (one) => {
    const { ring, world, thread } = one;
    const op = await pauseAfter(one, 2);
    document.hidden = true;
    for (let ms = 0; ms < 180_000; ms += everyMs) {
      thread.pause();
      await world.scheduler.pass(everyMs * 0.99);
      thread.resume();
      await world.scheduler.pass(everyMs * 0.01);
    }
    document.hidden = false;
    expect([ring.held.isOver, stopped(one)]).toEqual([false, NODES]);
    if (everyMs === 1_000) await one.run('kill', () => one.commands.fault('A', 'kill'));
    await finish(one);
    expect([op.outcome, ring.ui.notice]).toEqual([everyMs === 1_000 ? 'timeout' : 'ok', '']);
    expect(holdersOf(one, 'milk')).toEqual([...'ABC']);
  }),
);

test('after the whole browser was frozen for 75 seconds, the card and the caption agree', () =>
  withCart(async (one) => {
    const { scheduler } = one.world;
    const op = await pauseAfter(one, 1);
    for (const thread of scheduler.threads) thread.pause();
    await scheduler.pass(75_000);
    for (const thread of scheduler.threads) thread.resume();
    await scheduler.pass(5_000);
    await finish(one);
    await scheduler.pass(20_000);
    expect([op.outcome, annsCard(one)]).toEqual(['ok', '✓ Saved']);
    expect(caption(one)).toMatch(/^A, B and C each store a replica/);
  }));

/** Each begins with the words of the notice. */
const ENDINGS = {
  'The shop needs running nodes': (one) =>
    one.run('leave', () => one.ring.follow({ kind: 'shop' })),
  'Nothing was pressed for ten minutes': async (one) => {
    const { world, ring } = one;
    await world.scheduler.pass(5_000);
    // A press starts the ten minutes again.
    await one.run('pause', () => ring.held.setPaused(true));
    // A hidden page does not poll.
    document.hidden = true;
    await world.scheduler.pass(UNATTENDED_MS - 1_000);
    document.hidden = false;
    expect(ring.held.isOver).toBe(false);
    await world.scheduler.pass(1_000);
  },
  'Another request was sent': (one) => one.run('form', () => one.form.send('get', CART, '')),
  'A node is being removed': (one) => one.run('remove', () => one.commands.remove('E')),
  'This tab is starting the nodes of another': (one) =>
    one.run('adopt', () => one.commands.adopt([])),
  'A node is being added': (one) => one.run('add', () => one.commands.addNode()),
  'Another tab or node has contacted the ring: a node': async ({ world }) => {
    void world.addWorker({ config: world.config });
    await world.scheduler.pass(500);
  },
  'Another tab or node has contacted the ring: an observer': ({ world }) => world.openPage(),
  'The browser has suspended or slowed this page': async (one) => {
    one.thread.pause();
    await one.world.scheduler.pass(LEASE_MS + 100);
    expect(stopped(one)).toEqual([]);
    one.thread.resume();
  },
  'A node was too slow to be held': async (one) => {
    const { world, ring } = one;
    const { disk } = world.machine('B');
    disk.stall();
    await one.run('continue', () => ring.held.setPaused(false));
    await world.scheduler.until(() => ring.held.isOver, 30_000);
    disk.resume();
  },
  'Too many messages were waiting': async ({ world }) => {
    const how = { context: '', r: 0, w: 0, timeoutMs: 0 };
    for (let i = 0; i <= QUEUE_MAX / 2; i++) {
      void world.machine('A').inspect((host) => host.get(Buffer.from(CART), how));
      await world.scheduler.pass(2);
    }
  },
};

test.each(Object.keys(ENDINGS))('a hold ends, loses nothing, and says “%s”', (ending) =>
  withCart(async (one) => {
    const { ring, commands, world } = one;
    const request = async (form) => {
      const { value } = await world.scheduler.settle(
        one.thread.run(async () => {
          const { op, done } = commands.request({ ...form, client: 'Cy' });
          return done.then(() => op);
        }),
      );
      expect(value.outcome).toBe('ok');
      return value.versions.map((version) => version.value);
    };
    await request({ kind: 'put', key: 'before', value: 'jam' });
    await world.scheduler.pass(4_000);
    await one.run('show', () => perform(one.port, { do: 'show-cart' }));
    const op = await pauseAfter(one, 1);
    const notices = new Set();
    ring.ui.on('change', () => notices.add(ring.ui.notice));
    await ENDINGS[ending](one);
    await world.scheduler.pass(500);
    expect([ring.held.isOver, stopped(one), op.outcome]).toEqual([true, [], 'ok']);
    expect([...notices]).toContain(`${ending.split(':')[0]}, so the request went on in real time.`);

    await request({ kind: 'put', key: 'after', value: 'figs' });
    for (const [key, value] of Object.entries({ before: 'jam', [CART]: 'milk', after: 'figs' })) {
      expect(await request({ kind: 'get', key, via: 'F' })).toEqual([value]);
    }
    expect(suspicions(one)).toEqual([]);
  }),
);

test('the messages that are in mid-air when a hold ends reach their receivers', () =>
  withCart(async (one) => {
    const op = await pauseAfter(one, 1);
    expect(holdersOf(one, 'milk')).toEqual(['A']);
    await one.run('end', () => one.ring.held.end('gossip'));
    // Too soon for a timeout, after which fallback nodes would make up for a loss.
    await one.world.scheduler.pass(50);
    expect([op.outcome, holdersOf(one, 'milk')]).toEqual(['ok', [...'ABC']]);
  }));

test('a ring that another page watches is not held', () =>
  withCart(async (one) => {
    await one.world.openPage();
    await one.press();
    expect([one.ring.held.op, stopped(one)]).toEqual([undefined, []]);
    expect(one.ring.ui.notice).toMatch(/^Another tab is watching this ring, so .* a recording/);
    expect(one.ring.client.requests[0].outcome).toBe('ok');
  }));

test('a ring with a starting node is not held, and an error ends a hold', () =>
  withCart(async (one) => {
    const { ring, commands, world } = one;
    const send = (clock) => commands.request({ kind: 'get', key: CART, via: 'A' }, clock);
    await one.run('kill', () => commands.fault('E', 'kill'));
    const { disk } = world.machine('E');
    const load = () => new Promise((resolve) => setTimeout(resolve, 1_000, disk.bytes));
    Object.assign(disk, { load });
    await one.run('restart', () => commands.restart('E'));
    await one.run('hold', () => ring.hold(CART, send));
    expect(ring.ui.notice).toMatch(/^A node is still starting, so the request cannot be held/);

    await world.scheduler.pass(5_000);
    const error = await one.run('hold', () => ring.hold('', () => commands.request({ key: '' })));
    expect([error?.message, stopped(one)]).toEqual([expect.stringContaining('key'), []]);
    expect(ring.held.phase.reason).toBe('error');
  }));

test('a tab’s own ring is not held once a node from elsewhere has joined it', () =>
  withCart(async (one) => {
    const { ring, world } = one;
    void world.addWorker({ config: world.config });
    expect(await world.scheduler.until(() => ring.member('G')?.state === 'up', 30_000)).toBe(true);
    await one.press();
    expect([ring.held?.key, ring.client.requests[0].outcome]).toEqual([undefined, 'ok']);
  }));

test('neither a script, nor the form, nor a ring with a server is held', async () => {
  await withCart(async (one) => {
    await one.run('script', () => one.commands.run({ put: { key: CART, value: 'tea' } }));
    await one.run('form', () => one.form.send('get', CART, ''));
    expect(one.ring.held).toBeUndefined();
  });
  await withVisit({ seed: 0, hosts: 'durable-object', settings: settingsOf(0) }, async (one) => {
    await one.run('add', () => one.commands.addNode());
    await one.world.scheduler.pass(10_000);
    await one.press();
    expect(one.ring.held).toBeUndefined();
  });
});

test('the shoppers wait for the shop’s live write, whose coordinator is killed', () =>
  withShop({}, async (one) => {
    const { ring, commands, world } = one;
    await shown(one, 'Kill E');
    void one.thread.run(() => writeLive(one.port));
    await world.scheduler.pass(5_000);
    expect([ring.held.hops, ring.held.isPaused]).toEqual([0, true]);
    await nextHop(one);
    const { op } = ring.held;
    const before = ring.outcomes.counts;
    await world.scheduler.pass(60_000);
    expect([stopped(one).length, ring.outcomes.counts]).toEqual([12, before]);

    await one.run('kill', () => commands.fault(op.via, 'kill'));
    await finish(one);
    expect(caption(one)).toMatch(
      new RegExp(
        `^${op.via} went down before it answered, so Ann’s write timed out. Yet .* store it`,
      ),
    );
    expect(holdersOf(one, 'milk')).toHaveLength(3);
    expect(killedWriteText(ring)).toBe(`With ${op.via} killed, Ann’s write timed out.`);

    await one.run('back', () => ring.follow({ kind: 'shop' }));
    await world.scheduler.pass(10_000);
    const { changes } = ring.outcomes.counts;
    expect([changes.failed, changes.acknowledged > 50]).toEqual([0, true]);
    expect(ring.shoppers.throttle.isLowered).toBe(false);
    await one.run('restart', () => commands.restart(op.via));
    await world.scheduler.pass(10_000);
    await expectNothingLost(one);

    // The next live write supersedes the one that timed out.
    void one.thread.run(() => writeLive(one.port));
    await world.scheduler.until(() => ring.held.op && ring.held.op !== op, 10_000, 10);
    await finish(one);
    expect([holdersOf(one, 'milk'), holdersOf(one, 'milk, eggs').length]).toEqual([[], 3]);
  }));

test('a coordinator that restarts during a request is not said to work on it', () =>
  withCart(async (one) => {
    await pauseAfter(one, 0);
    expect(caption(one)).toMatch(/^A coordinates Ann’s write/);
    await one.run('kill', () => one.commands.fault('A', 'kill'));
    await one.run('pause', () => one.ring.held.setPaused(true));
    await one.run('restart', () => one.commands.restart('A'));
    await one.run('pause', () => one.ring.held.setPaused(true));
    await one.world.scheduler.pass(500);
    expect(caption(one)).toMatch(/^A has restarted, and has forgotten Ann’s write/);
  }));
