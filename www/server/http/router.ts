/** Serves a route table, with the rate limit, origin check and authentication of every API. */

import { Hono } from 'hono';
import { tokenFor } from '../../shared/http-token.ts';
import { Buckets, type Rate } from '../../shared/rate.ts';
import { checkSecret, errorResponse, Refusal, wrongMethod } from './answer.ts';
import { checkOrigin, preflight, shared } from './origins.ts';
import { type Handler, METHODS, type Operation, type Route } from './route.ts';

export interface RouterOptions {
  origins: readonly string[];
  /** Without a secret, every route is public. */
  secret?: string;
  /** The token for this nonce is accepted like the secret. With `null`, no token is. */
  nonce?: string | null;
  /** The only accepted value of the path parameter `{ring}`. */
  ring?: string;
  /** The limit per client address, if any. */
  rate?: Rate;
  now?: () => number;
}

type Env = { Bindings: { url: URL; address: string } };

/** `validPaths` is the hint in the error for an unknown path. */
export function router<Service extends RouterOptions>(
  routes: readonly Route<NoInfer<Service>>[],
  service: Service,
  validPaths: string,
): Handler {
  const { origins, secret, nonce, ring, rate, now } = service;
  const token = secret && nonce ? tokenFor(secret, nonce) : undefined;
  const buckets = rate && new Buckets(rate, now);
  // Match the encoded path: a key may contain any byte.
  const app = new Hono<Env>({ getPath: (_, options) => options?.env?.url.pathname ?? '/' });

  /** Applies the checks and the headers that all paths share. */
  async function serve(
    request: Request,
    { address }: Env['Bindings'],
    handle: () => Response | Promise<Response>,
  ): Promise<Response> {
    let response: Response;
    try {
      const seconds = buckets?.take(address);
      if (seconds) {
        const error = `too many requests: the limit is ${rate?.perSecond} per second per address`;
        throw new Refusal(429, error, { 'Retry-After': String(seconds) });
      }
      checkOrigin(request, origins);
      response = await handle();
    } catch (error) {
      response = await errorResponse(request, error);
    }
    if (request.method === 'HEAD') await setContentLength(response);
    return shared(request, response, origins);
  }

  for (const route of routes) {
    const pattern = route.pattern ?? route.path.replace(/\{(\w+)\}/g, ':$1');
    const operations = new Map<string, Operation<Service>>();
    for (const method of METHODS) {
      const operation = route[method];
      if (!operation) continue;
      operations.set(method.toUpperCase(), operation);
      if (method === 'get') operations.set('HEAD', operation);
    }
    const allow = [...operations.keys(), 'OPTIONS'].join(', ');
    app.all(pattern, ({ req, env }) =>
      serve(req.raw, env, () => {
        if (req.method === 'OPTIONS') return preflight(req.raw, allow);
        const operation = operations.get(req.method);
        if (!operation) throw wrongMethod(req.method, allow);
        if (secret !== undefined && !route.isPublic) checkSecret(req.raw, secret, token);
        const params: Record<string, string> = req.param();
        if (params.ring !== undefined && params.ring !== ring) {
          throw new Refusal(404, `ring: found ${params.ring}, allowed ${ring}`);
        }
        return operation.handle({ request: req.raw, url: env.url, params }, service);
      }),
    );
  }

  app.notFound(({ req, env }) =>
    serve(req.raw, env, () => {
      // The runtime's adapter takes upgrade requests before they get here.
      if (ring !== undefined && req.path === `/rings/${ring}/socket`) {
        throw new Refusal(426, 'this path requires a WebSocket', { Upgrade: 'websocket' });
      }
      throw new Refusal(404, `path: found ${req.path}, allowed ${validPaths}`);
    }),
  );
  // The runtime's adapter reports bugs and traps.
  app.onError((error) => Promise.reject(error));
  return async (request, address = '') =>
    app.fetch(request, { url: new URL(request.url), address });
}

/** A response to `HEAD` states the length of the body that `GET` would return. */
async function setContentLength(response: Response): Promise<void> {
  if (!response.body) return;
  const { byteLength } = await response.arrayBuffer();
  response.headers.set('Content-Length', String(byteLength));
}
