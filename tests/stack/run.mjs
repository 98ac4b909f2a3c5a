// Runs one case: founds its ring, takes its steps, ends all faults, and checks the recovery.

import * as fc from 'fast-check';
import { blockedHandover, checkBlockedHandover } from './blocked-handover.mjs';
import { addItem, direct } from './clients.mjs';
import { checkRecovery, keepAsking } from './health.mjs';
import {
  checkReplicas,
  heldForOthers,
  keepsLastPartition,
  limits,
  mergeNamedKeys,
  namedKeys,
} from './limits.mjs';
import { OLD_COPY_STEPS, oldCopies, withOldCopies } from './old-copies.mjs';
import { Oracle } from './oracle.mjs';
import { Passes } from './passes.mjs';
import { attend, discardRemoved } from './procedures.mjs';
import { deployment, modes, quorum } from './settings.mjs';
import { command, STEPS, steps } from './steps.mjs';
import { checkQuiet, checkSlowRecovery, traffic } from './traffic.mjs';
import { replace, World } from './world.mjs';
import { checkVerdict, loseZoneInMove } from './zone-loss.mjs';
import { checkZones, loseZone, stepsOf, ZONE_STEPS, zones } from './zones.mjs';

const ALL_STEPS = { ...STEPS, ...ZONE_STEPS, ...OLD_COPY_STEPS };
const RECOVERY_MS = 180_000;
/** The mean load divided by the maximum load, in replicas of partitions. */
const EFFICIENCY_MIN = 0.75;

/** Returns a case without steps, for a test that takes its own. */
export const ring = (size, more) => ({
  seed: 1,
  hosts: 'process',
  size,
  quorum: [3, 2, 2],
  steps: [],
  ...more,
});

export const cases = fc.record(
  {
    seed: fc.noShrink(fc.nat()),
    hosts: fc.constantFrom('worker', 'process', 'durable-object'),
    size: fc.integer({ min: 2, max: 7 }),
    quorum,
    modes,
    deployment,
    limits,
    steps,
    // The other runs show that a ring needs no checks to recover.
    asksHealth: fc.constantFrom(true, true, false),
    traffic,
    zones,
    blockedHandover,
    oldCopies,
  },
  { noNullPrototype: true },
);

/** Runs the case of a seed. Returns `{ digest, counts }`, or `{ error, smallest }` if it fails. */
export async function runSeed(seed, shrinks, generator = cases) {
  let result;
  const property = fc.property(generator, async (given) => {
    result = await runCase(given);
  });
  const keepFailure = () => ({
    onAllRunsComplete({ failed, errorInstance, counterexample }) {
      if (failed) result = { error: errorInstance.message, smallest: counterexample[0] };
    },
  });
  await fc.assert(property, {
    seed,
    numRuns: 1,
    endOnFailure: !shrinks,
    noDefaultPlugins: true,
    plugins: [fc.unbiased(), keepFailure],
  });
  return result;
}

/**
 * Throws at the first violation. Returns the digest of all messages, and what was judged. `script`
 * runs after the steps, and can take more of them.
 */
export async function runCase(given, script = async () => {}) {
  const world = new World(given);
  const oracle = new Oracle(world);
  const take = async (one) => {
    const { needsRecovery, run } = ALL_STEPS[one.type];
    if (needsRecovery && world.config.safe_recovery === false) return;
    discardRemoved({ world, oracle });
    world.log(JSON.stringify(one));
    await run({ world, oracle, take }, one);
    await world.scheduler.pass(world.scheduler.rng.below(40));
    oracle.check();
  };
  const restore = replace([
    ...world.globals(),
    ...oracle.globals(),
    ...new Passes(world, oracle).globals(),
  ]);
  try {
    world.found();
    await converge(world);
    oracle.membersMin = Math.max(world.config.r, world.config.w);
    for (const setting of Object.entries({
      hosts: world.hosts,
      ...world.config,
      ...given.limits,
    })) {
      oracle.count(setting.map((part) => JSON.stringify(part).replaceAll('"', '')).join(' = '));
    }
    const stopAsking = given.asksHealth ? keepAsking({ world, oracle }) : undefined;
    world.network.mbit = given.traffic?.mbit ?? Infinity;
    for (const one of withOldCopies(stepsOf(given), given)) await take(one);
    await script({ world, oracle, take });
    await endFaults(world, oracle);
    let members = await convergeWithQuorum(world);
    stopAsking?.();
    await checkReplicas(world, members);
    // The checks below read every value within the request timeout.
    if (world.network.mbit < Infinity) {
      world.network.mbit = Infinity;
      await world.network.drain();
      await converge(world);
    }
    await mergeNamedKeys(world, oracle, members);
    if (stopAsking) await checkRecovery({ world, oracle }, members);
    world.mustServe = true;
    await checkService(world, oracle, members);
    if (given.zones) await checkZones({ world, oracle }, members);
    // Random tokens are not balanced.
    else if ((world.config.partitioning?.strategy ?? 3) === 3) checkBalance(members[0].status());
    const run = { world, oracle, take };
    const hasLostZone = given.zones?.move
      ? await loseZoneInMove(run, members, given.zones)
      : given.zones && (await loseZone(run, members, given.zones.lost));
    world.mustServe = false;
    if (hasLostZone) members = await checkZoneRecovery(world, oracle);
    oracle.check();
    if (given.traffic) await checkSlowRecovery({ world, oracle }, members, converge);
    // Every drawn case has this field. The others save the time.
    if ('traffic' in given) await checkQuiet({ world, oracle });
    if (given.blockedHandover) await checkBlockedHandover(run, given.blockedHandover, converge);
    if (given.zones) await checkVerdict(run, await converge(world), given.zones);
    await world.scheduler.pass(0);
    return { digest: oracle.digest(), counts: oracle.counts };
  } catch (error) {
    for (const machine of world.machines) world.log(describe(machine));
    error.message += `\n${world.lines.slice(-60).join('\n')}`;
    throw error;
  } finally {
    world.end();
    await world.scheduler.clock.tickAsync(0);
    restore();
  }
}

