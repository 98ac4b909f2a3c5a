/** The edge on Cloudflare's workerd: worlds, nodes, and rooms for classes, in Durable Objects. */

import { DurableObject } from 'cloudflare:workers';
import module from '../../../pkg/dynamo_playground_bg.wasm';
import { instance } from '../../../pkg/dynamo_playground_each.js';
import { errorResponse } from '../../http/answer.ts';
import { preflight, shared } from '../../http/origins.ts';
import { worldApi } from '../../http/routes/api.ts';
import type { World } from '../../http/routes/run.ts';
import { checkReady, type Env, origins, runMs, secret } from './env.ts';
import { route } from './gateway.ts';

export { NodeObject } from './node-object.ts';
export { RoomsObject } from './rooms-object.ts';

const METHODS = 'GET, HEAD, PUT, POST, DELETE, OPTIONS';
/** An isolate has 128 MB for two runs, and may hold the ring's nodes too. */
const RUN_BYTES_MAX = 48 << 20;

/** One object that runs whole simulated worlds. */
export class WorldObject extends DurableObject<Env> {
  readonly #face = worldApi({
    build,
    onTrap: () => this.ctx.abort('the wasm module crashed'),
    secret: secret(this.env),
    origins: origins(this.env),
    wallMsMax: runMs(this.env),
  });

  override fetch(request: Request): Promise<Response> {
    return this.#face(request);
  }
}

/**
 * Gives each run an instance of its own. An instance never returns memory, and the isolate outlives
 * an object that has trapped.
 */
function build(scenario: string): World {
  const { initSync, Sim } = instance();
  const { memory } = initSync({ module });
  const isTooLarge = () => memory.buffer.byteLength > RUN_BYTES_MAX;
  return Object.assign(Sim.withoutHistory(scenario), { isTooLarge });
}

export default {
  async fetch(request: Request, env: Env): Promise<Response> {
    try {
      checkReady(env);
      return await route(request, env);
    } catch (error) {
      // No router has seen this request. A page can read the error only if its preflight succeeds.
      const response = await errorResponse(request, error);
      const isPreflight = request.method === 'OPTIONS' && request.headers.has('Origin');
      return shared(request, isPreflight ? preflight(request, METHODS) : response, origins(env));
    }
  },
} satisfies ExportedHandler<Env>;
