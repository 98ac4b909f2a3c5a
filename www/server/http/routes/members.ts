/** Lists the members of the ring, and removes one. */

import type { FullNode, MemberStatus, ZoneStatus } from '../../../shared/generated/api.ts';
import type { Status } from '../../../shared/host/operator.ts';
import { json, notYet, Refusal } from '../answer.ts';
import { asJson, failed, NODE_ERRORS, object, parameter, RING } from '../openapi.ts';
import { booleanIn, queryOf } from '../query.ts';
import type { Route } from '../route.ts';
import type { RingService } from '../service.ts';

const NAMES = { type: 'array', items: { type: 'string' } };
const MEMBERSHIP = { enum: ['joining', 'member', 'leaving', 'removed'] };
const TEXT_OR_NULL = { type: ['string', 'null'] };
const MEMBER = object({
  name: 'string',
  id: 'integer',
  address: 'string',
  membership: MEMBERSHIP,
  is_up: 'boolean',
  partitions: 'integer',
} satisfies Record<keyof MemberStatus, unknown>);

const described = (description: string, schema: object) => ({ ...schema, description });

/** Returns the schema of some nodes and a number of partitions, or of null. */
const partitionsOf = (nodes: Record<string, unknown>) => ({
  ...object({ nodes, partitions: 'integer' }),
  type: ['object', 'null'],
});

export const JOURNAL_DAMAGE = {
  ...object({
    at: 'integer',
    count: 'integer',
    was_found_at_start: 'boolean',
    is_repaired: 'boolean',
  }),
  type: ['object', 'null'],
};

export const FULL_CAUSES = {
  description: 'Why each full node is full. `limit_mib` is set if the cause is its storage limit',
  type: 'array',
  items: object({
    id: 'integer',
    name: 'string',
    cause: { enum: ['limit', 'low-space', 'no-space'] },
    limit_mib: { type: ['integer', 'null'] },
    deleting_helps: described('Whether deleting its keys would free at least half of its data', {
      type: 'boolean',
    }),
  } satisfies Record<keyof FullNode, unknown>),
};

export const ZONES = {
  description: 'The zones. The nodes of one that `is_overloaded` must store far more than others',
  type: 'array',
  items: object({
    name: 'string',
    members: NAMES,
    partitions_per_node: 'integer',
    is_overloaded: 'boolean',
    sole_partitions: 'integer',
    replicas_elsewhere: 'integer',
    resembles: TEXT_OR_NULL,
  } satisfies Record<keyof ZoneStatus, unknown>),
};

const STATUS = {
  ring: 'string',
  node: 'string',
  membership: MEMBERSHIP,
  problem: TEXT_OR_NULL,
  join_error: TEXT_OR_NULL,
  keys: described('The keys that have a value on this node', { type: 'integer' }),
  deleted_keys: described('The keys of which it stores only tombstones', { type: 'integer' }),
  hints: 'integer',
  n: 'integer',
  r: 'integer',
  w: 'integer',
  versioning: 'string',
  quorum: 'string',
  read_repair: { enum: [true, false, 'blocking'] },
  partitioning: object(
    { strategy: 'integer' },
    { tokens_per_node: 'integer', partitions: 'integer' },
  ),
  wire_version: 'integer',
  is_cut_off: 'boolean',
  conflicts: described(
    'Nodes that cannot connect to this one, because of other settings or an incompatible release',
    { type: 'array', items: object({ name: 'string', reason: 'string' }) },
  ),
  members: { type: 'array', items: MEMBER },
  zones: ZONES,
  zone_error: described('Why the ring refuses or ignores this node’s --zone', TEXT_OR_NULL),
  reachable_replicas: 'integer',
  moving_partitions: 'integer',
  waiting_for: NAMES,
  stranded: described(
    'Nodes that are being removed, but are down and hold the only replicas of some partitions',
    partitionsOf({ type: 'array', items: object({ id: 'integer', name: 'string' }) }),
  ),
  is_refilling: 'boolean',
  journal_damage: JOURNAL_DAMAGE,
  unheard: described('Nodes that have not responded since this one started', NAMES),
  full_nodes: described(
    'Nodes that reject puts, because of their storage limit or their disk',
    NAMES,
  ),
  full_causes: FULL_CAUSES,
  refused_keys: described('Keys with too many siblings to replicate, which a client must merge', {
    type: 'array',
    items: object({ key: 'string', path: 'string', nodes: NAMES }),
  }),
  has_more_refused_keys: 'boolean',
} satisfies Record<keyof Status, unknown>;

export const members: Route<RingService> = {
  path: '/rings/{ring}/members',
  parameters: [RING],
  get: {
    summary: 'Get the settings and the members of the ring, as this node sees them',
    responses: {
      200: { description: 'The status', content: asJson(object(STATUS)) },
      ...NODE_ERRORS,
    },
    handle: async (_, service) => json((await service.node()).operator.status()),
  },
};

export const member: Route<RingService> = {
  path: '/rings/{ring}/members/{member}',
  parameters: [RING, parameter('path', 'member', 'The name of a node')],
  delete: {
    summary: 'Remove a node from the ring',
    description:
      'Its partitions move to the other members. Repeating the request is harmless. If force ' +
      'gives up partitions, `abandoned` has their number, and the nodes that held them.',
    parameters: [
      parameter('query', 'force', 'Accept the loss of data or of quorums', { type: 'boolean' }),
    ],
    responses: {
      202: {
        description: 'The node is leaving, or has been removed',
        content: asJson(object({ ...STATUS, abandoned: partitionsOf(NAMES) })),
      },
      409: failed('Removing the node would lose data or quorums'),
      ...NODE_ERRORS,
    },
    async handle({ url, params }, service) {
      const isForced = booleanIn(queryOf(url, ['force']), 'force');
      const { operator } = await service.node();
      const status = operator.status();
      if (status.members.length === 0) throw notYet(status.problem ?? '');
      const target = status.members.find(({ name }) => name === params.member);
      if (!target) {
        const names = status.members.map(({ name }) => name).join(', ');
        throw new Refusal(404, `the ring has no node ${params.member}; its nodes are ${names}`);
      }
      const { refusal, abandoned = null } = await operator.remove(target.id, isForced);
      if (refusal) throw new Refusal(409, `cannot remove ${target.name}: ${refusal}`);
      return json({ ...operator.status(), abandoned }, 202);
    },
  },
};
