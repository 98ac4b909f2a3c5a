// A ring on workerd, each node a Durable Object, with the page that shows it.

import { randomBytes } from 'node:crypto';
import {
  closeSync,
  existsSync,
  fsyncSync,
  mkdirSync,
  openSync,
  readFileSync,
  renameSync,
  writeFileSync,
} from 'node:fs';
import { dirname } from 'node:path';
import { curlLine, userShell } from '../../www/server/cli/shell.mjs';
import { bundleWorker, startWorkerd } from '../lib/edge.mjs';
import { portOf, readFlags } from '../lib/flags.mjs';
import { ensureQuickPage } from '../lib/page.mjs';
import { dist, inRoot } from '../lib/paths.mjs';
import { endWithParent } from '../lib/process.mjs';
import { Trouble } from '../lib/trouble.mjs';
import { provisionBuild } from '../provision/all.mjs';

const RING = 'edge';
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

const FLAGS = {
  port: { type: 'string', default: '8787' },
  data: { type: 'string', default: '.dynamo/edge' },
  nodes: { type: 'string' },
  versioning: { type: 'string' },
  quorum: { type: 'string' },
  'read-repair': { type: 'string' },
};

export default async function edge(args) {
  const flags = readFlags(args, FLAGS);
  const { data } = flags;
  const port = portOf(flags.port);
  const file = `${data}/secret`;
  const hasJournals = existsSync(`${data}/objects`);
  const isNewSecret = !existsSync(file) && !process.env.DYNAMO_SECRET;
  const secret = chooseSecret(file, hasJournals);
  const nodes = chooseNodes(`${data}/nodes`, hasJournals, flags.nodes);
  const CONFIG = chooseSettings(`${data}/settings`, hasJournals, flags);
  await provisionBuild();
  await import('miniflare').catch((error) => {
    const advice = 'Start Node processes instead; see docs/real-rings.md.';
    throw new Trouble(`workerd cannot run here (${error.message.split('\n')[0]}). ${advice}`);
  });
  await ensureQuickPage();
  const script = await bundleWorker();
  mkdirSync(data, { recursive: true });
  if (!hasJournals) storeSecret(file, secret);
  writeDurably(`${data}/nodes`, nodes.join(','));
  const ADDRESS = `http://127.0.0.1:${port}`;
  const names = { RING, NODES: nodes.join(','), ADDRESS, ORIGINS, ALLOW_FAULTS: 'true' };
  // No ring can exist yet with a secret that was just generated.
  const grace = isNewSecret ? { GRACE_MS: '0' } : {};
  // This machine counts no CPU time.
  const bindings = { DYNAMO_SECRET: secret, ...names, ...grace, CONFIG, RUN_MS: '60000' };
  const folder = `${data}/objects`;
  const { runtime } = await startWorkerd({ script, port, folder, bindings, site: dist });
  for (const signal of ['SIGTERM', 'SIGINT']) {
    // Miniflare's own listener ends this process before the runtime has ended.
    process.removeAllListeners(signal);
    process.once(signal, () => runtime.dispose().then(() => process.exit(0)));
  }
  endWithParent();
  await founded(ADDRESS, secret, nodes).catch(async (error) => {
    await runtime.dispose();
    throw error;
  });
  // Existing journals have now accepted the secret and the settings.
  storeSecret(file, secret);
  writeDurably(`${data}/settings`, CONFIG);
  tell(ADDRESS, data, secret, nodes);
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

/**
 * Writes the secret durably, unless the file exists.
 * @param {string} file
 * @param {string} secret
 */
function storeSecret(file, secret) {
  if (!existsSync(file)) writeDurably(file, secret);
}

/**
 * Replaces a file with one line. Journals cannot be opened again without these files.
 * @param {string} file
 * @param {string} line
 */
function writeDurably(file, line) {
  const beside = `${file}.new`;
  writeFileSync(beside, `${line}\n`, { mode: 0o600 });
  sync(beside);
  renameSync(beside, file);
  for (const folder of [dirname(file), dirname(dirname(file))]) sync(folder);
}

function sync(path) {
  // Windows has no such thing for folders, and needs none.
  if (process.platform === 'win32') return;
  const handle = openSync(path, 'r');
  fsyncSync(handle);
  closeSync(handle);
}

/** Each node is asked once: that starts it, and the founder takes in the others. */
async function founded(address, secret, nodes) {
  const headers = { Authorization: `Bearer ${secret}` };
  for (const name of nodes) {
    const response = await asked(`${address}/nodes/${name}/rings/${RING}`, headers, name);
    const said = await response.text();
    if (!response.ok) throw new Trouble(`Node ${name} failed to start: ${said}`);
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

function tell(address, data, secret, nodes) {
  const at = (name) => `${address}/nodes/${name}/rings/${RING}`;
  const file = `${data}/secret`;
  const curl = (name, ...args) => curlLine(`${at(name)}/keys/greeting`, { args, secret: { file } });
  const via = `${at(nodes[0]).replace('http', 'ws')}/socket`;
  console.log(`\nThe ring ${RING} has ${nodes.length} nodes on workerd. Watch and kill them at`);
  console.log(`\n  ${address}/?live#ring=${RING}.${secret}&via=${via}\n`);
  console.log(`Its secret is ${secret}, stored in ${file}. ${userShell().invitation}`);
  console.log(`  ${curl(nodes[0], '-X', 'PUT', '-d', 'hello')}`);
  console.log(`  ${curl(nodes[1])}`);
  console.log('Stop it with Ctrl+C. It keeps its data for the next start.');
}
