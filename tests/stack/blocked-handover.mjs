// A removed node returns, and one replica does not take its data until some of those keys have been
// deleted.

import * as fc from 'fast-check';
import { direct } from './clients.mjs';
import { NO_LIMITS } from './limits.mjs';
import { delay } from './old-copies.mjs';
import { remove } from './procedures.mjs';

const names = (stem) => Array.from({ length: 24 }, (_, i) => `${stem}-${i}`);
const [DELETED, OWN] = [names('deleted'), names('own')];
const pick = (list, index) => list[index % list.length];

export const blockedHandover = fc.oneof(
  { weight: 3, arbitrary: fc.constant(undefined) },
  fc.record(
    {
      leaver: fc.nat(11),
      replica: fc.nat(11),
      obstacle: fc.constantFrom('full', 'unreachable'),
      ms: delay,
    },
    { noNullPrototype: true },
  ),
);

/** Each keeps a replica from taking the leaver's data, and returns what ends that. */
const OBSTACLES = {
  full({ limits }, replica) {
    limits.peerOf(replica).setLimits(limits.siblings, 1, NO_LIMITS.hints);
    return () => limits.makeRoom(replica);
  },
  unreachable({ network }, replica, leaver) {
    network.loss = { percent: 100, names: [replica.name, leaver.name] };
    return () => (network.loss = null);
  },
};

/** Does `work` for all keys at once, and returns the keys for which it has resolved to true. */
async function where({ scheduler }, keys, work) {
  const { value: results } = await scheduler.settle(Promise.all(keys.map(work)));
  return keys.filter((_, i) => results[i]);
}

/** Writes keys that only the leaver stores, and stops it. Returns the acknowledged keys. */
async function stopWithOwnWrites({ world, oracle }, leaver) {
  const put = async (key) =>
    (await direct(leaver)({ kind: 'put', key, value: key, w: 1 })).outcome === 'ok';
  world.network.loss = { percent: 100, names: null };
  const isReplica = (key) => world.limits.replicasOf(leaver, key).includes(leaver.id);
  const written = await where(world, OWN.filter(isReplica), put);
  oracle.stop(leaver);
  world.network.loss = null;
  return written;
}

/** Call it on a ring at rest. The node stays removed. */
export async function checkBlockedHandover(run, drawn, converge) {
  const { world, oracle } = run;
  const { scheduler, config } = world;
  const members = await converge(world);
  // The tab's link names the first server.
  const [via, ...servers] = members.filter(({ runtime }) => runtime !== 'worker');
  const leaver = pick(servers, drawn.leaver);
  // With one replica, the ring would refuse the removal.
  if (!leaver || config.n < 2 || members.length <= Math.max(config.r, config.w, 2)) return;
  const others = members.filter((one) => one !== leaver);
  const replica = pick(others, drawn.replica);
  const read = (key) => direct(via)({ kind: 'get', key, r: Math.min(config.n, others.length) });
  const isStored = async (key) => {
    const { outcome, error, values } = await read(key);
    if (outcome !== 'ok') scheduler.fail(`the ring does not serve: ${error}`);
    return values.includes(key);
  };
  const put = (key) => direct(via)({ kind: 'put', key, value: key });
  const erase = async (key) => {
    const { context } = await read(key);
    return context && (await direct(via)({ kind: 'delete', key, context })).outcome === 'ok';
  };
  world.log(`${leaver.name} is replaced, and returns while ${replica.name} is ${drawn.obstacle}`);
  await where(world, DELETED, put);
  await scheduler.pass(1_000);
  const written = await stopWithOwnWrites(run, leaver);
  await scheduler.pass(12_000);
  leaver.keepsFolder = true;
  await scheduler.settle(remove(run, leaver, via, false));
  await scheduler.until(() => others.every((one) => one.status().moving_partitions === 0), 20_000);
  const unblock = OBSTACLES[drawn.obstacle](world, replica, leaver);
  leaver.start();
  await scheduler.pass(5_000);
  const deleted = await where(world, DELETED, erase);
  await scheduler.pass(drawn.ms);
  unblock();
  await converge(world);
  const revived = await where(world, deleted, isStored);
  if (revived.length > 0) throw new Error(`deleted keys have come back: ${revived}`);
  const arrived = await where(world, written, isStored);
  const lost = written.filter((key) => !arrived.includes(key));
  if (lost.length > 0) throw new Error(`the writes of ${leaver.name} have not arrived: ${lost}`);
  oracle.count(`handover to a replica that was ${drawn.obstacle}`);
}
