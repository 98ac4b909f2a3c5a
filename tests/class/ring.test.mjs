// A class as a ring: the nodes of real pages, relayed by the real server over slow Wi-Fi.

import { beforeAll, expect, test, vi } from 'vitest';
import * as peer from '../../www/pkg/dynamo_peer.js';
import { packetReader } from '../../www/server/classroom/room-reader';
import { presenterPass } from '../../www/server/classroom/tokens';
import { StoppableClock } from '../../www/shared/host/clock';
import { passIn } from '../../www/shared/room-texts';
import { readLink } from '../../www/src/engine/link';
import { startNode } from '../../www/src/engine/peer/worker-node';
import { itemsOf, Shopper } from '../../www/src/features/classroom/cart';
import { linkAs } from '../../www/src/features/classroom/link';
import { RoomSocket } from '../../www/src/features/classroom/socket';
import { CART } from '../../www/src/state/content/scenarios';
import { Disk } from '../stack/machines.mjs';
import { loadModule } from '../stack/world.mjs';
import { Device, Hall, Tab } from './hall.mjs';

// Each node has a browser of its own.
vi.mock('../../www/src/engine/peer/channels', () => ({ Channels: class {} }));
beforeAll(loadModule);

const RING = `#ring=class.${'0f'.repeat(16)}`;
const SEEDS = Array.from({ length: Number(process.env.RINGS ?? 1) }, (_, i) => i);

/** Connects a device to the class, and starts its node. */
async function join(hall, { code, key }, roundTripMs) {
  const tab = new Tab(hall, Object.assign(new Device(), { roundTripMs }));
  const enter = (resolve) => {
    const socket = new RoomSocket(code, {
      hello: () => ({ key }),
      connected: () => key && socket.say({ ring: { link: RING, via: 'W' } }),
      heard: (_, { seat, me }) =>
        resolve(key ? ['W', presenterPass(key)] : me && [seat, passIn(me)]),
      lost() {},
    });
  };
  const [name, pass] = await hall.do(tab, () => new Promise(enter));
  const scope = {
    journal: new Disk(hall.scheduler),
    clock: new StoppableClock(),
    defer: (turn) => setTimeout(turn, 0),
    send() {},
  };
  const { host } = await hall.do(tab, () =>
    startNode(
      { link: readLink(linkAs(RING, code, name, pass)), name, founds: name === 'W' },
      scope,
    ),
  );
  return { tab, host, request: (request) => send(host, request) };
}

/** The id of a read is its context, which the shopper passes on to its write. */
async function send(host, { kind, key, value, context = '' }) {
  const how = { context, r: 0, w: 0, timeoutMs: 0 };
  const reply = await (kind === 'get'
    ? host.get(Buffer.from(key), how)
    : host.put(Buffer.from(key), Buffer.from(value), {}, how));
  const versions = (reply.versions ?? []).map((one) => ({
    value: Buffer.from(one.value).toString(),
  }));
  return {
    id: reply.context,
    versions,
    outcome: ['put', 'got'].includes(reply.outcome) ? 'ok' : reply.reason,
  };
}

async function formRing(hall, size, roundTripMs) {
  const ticket = await hall.do(hall.server.thread, () => hall.server.rooms.open());
  const nodes = [await join(hall, ticket, roundTripMs)];
  while (nodes.length < size) nodes.push(await join(hall, { code: ticket.code }, roundTripMs));
  const isWhole = () => nodes.every(({ host }) => host.memberNames().length === size);
  expect(await hall.scheduler.until(isWhole, 120_000, 1000)).toBe(true);
  return nodes;
}

test.each(SEEDS)(
  'at 700 ms, with 10 of 30 nodes asleep, 38 of 40 additions succeed: seed %i',
  (seed) =>
    new Hall(seed, packetReader(peer)).run(async (hall) => {
      const { scheduler } = hall;
      const [presenter, ...phones] = await formRing(hall, 30, 700);
      const awake = scheduler.rng.shuffled(phones);
      const asleep = awake.splice(0, 10);
      for (const { tab } of asleep) {
        tab.pause();
        tab.device.orphan();
      }
      const added = [];
      for (let i = 0; i < 40; i++) {
        const { tab, request } = scheduler.rng.pick(awake);
        tab
          .run(() => new Shopper(request).add(`item${i}`))
          .then(
            () => added.push(`item${i}`),
            () => {},
          );
        await scheduler.pass(1000);
      }
      await scheduler.pass(25_000);
      expect(added.length).toBeGreaterThanOrEqual(38);
      for (const { tab } of asleep) tab.resume();
      await scheduler.pass(40_000);
      for (const { tab, request } of [presenter, asleep[0]]) {
        const { versions } = await hall.do(tab, () => request({ kind: 'get', key: CART }));
        expect(itemsOf(versions)).toEqual(expect.arrayContaining(added));
      }
    }),
);
