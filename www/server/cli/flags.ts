/** The flags of a node under Node, read and checked. What is wrong is told with what is allowed. */

import { type ParseArgsConfig, parseArgs } from 'node:util';
import { MODES, type Mode } from '../../shared/ring-settings.ts';
import { Mistake } from '../adapters/node/mistake.ts';

export interface Address {
  host: string;
  port: number;
}

export interface WorldFlags {
  kind: 'world';
  listen: Address;
  origins: string[];
  secretFile?: string;
}

export interface NodeFlags {
  kind: 'node';
  ring: string;
  name: string;
  zone?: string;
  listen: Address;
  /** The seeds: each as it was typed, and its WebSocket URL. */
  join: { name: string; address: string }[];
  origins: string[];
  secretFile?: string;
  data: string;
  storeMib: number;
  advertise?: string;
  allowsFaults: boolean;
  /** As a scenario's; only what was given. */
  config: Record<string, number | string | boolean>;
}

/** A journal may be twice as long as its data, and is read whole into a memory of at most 4 GiB. */
const STORE_MIB_MAX = 512;

export class BadFlag extends Mistake {
  override readonly status = 2;
}

/** `called` is the command as people type it: in a clone, and with the package, they differ. */
export const usage = (
  called: string,
) => `Starts a node of a real ring, or a server that runs simulations.

  ${called} --ring RING --name NAME --listen HOST:PORT [--join ADDRESS]
  ${called} --world --listen HOST:PORT

  --ring RING          the ring's name: up to 32 characters from a-z, 0-9 and -
  --name NAME          this node's name: up to 16 letters, digits, _ and -
  --listen HOST:PORT   the address for HTTP and WebSockets (port 0 picks a free port)
  --join ADDRESS       a node to join through: HOST:PORT, or a URL (https, wss, http, ws).
                       May be repeated. Without it, a node that has no ring waits for a member
                       or for \`ring init\`, unless it generates the secret
  --zone ZONE          the node's data centre or machine. Each key's replicas are spread over
                       the zones. All members have one, or none has. A restart needs no --zone
  --secret-file FILE   the file with the ring's secret, 32 hex digits (default: DYNAMO_SECRET).
                       Without either, a first node generates one, and founds the ring. Every
                       node keeps a copy in its data folder, and uses that if FILE is gone
  --data DIR           the data folder, created if missing (default: .dynamo/RING/NAME)
  --store-mib MIB      the most data that this node stores (default and maximum: ${STORE_MIB_MAX})
  --advertise URL      the URL that other nodes use, such as https://HOST (default: --listen)
  --origin ORIGIN      allow browser requests from this origin, as well as from localhost
  --lan                allow a --listen address other than loopback
  --allow-faults       let anybody with the secret kill this node, erase its journal and
                       partition it, as the whiteboard and the shop do
  --world              serve POST /run instead, which runs a scenario and returns its result

These settings must be the same on every node. A node stores them, and uses them again if you
leave them out. A new node has the defaults.

  --n N --r R --w W    the replication factor, read quorum and write quorum (default: 3, 2, 2).
                       N cannot change after the ring is founded
  --versioning WORD    dotted (default), vector-clock, record-clock or last-write-wins
  --quorum WORD        sloppy (default), strict or primaries
  --read-repair WORD   true (default), blocking or false
`;

const OPTIONS = {
  ring: { type: 'string' },
  name: { type: 'string' },
  listen: { type: 'string' },
  join: { type: 'string', multiple: true },
  zone: { type: 'string' },
  'secret-file': { type: 'string' },
  data: { type: 'string' },
  'store-mib': { type: 'string' },
  advertise: { type: 'string' },
  n: { type: 'string' },
  r: { type: 'string' },
  w: { type: 'string' },
  versioning: { type: 'string' },
  quorum: { type: 'string' },
  'read-repair': { type: 'string' },
  origin: { type: 'string', multiple: true },
  lan: { type: 'boolean' },
  'allow-faults': { type: 'boolean' },
  world: { type: 'boolean' },
} as const;

/** What a world has no use for. */
const NODES_OWN = [
  'ring',
  'name',
  'join',
  'zone',
  'data',
  'store-mib',
  'advertise',
  'n',
  'r',
  'w',
  'versioning',
  'quorum',
  'read-repair',
  'allow-faults',
] as const;

const RING = /^[a-z0-9-]{1,32}$/;
const NAME = /^[A-Za-z0-9_-]{1,16}$/;

