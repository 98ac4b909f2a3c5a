/** The type of a route table's rows. `router.ts` serves them and `openapi.ts` describes them. */

export type Json = Record<string, unknown>;

export const METHODS = ['get', 'put', 'post', 'delete'] as const;

/** `Service` is what the handlers work on, such as a node. */
export interface Route<Service> {
  /** An OpenAPI path template, such as `/rings/{ring}`. */
  path: string;
  /** A Hono pattern, if the route must match more than its template does. */
  pattern?: string;
  /** Whether the route is served without the secret. */
  isPublic?: boolean;
  parameters?: Parameter[];
  /** Also serves `HEAD`. */
  get?: Operation<Service>;
  put?: Operation<Service>;
  post?: Operation<Service>;
  delete?: Operation<Service>;
}

/** An OpenAPI operation and its handler. */
export interface Operation<Service> {
  summary: string;
  description?: string;
  parameters?: Parameter[];
  requestBody?: Json;
  /** By status. The errors that any route can return are added. */
  responses: Record<number, Json>;
  /** Throws a `Refusal` to return an error response. */
  handle(call: Call, service: Service): Response | Promise<Response>;
}

export interface Parameter {
  name: string;
  in: 'path' | 'query' | 'header';
  required?: boolean;
  description: string;
  /** A JSON Schema, or a function from the ring's N to one. */
  schema: Json | ((n: number) => Json);
}

export interface Call {
  request: Request;
  url: URL;
  /** The decoded path parameters. */
  params: Record<string, string>;
}

/** `address` is the client's IP address, used for rate limits. */
export type Handler = (request: Request, address?: string) => Promise<Response>;
