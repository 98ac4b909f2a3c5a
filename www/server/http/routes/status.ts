/** `GET /rings/{ring}`: the ring as one node sees it. */

import { json } from '../answer.ts';
import { asJson, NODE_ERRORS, RING, ref } from '../openapi.ts';
import type { Route } from '../route.ts';
import type { RingService } from '../service.ts';

export const status: Route<RingService> = {
  path: '/rings/{ring}',
  parameters: [RING],
  get: {
    summary: 'Get the members, their state as this node sees it, and its counters',
    responses: { 200: { description: 'The status', content: asJson(ref('Ring')) }, ...NODE_ERRORS },
    async handle(_, service) {
      const node = await service.node();
      return json({ ...node.view(), ...service.runtimeStatus?.() });
    },
  },
};