export function readFlags(args: string[]): WorldFlags | NodeFlags {
  if (args.includes('--hand-over')) {
    throw new BadFlag(
      '--hand-over no longer exists, because a removed node always hands over all its data. Leave it out',
    );
  }
  const { values } = parseFlags({ args, options: OPTIONS });
  const listen = address('listen', required('listen', values.listen, 'HOST:PORT'));
  if (!values.lan && !isLoopback(listen.host)) {
    throw bad('listen', listen.host, 'a loopback address; add --lan to listen on the network');
  }
  const isEverywhere = /^(0\.0\.0\.0|\[::\])$/.test(listen.host);
  if (isEverywhere && !values.world && values.advertise === undefined) {
    const allowed = `a ws://… URL, because other nodes cannot connect to ${listen.host}`;
    throw bad('advertise', 'nothing', allowed);
  }
  const origins = values.origin ?? [];
  const secretFile = values['secret-file'];
  if (values.world) {
    for (const flag of NODES_OWN) {
      if (values[flag] !== undefined) throw bad(flag, String(values[flag]), 'only without --world');
    }
    return { kind: 'world', listen, origins, secretFile };
  }
  const ring = required('ring', values.ring, 'a name');
  if (!RING.test(ring)) throw bad('ring', ring, '1 to 32 characters from a-z, 0-9 and -');
  const name = required('name', values.name, 'a name');
  if (!NAME.test(name)) throw bad('name', name, '1 to 16 letters, digits, _ and -');
  const { data = `.dynamo/${ring}/${name}`, zone } = values;
  // The node checks the name, but takes an empty one for none.
  if (zone === '') throw bad('zone', 'nothing', 'a name, such as West');
  const advertise = values.advertise === undefined ? undefined : advertised(values.advertise, ring);
  const join = (values.join ?? []).map((text) => ({
    name: text,
    address: socketUrl('join', text, ring),
  }));
  const config: NodeFlags['config'] = {};
  for (const flag of ['n', 'r', 'w'] as const) {
    const found = values[flag];
    if (found === undefined) continue;
    if (!/^[1-9]\d{0,2}$/.test(found)) throw bad(flag, found, 'a positive integer');
    config[flag] = Number(found);
  }
  Object.assign(config, modesOf(values));
  const allowsFaults = values['allow-faults'] ?? false;
  const storeMib = storeMibOf(values['store-mib'] ?? `${STORE_MIB_MAX}`);
  const network = { zone, listen, join, origins, advertise };
  return {
    kind: 'node',
    ring,
    name,
    ...network,
    secretFile,
    data,
    storeMib,
    config,
    allowsFaults,
  };
}

/** Parses `--versioning`, `--quorum` and `--read-repair`, as far as they are given. */
export function modesOf(
  values: Partial<Record<'versioning' | 'quorum' | 'read-repair', string>>,
): NodeFlags['config'] {
  const config: NodeFlags['config'] = {};
  for (const flag of ['versioning', 'quorum', 'read-repair'] as const) {
    const [found, mode] = [values[flag], flag.replace('-', '_') as Mode];
    if (found === undefined) continue;
    const allowed = MODES[mode].map(([value]) => value);
    const value = allowed.find((one) => String(one) === found);
    if (value === undefined) throw bad(flag, found || 'nothing', allowed.join(', '));
    config[mode] = value;
  }
  return config;
}

/** Parses the value of `--store-mib`. */
export function storeMibOf(text: string): number {
  if (/^[1-9]\d*$/.test(text) && Number(text) <= STORE_MIB_MAX) return Number(text);
  throw bad('store-mib', text || 'nothing', `1 to ${STORE_MIB_MAX}`);
}

/** Like `parseArgs`, but throws a `BadFlag`. */
export function parseFlags<T extends ParseArgsConfig>(config: T): ReturnType<typeof parseArgs<T>> {
  try {
    return parseArgs(config);
  } catch (thrown) {
    throw new BadFlag(thrown instanceof Error ? thrown.message : String(thrown));
  }
}

function required(flag: string, value: string | undefined, allowed: string): string {
  if (value === undefined) throw bad(flag, 'nothing', allowed);
  return value;
}

function bad(flag: string, found: string, allowed: string): BadFlag {
  return new BadFlag(`--${flag}: found ${found}, allowed ${allowed}`);
}

export function address(flag: string, text: string): Address {
  const found = /^(\[[0-9a-fA-F:]+\]|[^:\s/]+):(\d{1,5})$/.exec(text);
  const port = Number(found?.[2] ?? -1);
  const allowed = 'HOST:PORT with a port from 0 to 65535';
  if (!found?.[1] || port < 0 || port > 65_535) throw bad(flag, text, allowed);
  return { host: found[1], port };
}

/** Returns the ring's WebSocket URL, given `HOST:PORT` or the URL of a server, ring or socket. */
export function socketUrl(flag: string, text: string, ring: string): string {
  const isHostPort = /^[^/]+:\d+$/.test(text);
  const full = isHostPort ? `${text.endsWith(':443') ? 'wss' : 'ws'}://${text}` : text;
  const url = /^(http|ws)s?:\/\/\S+$/i.test(full) && URL.canParse(full) ? new URL(full) : null;
  if (!url || url.port === '0' || url.hash) {
    // The fragment of a page's link holds the secret.
    const found = text.replace(/#.*/s, '#…');
    throw bad(flag, found, 'HOST:PORT (port 1 to 65535), or an https, wss, http or ws URL');
  }
  const [, prefix, named = ring] =
    /^(.*?)(?:\/rings\/([^/]+)(?:\/socket)?)?\/?$/.exec(url.pathname) ?? [];
  if (named !== ring) throw bad(flag, `a URL for the ring ${named}`, `a URL for the ring ${ring}`);
  url.pathname = `${prefix}/rings/${ring}/socket`;
  return url.href.replace(/^http/, 'ws');
}

/** A WebSocket URL with a path is used unchanged: a proxy may map any path to the socket. */
function advertised(text: string, ring: string): string {
  return /^wss?:\/\/[^\s/]+\/\S+$/.test(text) ? text : socketUrl('advertise', text, ring);
}

export function isLoopback(host: string): boolean {
  return host === 'localhost' || host === '[::1]' || /^127(\.\d{1,3}){3}$/.test(host);
}
