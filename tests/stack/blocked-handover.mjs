// A removed node returns in time, and one replica does not take its data until the ring has
// forgotten some deleted keys.

import fc from 'fast-check';
import { bytesOf, DEFAULTS, direct } from './clients.mjs';
import { NO_LIMITS } from './limits.mjs';
import { remove } from './procedures.mjs';

/** A tombstone waits for a minute, and older versions are rejected for another. */
const FORGOTTEN_MS = 145_000;

const names = (stem) => Array.from({ length: 24 }, (_, i) => `${stem}-${i}`);
const [DELETED, OWN] = [names('deleted'), names('own')];
const pick = (list, index) => list[index % list.length];

export const blockedHandover = fc.oneof(
  { weight: 3, arbitrary: fc.constant(undefined) },
  fc.record(
    { leaver: fc.nat(11), replica: fc.nat(11), obstacle: fc.constantFrom('full', 'unreachable') },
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
  const { host, thread } = leaver;
  const how = { ...DEFAULTS, w: 1 };
  const put = async (key) => {
    const reply = await thread.run(() => host.put(bytesOf(key), bytesOf(key), {}, how));
    return reply.outcome !== 'failed';
  };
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
  // A last copy is handed over however late it is.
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
    const how = { ...DEFAULTS, context };
    return (await via.thread.run(() => via.host.delete(bytesOf(key), how))).outcome !== 'failed';
  };
  world.log(`${leaver.name} is replaced, and returns while ${replica.name} is ${drawn.obstacle}`);
  // The operator would use `--hand-over` at once.
  world.isUnattended = true;
  await where(world, DELETED, put);
  await scheduler.pass(1_000);
  const written = await stopWithOwnWrites(run, leaver);
  await scheduler.pass(12_000);
  await scheduler.settle(remove(run, leaver, via, false));
  // The operator keeps its folder.
  leaver.removal = undefined;
  await scheduler.until(() => others.every((one) => one.status().moving_partitions === 0), 20_000);
  const unblock = OBSTACLES[drawn.obstacle](world, replica, leaver);
  leaver.start();
  await scheduler.pass(5_000);
  const deleted = await where(world, DELETED, erase);
  await scheduler.pass(FORGOTTEN_MS);
  unblock();
  await scheduler.pass(20_000);
  const revived = await where(world, deleted, isStored);
  if (revived.length > 0) throw new Error(`deleted keys have come back: ${revived}`);
  if (leaver.status().is_withholding)
    oracle.count(`handover withheld from a replica that is ${drawn.obstacle}`);

  world.isUnattended = false;
  await converge(world);
  const arrived = await where(world, written, isStored);
  const lost = written.filter((key) => !arrived.includes(key));
  if (lost.length > 0) throw new Error(`the writes of ${leaver.name} have not arrived: ${lost}`);
}
