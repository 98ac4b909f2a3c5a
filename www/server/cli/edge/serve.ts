/** Runs a ring on a local workerd, for `dynamo-playground edge` and for `npm run edge`. */

import { existsSync, readFileSync } from 'node:fs';
import type { MemberStatus, RingStatus } from '../../../shared/generated/api.ts';
import { writeWhole } from '../../adapters/node/durable.ts';
import { readModule } from '../../adapters/node/modules.ts';
import { endWith, stopBecause } from '../ending.ts';
import { modesOf, storeMibOf } from '../flags.ts';
import { initAdvice } from '../init-advice.ts';
import { ownFolder } from '../own-folder.ts';
import { endWithParent } from '../parent.mjs';
import { printableLink } from '../secret-link.ts';
import { curlLine, userShell } from '../shell.mjs';
import { checkSpace, checkZones, databaseCheck } from './guards.ts';
import { checkWorkerd } from './install.ts';
import { chooseRing, type Flags } from './options.mjs';
import { StartError } from './start-error.mjs';
import { checkPort, superviseWorkerd } from './supervise.mjs';

const RING = 'edge';
const HOST = `The ring ${RING}`;
/** Pages of this machine. */
const ORIGINS = 'http://127.0.0.1:*,http://localhost:*,http://[::1]:*';
/** What this command and workerd write in the data folder. */
const OWN_NAMES = /^(lock|secret|nodes|zones|settings|link|objects)$/;

/** Each node is up within this time, or something is wrong. */
const STARTED_MS = 60_000;
const AGAIN_MS = 200;
/** workerd cannot check its folder before it acknowledges a write, so this process does, often. */
const CHECK_MS = 250;

type Variables = Record<string, string>;

/** What differs between a clone and the installed package. */
export interface Launcher {
  /** Returns a sentence that says how to install workerd. */
  installAdvice(): string;
  /** Returns the worker's bundle and the page's folder. The data folder is locked by then. */
  files(): Promise<{ script: string; site: string }>;
  /** Whether the ring stops when the process that started it has ended. */
  isTiedToParent: boolean;
}

/** Resolves when the ring serves. If it cannot, this ends the process, and workerd with it. */
export async function runEdge(flags: Flags, launcher: Launcher): Promise<void> {
  try {
    // Invalid flags must not create the folder.
    chooseRing(flags);
    checkWorkerd(launcher.installAdvice);
    await serve(flags, launcher);
  } catch (error) {
    if (!(error instanceof StartError)) return endWith(error);
    console.error(`✕ ${error.message}`);
    process.exit(error.status);
  }
}

/** Locks the folder, and runs the ring in it. */
async function serve(flags: Flags, launcher: Launcher): Promise<void> {
  const { data, 'store-mib': mib } = flags;
  const limit: Variables = mib === undefined ? {} : { STORE_MIB: `${storeMibOf(mib)}` };
  const modes = modesOf(flags);
  const folder = `${data}/objects`;
  const checkOwner = ownFolder(HOST, data, OWN_NAMES);
  const checkDatabases = databaseCheck(HOST, folder);
  const check = () => {
    checkOwner();
    checkDatabases();
    checkSpace(HOST, data);
  };
  check();
  setInterval(check, CHECK_MS).unref();
  const { port, hasJournals, isNewSecret, secret, nodes, zones } = chooseRing(flags);
  const CONFIG = JSON.stringify({ ...(hasJournals && storedSettings(data)), ...modes });
  if (zones.length > 0) checkZones(nodes, zones);
  const { script, site } = await launcher.files();
  // workerd inherits this for its databases. The page, which is built by now, is not private.
  process.umask(0o077);
  await checkPort(port);
  // Journals cannot be opened again without these files.
  const store = (name: string, line: string) => writeWhole(`${data}/${name}`, `${line}\n`, 0o600);
  const storeSecret = () => existsSync(`${data}/secret`) || store('secret', secret);
  if (!hasJournals) storeSecret();
  const ZONES = zones.join(',');
  if (ZONES) store('zones', ZONES);
  store('nodes', nodes.join(','));
  const ADDRESS = `http://127.0.0.1:${port}`;
  const names = { RING, NODES: nodes.join(','), ZONES, ADDRESS, ORIGINS, ALLOW_FAULTS: 'true' };
  // This machine counts no CPU time.
  const bindings = { DYNAMO_SECRET: secret, ...names, ...limit, CONFIG, RUN_MS: '60000' };
  await superviseWorkerd(HOST, { script, port, folder, bindings, site, readModule }, (how) =>
    stopBecause(HOST, `workerd has ended (${how}). Start it again`, 70),
  );
  if (launcher.isTiedToParent) endWithParent();
  // No ring can exist yet with a secret that was just generated.
  if (isNewSecret) await foundRing(ADDRESS, secret);
  await startNodes(ADDRESS, secret, nodes);
  check();
  // Existing journals have now accepted the secret and the settings.
  storeSecret();
  store('settings', CONFIG);
  const members = await membersOf(ADDRESS, secret);
  // The folder still lists the nodes that have left the ring, or are leaving it.
  const removed = (members ?? []).flatMap((one) => (one.membership === 'member' ? [] : one.name));
  const isMember = (_: string, at: number) => !removed.includes(nodes[at] ?? '');
  tell(ADDRESS, data, secret, nodes.filter(isMember), zones.filter(isMember));
  if (members?.length === 0) {
    const advice = initAdvice(ADDRESS, `${data}/secret`);
    console.log(`\nNo node has a ring yet, so all answer 503. ${advice}\n`);
  }
  console.log('Stop it with Ctrl+C. It keeps its data for the next start.');
}

