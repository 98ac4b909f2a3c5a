/**
 * A ring's face: `PUT`, `GET` and `DELETE` of `/rings/{ring}/keys/{key}`, and `GET /rings/{ring}`.
 * It turns requests into calls of a node, and what the node answers into statuses.
 */

import type { Reply } from '../../shared/peer.ts';
import { isTrap } from '../../shared/trap.ts';
import { prefersJson } from './accept.ts';
import {
  type Asked,
  answered,
  bearer,
  json,
  noSecret,
  Refusal,
  readBody,
  text,
  wrongMethod,
} from './answer.ts';
import { checkWrite, conditional } from './conditions.ts';
import { keyOf } from './key.ts';
import { metadataOf } from './metadata.ts';
import { openapi } from './openapi.ts';
import { checkOrigin, preflight, shared } from './origins.ts';
import { Buckets, type Rate } from './rate.ts';
import { nothing, versionsAnswer } from './versions.ts';

/** A node, as this face calls it. What it throws is a sentence about a request that is none. */
export interface RingNode {
  readonly ring: string;
  admits(secret: string): boolean;
  put(
    key: Uint8Array,
    value: Uint8Array,
    metadata: Record<string, string>,
    how: How,
  ): Promise<Reply>;
  delete(key: Uint8Array, how: How): Promise<Reply>;
  get(key: Uint8Array, how: How): Promise<Reply>;
  view(): unknown | Promise<unknown>;
}

/** What a request says besides its key. 0 is the ring's own. */
export interface How {
  context: string;
  r: number;
  w: number;
  timeoutMs: number;
}

export interface FaceOptions {
  node: RingNode;
  origins: readonly string[];
  rate?: Rate;
  now?: () => number;
  /** The runtime reads headers as UTF-8, where others give each byte as a character. */
  hasDecodedHeaders?: boolean;
}

/** As long as a value may be with its metadata; the node counts both. */
const VALUE_BYTES_MAX = 1 << 20;
const INSTEAD = 'put it under several keys';
/** A delete that has seen nothing stands beside the value, and makes no room. */
const FULL = 'the disk is full: get the key first, and delete with the context of that answer';
const QUORUM_MAX = 255;
const TIMEOUT_MS_MAX = 60_000;
const RATE: Rate = { perSecond: 2_000, burst: 4_000 };
const WHAT =
  'Dynamo Playground: a node of a ring. Its keys are at /rings/RING/keys/KEY; more is told at ' +
  '/openapi.json.';

const ALLOWED = {
  what: 'GET, HEAD, OPTIONS',
  openapi: 'GET, HEAD, OPTIONS',
  ring: 'GET, HEAD, OPTIONS',
  key: 'GET, HEAD, PUT, DELETE, OPTIONS',
};

type Place =
  | { kind: 'what' }
  | { kind: 'openapi' }
  | { kind: 'ring'; ring: string }
  /** `segment` is left out where the query has the key. */
  | { kind: 'key'; ring: string; segment?: string };

export function ringFace(options: FaceOptions) {
  const { node, origins, rate = RATE, now, hasDecodedHeaders = false } = options;
  const buckets = new Buckets(rate, now);

  async function route(request: Asked, address: string): Promise<Response> {
    const seconds = buckets.take(address);
    if (seconds > 0) {
      const why = `requests: more than ${rate.perSecond} a second from one address`;
      throw new Refusal(429, why, { 'Retry-After': String(seconds) });
    }
    checkOrigin(request, origins);
    const url = new URL(request.url);
    const place = placeOf(url.pathname);
    const allowed = ALLOWED[place.kind];
    if (request.method === 'OPTIONS') return preflight(request, allowed);
    if (!allowed.split(', ').includes(request.method)) throw wrongMethod(request.method, allowed);
    if (place.kind === 'what') return text(WHAT);
    if (place.kind === 'openapi') return json(openapi(['ring']));
    if (!node.admits(bearer(request) ?? '')) throw noSecret(request);
    if (place.ring !== node.ring) {
      throw new Refusal(404, `ring: found ${place.ring}, allowed ${node.ring}`);
    }
    if (place.kind === 'ring') return json(await node.view());
    return withKey(request, url, keyOf(place.segment, url.search));
  }

  async function withKey(request: Asked, url: URL, key: Uint8Array): Promise<Response> {
    const how = howOf(request, url.searchParams);
    const isRead = request.method === 'GET' || request.method === 'HEAD';
    if (!isRead) checkWrite(request.headers);
    const reply = await called(async () => {
      if (isRead) return node.get(key, how);
      if (request.method === 'DELETE') return node.delete(key, how);
      const metadata = metadataOf(request.headers, hasDecodedHeaders);
      const value = await readBody(request, VALUE_BYTES_MAX, INSTEAD);
      checkSize(value, metadata);
      return node.put(key, value, metadata, how);
    });
    if (reply.outcome === 'failed') {
      const isFull = request.method === 'DELETE' && reply.reason === 'disk full';
      return failure(isFull ? { ...reply, error: FULL } : reply);
    }
    if (reply.outcome === 'put') return withContext(new Response(null, { status: 204 }), reply);
    const { versions = [], tag = '' } = reply;
    const asJson = prefersJson(request.headers.get('Accept'));
    if (versions.length === 0) return withContext(nothing(reply.context !== undefined), reply);
    const found = withContext(await versionsAnswer(versions, tag, asJson), reply);
    return conditional(request, found);
  }

  return async (request: Asked, address = ''): Promise<Response> => {
    const response = shared(
      request,
      await answered(request, () => route(request, address)),
      origins,
    );
    return request.method === 'HEAD' ? headOf(response) : response;
  };
}

