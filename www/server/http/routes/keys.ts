/** `GET`, `PUT` and `DELETE` of one key. */

import { KEY_BYTES_MAX, VALUE_BYTES_MAX } from '../../../shared/generated/limits.ts';
import type { Reply } from '../../../shared/peer.ts';
import { prefersJson } from '../accept.ts';
import { badRequest, json, Refusal, readBody } from '../answer.ts';
import { checkWrite, conditional } from '../conditions.ts';
import { keyOf } from '../key.ts';
import { metadataOf } from '../metadata.ts';
import { asJson, failed, header, NODE_ERRORS, parameter, RING, range, ref } from '../openapi.ts';
import { booleanIn, integerIn, queryOf } from '../query.ts';
import { contentBytes } from '../record.ts';
import type { Call, Operation, Route } from '../route.ts';
import type { RequestOptions, RingService } from '../service.ts';
import { type Form, nothing, versionsAnswer } from '../versions.ts';

const TIMEOUT_MS_MAX = 60_000;
const SPLIT_ADVICE = 'split it across several keys';
const DELETE_RULE = 'A full node always refuses a delete that supersedes no stored version';
/** Failure reasons that are the client's error, so that a retry cannot help. */
const CLIENT_ERRORS: Record<string, number> = { 'too large': 413, 'bad quorum': 400 };

const KEY = parameter('path', 'key', `1 to ${KEY_BYTES_MAX} bytes, percent-encoded`, {
  type: 'string',
  minLength: 1,
  maxLength: KEY_BYTES_MAX,
});
const R = parameter('query', 'r', 'Replicas that must reply to the read, at most N', range);
const W = parameter('query', 'w', 'Replicas that must acknowledge the write, at most N', range);
const PR = parameter(
  'query',
  'pr',
  'With 0, the read may return 404 although only fallback nodes have replied',
  { type: 'integer', enum: [0] },
);
const VERSIONS = parameter(
  'query',
  'versions',
  'With true, one value is also returned as a JSON list of `Siblings`',
  { type: 'boolean' },
);
const TIMEOUT = parameter('query', 'timeout_ms', 'How long to wait', range(TIMEOUT_MS_MAX));
const CONTEXT = parameter('header', 'X-Dynamo-Context', 'The versions that this write supersedes');

const CONTEXT_HEADER = header('X-Dynamo-Context');
const VALUE_HEADERS = { ...CONTEXT_HEADER, ...header('ETag') };
const ERRORS = { ...NODE_ERRORS, 413: failed('The key, the value or the metadata is too long') };
const WRITE_RESPONSES = {
  204: { description: 'W replicas acknowledged the write', headers: CONTEXT_HEADER },
  ...ERRORS,
  415: failed('The body has a Content-Encoding', header('Accept-Encoding')),
};

const get: Operation<RingService> = {
  summary: 'Get a value',
  parameters: [
    R,
    PR,
    VERSIONS,
    TIMEOUT,
    parameter('header', 'If-None-Match', 'Return 304 if the value has one of these tags'),
    parameter('header', 'If-Match', 'Return 412 if the value has none of these tags'),
  ],
  responses: {
    200: {
      description: 'The value, or with versions=true a list of its one version',
      headers: VALUE_HEADERS,
      content: { '*/*': {} },
    },
    300: {
      description: 'Siblings',
      headers: CONTEXT_HEADER,
      content: { 'multipart/mixed': {}, ...asJson(ref('Siblings')) },
    },
    304: { description: 'The value’s ETag matches If-None-Match', headers: VALUE_HEADERS },
    ...ERRORS,
    404: failed('The key has no value. If X-Dynamo-Deleted is absent, the URL is wrong', {
      ...header('X-Dynamo-Context', false),
      ...header('X-Dynamo-Deleted', false),
    }),
    412: failed('The value’s ETag does not match If-Match', header('ETag')),
  },
  async handle(call, service) {
    const { node, key, options } = await parse(call, service, ['pr', 'versions']);
    const trustsFallbacks = trustsFallbacksIn(call.url.searchParams);
    const form = formOf(call);
    const reply = await node.get(key, { ...options, trustsFallbacks }).catch(badRequest);
    if (reply.outcome === 'failed') return failure(reply);
    const { versions = [], tag = '', context } = reply;
    const response =
      versions.length > 0
        ? await versionsAnswer(versions, tag, form)
        : nothing(context !== undefined);
    if (context) response.headers.set('X-Dynamo-Context', context);
    return conditional(call.request, response);
  },
};

