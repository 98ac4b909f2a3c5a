// Puts to six Node processes in three zones, and to six without zones.

import { ringOf } from '../edge/support/members.mjs';
import { ring } from '../edge/support/operator.mjs';
import { Load } from './ring.mjs';

const NAMES = [...'ABCDEF'];
const CLIENTS = 32;
/** An engine compiles what it has run often, so a node gets faster for about this long. */
const WARM_UP_SECONDS = 20;
/** The rings take turns, so that a slow phase of the machine affects both. */
const ROUNDS = 20;
const ROUND_SECONDS = 1;
const RATIO_MIN = 0.95;

async function loadOf(t, zones) {
  const members = await ringOf(t, NAMES, { zones });
  await ring(members[0].client, ['health', '--wait', '120']);
  const places = members.map(({ client }) => `${client.url}/keys/`);
  return new Load(zones ? 'with zones' : 'without zones', places, CLIENTS);
}

export async function measure() {
  const ends = [];
  const t = { after: (end) => ends.push(end) };
  try {
    const loads = [await loadOf(t), await loadOf(t, ['West', 'Central', 'East'])];
    for (const load of loads) await load.run(WARM_UP_SECONDS);
    for (const load of loads) load.forget();
    for (let round = 0; round < ROUNDS; round++) {
      for (const load of round % 2 ? loads : loads.toReversed()) await load.run(ROUND_SECONDS);
    }
    const [without, zoned] = loads.map(({ took }) => took.length / (ROUNDS * ROUND_SECONDS));
    const refused = loads[0].refused + loads[1].refused;
    return { puts_per_second: { without, zoned }, ratio: zoned / without, refused };
  } finally {
    for (const end of ends.reverse()) await end();
  }
}

export function tableOf({ puts_per_second: { without, zoned }, ratio, refused }) {
  const rates = `${zoned.toFixed(0)} puts/s with zones, ${without.toFixed(0)} without`;
  return `${rates}: a ratio of ${ratio.toFixed(3)}. ${refused} puts were refused.`;
}

export const complaints = ({ ratio }) =>
  ratio < RATIO_MIN ? [`the ratio is ${ratio.toFixed(3)}, limit ${RATIO_MIN}`] : [];
