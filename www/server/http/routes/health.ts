/** `GET /health`: whether the node can serve, for load balancers and scripts. */

import { json, Refusal } from '../answer.ts';
import { asJson, object } from '../openapi.ts';
import type { Route } from '../route.ts';
import type { RingService } from '../service.ts';

const content = asJson(object({ ok: 'boolean', ring: 'string' }, { error: 'string' }));

export const health: Route<RingService> = {
  path: '/health',
  isPublic: true,
  get: {
    summary: 'Check whether this node can serve reads and writes of every key',
    responses: {
      200: { description: 'The node can serve', content },
      503: { description: 'The node cannot serve; `error` says why', content },
    },
    async handle(_, service) {
      const error = await problemOf(service);
      return json({ ok: !error, ring: service.ring, error }, error ? 503 : 200);
    },
  },
};

async function problemOf(service: RingService): Promise<string | undefined> {
  if (service.isKnownHealthy?.()) return undefined;
  try {
    return (await service.node()).operator.status().problem ?? undefined;
  } catch (error) {
    if (error instanceof Refusal) return error.message;
    throw error;
  }
}
