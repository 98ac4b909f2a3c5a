// What the workers of one tab post to each other while they start, and while some are down.

import { beforeAll, expect, test } from 'vitest';
import { Peer } from '../../www/pkg/dynamo_peer.js';
import { loadModule } from '../stack/world.mjs';
import { withStart } from './starting.mjs';

beforeAll(loadModule);

const NODES = 20;
const PAIRS = (NODES * (NODES - 1)) / 2;
const [COMMAND, DIGEST, NEWS, REST] = [5, 11, 12, 13];
const FRAME_HEADER_BYTES = 38;

/** Returns a list that receives every post from now on, with the number of channels that get it. */
function watchPosts({ scheduler, network }) {
  const posts = [];
  const { postMessage } = BroadcastChannel.prototype;
  const { carries } = network;
  network.carries = (...args) => {
    if (args[0] instanceof BroadcastChannel) posts.at(-1).receivers++;
    return carries.apply(network, args);
  };
  BroadcastChannel.prototype.postMessage = function (bytes) {
    const isByPage = this.thread.name === 'page';
    posts.push({ channel: this.name, bytes, isByPage, receivers: 0, at: scheduler.now });
    postMessage.call(this, bytes);
  };
  return posts;
}

const isOnCommonChannel = ({ channel }) => /^[^/]+\/discovery$/.test(channel);
const isOfInvitedPair = ({ channel }) => /\/\d+\/\d+$/.test(channel);
const isPacket = ({ bytes }) => Peer.sender(bytes) !== undefined;
const beginsWithGossip = (post) =>
  isPacket(post) &&
  post.bytes[FRAME_HEADER_BYTES] === 0 &&
  [DIGEST, NEWS, REST].includes(post.bytes[FRAME_HEADER_BYTES + 1]);

/** The workers wait for `start`, and then begin `gapMs` apart. */
function withHeldStart(gapMs, act) {
  const held = [];
  let isHeld = true;
  const onStart = (_, __, start) => (isHeld ? held.push(start) : start());
  return withStart(NODES, onStart, async (parts) => {
    await parts.scheduler.pass(100);
    const start = async () => {
      for (let i = 0; i < held.length; i++) {
        await parts.run(held[i]);
        await parts.scheduler.pass(gapMs);
      }
      isHeld = false;
    };
    const hold = () => (isHeld = true);
    await act({ ...parts, start, hold, posts: watchPosts(parts) });
  });
}

test('a pair of workers connects in four posts, beside one exchange of gossip a node and second', () =>
  withHeldStart(30, async ({ ring, scheduler, start, posts }) => {
    const began = scheduler.now;
    await start();
    expect(await scheduler.until(() => ring.isSettled, 5_000)).toBe(true);
    const ofPairs = posts.filter(isOfInvitedPair).filter(({ at }) => at < scheduler.now);
    expect(new Set(ofPairs.map(({ channel }) => channel)).size).toBe(PAIRS);
    expect(ofPairs.filter((post) => !isPacket(post))).toHaveLength(2 * PAIRS);
    const gossip = 3 * NODES * Math.ceil((scheduler.now - began) / 1000);
    expect(ofPairs.length).toBeLessThanOrEqual(4 * PAIRS + gossip);
    expect(ofPairs.filter(beginsWithGossip).length).toBeLessThanOrEqual(PAIRS + gossip);
    // An invitation and an announcement of each worker.
    expect(posts.filter(isOnCommonChannel)).toHaveLength(2 * NODES - 1);
  }));

test('the page polls each worker once until the last has connected, and then all again', () =>
  withHeldStart(400, async ({ ring, scheduler, start, posts }) => {
    await start();
    const polls = posts.filter(({ isByPage, bytes }) => isByPage && bytes[0] === COMMAND);
    const lastStart = posts.findLast(isOnCommonChannel).at;
    expect(polls.filter(({ at }) => at < lastStart)).toHaveLength(NODES - 1);
    expect(await scheduler.until(() => ring.isSettled, 1_000)).toBe(true);
  }));

test('nobody posts to a killed worker, yet the others must notice its failure by themselves', () =>
  withHeldStart(30, async ({ ring, shop, scheduler, run, start, posts }) => {
    await start();
    expect(await scheduler.until(() => ring.startProgress.isOver, 10_000)).toBe(true);
    const { id } = ring.member('A');
    const reports = () =>
      ring.members.flatMap(({ observed }) => (observed.report?.node ? observed.report : []));
    await run(() => shop.act([{ crash: { node: 'A' } }]));
    await scheduler.pass(100);
    posts.length = 0;
    const suspecting = () => reports().filter(({ node }) => node.suspects.includes(id)).length;
    expect(suspecting()).toBe(0);
    expect(await scheduler.until(() => suspecting() === NODES - 1, 30_000)).toBe(true);
    expect(posts.filter(({ isByPage, receivers }) => !isByPage && receivers === 0)).toEqual([]);
    expect(reports().filter(({ links }) => links.includes(id))).toHaveLength(NODES - 1);

    await run(() => shop.act([{ restart: { node: 'A' } }]));
    expect(await scheduler.until(() => suspecting() === 0, 5_000)).toBe(true);
    await scheduler.pass(2_000);
    const announcements = posts.filter((post) => isOnCommonChannel(post) && !post.isByPage);
    expect(announcements).toHaveLength(2);
  }));

test('in a running ring, the page goes on polling while a worker starts', () =>
  withHeldStart(30, async ({ ring, shop, scheduler, run, start, hold }) => {
    await start();
    expect(await scheduler.until(() => ring.startProgress.isOver, 10_000)).toBe(true);
    await run(() => shop.act([{ crash: { node: 'A' } }]));
    await scheduler.pass(500);
    hold();
    await run(() => shop.act([{ restart: { node: 'A' } }]));
    await scheduler.pass(2_000);
    const { reportedAt } = ring.member('B').observed;
    await scheduler.pass(2_000);
    expect(ring.local.areStarting).toBe(true);
    expect(ring.member('B').observed.reportedAt).toBeGreaterThan(reportedAt);
  }));
