/** The edge on Cloudflare's workerd: worlds, nodes, and rooms for classes, in Durable Objects. */

import { DurableObject } from 'cloudflare:workers';
import module from '../../../pkg/dynamo_playground_bg.wasm';
import { instance } from '../../../pkg/dynamo_playground_each.js';
import { errorResponse, Refusal } from '../../http/answer.ts';
import { preflight, shared } from '../../http/origins.ts';
import { worldApi } from '../../http/routes/api.ts';
import type { World } from '../../http/routes/run.ts';
import { checkReady, type Env, origins, runMs, secret } from './env.ts';
import { route } from './gateway.ts';

export { NodeObject } from './node-object.ts';
export { RoomsObject } from './rooms-object.ts';

const METHODS = 'GET, HEAD, PUT, POST, DELETE, OPTIONS';
/** An isolate has 128 MB for two runs, and may hold the ring's nodes too. */
const RUN_MIB_MAX = 48;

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
  initSync({ module });
  Sim.limitMemory(RUN_MIB_MAX << 20);
  const sim = withinLimit(() => Sim.withoutHistory(scenario));
  return {
    advance: (toMs, eventsMax) => withinLimit(() => sim.advance(toMs, eventsMax)),
    frame: () => withinLimit(() => sim.frame()),
    state: () => withinLimit(() => sim.state()),
    // After a trap, the instance must not run again. It is garbage-collected as a whole.
    free() {
      if (!Sim.isOutOfMemory()) sim.free();
    },
  };

  function withinLimit<T>(call: () => T): T {
    try {
      return call();
    } catch (error) {
      if (!Sim.isOutOfMemory()) throw error;
      const limit = `the memory limit was reached (${RUN_MIB_MAX} MiB)`;
      throw new Refusal(503, `${limit}; try a smaller scenario`);
    }
  }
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
