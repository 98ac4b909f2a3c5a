/** `GET /rings/RING/health`: whether every key of the ring has its replicas. */

import { json } from '../answer.ts';
import { asJson, NODE_ERRORS, object, RING } from '../openapi.ts';
import type { Route } from '../route.ts';
import type { RingService } from '../service.ts';
import { FULL_CAUSES, JOURNAL_DAMAGE, ZONES } from './members.ts';

const NAMES = { type: 'array', items: { type: 'string' } };
const PROBLEM = { type: ['string', 'null'] };
const integers = (...names: string[]) => Object.fromEntries(names.map((name) => [name, 'integer']));

const NODE = object({
  name: 'string',
  membership: { enum: ['member', 'leaving'] },
  state: { enum: ['up', 'down', 'unknown'] },
  problem: PROBLEM,
  ...integers('keys', 'deleted_keys', 'lacks', 'hints'),
  suspects: NAMES,
  has_other_view: 'boolean',
  is_refilling: 'boolean',
  is_full: 'boolean',
  is_incompatible: 'boolean',
  journal_damage: JOURNAL_DAMAGE,
});
const ZONE_LOSS = object({
  is_tolerated: { type: ['boolean', 'null'] },
  relays: { type: 'array', items: object({ zone: 'string', nodes: NAMES, undialled: NAMES }) },
  misplaced: {
    type: 'array',
    items: object({ name: 'string', zone: 'string', started_in: 'string' }),
  },
  unchecked: NAMES,
});
const content = asJson(
  object({
    ring: 'string',
    status: { enum: ['healthy', 'degraded', 'recovering', 'unknown'] },
    problem: PROBLEM,
    ...integers('n', 'members', 'deleted_keys', 'hints', 'offline_partitions'),
    keys: object(integers('replicated', 'hinted', 'under_replicated', 'offline', 'lost')),
    is_exact: 'boolean',
    outstanding: object({
      down: NAMES,
      is_partitioned: 'boolean',
      full: NAMES,
      refused: NAMES,
      ...integers('missing_members', 'need_handoff', 'need_anti_entropy'),
      ...integers('suspicious', 'stale_views', 'moving'),
    }),
    nodes: { type: 'array', items: NODE },
    zones: ZONES,
    survives_zone_loss: { type: ['boolean', 'null'] },
    zone_loss: { ...ZONE_LOSS, type: ['object', 'null'] },
    full_causes: FULL_CAUSES,
  }),
);

export const ringHealth: Route<RingService> = {
  path: '/rings/{ring}/health',
  parameters: [RING],
  get: {
    summary: 'Check whether every key of the ring has its N replicas',
    description:
      'The node asks all members. The status is healthy only if every write that was ' +
      'acknowledged before the request, and still exists, is on all its replicas.',
    responses: { 200: { description: 'The result, whatever its status', content }, ...NODE_ERRORS },
    async handle(_, service) {
      const { operator } = await service.node();
      const health = await operator.health();
      return json({ ring: service.ring, ...health, full_causes: operator.status().full_causes });
    },
  },
};
