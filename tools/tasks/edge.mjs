// A ring on workerd, each node a Durable Object, with the page that shows it.

import { randomBytes } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { pathToFileURL } from 'node:url';
import { curlLine, userShell } from '../../www/server/cli/shell.mjs';
import { bundleEdgeGuards, bundleWorker } from '../lib/edge.mjs';
import { checkPort, superviseWorkerd } from '../lib/edge-runtime.mjs';
import { chooseZones, storedZones } from '../lib/edge-zones.mjs';
import { portOf, readFlags } from '../lib/flags.mjs';
import { refreshPage } from '../lib/page.mjs';
import { dist, inRoot } from '../lib/paths.mjs';
import { endWithParent } from '../lib/process.mjs';
import { Trouble } from '../lib/trouble.mjs';
import { ensureWasm } from '../lib/wasm.mjs';
import { provisionBuild } from '../provision/all.mjs';

const RING = 'edge';
const HOST = `The ring ${RING}`;
const NAMES = [...'ABCDEFGHIJKLMNOPQRSTUVWX'];
const NODES_MIN = 3;
const NODES_DEFAULT = 6;
/** The nodes of a data folder that has journals but no node list. */
const UNLISTED_NODES = 'A,B,C';
/** Pages of this machine. */
const ORIGINS = 'http://127.0.0.1:*,http://localhost:*,http://[::1]:*';

/** Each node is up within this time, or something is wrong. */
const STARTED_MS = 60_000;
const AGAIN_MS = 200;
/** workerd cannot check its folder before it acknowledges a write, so this process does, often. */
const CHECK_MS = 250;

const FLAGS = {
  port: { type: 'string', default: '8787' },
  data: { type: 'string', default: '.dynamo/edge' },
  nodes: { type: 'string' },
  zones: { type: 'string' },
  'store-mib': { type: 'string' },
  versioning: { type: 'string' },
  quorum: { type: 'string' },
  'read-repair': { type: 'string' },
};

export default async function edge(args) {
  const flags = readFlags(args, FLAGS);
  const port = portOf(flags.port);
  // Reports invalid flags before a build that can take minutes.
  chooseRing(flags);
  await provisionBuild();
  await import('miniflare').catch((error) => {
    const advice = 'Start Node processes instead; see docs/reference/real-rings.md.';
    throw new Trouble(`workerd cannot run here (${error.message.split('\n')[0]}). ${advice}`);
  });
  await ensureWasm();
  const guards = await import(pathToFileURL(await bundleEdgeGuards()).href);
  await serve(flags, port, guards).catch((error) => {
    if (!(error instanceof Trouble)) guards.endWith(error);
    console.error(`✕ ${error.message}`);
    // This also ends workerd.
    process.exit(error.status);
  });
}

/** Locks the folder, and runs the ring in it. `guards` is www/server/cli/edge-guards.ts. */
async function serve(flags, port, guards) {
  const { data, 'store-mib': mib } = flags;
  const limit = mib === undefined ? {} : { STORE_MIB: `${guards.storeMibOf(mib)}` };
  const folder = `${data}/objects`;
  const [checkOwner, checkDatabases] = [
    guards.ownFolder(HOST, data),
    guards.databaseCheck(HOST, folder),
  ];
  const check = () => {
    checkOwner();
    checkDatabases();
    guards.checkSpace(HOST, data);
  };
  check();
  setInterval(check, CHECK_MS).unref();
  const { hasJournals, isNewSecret, secret, nodes, zones, CONFIG } = chooseRing(flags);
  if (zones.length > 0) guards.checkZones(nodes, zones);
  await refreshPage();
  const script = await bundleWorker();
  await checkPort(port);
  // Journals cannot be opened again without these files.
  const store = (name, line) => guards.writeWhole(`${data}/${name}`, `${line}\n`, 0o600);
  const storeSecret = () => existsSync(`${data}/secret`) || store('secret', secret);
  if (!hasJournals) storeSecret();
  const ZONES = zones.join(',');
  if (ZONES) store('zones', ZONES);
  store('nodes', nodes.join(','));
  const ADDRESS = `http://127.0.0.1:${port}`;
  const names = { RING, NODES: nodes.join(','), ZONES, ADDRESS, ORIGINS, ALLOW_FAULTS: 'true' };
  // No ring can exist yet with a secret that was just generated.
  const grace = isNewSecret ? { GRACE_MS: '0' } : {};
  // This machine counts no CPU time.
  const bindings = { DYNAMO_SECRET: secret, ...names, ...grace, ...limit, CONFIG, RUN_MS: '60000' };
  await superviseWorkerd(HOST, { script, port, folder, bindings, site: dist }, (how) =>
    guards.stopBecause(HOST, `workerd has ended (${how}). Start it again`, 70),
  );
  endWithParent();
  await founded(ADDRESS, secret, nodes);
  check();
  // Existing journals have now accepted the secret and the settings.
  storeSecret();
  store('settings', CONFIG);
  tell(ADDRESS, data, secret, nodes, zones);
}

/** Combines the flags with what the data folder stores. Writes nothing. */
function chooseRing(flags) {
  const { data } = flags;
  const hasJournals = existsSync(`${data}/objects`);
  const stored = storedZones(data, hasJournals);
  // Stored zones belong to the stored nodes, so those stay too.
  const nodes = chooseNodes(`${data}/nodes`, stored !== null, flags.nodes);
  return {
    hasJournals,
    isNewSecret: !existsSync(`${data}/secret`) && !process.env.DYNAMO_SECRET,
    secret: chooseSecret(`${data}/secret`, hasJournals),
    nodes,
    zones: chooseZones({ count: nodes.length, stored, wanted: flags.zones }),
    CONFIG: chooseSettings(`${data}/settings`, hasJournals, flags),
  };
}

