// Writes and hinted handoff on Node processes, as ratios to the program of another release.
// `--baseline` names the other clone's `target/edge/node.mjs`. The median ratio varies by about 4%.

import { Trouble } from '../../tools/lib/trouble.mjs';
import { Member, nodeProgram } from '../edge/support/members.mjs';
import { settled, statusWhen } from '../edge/support/operator.mjs';
import { folder } from '../edge/support/programs.mjs';
import { freePort } from '../edge/support/ring.mjs';
import { Load } from './ring.mjs';

const HINTS = 8_000;
const WARM_UP_SECONDS = 12;
/** Short turns, because the machine's speed changes within seconds. */
const TURN_SECONDS = 0.25;
const ROUNDS = 120;
/** One drain takes one to three seconds, depending on the phases of the timers. */
const DRAINS = 5;
const median = (all) => all.toSorted((a, b) => a - b)[all.length >> 1];

/** `baseline` is the other release's `node` program. Rows: `{ what, baseline, current, ratio }`. */
export async function measure({ baseline }) {
  if (!baseline) throw new Trouble('--baseline: give the node program of another release', 2);
  const programs = [baseline, await nodeProgram()];
  const row = (what, [before, now], ratio = now / before) => ({
    what,
    baseline: before,
    current: now,
    ratio,
  });
  const rates = await withCleanup((t) => writeRates(t, programs));
  const drains = programs.map(() => []);
  for (let round = 0; round < DRAINS; round++) {
    for (const at of round % 2 ? [1, 0] : [0, 1]) {
      drains[at].push(await withCleanup((t) => drainRate(t, programs[at])));
    }
  }
  const ratios = rates[0].map((before, round) => rates[1][round] / before);
  return [
    row('puts a second', rates.map(median), median(ratios)),
    row('hints a second', drains.map(median)),
  ];
}

export async function withCleanup(work) {
  const ends = [];
  try {
    return await work({ after: (end) => ends.push(end) });
  } finally {
    for (const end of ends.reverse()) await end();
  }
}

async function ringOf(t, program, names) {
  const [data, members] = [folder(t), []];
  for (const name of names) {
    const options = { program, data, port: await freePort(), join: members[0]?.port };
    members.push(new Member(t, name, options));
    await members.at(-1).start();
  }
  await settled(members.map(({ client }) => client));
  return members;
}

const loadOn = (members) =>
  new Load(
    '',
    members.map(({ client }) => `${client.url}/keys/`),
    16,
  );

/** Loads one ring of each program in turns. Returns the puts a second of each turn. */
async function writeRates(t, programs) {
  const loads = [];
  for (const program of programs) loads.push(loadOn(await ringOf(t, program, 'ABC')));
  for (const load of loads) await load.run(WARM_UP_SECONDS);
  const rates = loads.map(() => []);
  for (let round = 0; round < ROUNDS; round++) {
    for (const at of round % 2 ? [1, 0] : [0, 1]) {
      loads[at].forget();
      await loads[at].run(TURN_SECONDS);
      rates[at].push(loads[at].took.length / TURN_SECONDS);
    }
  }
  return rates;
}

/** Collects hints for one of four nodes, and times their delivery from that node's restart. */
async function drainRate(t, program) {
  const [absent, ...holders] = (await ringOf(t, program, 'ABCD')).reverse();
  const count = async () => {
    const statuses = await Promise.all(holders.map(({ client }) => statusWhen(client, () => true)));
    return statuses.reduce((sum, { hints }) => sum + hints, 0);
  };
  await absent.process.stop();
  const load = loadOn(holders);
  while ((await count()) < HINTS) await load.run(0.1);
  const hints = await count();
  await absent.start();
  const began = performance.now();
  for (const { client } of holders) await statusWhen(client, (status) => status.hints === 0);
  return hints / ((performance.now() - began) / 1000);
}
