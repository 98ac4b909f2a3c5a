/** Routes each request of a deployment to the Durable Object that serves it. */

import { redirectToClass } from '../../classroom/short-link.ts';
import { Refusal } from '../../http/answer.ts';
import { openapi, parameter } from '../../http/openapi.ts';
import { router } from '../../http/router.ts';
import { aboutRoutes } from '../../http/routes/about.ts';
import { RING_ROUTES, WORLD_ROUTES } from '../../http/routes/api.ts';
import { type Env, nodes, origins, SIBLING } from './env.ts';
import { isOverloaded, toFirstWorking } from './failover.ts';
import { siteResponse } from './site.ts';

const SUMMARY =
  '/rings/RING/keys/KEY on any node, /nodes/NAME/rings/… on a given node, and POST /run to ' +
  'run a simulation.';
const PATHS = '/, /run, /rooms, /rings/… and /nodes/NAME/rings/…';
const NAMED_NODE_ROUTES = RING_ROUTES.map((route) => ({
  ...route,
  path: `/nodes/{node}${route.path}`,
  parameters: [
    parameter('path', 'node', 'The node that handles the request'),
    ...(route.parameters ?? []),
  ],
}));
const ROUTES = [...RING_ROUTES, ...NAMED_NODE_ROUTES, ...WORLD_ROUTES];

export async function route(request: Request, env: Env): Promise<Response> {
  const url = new URL(request.url);
  if (WORLD_ROUTES.some(({ path }) => path === url.pathname)) return toWorld(request, env);
  if (/^\/rooms(\/|$)/.test(url.pathname)) return env.ROOMS.getByName('rooms').fetch(request);
  const redirect = redirectToClass(url.pathname);
  if (redirect) return redirect;
  const [, name, rest = url.pathname] = /^\/nodes\/([^/]+)(\/.*)$/.exec(url.pathname) ?? [];
  if (rest.startsWith('/rings/') || RING_ROUTES.some(({ path }) => path === rest)) {
    url.pathname = rest;
    return toNode(new Request(url, request), env, name);
  }
  const file = env.SITE && (await siteResponse(request, env.SITE));
  if (file) return file;
  const about = aboutRoutes(SUMMARY, (own) => openapi([...own, ...ROUTES], configuredN(env)));
  return router(about, { origins: origins(env) }, PATHS)(request);
}

/** Reads N from `CONFIG`, so that a request without the secret does not wake the ring. */
function configuredN(env: Env): number | undefined {
  try {
    return JSON.parse(env.CONFIG || '{}').n;
  } catch {
    // The nodes report an invalid CONFIG when they start.
    return undefined;
  }
}

async function toWorld(request: Request, env: Env): Promise<Response> {
  try {
    return await env.WORLD.getByName('world').fetch(request);
  } catch (error) {
    console.error(`world: ${error}`);
    const cause = 'probably at the platform’s CPU or memory limit';
    throw new Refusal(503, `the simulation was terminated, ${cause}; try a smaller scenario`);
  }
}

/** Picks a node at random unless one is requested: any node can coordinate. */
async function toNode(request: Request, env: Env, requested?: string): Promise<Response> {
  const all = nodes(env);
  if (requested !== undefined && !all.includes(requested)) {
    throw new Refusal(404, `node: found ${requested}, allowed ${all.join(', ')}`);
  }
  // One object founds the ring, so that concurrent requests cannot found two.
  const isInit = /^\/rings\/[^/]+\/init$/.test(new URL(request.url).pathname);
  const chosen = isInit ? all[0] : requested;
  const first = Math.floor(Math.random() * all.length);
  const names = chosen ? [chosen] : [...all.slice(first), ...all.slice(0, first)];
  request.headers.delete(SIBLING);
  try {
    return await toFirstWorking(request, env, names);
  } catch (error) {
    const cause = isOverloaded(error)
      ? 'is overloaded; try again later'
      : 'stopped before it responded';
    const details = { definite: false, needed: 0, reached: 0 };
    throw new Refusal(504, `the node ${cause}`, {}, details);
  }
}