/**
 * Returns the names of the ring's nodes. An existing ring keeps its nodes, and may gain more.
 * @param {string} file
 * @param {boolean} hasJournals
 * @param {string | undefined} wanted The value of `--nodes`.
 * @returns {string[]}
 */
function chooseNodes(file, hasJournals, wanted) {
  const list = existsSync(file) ? readFileSync(file, 'utf8').trim() : UNLISTED_NODES;
  const existing = hasJournals ? list.split(',') : [];
  const count = Number(wanted ?? (existing.length || NODES_DEFAULT));
  if (!Number.isInteger(count) || count < NODES_MIN || count > NAMES.length) {
    throw new Trouble(`--nodes: found ${wanted}, allowed ${NODES_MIN} to ${NAMES.length}`, 2);
  }
  if (count < existing.length) {
    const kept = `the ring in ${dirname(file)} keeps its ${existing.length} nodes`;
    throw new Trouble(`--nodes: found ${wanted}, but ${kept}. Use --data for a new ring.`, 2);
  }
  return [...new Set([...existing, ...NAMES])].slice(0, count);
}

/**
 * Returns the ring's settings as JSON. The journals have them too, but a new node, or one that has
 * lost its disk, has no journal.
 * @param {string} file
 * @param {boolean} hasJournals
 * @param {Record<string, unknown>} flags
 * @returns {string}
 */
function chooseSettings(file, hasJournals, flags) {
  const settings = hasJournals && existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {};
  const { $defs } = JSON.parse(readFileSync(inRoot('src/sim/scenario/schema.json'), 'utf8'));
  for (const flag of ['versioning', 'quorum', 'read-repair'].filter((one) => one in flags)) {
    const name = flag.replace('-', '_');
    /** @type {unknown[]} */
    const allowed = $defs.ConfigForm.properties[name].enum.filter((value) => value !== null);
    settings[name] = allowed.find((value) => String(value) === flags[flag]);
    if (settings[name] === undefined) {
      throw new Trouble(`--${flag}: found ${flags[flag]}, allowed ${allowed.join(', ')}`, 2);
    }
  }
  return JSON.stringify(settings);
}

/**
 * Returns the stored secret, else `DYNAMO_SECRET`, else a new one.
 * @param {string} file
 * @param {boolean} hasJournals
 * @returns {string}
 */
function chooseSecret(file, hasJournals) {
  const given = process.env.DYNAMO_SECRET?.trim().toLowerCase();
  if (given !== undefined && !/^[0-9a-f]{32}$/.test(given)) {
    const found =
      given.length === 32
        ? `a non-hex character at position ${given.search(/[^0-9a-f]/) + 1}`
        : `${given.length} characters`;
    throw new Trouble(`DYNAMO_SECRET: found ${found}, allowed 32 hex digits (0-9, a-f, A-F)`, 2);
  }
  if (existsSync(file)) {
    const stored = readFileSync(file, 'utf8').trim().toLowerCase();
    if (!given || given === stored) return stored;
    const advice = 'Unset the variable, or move the file away if it is the wrong one.';
    throw new Trouble(`DYNAMO_SECRET differs from the secret stored in ${file}. ${advice}`, 2);
  }
  if (given || !hasJournals) return given ?? randomBytes(16).toString('hex');
  throw new Trouble(`${file} is missing. Restore it, or set DYNAMO_SECRET to the secret.`, 2);
}

/** Each node is asked once: that starts it, and the founder takes in the others. */
async function founded(address, secret, nodes) {
  const headers = { Authorization: `Bearer ${secret}` };
  for (const name of nodes) {
    const response = await asked(`${address}/nodes/${name}/rings/${RING}`, headers, name);
    const said = await response.text();
    // A kill outlasts the server. Such a node has opened its journal, and will serve again.
    if (response.status === 503 && response.headers.has('Retry-After'))
      console.log(`Node ${name} is down: ${JSON.parse(said).error}.`);
    else if (!response.ok) throw new Trouble(`Node ${name} failed to start: ${said}`);
  }
}

/** A runtime that has just begun, on a busy machine, may close a connection without an answer. */
async function asked(url, headers, name) {
  const signal = AbortSignal.timeout(STARTED_MS);
  for (;;) {
    try {
      return await fetch(url, { headers, signal });
    } catch (thrown) {
      const why = thrown.cause?.message ?? thrown.message;
      if (signal.aborted) throw new Trouble(`Node ${name} is not responding: ${why}`);
      await new Promise((resolve) => setTimeout(resolve, AGAIN_MS));
    }
  }
}

function tell(address, data, secret, nodes, zones) {
  const at = (name) => `${address}/nodes/${name}/rings/${RING}`;
  const file = `${data}/secret`;
  const curl = (name, ...args) => curlLine(`${at(name)}/keys/greeting`, { args, secret: { file } });
  const via = `${at(nodes[0]).replace('http', 'ws')}/socket`;
  console.log(`\nThe ring ${RING} has ${nodes.length} nodes on workerd. Watch and kill them at`);
  const query = zones.length > 0 ? 'live=shop' : 'live';
  console.log(`\n  ${address}/?${query}#ring=${RING}.${secret}&via=${via}\n`);
  const inZone = (zone) => `${zone} (${nodes.filter((_, at) => zones[at] === zone).join(', ')})`;
  if (zones.length > 0) console.log(`Its zones are ${[...new Set(zones)].map(inZone).join(', ')}.`);
  console.log(`Its secret is ${secret}, stored in ${file}. ${userShell().invitation}`);
  console.log(`  ${curl(nodes[0], '-X', 'PUT', '-d', 'hello')}`);
  console.log(`  ${curl(nodes[1])}`);
  console.log('Stop it with Ctrl+C. It keeps its data for the next start.');
}
