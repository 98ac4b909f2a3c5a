/** `GET /rings/{ring}/nonce`: what a client needs to authenticate without sending the secret. */

import { json, Refusal } from '../answer.ts';
import { asJson, failed, object, RING } from '../openapi.ts';
import type { Route } from '../route.ts';
import type { RingService } from '../service.ts';

export const nonce: Route<RingService> = {
  path: '/rings/{ring}/nonce',
  // The nonce belongs to the process. The request that follows reports a wrong name of the ring.
  pattern: '/rings/:any/nonce',
  isPublic: true,
  parameters: [RING],
  get: {
    summary: 'Get the nonce of this process, from which a client derives its token',
    responses: {
      200: { description: 'The nonce', content: asJson(object({ nonce: 'string' })) },
      404: failed('There is no such node, or the deployment accepts only the secret'),
    },
    handle(_, service) {
      if (!service.nonce) throw new Refusal(404, 'this deployment accepts only the secret');
      return json({ nonce: service.nonce });
    },
  },
};
