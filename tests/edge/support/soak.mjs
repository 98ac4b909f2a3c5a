// A ring under load for as long as one likes, while at random something goes wrong: processes and
// the browser are killed, journals are torn, damaged or restored from old copies, nodes move to
// other ports, a disk is full. Three Node processes, three objects on workerd and two tabs are
// one ring.

import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, statSync, truncateSync, writeFileSync } from 'node:fs';
import { inRoot } from '../../../tools/lib/paths.mjs';
import { provisionChromium } from '../../../tools/provision/browser.mjs';
import { Carts } from './carts.mjs';
import { Member } from './members.mjs';
import { folder, Program, sleep } from './programs.mjs';
import { Client, freePort, SECRET } from './ring.mjs';
import { SmallDisk } from './small-disk.mjs';
import { underStress } from './stress.mjs';

const STRESS = { clients: 8, paceMs: 40, numbersPerKey: 20 };
/** After each fault, with all processes up. */
const CALM_MS = 8_000;
/** Without a fault, before the first and after the last: these two are compared. */
const MEASURED_MS = 30_000;
const DOWN_MS = 3_000;
const FULL_MS = 10_000;
/** What a kill may cut off: a part of the last append. */
const TORN_BYTES_MAX = 60;
/** Takes one out. */
const draw = (list) => list.splice(Math.floor(Math.random() * list.length), 1)[0];

/** The objects of one deployment, all in one process. */
class Edge {
  name = 'workerd';

  constructor(t, port, data) {
    this.t = t;
    this.args = [inRoot('tools/run.mjs'), 'edge', '--port', `${port}`, '--data', data];
    this.args.push('--nodes', '3');
    const at = (name) => `http://127.0.0.1:${port}/nodes/${name}/rings/edge`;
    this.clients = ['A', 'B', 'C'].map((name) => new Client(at(name)));
    this.data = data;
  }

  async start() {
    this.process = new Program(this.t, process.execPath, this.args, { DYNAMO_SECRET: SECRET });
    await this.process.said(/Stop it with Ctrl\+C/, 120_000);
    if (!this.hasStarted) await this.clients[0].found();
    this.hasStarted = true;
  }
}

const TABS = 2;

/** Tabs of one browser, which are killed together and find their journals again. */
class Tabs {
  name = 'the browser';

  constructor(t, { data, ring }) {
    const isRoot = process.getuid?.() === 0;
    this.t = t;
    this.ring = ring;
    this.args = [
      ...['--headless', '--disable-gpu', '--no-first-run', '--remote-debugging-port=0'],
      ...['--disable-background-networking', '--disable-component-update', '--disable-sync'],
      // A tab that nobody looks at is a node like any other.
      ...['--disable-background-timer-throttling', '--disable-renderer-backgrounding'],
      ...(isRoot ? ['--no-sandbox'] : []),
      `--user-data-dir=${data}`,
    ];
  }

  async start() {
    if (!this.site) {
      const port = await freePort();
      const lan = [inRoot('tools/run.mjs'), 'start', '--lan', '--port', `${port}`];
      const server = new Program(this.t, process.execPath, lan);
      await server.said(/Stop it with Ctrl\+C/, 900_000);
      this.site = `http://127.0.0.1:${port}/`;
    }
    const link = `${this.site}#ring=edge.${SECRET}&via=${this.ring.replace('http', 'ws')}/socket`;
    this.program ??= await provisionChromium();
    this.process = new Program(this.t, this.program, this.args);
    const [, at] = await this.process.said(/DevTools listening on ws:\/\/([^/]+)/);
    for (let tab = 0; tab < TABS; tab++) {
      await fetch(`http://${at}/json/new?${encodeURIComponent(link)}`, { method: 'PUT' });
    }
  }
}

