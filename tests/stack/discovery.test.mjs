// How the workers and pages of one browser find each other.

import { beforeAll, expect, test } from 'vitest';
import { CLOSE } from '../../www/shared/links/link';
import { Channels } from '../../www/src/engine/peer/channels';
import { RING } from './machines.mjs';
import { Network } from './network.mjs';
import { Scheduler, Thread } from './scheduler.mjs';
import { loadModule, replace } from './world.mjs';

beforeAll(loadModule);

/** Stands for the link layer. Its handshake tells each end the other's number. */
class Party {
  links = new Set();

  constructor(scheduler, number, role, atMs, neighbours) {
    Object.assign(this, { number, role, thread: new Thread(scheduler, role) });
    this.thread.after(atMs, () => (this.channels = new Channels(RING, role, this, neighbours)));
  }

  get partners() {
    return [...this.links].map(({ partner }) => partner).sort((a, b) => a - b);
  }

  add(wire, target) {
    const link = { wire, target };
    this.links.add(link);
    if (target) wire.send(Uint8Array.of(this.number));
    return link;
  }

  message(link, [partner]) {
    link.partner = partner;
    if (!link.target) link.wire.send(Uint8Array.of(this.number));
  }

  closed(link) {
    this.links.delete(link);
  }

  disconnect(code = CLOSE.later) {
    for (const { wire } of this.links) wire.close(code);
    this.links.clear();
  }
}

async function withBrowser(seed, act) {
  const scheduler = new Scheduler(seed);
  const network = new Network(scheduler);
  const restore = replace([...scheduler.globals(), ...network.globals()]);
  try {
    await act(scheduler, network);
  } finally {
    for (const thread of scheduler.threads) thread.end();
    restore();
  }
}

const LINKED = {
  node: ['node', 'observer'],
  observer: ['node', 'supervisor'],
  supervisor: ['observer'],
};

function expectOneLinkPerPair(parties) {
  for (const party of parties) {
    const others = parties.filter((it) => it !== party && LINKED[party.role].includes(it.role));
    expect(party.partners).toEqual(others.map(({ number }) => number));
  }
}

test('a node costs each other node at most three deliveries to discover', () =>
  withBrowser(0, async (scheduler, network) => {
    const [length, handshake] = [40, 2];
    let deliveries = 0;
    network.onDelivery = () => deliveries++;
    const parties = Array.from({ length }, (_, i) => new Party(scheduler, i, 'node', i));
    await scheduler.pass(5_000);
    expectOneLinkPerPair(parties);
    expect(deliveries / ((length * (length - 1)) / 2)).toBeLessThanOrEqual(3 + handshake);
    // One for each other node, the common channel and the inbox.
    expect(parties[0].thread.endpoints.size).toBe(length + 1);
  }));

test('several tabs find each other, and again after a disconnection', async () => {
  const roles = ['node', 'node', 'node', 'observer', 'supervisor'];
  for (let seed = 0; seed < 20; seed++) {
    await withBrowser(seed, async (scheduler) => {
      const { rng } = scheduler;
      const party = (number, role, neighbours) =>
        new Party(scheduler, number, role, rng.below(20), neighbours);
      // The workers of one tab become ready in any order, so some miss their invitations.
      const ids = [7, 3, 9, 5].map((id) => id << 27);
      const parties = [
        ...ids.map((id, i) => party(i, 'node', { id, earlier: ids.slice(0, i) })),
        ...[...roles, ...roles].map((role, i) => party(4 + i, role)),
      ];
      await scheduler.pass(200);
      expectOneLinkPerPair(parties);
      const chosen = parties[seed % parties.length];
      chosen.thread.run(() => chosen.disconnect());
      await scheduler.pass(2_000);
      expectOneLinkPerPair(parties);
    });
  }
});

test('a worker that has missed only its invitation connects all the same', async () => {
  for (const ids of [
    [1, 2],
    [2, 1],
  ]) {
    await withBrowser(0, async (scheduler, network) => {
      let invitations = 0;
      network.carries = (_, __, { length }) => length !== 24 || invitations++ > 0;
      const parties = ids.map(
        (id, i) => new Party(scheduler, i, 'node', 10 * i, { id, earlier: ids.slice(0, i) }),
      );
      await scheduler.pass(200);
      expect(parties.map(({ partners }) => partners[0])).toEqual([1, 0]);
      expect(invitations).toBeGreaterThan(0);
    });
  }
});

test('what an invited pair sends arrives whole and in order, also before a close', async () => {
  const messages = [[1], [2, 2], Array(300).fill(3), [4], [5]];
  for (const [count, sender] of [0, 1, 2, 3, 4, 5].flatMap((n) => [
    [n, 0],
    [n, 1],
  ])) {
    await withBrowser(count, async (scheduler) => {
      const received = [];
      const layer = (at) => ({
        add(wire) {
          if (at !== sender) return {};
          // The inviter must wait until the other has opened the channel.
          setTimeout(() => {
            for (const bytes of messages.slice(0, count)) wire.send(Uint8Array.from(bytes));
            wire.close();
          }, 50);
          return {};
        },
        message: (_, bytes) => received.push([...bytes]),
        closed: () => received.push('closed'),
      });
      for (const [at, earlier] of [[], [1]].entries()) {
        const open = () => new Channels(RING, 'node', layer(at), { id: at + 1, earlier });
        new Thread(scheduler, 'node').after(at, open);
      }
      await scheduler.pass(200);
      expect(received).toEqual([...messages.slice(0, count), 'closed']);
    });
  }
});

test('a link that both ends close at once is made again, unless they have replaced it', async () => {
  for (const [code, partners] of [
    [CLOSE.noGreeting, [1]],
    [CLOSE.superseded, []],
  ]) {
    await withBrowser(0, async (scheduler) => {
      const parties = [0, 1].map((i) => new Party(scheduler, i, 'node', 0));
      await scheduler.pass(100);
      for (const party of parties) party.thread.after(0, () => party.disconnect(code));
      await scheduler.pass(2_000);
      expect(parties[0].partners).toEqual(partners);
    });
  }
});

test('after a notice of its termination, only observers still hear a worker', () =>
  withBrowser(0, async (scheduler) => {
    const worker = new Party(scheduler, 0, 'node', 0, { id: 5, earlier: [] });
    const [node, observer, supervisor] = ['node', 'observer', 'supervisor'].map(
      (role, i) => new Party(scheduler, i + 1, role, 0),
    );
    await scheduler.pass(100);
    supervisor.thread.after(0, () => supervisor.channels.announceTermination(5));
    worker.thread.after(50, () => {
      for (const { wire } of worker.links) wire.send(Uint8Array.of(9));
    });
    await scheduler.pass(100);
    expect([node.partners.includes(9), observer.partners.includes(9)]).toEqual([false, true]);
  }));

test('a party that has closed keeps no channel and no timer', () =>
  withBrowser(0, async (scheduler) => {
    const [one, other] = [0, 1].map((i) => new Party(scheduler, i, 'node', 0));
    await scheduler.pass(100);
    one.thread.after(0, () => {
      one.channels.close();
      one.disconnect();
      one.channels.close();
    });
    await scheduler.pass(100);
    expect([one.thread.endpoints.size, one.thread.timers, other.partners]).toEqual([0, 0, []]);
  }));