async function checkZoneRecovery(world, oracle) {
  await endFaults(world, oracle);
  const members = await converge(world);
  world.mustServe = true;
  await checkReplicas(world, members);
  await checkZones({ world, oracle }, members);
  await checkService(world, oracle, members);
  world.mustServe = false;
  for (const write of oracle.writes.values()) write.mustSurvive = false;
  return members;
}

function describe(machine) {
  const { members, keys, hints } = machine.status() ?? {};
  if (!members) return `${machine.name} is not running`;
  const known = members.map((one) => `${one.name} (${one.membership}, ${one.partitions})`);
  return `${machine.name} has ${keys} keys and ${hints} hints, and knows ${known.join(', ')}`;
}

/** Waits for pauses, crashes and losses to end, and ends the other faults as a person would. */
async function endFaults(world, oracle) {
  const { scheduler, network } = world;
  world.log('all faults end');
  // The operator deletes no more folders, and starts the servers that are still stopped.
  scheduler.clock.clearInterval(world.operatorTimer);
  world.operatorTimer = scheduler.clock.setInterval(() => attend({ world, oracle }), 10_000);
  const { machines } = world;
  world.limits.lift(machines);
  for (const machine of machines) machine.start?.();
  const isBack = ({ runtime, thread }) =>
    !thread || (thread.isEnded ? runtime === 'worker' : !thread.isPaused);
  await scheduler.until(() => !network.loss && machines.every(isBack), 20_000);
  oracle.check();
  oracle.partition = null;
  oracle.killed.clear();
  const page = await world.openPage();
  void page.run((commands) => commands.heal()).catch(() => {});
  // An older report may lack a fault that was still on its way.
  const freshFrom = performance.now() + 100;
  const reportOf = ({ id }) => {
    const { report, reportedAt } = page.reports.nodes.get(id) ?? {};
    return reportedAt > freshFrom ? report : undefined;
  };
  // The page's commands know only members, so the restarts go to the observer directly.
  const restart = ({ id }) => page.run(() => page.reports.faults.restart(id)).catch(() => {});
  const isHealed = () => {
    machines.filter((machine) => reportOf(machine)?.killed).forEach(restart);
    // The page does not reach a node that has left, or a process that has not joined.
    const isUnreached = (machine) => {
      const { membership, members } = machine.status();
      if (membership === 'joining') return machine.runtime !== 'worker';
      const { partitions } = members.find(({ id }) => id === machine.id);
      return membership !== 'member' && (partitions === 0 || keepsLastPartition(machine.status()));
    };
    const isWhole = (machine) =>
      reportOf(machine) ? !reportOf(machine).partition : isUnreached(machine);
    return machines.every((machine) => machine.isRunning && isWhole(machine));
  };
  // A page cannot find the nodes behind one that knows no ring, but their faults have a limit.
  if (!(await scheduler.until(isHealed, 600_000, 300))) throw new Error('a fault cannot be ended');
  await scheduler.settle(Promise.all(world.removals), 16_000);
  world.closePage();
}