const put: Operation<RingService> = {
  summary: 'Put a value',
  description: 'Content-Type and X-Dynamo-Meta-NAME headers are stored with the value.',
  parameters: [W, TIMEOUT, CONTEXT],
  requestBody: { content: { '*/*': {} } },
  responses: WRITE_RESPONSES,
  async handle(call, service) {
    const { request } = call;
    checkWrite(request.headers);
    const metadata = metadataOf(request.headers, service.hasDecodedHeaders ?? false);
    const value = await readBody(request, VALUE_BYTES_MAX, SPLIT_ADVICE);
    checkSize(value, metadata);
    // Only now: a node that was woken before a slow upload could be asleep again.
    const { node, key, options } = await parse(call, service);
    return writeResponse(await node.put(key, value, metadata, options).catch(badRequest));
  },
};

const remove: Operation<RingService> = {
  summary: 'Delete a value',
  description:
    'Without a context, the node reads the key and deletes the versions that it finds. If it ' +
    'finds none, it writes nothing, except under last write wins.',
  parameters: [R, W, TIMEOUT, CONTEXT],
  responses: WRITE_RESPONSES,
  async handle(call, service) {
    checkWrite(call.request.headers);
    const { node, key, options } = await parse(call, service);
    let { context, timeoutMs } = options;
    if (!context) {
      const deadline = performance.now() + timeoutMs;
      const read = await node.get(key, options).catch(badRequest);
      // Even a timeout is definite here, because nothing has been written.
      if (read.outcome === 'failed') return failure({ ...read, definite: true });
      context = read.context ?? '';
      // Only a timestamp lets a tombstone supersede a version that the read has not seen.
      if (!context && node.operator.status().versioning !== 'last-write-wins')
        return writeResponse(read);
      // A read that finds no value may take the whole timeout, so the write then gets its own.
      if (read.versions?.some(({ deleted }) => !deleted))
        timeoutMs &&= Math.max(1, Math.ceil(deadline - performance.now()));
    }
    const reply = await node.delete(key, { ...options, context, timeoutMs }).catch(badRequest);
    const isRefused = reply.reason === 'disk full' && reply.definite;
    return writeResponse(isRefused ? { ...reply, error: `${reply.error}. ${DELETE_RULE}` } : reply);
  },
};

const operations = { get, put, delete: remove };

export const keyInPath: Route<RingService> = {
  path: '/rings/{ring}/keys/{key}',
  // An empty key or an unescaped slash gets its own error message.
  pattern: '/rings/:ring/keys/*',
  parameters: [RING, KEY],
  ...operations,
};

/** Also names the keys `.` and `..`, which clients remove from a path. */
export const keyInQuery: Route<RingService> = {
  path: '/rings/{ring}/keys',
  parameters: [RING, { ...KEY, in: 'query' }],
  ...operations,
};

async function parse({ request, url }: Call, service: RingService, more: string[] = []) {
  const key = keyOf(/^\/rings\/[^/]+\/keys\/(.*)/.exec(url.pathname)?.[1], url.search);
  const query = queryOf(url, ['key', 'r', 'w', ...more, 'timeout_ms']);
  const node = await service.node();
  const options: RequestOptions = {
    context: request.headers.get('X-Dynamo-Context') ?? '',
    r: integerIn(query, 'r', node.n),
    w: integerIn(query, 'w', node.n),
    timeoutMs: integerIn(query, 'timeout_ms', TIMEOUT_MS_MAX),
  };
  return { node, key, options };
}

function formOf({ request, url }: Call): Form {
  if (booleanIn(url.searchParams, 'versions')) return 'list';
  return prefersJson(request.headers.get('Accept')) ? 'json' : 'multipart';
}

function trustsFallbacksIn(query: URLSearchParams): boolean {
  const found = query.get('pr');
  if (found === null || found === '0') return found === '0';
  const allowed = '0, which trusts fallback nodes; leave it out to require a primary replica';
  throw new Refusal(400, `pr: found ${found || 'nothing'}, allowed ${allowed}`);
}

function checkSize(value: Uint8Array, metadata: Record<string, string>): void {
  const found = contentBytes(value, metadata);
  if (found <= VALUE_BYTES_MAX) return;
  const limit = `allowed ${VALUE_BYTES_MAX}; ${SPLIT_ADVICE}`;
  throw new Refusal(413, `value: found ${found} bytes with its metadata, ${limit}`);
}

function writeResponse(reply: Reply): Response {
  if (reply.outcome === 'failed') return failure(reply);
  return new Response(null, { status: 204, headers: { 'X-Dynamo-Context': reply.context ?? '' } });
}

/** A definite failure had no effect; an indefinite one may have had. */
function failure(reply: Reply): Response {
  const { error = 'failed', reason = '', definite = false, needed = 0, reached = 0 } = reply;
  const status = CLIENT_ERRORS[reason] ?? (definite ? 503 : 504);
  return json({ error, definite, needed, reached }, status);
}
