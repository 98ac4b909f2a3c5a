// An outage after which some servers start with empty folders, and before those that kept theirs.

import * as fc from 'fast-check';
import { direct } from './clients.mjs';
import { fill, serversOf } from './procedures.mjs';

const READS_EVERY_MS = 1_500;

/** Fails if a running node says that one of these keys is missing. */
async function readAll({ world, oracle }, keys, when) {
  const running = world.machines.filter(({ isRunning, thread }) => isRunning && !thread.isPaused);
  const reads = running.flatMap((machine) =>
    keys.map(async (key) => {
      const { outcome, values } = await direct(machine)({ kind: 'get', key });
      oracle.count(`read ${when}: ${outcome === 'ok' ? 'found' : 'failed'}`);
      if (outcome !== 'ok' || values.length > 0) return;
      world.scheduler.fail(`${machine.name} says that ${key} is missing, ${when}`);
    }),
  );
  await world.scheduler.settle(Promise.all(reads), READS_EVERY_MS);
}

async function keepReading(run, keys, ms, when) {
  const { scheduler } = run.world;
  for (const end = scheduler.now + ms; scheduler.now < end;) {
    const next = scheduler.now + READS_EVERY_MS;
    await readAll(run, keys, when);
    await scheduler.pass(Math.max(0, Math.min(next, end) - scheduler.now));
  }
}

export const LOST_FOLDER_STEPS = {
  loseFolders: {
    weight: 4,
    fields: {
      /** One bit for each server. */
      subset: fc.integer({ min: 1, max: 255 }),
      /** How much later the other nodes start. */
      ms: fc.constantFrom(400, 3_000, 9_000),
    },
    needsRecovery: true,
    async run(run, { subset, ms }) {
      const { world, oracle } = run;
      const servers = serversOf(world);
      const lost = servers.filter((_, i) => (subset >> (i % 8)) & 1);
      if (lost.length === 0) return;
      const written = await fill(run, 0);
      for (const machine of servers) oracle.stop(machine);
      oracle.stopTab();
      const survives = (key) => oracle.fullReplicasOf(key).some((one) => !lost.includes(one));
      const keys = written.filter(survives).slice(0, 4);
      oracle.count(lost.length < world.machines.length ? 'lost folders' : 'loss of all folders');
      for (const machine of lost) await oracle.loseFolder(machine);
      // Each starts with its usual command, so the first process has no `--join`.
      for (const machine of lost) machine.start({ hasJoinFlag: machine.name !== 'A' });
      await keepReading(run, keys, ms, 'after lost folders');
      for (const machine of servers) machine.start();
      world.reloadTab();
      await keepReading(run, keys, 3_000, 'while the other nodes return');
    },
  },
};
