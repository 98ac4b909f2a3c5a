/** A deployment's variables and Durable Object bindings. */

import { tokenFor } from '../../../shared/http-token.ts';
import { secretError } from '../../../shared/secret.ts';
import { inTurns, type NodeZones } from '../../../shared/zones.ts';
import { Refusal } from '../../http/answer.ts';
import { SAME_ORIGIN } from '../../http/origins.ts';

export interface Env {
  WORLD: DurableObjectNamespace;
  NODE: DurableObjectNamespace;
  /** Of classes: one object has all rooms. */
  ROOMS: DurableObjectNamespace;
  /** The page's folder, on a local workerd. */
  SITE?: Fetcher;
  /** `wrangler secret put DYNAMO_SECRET`: 32 hex digits. Without it the API returns 503. */
  DYNAMO_SECRET?: string;
  /** New at each start of a local workerd. Cloudflare has no such start, and serves HTTPS. */
  NONCE?: string;
  /** The ring's name. */
  RING: string;
  /** Its nodes here, with commas between them. `ring init` founds the ring through the first. */
  NODES: string;
  /** Zones with commas between them, through which the nodes take turns. */
  ZONES?: string;
  /** Where the deployment is reached, `https://…`. Without it, nodes elsewhere do not dial it. */
  ADDRESS?: string;
  /** Pages that may speak to the deployment, with commas between them. */
  ORIGINS?: string;
  /** JSON, as a scenario's `config`: n, r, w and what else applies to a real ring. */
  CONFIG?: string;
  /** How long a ring that nobody asks stays awake; a minute, when it is not said. */
  AWAKE_MS?: string;
  /** How long a simulated world may run; 20 s, when it is not said: a request has 30 s of CPU. */
  RUN_MS?: string;
  /** How soon a node that ended while the ring was awake is back; 20 s, when it is not said. */
  ALARM_MS?: string;
  /** The most data that one node stores, in MiB. */
  STORE_MIB?: string;
  /** `true` lets anybody with the secret kill nodes, erase their journals and partition them. */
  ALLOW_FAULTS?: string | boolean;
}

/** The path at which an object receives the ring's deadline. The gateway does not forward it. */
export const AWAKE_PATH = '/stay-awake';
/** The path at which an object tells a sibling its settings. The gateway does not forward it. */
export const SETTINGS_PATH = '/settings';
/** The header that marks a sibling's socket, with the ring's deadline. The gateway removes it. */
export const SIBLING = 'X-Dynamo-Sibling';

/** With a pipe, because PowerShell has no `<`. */
const SET_SECRET = 'cat FILE | npx wrangler secret put DYNAMO_SECRET -c www/edge/wrangler.toml';
const AWAKE_MS = 60_000;
const ALARM_MS = 20_000;
const RUN_MS = 20_000;
/** One node of this size fits an isolate's 128 MB at start-up. Objects may share an isolate. */
const STORE_MIB = 16;

/** Refuses every request to a deployment that must not serve yet. */
export function checkReady(env: Env): void {
  const error = secretError(secret(env));
  if (!error) return;
  const cause = `this deployment has no valid secret (DYNAMO_SECRET: ${error})`;
  const advice = `save 32 hex digits in a file, then run in the root of the clone: ${SET_SECRET}`;
  throw new Refusal(503, `${cause}; ${advice}`);
}

/** The deployment's own page is always allowed, also when a proxy serves it at `ADDRESS`. */
export function origins({ ADDRESS = '', ORIGINS }: Env): string[] {
  const own = URL.canParse(ADDRESS) ? [new URL(ADDRESS).origin] : [];
  return [SAME_ORIGIN, ...own, ...listed(ORIGINS)];
}

export const secret = (env: Env): string => env.DYNAMO_SECRET?.trim() ?? '';
export const token = (env: Env): string | undefined =>
  env.NONCE ? tokenFor(secret(env), env.NONCE) : undefined;
export const storeMib = (env: Env): number => Number(env.STORE_MIB) || STORE_MIB;
export const allowsFaults = (env: Env): boolean => String(env.ALLOW_FAULTS) === 'true';
export const nodes = (env: Env): string[] => listed(env.NODES);
export const zones = (env: Env): NodeZones => inTurns(nodes(env), listed(env.ZONES));
export const awakeMs = (env: Env): number => Number(env.AWAKE_MS) || AWAKE_MS;
export const runMs = (env: Env): number => Number(env.RUN_MS) || RUN_MS;
export const alarmMs = (env: Env): number => Number(env.ALARM_MS) || ALARM_MS;

function listed(text = ''): string[] {
  const all = text.split(',').map((one) => one.trim());
  return all.filter((one) => one !== '');
}

const idOf = (env: Env, name: string) => env.NODE.idFromName(`${env.RING}/${name}`);

export const objectOf = (
  env: Env,
  name: string,
  options?: DurableObjectNamespaceGetDurableObjectOptions,
): DurableObjectStub => env.NODE.get(idOf(env, name), options);

/**
 * The node whose object has this id; none, when it was one of another ring or of an earlier list.
 * An object asks this because an alarm does not tell it the name that it was made by.
 */
export function nameOf(env: Env, id: DurableObjectId): string | undefined {
  return nodes(env).find((name) => idOf(env, name).equals(id));
}

/** Where a node of this deployment says that it is reached. */
export function addressOf(env: Env, name: string): string {
  const base = env.ADDRESS || 'http://edge.invalid';
  return `${base.replace(/^http/, 'ws').replace(/\/$/, '')}${socketPath(env, name)}`;
}

export const socketPath = (env: Env, name: string): string =>
  `/nodes/${name}/rings/${env.RING}/socket`;

/** The gateway's header that names the nodes that may serve for one that cannot. */
export const ALTERNATIVES = 'X-Dynamo-Alternatives';
