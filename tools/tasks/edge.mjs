// A ring of three nodes on workerd, each a Durable Object, and what they store on this disk.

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
import { bundleWorker, startWorkerd } from '../lib/edge.mjs';
import { portOf, readFlags } from '../lib/flags.mjs';
import { endWithParent } from '../lib/process.mjs';
import { Trouble } from '../lib/trouble.mjs';
import { ensureWasm } from '../lib/wasm.mjs';
import { provisionBuild } from '../provision/all.mjs';

const RING = 'edge';
const NODES = ['A', 'B', 'C'];
/** Pages of this machine. */
const ORIGINS = 'http://127.0.0.1:*,http://localhost:*,http://[::1]:*';

/** Each node is up within this time, or something is wrong. */
const STARTED_MS = 60_000;
const AGAIN_MS = 200;

const FLAGS = {
  port: { type: 'string', default: '8787' },
  data: { type: 'string', default: '.dynamo/edge' },
};

export default async function edge(args) {
  const flags = readFlags(args, FLAGS);
  const { data } = flags;
  const port = portOf(flags.port);
  const file = `${data}/secret`;
  const hasJournals = existsSync(`${data}/objects`);
  const isNewSecret = !existsSync(file) && !process.env.DYNAMO_SECRET;
  const secret = chooseSecret(file, hasJournals);
  await provisionBuild();
  await ensureWasm();
  const script = await bundleWorker();
  mkdirSync(data, { recursive: true });
  if (!hasJournals) storeSecret(file, secret);
  const ADDRESS = `http://127.0.0.1:${port}`;
  const names = { RING, NODES: NODES.join(','), ADDRESS, ORIGINS };
  // No ring can exist yet with a secret that was just generated.
  const grace = isNewSecret ? { GRACE_MS: '0' } : {};
  // This machine counts no CPU time.
  const bindings = { DYNAMO_SECRET: secret, ...names, ...grace, RUN_MS: '60000' };
  const { runtime } = await startWorkerd({ script, port, folder: `${data}/objects`, bindings });
  for (const signal of ['SIGTERM', 'SIGINT']) {
    // Miniflare's own listener ends this process before the runtime has ended.
    process.removeAllListeners(signal);
    process.once(signal, () => runtime.dispose().then(() => process.exit(0)));
  }
  endWithParent();
  await founded(ADDRESS, secret).catch(async (error) => {
    await runtime.dispose();
    throw error;
  });
  // Existing journals have now accepted the secret.
  storeSecret(file, secret);
  tell(ADDRESS, data, secret);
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
  if (existsSync(file)) return;
  const beside = `${file}.new`;
  writeFileSync(beside, `${secret}\n`, { mode: 0o600 });
  // Durable before anything is stored under it: without it, nobody could read that again.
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
async function founded(address, secret) {
  const headers = { Authorization: `Bearer ${secret}` };
  for (const name of NODES) {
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

function tell(address, data, secret) {
  const header = `-H "Authorization: Bearer $(cat ${data}/secret)"`;
  const at = (name) => `${address}/nodes/${name}/rings/${RING}`;
  console.log(`\nThe ring ${RING} has three nodes on workerd:`);
  for (const name of NODES) console.log(`  ${name}  ${at(name)}`);
  console.log(`Its secret is ${secret}, stored in ${data}/secret. Try:`);
  console.log(`  curl ${header} -X PUT -d hello ${at('A')}/keys/greeting`);
  console.log(`  curl ${header} ${at('B')}/keys/greeting`);
  console.log(`  curl ${header} ${at('C')}`);
  const via = `${at('A').replace('http', 'ws')}/socket`;
  console.log(
    'To join from a browser tab, run npm start and open the page with ' +
      `#ring=${RING}.${secret}&via=${via}`,
  );
  console.log('Stop it with Ctrl+C. It keeps its data for the next start.');
}
