// The swarm for real rings. `npm run soak -- stack` sets SEEDS; see
// docs/contributing/writing-tests.md.

import { beforeAll, expect, test } from 'vitest';
import { SOURCES } from './old-copies.mjs';
import { runSeed } from './run.mjs';
import { loadModule } from './world.mjs';

const SEEDS = process.env.SEEDS ?? (process.env.ALL_SEEDS ? '0..100' : '0..25');
const [FROM, TO] = SEEDS.split('..').map(Number);

const JUDGED = [
  ...['verified', 'refused', 'excused', 'partitioned', 'removals', 'join', 'move', 'replacement'],
  ...['removed while down', 'removed while running', 'forced removal', 'restore of a folder'],
  ...['export', 'import', 'change of n refused', 'change of w accepted'],
  ...['full disk', 'stalled disk', 'merge of refused keys'],
  ...['damage before a start', 'damage repaired from memory', 'key beside damage'],
  ...['healthy', 'degraded', 'recovering', 'unknown'].map((status) => `${status} answer`),
  'write of a healthy ring',
  ...[1, 2, 3, 4].map((count) => `zones = ${count}`),
  ...['outage of a zone', 'removal of the last node of a zone'],
  ...['loss of a zone', 'service without a zone', 'loss of a zone during transfers'],
  ...['pass of a replica', 'concurrent pass under the same tokens'],
  ...[true, false, 'misplaced node', 'relay'].map((verdict) => `verdict on zones: ${verdict}`),
  ...['full', 'unreachable'].map((obstacle) => `handover to a replica that was ${obstacle}`),
  'verified delete',
  ...['lost folders', 'loss of all folders', 'read after lost folders: failed'],
  'read while the other nodes return: found',
  ...Object.keys(SOURCES).map((source) => `old copy: ${source}`),
  'old copy, minutes after a delete',
  ...['large value', 'quiet ring', 'slow read: timeout'],
  ...['outage', 'lost disk', 'join'].map((fault) => `slow recovery: ${fault}`),
];

beforeAll(loadModule);

test(`seeds ${FROM} to ${TO - 1} violate nothing`, async () => {
  const totals = {};
  const failures = [];
  for (let seed = FROM; seed < TO; seed++) {
    if (seed > FROM && seed % 100 === 0) console.log(`Running seed ${seed}`);
    // Shrinking takes hundreds of runs, so only the first failure is shrunk.
    const shrinks = failures.length === 0;
    const { counts = {}, smallest, error } = await runSeed(seed, shrinks);
    for (const [name, count] of Object.entries(counts)) totals[name] = (totals[name] ?? 0) + count;
    if (!error) continue;
    failures.push(seed);
    console.error(`Seed ${seed}: ${shrinks ? error : error.split('\n')[0]}`);
    if (shrinks) console.error(`The smallest case that fails: ${JSON.stringify(smallest)}`);
  }
  const rows = Object.entries(totals).map(([name, count]) => `  ${name}: ${count}`);
  console.log([`${TO - FROM} seeds`, ...rows.sort()].join('\n'));
  expect(failures).toEqual([]);
  // Each check must have had something to judge.
  if (TO - FROM >= 100) expect(JUDGED.filter((name) => !totals[name])).toEqual([]);
});