const bytesIn = (path) =>
  readdirSync(path, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    // A journal that is being written anew may be gone by now.
    .map(({ parentPath, name }) => statSync(`${parentPath}/${name}`, { throwIfNoEntry: false }))
    .reduce((sum, file) => sum + (file?.size ?? 0), 0);

/** Of the process that has the most. */
function memoryOf(members) {
  const pids = members.map(({ process }) => process.child.pid).join();
  const kibs = execFileSync('ps', ['-o', 'rss=', '-p', pids], { encoding: 'utf8' });
  return Math.max(...kibs.split('\n').map(Number)) << 10;
}

const mib = (bytes) => `${(bytes / 2 ** 20).toFixed(1)} MiB`;

/** Throws when an acknowledged write is lost. `log` is told what happens. */
export async function soakRing(minutes, log) {
  const ends = [];
  const t = { after: (end) => ends.push(end) };
  try {
    const data = folder(t);
    const port = await freePort();
    const edge = new Edge(t, port, `${data}/edge`);
    await start(edge, log);
    const disk = new SmallDisk(t, `${data}/K`, log);
    const processes = [];
    for (const name of ['K', 'L', 'M']) {
      const member = new Member(t, name, {
        ring: 'edge',
        port: await freePort(),
        data,
        join: port,
      });
      await start(member, log);
      processes.push(member);
    }
    const clients = [...edge.clients, ...processes.map(({ client }) => client)];
    const tabs = new Tabs(t, { data: folder(t), ring: processes[0].client.url });
    await start(tabs, log);
    const members = clients.length + TABS;
    const whole = () => Promise.all(clients.map((client) => client.whole(members, 120_000)));
    await whole();
    const carts = new Carts();
    let acknowledged = 0;
    /** Runs the stress test while `work` goes on. That returns what it has done. */
    const round = async (work) => {
      let what;
      const fault = async () => {
        what = await work();
        await whole();
        await sleep(CALM_MS);
      };
      const figures = await underStress(clients[0], fault, STRESS);
      acknowledged += figures.acknowledged;
      const { median, p99 } = figures.latencyMs;
      const writes = `${figures.acknowledged} writes, ${figures.failed + figures.unknown} failed`;
      const latency = `median ${median.toFixed(0)} ms, 99% ${p99.toFixed(0)} ms`;
      const size = `${mib(bytesIn(data))} on disk, ${mib(memoryOf(processes))} in a process`;
      log(`${what}: ${writes}; ${latency}; ${size}`);
    };
    const faults = [
      ...[edge, tabs].map((one) => () => kill(one, log)),
      ...processes.map((one) => () => kill(one, log, draw([null, tear, damage]))),
      ...processes.map((one) => () => restore(one, carts, log)),
      // The tabs know the ring by the address of the first process.
      ...processes.slice(1).map((one) => () => move(one, log)),
      ...(disk.isThere ? [() => fill(disk)] : []),
    ];
    await round(() => sleep(MEASURED_MS).then(() => 'at the beginning'));
    const until = performance.now() + minutes * 60_000;
    for (let left = []; performance.now() < until;) {
      // Each once before any comes again.
      if (left.length === 0) left = [...faults];
      await round(draw(left));
    }
    await round(() => sleep(MEASURED_MS).then(() => 'at the end'));
    await carts.assertComplete(clients[0]);
    log(`all ${acknowledged} acknowledged writes and ${carts.added} cart items were read back`);
  } finally {
    for (const end of ends.reverse()) await end();
  }
}

/**
 * What ends later without being killed from here says why. An engine that fails ends its process by
 * a signal: a kill that nobody planned, and the ring is to outlive that too.
 */
async function start(one, log) {
  await one.start();
  const { process } = one;
  process.over.then(({ code, signal }) => {
    if (signal === 'SIGKILL') return;
    log(`${one.name} ended by itself, with ${code ?? signal}: ${process.out}`);
    if (signal) return start(one, log);
  });
}

// Each fault lasts for a while, and tells what it was.

async function kill(victim, log, harm = null) {
  await victim.process.kill();
  const harmed = harm ? `, ${harm(`${victim.data}/journal`)}` : '';
  await sleep(DOWN_MS);
  await start(victim, log);
  return `${victim.name} was killed${harmed}`;
}

/** Copies the journal, lets the node coordinate writes that the copy lacks, and restores it. */
async function restore(victim, carts, log) {
  const [journal, isLive] = [`${victim.data}/journal`, draw([true, false])];
  await carts.addToAll(victim.client);
  if (!isLive) await victim.process.kill();
  const copy = readFileSync(journal);
  if (!isLive) await start(victim, log);
  for (let round = 0; round < 3; round++) {
    await sleep(1_000);
    await carts.addToAll(victim.client);
  }
  await kill(victim, log, () => writeFileSync(journal, copy));
  for (let round = 0; round < 3; round++) await carts.addToAll(victim.client, { isBlind: true });
  return `${victim.name} was restored from a ${isLive ? 'live' : 'stopped'} copy`;
}

async function move(victim, log) {
  await victim.process.kill();
  await start(victim.configure({ port: await freePort() }), log);
  return `${victim.name} moved to another port`;
}

async function fill(disk) {
  disk.fill();
  await sleep(FULL_MS);
  disk.free();
  return 'the disk of K was full';
}

function tear(journal) {
  const torn = 1 + Math.floor(Math.random() * TORN_BYTES_MAX);
  truncateSync(journal, Math.max(0, statSync(journal).size - torn));
  return `its journal ${torn} bytes shorter`;
}

function damage(journal) {
  const bytes = readFileSync(journal);
  // Behind the beginning, which says what kind of file this is and whose.
  const at = Math.floor((0.1 + 0.9 * Math.random()) * bytes.length);
  bytes[at] ^= 1;
  writeFileSync(journal, bytes);
  return `byte ${at} of its journal changed`;
}
