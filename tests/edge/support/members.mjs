// Rings of Node processes: each member with a folder of its own, which it finds again.

import { bundleNode } from '../../../tools/lib/edge.mjs';
import { folder, Program } from './programs.mjs';
import { Client, freePort, SECRET } from './ring.mjs';

/** What the ring is called where a test does not say. */
export const RING = 'ducks';
/** For a test that waits until a killed node is suspected, which by default takes ten seconds. */
export const SUSPECT_SOON = 'gossip_interval_ms=250,suspect_after_ms=4000';
/** A start flushes several files and folders, on a disk that the compiler is writing to as well. */
const START_MS = 90_000;
let bundled;

/** The program of `npm run node`, made once for a file of tests. */
export function nodeProgram() {
  bundled ??= bundleNode();
  return bundled;
}

/** One member: where it is, what it keeps, and the way to start it again. */
export class Member {
  constructor(t, name, options) {
    this.t = t;
    this.name = name;
    this.configure(options);
  }

  /** Changes options for the next start. The client follows the node to a new port. */
  configure(changes) {
    this.options = { ...this.options, ...changes };
    const { ring = RING, port, data, join, zone, flags = [] } = this.options;
    const [at, name] = [`127.0.0.1:${port}`, this.name];
    this.port = port;
    this.data = `${data}/${name}`;
    this.args = ['--ring', ring, '--name', name, '--listen', at, '--data', this.data, ...flags];
    if (join) this.args.push('--join', `127.0.0.1:${join}`);
    if (zone) this.args.push('--zone', zone);
    this.client ??= new Client();
    this.client.url = `http://${at}/rings/${ring}`;
    return this;
  }

  /** The first start of a node without `join` founds the ring, unless `waits` is set. */
  async start(runtime = [process.execPath]) {
    const { timers, join, waits } = this.options;
    const founds = !this.process && !join && !waits;
    const env = { DYNAMO_SECRET: SECRET, DYNAMO_TIMERS: timers };
    const [command, ...before] = runtime;
    const program = this.options.program ?? (await nodeProgram());
    this.process = new Program(this.t, command, [...before, program, ...this.args], env);
    await this.process.said(/Node \S+ at.*\n/, START_MS);
    // An earlier release founds its ring by itself.
    if (founds && /waits for its ring/.test(this.process.out)) await this.client.found();
  }
}

/** Members that are one ring and believe each other up. They take turns through the `zones`. */
export async function ringOf(t, names, { runtimes = {}, zones = [], ...options } = {}) {
  const data = folder(t);
  const members = [];
  for (const name of names) {
    const join = members[0]?.port;
    const own = { port: await freePort(), data, join, zone: zones[members.length % zones.length] };
    const member = new Member(t, name, { ...options, ...own });
    await member.start(runtimes[name]);
    members.push(member);
  }
  for (const { client } of members) await client.whole(names.length);
  return members;
}
