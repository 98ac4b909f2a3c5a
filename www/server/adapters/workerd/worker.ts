/** The edge on Cloudflare's workerd: worlds, nodes, and rooms for classes, in Durable Objects. */

import { DurableObject } from 'cloudflare:workers';
import module from '../../../pkg/dynamo_playground_bg.wasm';
import { instance } from '../../../pkg/dynamo_playground_each.js';
import { answered } from '../../http/answer.ts';
import { worldApi } from '../../http/routes/api.ts';
import type { WorldOptions } from '../../http/routes/run.ts';
import { checkReady, type Env, origins, runMs, secret } from './env.ts';
import { route } from './gateway.ts';

export { NodeObject } from './node-object.ts';
export { RoomsObject } from './rooms-object.ts';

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
    return answered(request, async () => {
      checkReady(env);
      return route(request, env);
    });
  },
} satisfies ExportedHandler<Env>;
