// Three nodes join a ring with zones at once, in this build and in another clone's.

import { resolve } from 'node:path';
import { Trouble } from '../../tools/lib/trouble.mjs';
import { Member, ringOf } from '../edge/support/members.mjs';
import { ring, settled } from '../edge/support/operator.mjs';
import { freePort } from '../edge/support/ring.mjs';

const ZONES = ['West', 'East'];
const KEYS = 600;
const VALUE = '.'.repeat(30_000);
const RATIO_MAX = 1.25;

/** Returns the seconds from the start of the new nodes until no node knows of a moving partition. */
async function timeJoins(program) {
  const ends = [];
  const t = { after: (end) => ends.push(end) };
  try {
    const timers = 'request_timeout_ms=5000';
    const members = await ringOf(t, [...'ABCD'], { zones: ZONES, program, timers });
    const { client, options } = members[1];
    await ring(client, ['health', '--wait', '120']);
    for (let key = 0; key < KEYS; key++) {
      const { status, text } = await client.put(`k${key}`, VALUE);
      if (status !== 204) throw new Error(text);
    }
    const joiners = [];
    for (const [at, name] of [...'EFG'].entries()) {
      joiners.push(
        new Member(t, name, { ...options, port: await freePort(), zone: ZONES[at % 2] }),
      );
    }
    const began = performance.now();
    await Promise.all(joiners.map((one) => one.start()));
    await settled([...members, ...joiners].map((one) => one.client));
    return (performance.now() - began) / 1_000;
  } finally {
    for (const end of ends.reverse()) await end();
  }
}

const mean = (all) => all.reduce((sum, one) => sum + one) / all.length;

export async function measure({ baseline, runs }) {
  if (!baseline)
    throw new Trouble('--baseline: found nothing, allowed a clone’s target/edge/node.mjs', 2);
  const builds = [resolve(baseline), undefined].map((program) => ({ program, seconds: [] }));
  // The builds take turns, so that a slow phase of the machine affects both.
  for (let run = 0; run < runs; run++) {
    for (const { program, seconds } of run % 2 ? builds : builds.toReversed()) {
      seconds.push(await timeJoins(program));
    }
  }
  const [before, now] = builds.map(({ seconds }) => seconds);
  return { seconds: { baseline: before, now }, ratio: mean(now) / mean(before) };
}

export const tableOf = ({ seconds: { baseline, now }, ratio }) =>
  `Three joins take ${mean(now).toFixed(1)} s, against ${mean(baseline).toFixed(1)} s: a ratio of ${ratio.toFixed(2)}.`;

export const complaints = ({ ratio }) =>
  ratio > RATIO_MAX ? [`the ratio is ${ratio.toFixed(2)}, limit ${RATIO_MAX}`] : [];
