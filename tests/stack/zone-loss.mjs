// Loses a zone in the middle of transfers, and tests health's verdict on zones by experiment.

import { askHealth } from './health.mjs';
import { fill, remove } from './procedures.mjs';
import { strike } from './zones.mjs';

const isServer = ({ runtime }) => runtime !== 'worker';
const zonesOf = (machines) => [...new Set(machines.map(({ zone }) => zone))].sort();
const pick = (list, index) => list[index % list.length];
const ask = async (run, machine) =>
  (await run.world.scheduler.settle(askHealth(run, machine))).value;

/**
 * Begins a removal and some joins in a healthy ring, stalls the first join, and erases a zone. No
 * write is excused whose intact replicas spanned two zones. Returns whether it has done so.
 */
export async function loseZoneInMove(run, members, { lost, move }) {
  const { world, oracle, take } = run;
  const { scheduler, config, limits } = world;
  const via = members.find(isServer) ?? members[0];
  if (config.safe_recovery === false) return false;
  await fill(run, 0);
  if (!(await ask(run, via))?.survives_zone_loss) return false;
  world.mustServe = false;
  const leavesTwoZones = (one) => zonesOf(members.filter((other) => other !== one)).length > 1;
  const removable = members.filter((one) => one !== via && isServer(one) && leavesTwoZones(one));
  const leaver = move.removed === 'none' ? undefined : pick(removable, move.node);
  const dead = move.removed === 'dead' ? leaver : undefined;
  for (const write of oracle.writes.due().map((item) => oracle.writes.get(item))) {
    const replicas = limits.replicasOf(via, write.key);
    const intact = members.filter((one) => one !== dead && replicas.includes(one.id));
    write.mustSurvive = zonesOf(intact).length > 1;
    if (write.mustSurvive) oracle.count('write that must survive a zone');
  }
  await world.openPage();
  if (dead) {
    oracle.stop(dead);
    await scheduler.pass(12_000);
  }
  if (leaver) await scheduler.settle(remove(run, leaver, via, false), 8_000);
  for (const [nth, zone] of move.joins.entries()) {
    const known = world.everyMachine.length;
    await take({ type: 'joinZone', zone });
    const joiner = world.everyMachine[known];
    if (!joiner || nth > 0) continue;
    await scheduler.until(() => joiner.host?.isMember(), 2_000, 2);
    joiner.disk.stall();
  }
  await scheduler.pass(move.ms);
  if (via.status().moving_partitions > 0) oracle.count('loss of a zone during transfers');
  const zone = pick(zonesOf(members), lost);
  const victims = world.machines.filter((one) => one.zone === zone);
  world.log(`${zone} is erased`);
  for (const machine of victims.filter(isServer)) {
    oracle.stop(machine);
    await machine.disk.cut(0);
  }
  for (const machine of victims.filter((one) => !isServer(one))) {
    machine.disk.resume();
    await strike(run, machine, { type: 'loseDisk' });
  }
  return true;
}

/** Returns the members that miss a greeting of another while no member has a link into the zone. */
async function cutOffWithout({ world, oracle }, members, zone) {
  const survivors = members.filter((one) => one.zone !== zone);
  const isGone = (machine) => !survivors.includes(machine);
  const heard = new Set();
  const restore = await firewall(world, (one, other) => isGone(one) !== isGone(other));
  oracle.onReceived = (to, from) => heard.add(`${from} ${to}`);
  // A node may learn its relay only from the other's first greeting.
  for (const ms of [500, 1_500]) {
    for (const machine of survivors) {
      const others = survivors.filter((one) => one !== machine);
      machine.inspect(() => others.map(({ id }) => world.limits.peerOf(machine).linked(id)));
    }
    await world.scheduler.pass(ms);
  }
  oracle.onReceived = undefined;
  restore();
  const talk = (one, other) =>
    one === other || (heard.has(`${one.id} ${other.id}`) && heard.has(`${other.id} ${one.id}`));
  return survivors.filter((one) => survivors.some((other) => !talk(one, other)));
}

/** Closes the sockets between some machines, and refuses new ones. Returns what ends that. */
export async function firewall(world, separates) {
  const { network, machines, scheduler } = world;
  const { isFirewalled } = network;
  network.isFirewalled = (...names) => {
    const [one, other] = names.map((name) => world.machine(name));
    return isFirewalled(...names) || Boolean(one && other && separates(one, other));
  };
  // Handshakes that are under way finish first.
  await scheduler.pass(50);
  for (const one of machines.filter(isServer)) {
    for (const { id } of machines.filter((other) => separates(one, other))) {
      one.inspect((host) => host?.links.disconnect(id));
    }
  }
  await scheduler.pass(50);
  return () => {
    network.isFirewalled = isFirewalled;
  };
}

/** Makes a mistake in a ring at rest, and compares health's verdict with the truth. It ends a run. */
export async function checkVerdict(run, members, { lost, mistake }) {
  const { world, oracle } = run;
  const { scheduler, config } = world;
  const zones = zonesOf(members);
  const [zone, ...others] = zones.map((_, at) => pick(zones, lost + at));
  const misplaced = mistake === 'wrong zone' && pick(members.filter(isServer), lost);
  if (misplaced) {
    oracle.stop(misplaced);
    misplaced.start({ zone: 'Elsewhere' });
  }
  const isWalled = mistake === 'firewall' && others.length > 1;
  const apart = `${others.slice(0, 2).sort()}`;
  await firewall(world, (...pair) => isWalled && `${zonesOf(pair)}` === apart);
  if (misplaced || isWalled) await scheduler.pass(4_000);

  const health = await ask(run, pick(members, lost));
  const { is_tolerated, relays, unchecked } = health.zone_loss;
  const expect = (what, found, truth) => {
    if (`${found}` === `${truth}`) return;
    throw new Error(`${what} is ${found}, not ${truth}: ${JSON.stringify(health)}`);
  };
  const isSpread = Math.min(config.n, zones.length) > 1;
  const survives = isSpread && (health.status === 'healthy' || null);
  expect('survives_zone_loss', health.survives_zone_loss, survives);
  if (health.nodes.every(({ state }) => state === 'up') && unchecked.length === 0) {
    expect(
      'misplaced',
      health.zone_loss.misplaced.map(({ name }) => name),
      misplaced?.name ?? '',
    );
    const isAtRisk = misplaced || relays.length > 0;
    expect('is_tolerated', is_tolerated, isAtRisk ? false : survives);
    oracle.count(`verdict on zones: ${is_tolerated}`);
    if (misplaced) oracle.count('verdict on zones: misplaced node');
    if (relays.length > 0) oracle.count('verdict on zones: relay');
    const isMesh = members.every(({ id, host }) =>
      members.every((other) => other.id === id || host.links.nodes().includes(other.id)),
    );
    const [{ zone: tested = zone, nodes = [] } = {}] = relays;
    const cutOff = isMesh ? [] : await cutOffWithout(run, members, tested);
    expect(`cut off without ${tested}`, nodes, cutOff.map(({ name }) => name).sort());
  } else if (is_tolerated) expect('is_tolerated', is_tolerated, null);
}
