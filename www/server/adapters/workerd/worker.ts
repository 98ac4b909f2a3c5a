/** The edge on Cloudflare's workerd: worlds, nodes, and rooms for classes, in Durable Objects. */

import { DurableObject } from 'cloudflare:workers';
import module from '../../../pkg/dynamo_playground_bg.wasm';
import { instance } from '../../../pkg/dynamo_playground_each.js';
import { errorResponse } from '../../http/answer.ts';
import { preflight, shared } from '../../http/origins.ts';
import { worldApi } from '../../http/routes/api.ts';
import type { WorldOptions } from '../../http/routes/run.ts';
import { checkReady, type Env, origins, runMs, secret } from './env.ts';
import { route } from './gateway.ts';

export { NodeObject } from './node-object.ts';
export { RoomsObject } from './rooms-object.ts';

const METHODS = 'GET, HEAD, PUT, POST, DELETE, OPTIONS';

/** One object that runs whole simulated worlds. */
export class WorldObject extends DurableObject<Env> {
  readonly #face = worldApi({
    build: ownModule(),
    onTrap: () => this.ctx.abort('the wasm module crashed'),
    secret: secret(this.env),
    origins: origins(this.env),
    wallMsMax: runMs(this.env),
  });

  override fetch(request: Request): Promise<Response> {
    return this.#face(request);
  }
}

/** The isolate outlives an object that has trapped, so the next object must not get its memory. */
function ownModule(): WorldOptions['build'] {
  const { initSync, Sim } = instance();
  initSync({ module });
  return (scenario) => new Sim(scenario);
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
