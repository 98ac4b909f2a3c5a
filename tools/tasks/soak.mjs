// What takes minutes or hours and so runs outside CI: `npm run soak -- swarm`.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { renameWithRetriesSync } from '../../www/server/adapters/node/rename.mjs';
import { inRoot } from '../lib/paths.mjs';
import { capture, must, status } from '../lib/process.mjs';
import { Trouble } from '../lib/trouble.mjs';
import { ensureWasm } from '../lib/wasm.mjs';
import { provisionBuild } from '../provision/all.mjs';
import { mutants } from '../testing/mutants.mjs';
import { inCopy } from '../testing/saboteurs.mjs';
import { virtualTests } from '../testing/virtual.mjs';

const SOAKS = { swarm, saboteurs, mutants, stack, ring, migration, class: classroom, lectures };

export default async function soak([name, ...args]) {
  if (!Object.hasOwn(SOAKS, name ?? '')) {
    const allowed = Object.keys(SOAKS).join(', ');
    throw new Trouble(`soak: found ${name ?? 'nothing'}, allowed ${allowed}`, 2);
  }
  return SOAKS[name](args);
}

/** Where a soak of the swarm keeps its place, and what broke. */
const PLACE = 'target/soak/swarm.json';
/** Seeds between two savings of the place. */
const STEP = 1_000;
/** Most runs make less than a tenth; the few that make more are cut short, and judged by that. */
const EVENTS = 500_000;

/** Hostile runs, seed after seed up to `--to`; ended, it goes on where it was. */
async function swarm(args) {
  const [flag, last = '100000', ...rest] = args.length > 0 ? args : ['--to'];
  const to = Number(last);
  if (flag !== '--to' || !Number.isSafeInteger(to) || to < 1 || rest.length > 0) {
    throw new Trouble(`soak: found ${args.join(' ')}, allowed --to and a number of seeds`, 2);
  }
  await must('cargo', ['build', '--profile', 'soak', '--bin', 'dynamo-playground']);
  const commit = capture('git', ['rev-parse', '--short', 'HEAD']).out.trim();
  const place = readPlace();
  while (place.next < to) {
    const seeds = `${place.next}..${Math.min(place.next + STEP, to)}`;
    for (const profile of ['paper', 'production']) {
      const flags = ['--json', '--seeds', seeds, '--events', `${EVENTS}`, '--profile', profile];
      const { out, err } = capture(inRoot('target/soak/dynamo-playground'), ['swarm', ...flags]);
      add(place, parsed(out, `seeds ${seeds} failed to run: ${err}`), { commit, profile });
    }
    place.next = Math.min(place.next + STEP, to);
    savePlace(place);
    const { next, events, breaks } = place;
    console.log(`seeds up to ${next}: ${events} events, violations: ${breaks.length}`);
  }
  for (const { seed, check, why, commit, profile = 'paper' } of place.breaks) {
    console.log(`✕ seed ${seed} violated ${check} (${profile}, at ${commit}): ${why}`);
  }
  for (const complaint of place.complaints) console.log(`✕ ${complaint}`);
  return place.breaks.length + place.complaints.length > 0 ? 1 : 0;
}

function add(place, played, origin) {
  place.events += played.events;
  place.breaks.push(...played.broken.map((one) => ({ ...one, ...origin })));
  place.complaints.push(...played.complaints);
}

function readPlace() {
  try {
    return JSON.parse(readFileSync(inRoot(PLACE), 'utf8'));
  } catch (error) {
    if (error.code !== 'ENOENT') throw new Trouble(`${PLACE} cannot be read: ${error.message}`);
    return { next: 0, events: 0, breaks: [], complaints: [] };
  }
}

/** In one step: whoever is ended while writing leaves the old one. */
function savePlace(place) {
  mkdirSync(dirname(inRoot(PLACE)), { recursive: true });
  writeFileSync(inRoot(`${PLACE}.new`), `${JSON.stringify(place, null, 2)}\n`);
  renameWithRetriesSync(inRoot(`${PLACE}.new`), inRoot(PLACE));
}

function parsed(text, sorry) {
  try {
    return JSON.parse(text);
  } catch {
    throw new Trouble(sorry);
  }
}

/** A real ring whose processes are killed at random: `soak ring --minutes 60`. */
async function ring(args) {
  const minutes = minutesIn(args);
  await provisionBuild();
  await ensureWasm();
  const { soakRing } = await import('../../tests/edge/support/soak.mjs');
  await soakRing(minutes, console.log);
  return 0;
}

/**
 * The swarm for real rings, with more seeds than CI runs: `soak stack --seeds 0..10000`.
 * @param {string[]} args
 */
async function stack(args) {
  const [flag, seeds = '', ...rest] = args.length > 0 ? args : ['--seeds', '0..10000'];
  const [, from, to = Number(from) + 1] = /^(\d+)(?:\.\.(\d+))?$/.exec(seeds) ?? [];
  if (flag !== '--seeds' || !(Number(from) < Number(to)) || rest.length > 0) {
    throw new Trouble(`soak: found ${args.join(' ')}, allowed --seeds FROM..TO, or one seed`, 2);
  }
  await provisionBuild();
  await ensureWasm({ optimised: true });
  return virtualTests(['tests/stack/swarm.test.mjs'], [], { SEEDS: `${from}..${to}` });
}

/**
 * @param {string[]} args
 * @returns {number}
 */
function minutesIn(args) {
  const [flag, given = '60', ...rest] = args.length > 0 ? args : ['--minutes'];
  const minutes = Number(given);
  if (flag === '--minutes' && minutes > 0 && rest.length === 0) return minutes;
  throw new Trouble(`soak: found ${args.join(' ')}, allowed --minutes and a number`, 2);
}

/** Exports and imports 100,000 keys. */
async function migration() {
  await provisionBuild();
  await ensureWasm({ optimised: true });
  const { soakMigration } = await import('../../tests/edge/support/migration-soak.mjs');
  await soakMigration(console.log);
  return 0;
}

/** Forty devices of a class as one ring, whose lids are shut and opened. */
async function classroom(args) {
  if (args.length > 0)
    throw new Trouble(`soak class: found ${args.join(' ')}, allowed no arguments`, 2);
  await provisionBuild();
  await ensureWasm();
  const { soakClass } = await import('../../tests/edge/support/class-soak.mjs');
  await soakClass(console.log);
  return 0;
}

/** Plants every fault, hunts for it with the swarm and writes `tests/rust/saboteurs/table.md`. */
async function saboteurs(args) {
  const tests = ['--profile=soak', '--test=saboteurs', ...args];
  return status('cargo', ...inCopy(tests, { SABOTEURS: 'write' }));
}

/** Runs 1,000 lectures under random faults, and ten rings on slow Wi-Fi. */
async function lectures(args) {
  if (args.length > 0)
    throw new Trouble(`soak lectures: found ${args.join(' ')}, allowed no arguments`, 2);
  await provisionBuild();
  await ensureWasm();
  return virtualTests(['tests/class/'], [], { SEEDS: '0..1000', RINGS: '10' });
}