/** Returns what is still to be done before the ring is at rest, or nothing. */
function unrest(world) {
  const { machines, config, discarded } = world;
  const stopped = machines.find(({ isRunning }) => !isRunning);
  if (stopped) return `${stopped.name} is not running`;
  const statuses = machines.map((machine) => machine.status());
  const members = statuses.filter(({ membership }) => membership === 'member');
  const kept = statuses.filter(keepsLastPartition).length;
  const loads = ({ members: all }) =>
    all
      .flatMap((one) => (one.membership === 'member' ? `${one.name}:${one.partitions}` : []))
      .join();
  for (const status of statuses) {
    const { node, membership } = status;
    const isStuck = status.refused_keys.length > 0 && holdsOnlyNamedKeys(world, node);
    const hints = config.hinted_handoff === false || isStuck ? 0 : status.hints;
    const records = status.keys + status.deleted_keys;
    const keys = isStuck ? 0 : records;
    // A node never finishes leaving while it holds what it cannot hand off.
    if (membership === 'leaving' && keys === 0 && hints < status.hints + records) continue;
    if (isStuck && keepsLastPartition(status)) continue;
    if (status.full_nodes.length > 0) return `${node} takes ${status.full_nodes} for full`;
    if (membership === 'joining' || membership === 'leaving') return `${node} is ${membership}`;
    if (hints > 0 || (membership === 'removed' && keys > 0)) return `${node} keeps data of others`;
    if (membership === 'removed') continue;
    if (loads(status) !== loads(members[0])) return `${node} has another view: ${loads(status)}`;
    if (status.moving_partitions > kept) return `${node} waits for ${status.waiting_for}`;
    if (status.is_refilling) return `${node} is refilling`;
    if (status.unheard.length > 0) return `${node} has not heard from ${status.unheard}`;
    const isDown = ({ is_up, name }) => !is_up || discarded.includes(name);
    const suspect = status.members.find((one) => one.membership === 'member' && isDown(one));
    if (suspect) return `${node} suspects ${suspect.name}`;
  }
  return members.length === 0 ? 'there is no member' : undefined;
}

function holdsOnlyNamedKeys(world, name) {
  const named = namedKeys(world);
  return heldForOthers(world, world.machine(name)).every((key) => named.includes(key));
}

/** Returns the members, once the ring has been at rest for longer than a gossip round. */
export async function converge(world) {
  const { scheduler } = world;
  let checks = 0;
  const isAtRest = () => {
    checks = unrest(world) ? 0 : checks + 1;
    return checks > 3;
  };
  if (!(await scheduler.until(isAtRest, RECOVERY_MS, 400))) {
    throw new Error(`the ring did not re-form: ${unrest(world)}`);
  }
  return world.machines.filter((machine) => machine.status().membership === 'member');
}

/** Forced removals, or a higher R or W, may have left too few members. The operator adds some. */
async function convergeWithQuorum(world) {
  // The operator reloads a tab whose server is gone, and its removed workers then join again.
  const isReloaded = () => world.tab.supervisors.size === 0 || world.tab.via === world.link.via;
  if (!isReloaded()) await world.scheduler.until(isReloaded, 11_000);
  const members = await converge(world);
  if (members.length >= Math.max(world.config.r, world.config.w)) return members;
  const seeds = members.flatMap(({ name, runtime }) => (runtime === 'worker' ? [] : name));
  if (seeds.length > 0) world.addServer({ runtime: 'process', seeds });
  else if (!(await command(world, (commands) => commands.addNode()))) {
    throw new Error('no node can be added');
  }
  world.closePage();
  return convergeWithQuorum(world);
}

/** Every member must serve, and a read of all replicas must obey every acknowledged write. */
async function checkService(world, oracle, members) {
  const { scheduler, config } = world;
  const writes = members.map((machine) => addItem(oracle, direct(machine), `via-${machine.name}`));
  const { value: replies = [{}] } = await scheduler.settle(Promise.all(writes));
  const failed = replies.find(({ outcome }) => outcome !== 'ok');
  if (failed) throw new Error(`the ring does not serve: ${failed.error}`);
  oracle.revokeExcuses();
  if (config.hinted_handoff === false) oracle.excuseHints();
  const [keys, due] = [oracle.writes.writtenKeys, oracle.writes.due()];
  const r = Math.min(config.n, members.length);
  const read = (key, i) => direct(members[i % members.length])({ kind: 'get', key, r });
  const { value: reads } = await scheduler.settle(Promise.all(keys.map(read)));
  oracle.counts.verified = due.length;
  for (const item of due) if (oracle.writes.get(item).deletedItems) oracle.count('verified delete');
  for (const [i, key] of keys.entries()) {
    if (reads[i].outcome !== 'ok') throw new Error(`the ring does not serve: ${reads[i].error}`);
    const violation = oracle.writes.violation(key, reads[i].values, due);
    if (violation) throw new Error(violation);
  }
}

export function checkBalance({ members }) {
  const loads = members.flatMap((one) => (one.membership === 'member' ? one.partitions : []));
  const mean = loads.reduce((sum, load) => sum + load) / loads.length;
  if (mean / Math.max(...loads) < EFFICIENCY_MIN) {
    throw new Error(`the ring is not balanced: its members store ${loads.join(', ')} partitions`);
  }
}
