// Asks the nodes for the ring's health, and judges their answers by the journals.

import { addItem, direct } from './clients.mjs';

const ASK_MS = 900;
const RECOVERY_MS = 180_000;

/** Resolves to a node's answer, or to null if it has none. A healthy answer is checked at once. */
export async function askHealth({ world, oracle }, machine) {
  const { host, thread } = machine;
  if (!machine.isRunning || thread.isPaused) return null;
  const askedAt = world.scheduler.now;
  const linked = host.links.nodes();
  const answer = await thread.run(() => host.operator.health()).catch(() => null);
  if (answer) oracle.count(`${answer.status} answer`);
  if (answer?.status !== 'healthy' || !machine.isRunning) return answer;
  // Nobody can tell a removed node without a link from one that is gone.
  const isLinked = (id) => linked.includes(id) && host.links.nodes().includes(id);
  const removed = machine.status().members.filter(({ membership }) => membership === 'removed');
  oracle.checkHealthy(
    askedAt,
    removed.flatMap(({ id }) => (isLinked(id) ? [] : id)),
  );
  return answer;
}

/** Asks one node after another, whatever happens to them. Returns a function that stops it. */
export function keepAsking(run) {
  const { world } = run;
  const { clock } = world.scheduler;
  let turn = 0;
  const ask = () => void askHealth(run, world.machines[turn++ % world.machines.length]);
  const timer = clock.setInterval(ask, ASK_MS);
  return () => clock.clearInterval(timer);
}

/** Returns whether the manual says that such a ring stays degraded. */
function isBeyondRepair({ config }, { members, outstanding }) {
  const { need_handoff, need_anti_entropy, refused } = outstanding;
  return (
    members < config.n ||
    (need_handoff > 0 && config.hinted_handoff === false) ||
    (need_anti_entropy > 0 && config.anti_entropy === false) ||
    // A merge whose clock is truncated does not supersede the siblings that it has read.
    (refused.length > 0 && (config.versioning === 'record-clock' || config.clock_entries_max > 0))
  );
}

/** Waits for a healthy answer, without any load. */
export async function awaitHealth(run, machine) {
  const { scheduler } = run.world;
  for (const end = scheduler.now + RECOVERY_MS; ; await scheduler.pass(3_000)) {
    const { value: answer } = await scheduler.settle(askHealth(run, machine));
    if (answer?.status === 'healthy') return;
    if (answer?.status === 'degraded' && isBeyondRepair(run.world, answer)) return;
    if (scheduler.now > end) throw new Error(`the ring is not healthy: ${JSON.stringify(answer)}`);
  }
}

/** Once the faults have ended, a healthy answer must come although a key is written all the time. */
export async function checkRecovery(run, members) {
  const { world, oracle } = run;
  const { scheduler } = world;
  const [asked, writer] = [members[0], members.at(-1)];
  let isWriting = true;
  const write = async () => {
    while (isWriting) {
      const { context } = await direct(writer)({ kind: 'get', key: 'hot' });
      await direct(writer)({ kind: 'put', key: 'hot', value: `${scheduler.now}`, context });
    }
  };
  const end = scheduler.now + RECOVERY_MS;
  for (;;) {
    isWriting = true;
    const writes = [write(), addItem(oracle, direct(asked), 'new')];
    const { value: answer } = await scheduler.settle(askHealth(run, asked));
    isWriting = false;
    await scheduler.settle(Promise.all(writes));
    if (answer?.status === 'healthy') return;
    if (answer?.status === 'degraded' && isBeyondRepair(world, answer)) return;
    if (scheduler.now > end) throw new Error(`the ring is not healthy: ${JSON.stringify(answer)}`);
    await scheduler.pass(3_000);
  }
}
