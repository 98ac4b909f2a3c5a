/**
 * What the hosts answer, as an OpenAPI description for `/openapi.json`. Tests hold every answer of
 * every host against it, so it names all statuses and headers that there are.
 */

/** A ring's keys; the same by the name of one node; and a simulated world. */
export type Part = 'ring' | 'nodes' | 'world';
type Json = Record<string, unknown>;

const SECRET = [{ secret: [] }];
const text = (description: string, more: Json = {}) => ({ type: 'string', description, ...more });
const ref = (name: string) => ({ $ref: `#/components/schemas/${name}` });

const SCHEMAS = {
  Error: {
    type: 'object',
    required: ['error'],
    additionalProperties: false,
    properties: {
      error: text('What was found, and what is allowed'),
      deleted: { type: 'boolean', description: 'With 404: whether a delete is known of' },
      definite: { type: 'boolean', description: 'Whether the request surely had no effect' },
      needed: { type: 'integer', description: 'Answers of nodes that were needed' },
      reached: { type: 'integer', description: 'Nodes that were reached' },
    },
  },
  Siblings: {
    type: 'array',
    items: {
      type: 'object',
      required: ['value_base64', 'metadata', 'deleted', 'clock'],
      additionalProperties: false,
      properties: {
        value_base64: text('The value'),
        metadata: { type: 'object', additionalProperties: { type: 'string' } },
        deleted: { type: 'boolean', description: 'This sibling is a delete' },
        clock: { type: 'object', additionalProperties: { type: 'integer' } },
      },
    },
  },
  Ring: {
    type: 'object',
    required: ['nodes', 'beliefs', 'keys', 'hints', 'counts', 'transport'],
    properties: {
      nodes: { type: 'array', items: { type: 'object' } },
      beliefs: { type: 'object', additionalProperties: { type: 'string' } },
      keys: { type: 'integer', description: 'Keys that this node holds' },
      hints: { type: 'integer', description: 'Hints that this node holds' },
      counts: { type: 'object', additionalProperties: { type: 'integer' } },
      transport: { type: 'object' },
    },
  },
};

const HEADERS: Record<string, Json> = {
  'X-Dynamo-Context': text('The versions that this answer has seen: for the next put'),
  'X-Dynamo-Deleted': text('Whether the key was deleted or never there', {
    enum: ['true', 'false'],
  }),
  ETag: text('Changes with the value and its metadata'),
  Allow: text('The methods of this address'),
  'Retry-After': text('Seconds'),
  'WWW-Authenticate': text('Bearer'),
  'Accept-Encoding': text('identity'),
};

const header = (name: string, required = true) => ({
  [name]: { required, schema: HEADERS[name] },
});
const CONTEXT = header('X-Dynamo-Context');
const asJson = (schema: Json) => ({ 'application/json': { schema } });
const failed = (description: string, headers: Json = {}) => {
  return { description, headers, content: asJson(ref('Error')) };
};
const COMMON = {
  400: failed('The request is wrong; the error says what is allowed'),
  401: failed('No secret, or another one', header('WWW-Authenticate')),
  403: failed('The page that asks is not on the list'),
  429: failed('Too many requests', header('Retry-After')),
  503: failed('A definite failure: nothing was written', header('Retry-After', false)),
};
const KEYS = {
  ...COMMON,
  404: failed('The node is not in this ring, or there is no such node'),
  413: failed('The key, the value or the metadata is too long'),
  504: failed('An indefinite failure: a write may have taken effect'),
};

const READ = {
  200: {
    description: 'The value, with the type and the metadata that were put',
    headers: { ...CONTEXT, ...header('ETag') },
    content: { '*/*': {} },
  },
  300: {
    description: 'Siblings',
    headers: CONTEXT,
    content: { 'multipart/mixed': {}, ...asJson(ref('Siblings')) },
  },
  304: {
    description: 'The value has the tag of If-None-Match',
    headers: { ...CONTEXT, ...header('ETag') },
  },
  ...KEYS,
  404: failed('Nothing is under the key; without X-Dynamo-Deleted, the address is wrong', {
    ...header('X-Dynamo-Context', false),
    ...header('X-Dynamo-Deleted', false),
  }),
  412: failed('The value has no tag of If-Match', header('ETag')),
};
const WRITE = {
  204: { description: 'Done', headers: CONTEXT },
  ...KEYS,
  415: failed('The value is encoded', header('Accept-Encoding')),
};

