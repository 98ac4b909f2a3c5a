/** `POST /rings/RING/init`: founds the ring, for `ring init`. */

import { MEMBER_WAIT_MS } from '../../../shared/host/founding.ts';
import { badRequest, json, Refusal } from '../answer.ts';
import { asJson, failed, NODE_ERRORS, object, parameter, RING } from '../openapi.ts';
import { booleanIn, queryOf } from '../query.ts';
import type { Route } from '../route.ts';
import type { RingService } from '../service.ts';

export const init: Route<RingService> = {
  path: '/rings/{ring}/init',
  parameters: [RING],
  post: {
    summary: 'Found the ring, once',
    description:
      'The node first waits five seconds for a member of an existing ring. If it has a ring by ' +
      'then, nothing changes. Never call this for a ring that has existed and has a surviving node.',
    parameters: [
      parameter('query', 'new_secret', 'The secret was just generated, so do not wait', {
        type: 'boolean',
      }),
    ],
    responses: {
      200: {
        description: 'The node has a ring. `founded` says whether this request has founded it',
        content: asJson(object({ ring: 'string', founded: 'boolean' })),
      },
      409: failed(
        'The node was started with --join, or a node with other settings tries to connect',
      ),
      ...NODE_ERRORS,
    },
    async handle({ url }, service) {
      const isSecretNew = booleanIn(queryOf(url, ['new_secret']), 'new_secret');
      const { operator } = await service.node();
      const result = await operator.init(isSecretNew ? 0 : MEMBER_WAIT_MS).catch(badRequest);
      if ('refusal' in result) throw new Refusal(409, `cannot found the ring: ${result.refusal}`);
      return json({ ring: service.ring, founded: result.isFounded });
    },
  },
};
