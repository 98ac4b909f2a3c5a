/**
 * Builds the OpenAPI description of a route table. The tests validate every response against it,
 * so a route must list all its statuses and headers.
 */

import { type Json, METHODS, type Parameter, type Route } from './route.ts';

const DEFAULT_N = 3;

const text = (description: string, more: Json = {}) => ({ type: 'string', description, ...more });
export const ref = (name: string) => ({ $ref: `#/components/schemas/${name}` });

const SCHEMAS = {
  Error: {
    type: 'object',
    required: ['error'],
    additionalProperties: false,
    properties: {
      error: text('What went wrong'),
      deleted: { type: 'boolean', description: 'With 404: whether the key has a tombstone' },
      definite: { type: 'boolean', description: 'Whether the request definitely had no effect' },
      rebalancing: { type: 'boolean', description: 'With 503: an export must wait for transfers' },
      needed: { type: 'integer', description: 'The number of responses that the quorum required' },
      reached: { type: 'integer', description: 'The number of nodes that were reached' },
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
        deleted: { type: 'boolean', description: 'This sibling is a tombstone' },
        clock: {
          type: 'object',
          additionalProperties: { type: 'integer' },
          description: 'The highest counter of each actor, named by node and epoch: A~5f0c93e1',
        },
      },
    },
  },
  Ring: {
    type: 'object',
    required: ['nodes', 'beliefs', 'keys', 'hints', 'counts', 'transport'],
    properties: {
      nodes: { type: 'array', items: { type: 'object' } },
      beliefs: { type: 'object', additionalProperties: { type: 'string' } },
      keys: { type: 'integer', description: 'The number of keys that this node stores' },
      hints: {
        type: 'integer',
        description: 'The number of hinted replicas that this node stores',
      },
      counts: { type: 'object', additionalProperties: { type: 'integer' } },
      transport: { type: 'object' },
    },
  },
};

const HEADERS: Record<string, Json> = {
  'X-Dynamo-Context': text('The context of this response; pass it with the next write'),
  'X-Dynamo-Deleted': text('Whether the key was deleted, as opposed to never written', {
    enum: ['true', 'false'],
  }),
  ETag: text('Changes whenever the value or its metadata changes'),
  Allow: text('The methods that this path supports'),
  'Retry-After': text('Seconds'),
  'WWW-Authenticate': text('Bearer'),
  'Accept-Encoding': text('identity'),
};

export const header = (name: string, required = true) => ({
  [name]: { required, schema: HEADERS[name] },
});
export const asJson = (schema: Json) => ({ 'application/json': { schema } });
export const failed = (description: string, headers: Json = {}) => {
  return { description, headers, content: asJson(ref('Error')) };
};
const COMMON = {
  400: failed('The request is invalid; the error says what is allowed'),
  403: failed('The request’s origin is not allowed'),
  429: failed('Too many requests', header('Retry-After')),
  503: failed('A definite failure: nothing was written', header('Retry-After', false)),
};
const UNAUTHORIZED = { 401: failed('The secret is missing or wrong', header('WWW-Authenticate')) };

/** The errors of any route that calls a node. */
export const NODE_ERRORS = {
  404: failed('The node is not in this ring, or there is no such node'),
  504: failed('An indefinite failure: a write may have taken effect'),
};

export const range = (maximum: number): Json => ({ type: 'integer', minimum: 1, maximum });

/** Each property is a JSON Schema, or the name of a type. */
type Properties = Record<string, Json | string>;

/** Returns the schema of an object. */
export function object(required: Properties, optional: Properties = {}): Json {
  const properties = Object.entries({ ...required, ...optional }).map(([name, schema]) => {
    return [name, typeof schema === 'string' ? { type: schema } : schema];
  });
  return {
    type: 'object',
    required: Object.keys(required),
    properties: Object.fromEntries(properties),
  };
}

export function parameter(
  place: Parameter['in'],
  name: string,
  description: string,
  schema: Parameter['schema'] = { type: 'string' },
): Parameter {
  return { name, in: place, required: place === 'path', description, schema };
}

export const RING = parameter('path', 'ring', 'The name of the ring');

function pathItem(route: Route<never>, n: number): Json {
  const resolve = (parameters?: Parameter[]) =>
    parameters?.map(({ schema, ...rest }) => {
      return { ...rest, schema: typeof schema === 'function' ? schema(n) : schema };
    });
  const item: Json = { parameters: resolve(route.parameters) };
  for (const method of METHODS) {
    if (!route[method]) continue;
    const { handle: _, parameters, responses, ...rest } = route[method];
    item[method] = {
      ...rest,
      parameters: resolve(parameters),
      responses: { ...COMMON, ...(route.isPublic ? {} : UNAUTHORIZED), ...responses },
      security: route.isPublic ? [] : [{ secret: [] }],
    };
  }
  return { ...item, head: item.get };
}

/** `n` is the ring's replication factor, which bounds the quorum parameters. */
export function openapi(routes: readonly Route<never>[], n = DEFAULT_N): Json {
  return {
    openapi: '3.1.0',
    info: { title: 'Dynamo Playground', version: '1' },
    paths: Object.fromEntries(routes.map((route) => [route.path, pathItem(route, n)])),
    components: {
      schemas: SCHEMAS,
      securitySchemes: { secret: { type: 'http', scheme: 'bearer' } },
    },
  };
}