/** The journals have the settings too, but a new node, or one that has lost its disk, has none. */
function storedSettings(data: string): object {
  const file = `${data}/settings`;
  return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {};
}

async function foundRing(address: string, secret: string): Promise<void> {
  const headers = { Authorization: `Bearer ${secret}` };
  const response = await asked(
    `${address}/rings/${RING}/init?new_secret=true`,
    headers,
    HOST,
    'POST',
  );
  if (!response.ok) throw new StartError(`${HOST} failed to start: ${await response.text()}`);
}

/** Asks each node once, which starts it. */
async function startNodes(address: string, secret: string, nodes: string[]): Promise<void> {
  const headers = { Authorization: `Bearer ${secret}` };
  for (const name of nodes) {
    const response = await asked(`${address}/nodes/${name}/rings/${RING}`, headers, `Node ${name}`);
    const said = await response.text();
    // A kill outlasts the server. Such a node has opened its journal, and will serve again.
    if (response.status === 503 && response.headers.has('Retry-After'))
      console.log(`Node ${name} is down: ${JSON.parse(said).error}.`);
    else if (!response.ok) throw new StartError(`Node ${name} failed to start: ${said}`);
  }
}

/** Returns the present and former members, or null if every node is killed. */
async function membersOf(address: string, secret: string): Promise<MemberStatus[] | null> {
  const headers = { Authorization: `Bearer ${secret}` };
  const response = await asked(`${address}/rings/${RING}/members`, headers, HOST);
  return response.ok ? ((await response.json()) as RingStatus).members : null;
}

/** A runtime that has just begun, on a busy machine, may close a connection without an answer. */
async function asked(
  url: string,
  headers: HeadersInit,
  subject: string,
  method = 'GET',
): Promise<Response> {
  const signal = AbortSignal.timeout(STARTED_MS);
  for (;;) {
    try {
      return await fetch(url, { method, headers, signal });
    } catch (thrown) {
      const { cause, message } = thrown as Error & { cause?: Error };
      const why = cause?.message ?? message;
      if (signal.aborted) throw new StartError(`${subject} is not responding: ${why}`);
      await new Promise((resolve) => setTimeout(resolve, AGAIN_MS));
    }
  }
}

function tell(
  address: string,
  data: string,
  secret: string,
  nodes: string[],
  zones: string[],
): void {
  const [first = '', second = first] = nodes;
  const at = (name: string) => `${address}/nodes/${name}/rings/${RING}`;
  const file = `${data}/secret`;
  const curl = (name: string, ...args: string[]) =>
    curlLine(`${at(name)}/keys/greeting`, { args, secret: { file } });
  const via = `${at(first).replace('http', 'ws')}/socket`;
  console.log(`\nThe ring ${RING} has ${nodes.length} nodes on workerd. Watch and kill them at`);
  const query = zones.length > 0 ? 'live=shop' : 'live';
  const link = `${address}/?${query}#ring=${RING}.${secret}&via=${via}`;
  console.log(`\n  ${printableLink(link, `${data}/link`)}\n`);
  const inZone = (zone: string) =>
    `${zone} (${nodes.filter((_, at) => zones[at] === zone).join(', ')})`;
  if (zones.length > 0) console.log(`Its zones are ${[...new Set(zones)].map(inZone).join(', ')}.`);
  console.log(`Its secret is in ${file}. ${userShell().invitation}`);
  console.log(`  ${curl(first, '-X', 'PUT', '-d', 'hello')}`);
  console.log(`  ${curl(second)}`);
}
