/** The edge on Cloudflare's workerd: worlds, nodes, and rooms for classes, in Durable Objects. */

import { DurableObject } from 'cloudflare:workers';
import module from '../../../pkg/dynamo_playground_bg.wasm';
import { instance } from '../../../pkg/dynamo_playground_each.js';
import { answered, isSame } from '../../http/answer.ts';
import { type WorldOptions, worldFace } from '../../http/world.ts';
import { checkReady, type Env, origins, route, runMs } from './env.ts';

export { NodeObject } from './node-object.ts';
export { RoomsObject } from './rooms-object.ts';

/** One object that runs whole simulated worlds. */
export class WorldObject extends DurableObject<Env> {
  readonly #face = worldFace({
    build: ownModule(),
    onTrap: () => this.ctx.abort('the module stopped'),
    admits: (secret) => isSame(secret, this.env.DYNAMO_SECRET ?? ''),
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