const inQuery = (name: string, max: number, description: string) => {
  const schema = { type: 'integer', minimum: 1, maximum: max };
  return { name, in: 'query', description, schema };
};
const inHeader = (name: string, description: string) => {
  return { name, in: 'header', description, schema: { type: 'string' } };
};
const TIMEOUT = inQuery('timeout_ms', 60_000, 'How long to wait');
const READ_HOW = [
  inQuery('r', 255, 'Nodes that must answer'),
  TIMEOUT,
  inHeader('If-None-Match', 'Tags that are known: 304 if the value has one of them'),
  inHeader('If-Match', 'Tags that are wanted: 412 if the value has none of them'),
];
const WRITE_HOW = [
  inQuery('w', 255, 'Nodes that must answer'),
  TIMEOUT,
  inHeader('X-Dynamo-Context', 'Of an earlier answer: the versions that this replaces'),
];
const META = 'X-Dynamo-Meta-NAME keeps your own metadata';

const KEY_METHODS = {
  get: { summary: 'Get a value', parameters: READ_HOW, responses: READ, security: SECRET },
  head: { summary: 'Get without the value', parameters: READ_HOW, responses: READ },
  put: {
    summary: 'Put a value',
    description: META,
    parameters: WRITE_HOW,
    requestBody: { content: { '*/*': {} } },
    responses: WRITE,
    security: SECRET,
  },
  delete: { summary: 'Delete', parameters: WRITE_HOW, responses: WRITE, security: SECRET },
};

const inPath = (name: string, description: string) => {
  return { name, in: 'path', required: true, description, schema: { type: 'string' } };
};
const page = (summary: string, content: Json, more: Json = {}) => {
  const responses = { 200: { description: summary, content }, ...more };
  return { get: { summary, responses }, head: { summary, responses } };
};

/** The places of a ring; `before` them stands the node that is asked. */
function ringPaths(before: string, first: Json[]): Json {
  const ring = [...first, inPath('ring', 'The name of the ring')];
  const key = inPath('key', 'Percent-encoded bytes, 1 to 1,024');
  const named = { ...key, in: 'query', description: 'As in the path; also . and ..' };
  const view = page('Members, and what this node believes', asJson(ref('Ring')), {
    ...COMMON,
    404: KEYS[404],
    504: KEYS[504],
  });
  return {
    [`${before}/rings/{ring}`]: { parameters: ring, ...view },
    [`${before}/rings/{ring}/keys/{key}`]: { parameters: [...ring, key], ...KEY_METHODS },
    [`${before}/rings/{ring}/keys`]: { parameters: [...ring, named], ...KEY_METHODS },
  };
}

const RUN = {
  post: {
    summary: 'Play a scenario',
    requestBody: { content: asJson({ type: 'object' }) },
    responses: {
      200: { description: 'The result, as run --json prints it', content: asJson({}) },
      ...COMMON,
      413: KEYS[413],
    },
    security: SECRET,
  },
};

/** The description of a host that has these parts. */
export function openapi(parts: readonly Part[]): Json {
  const has = (part: Part) => parts.includes(part);
  return {
    openapi: '3.1.0',
    info: { title: 'Dynamo Playground', version: '1' },
    paths: {
      '/': page('One line about what this is', { 'text/plain': {} }, COMMON),
      '/openapi.json': page('This description', asJson({ type: 'object' }), COMMON),
      ...(has('ring') ? ringPaths('', []) : {}),
      ...(has('nodes') ? ringPaths('/nodes/{node}', [inPath('node', 'The node to ask')]) : {}),
      ...(has('world') ? { '/run': RUN } : {}),
    },
    components: {
      schemas: SCHEMAS,
      securitySchemes: { secret: { type: 'http', scheme: 'bearer' } },
    },
  };
}