/** All that `GET` would have said, and how long its body would have been. */
async function headOf(response: Response): Promise<Response> {
  const { status, headers } = response;
  if (response.body) {
    headers.set('Content-Length', String((await response.arrayBuffer()).byteLength));
  }
  return new Response(null, { status, headers });
}

function placeOf(pathname: string): Place {
  if (pathname === '/') return { kind: 'what' };
  if (pathname === '/openapi.json') return { kind: 'openapi' };
  const found = /^\/rings\/([^/]+)(?:(\/keys)(?:\/(.*))?|\/(socket))?$/.exec(pathname);
  const [, ring, keys, segment, socket] = found ?? [];
  if (socket) throw new Refusal(426, 'a WebSocket is wanted here', { Upgrade: 'websocket' });
  if (!ring) {
    const allowed = '/rings/RING/keys/KEY, or /rings/RING/keys?key=KEY for the keys . and ..';
    throw new Refusal(404, `path: found ${pathname}, allowed ${allowed}`);
  }
  return keys ? { kind: 'key', ring, segment } : { kind: 'ring', ring };
}

/** The node counts them together. */
function checkSize(value: Uint8Array, metadata: Record<string, string>): void {
  const texts = new TextEncoder().encode(Object.entries(metadata).flat().join(''));
  const found = value.length + texts.length;
  if (found <= VALUE_BYTES_MAX) return;
  const limit = `allowed ${VALUE_BYTES_MAX}; ${INSTEAD}`;
  throw new Refusal(413, `value: found ${found} bytes with its metadata, ${limit}`);
}

function howOf(request: Asked, query: URLSearchParams): How {
  for (const name of query.keys()) {
    if (['key', 'r', 'w', 'timeout_ms'].includes(name)) continue;
    throw new Refusal(400, `query: found ${name}, allowed key, r, w and timeout_ms`);
  }
  return {
    context: request.headers.get('X-Dynamo-Context') ?? '',
    r: whole('r', query.get('r'), QUORUM_MAX),
    w: whole('w', query.get('w'), QUORUM_MAX),
    timeoutMs: whole('timeout_ms', query.get('timeout_ms'), TIMEOUT_MS_MAX),
  };
}

/** A number of the query; left out or left empty, 0. */
function whole(name: string, found: string | null, max: number): number {
  if (!found) return 0;
  const number = /^\d{1,9}$/.test(found) ? Number(found) : 0;
  if (number >= 1 && number <= max) return number;
  throw new Refusal(400, `${name}: found ${found}, allowed 1 to ${max}`);
}

/** A node's sentence about a request that is none: 400. */
async function called(call: () => Promise<Reply>): Promise<Reply> {
  try {
    return await call();
  } catch (thrown) {
    if (thrown instanceof Refusal || isTrap(thrown)) throw thrown;
    throw new Refusal(400, thrown instanceof Error ? thrown.message : String(thrown));
  }
}

/** What a node finds wrong with the request itself; trying again helps nobody. */
const WRONG: Record<string, number> = { 'too large': 413, 'bad quorum': 400 };

/** A definite failure never took effect; an indefinite one may have. */
function failure(reply: Reply): Response {
  const { error = 'failed', reason = '', definite = false, needed = 0, reached = 0 } = reply;
  const status = WRONG[reason] ?? (definite ? 503 : 504);
  return json({ error, definite, needed, reached }, status);
}

function withContext(response: Response, { context }: Reply): Response {
  if (context) response.headers.set('X-Dynamo-Context', context);
  return response;
}
