/** `GET /rings/{ring}/export`: one page of the keys of the whole ring. */

import type { RingStatus } from '../../../shared/generated/api.ts';
import { KEY_BYTES_MAX, PAGE_KEYS_MAX } from '../../../shared/generated/limits.ts';
import { counted } from '../../../shared/prose.ts';
import { json, notYet, Refusal } from '../answer.ts';
import { asJson, NODE_ERRORS, object, parameter, RING, range } from '../openapi.ts';
import { booleanIn, integerIn, queryOf } from '../query.ts';
import { encodeBytes, encodeRecord } from '../record.ts';
import type { Route } from '../route.ts';
import type { RingService } from '../service.ts';

export interface ExportPage {
  records: Record<string, unknown>[];
  /** The deleted keys within the page, under `tombstones`. */
  tombstones?: Record<string, unknown>[];
  /** The cursor of the next page. The last page has none. */
  next?: string;
  /** The estimated share of the keys up to the end of this page, from 0 to 1. */
  progress: number;
  /** The nodes that were down, under `allow_down`. */
  skipped: string[];
}

const PARAMETERS = [
  parameter('query', 'after', 'The `next` of the previous page'),
  parameter('query', 'limit', 'The most records in the page', range(PAGE_KEYS_MAX)),
  parameter('query', 'keys_only', 'Leave out the versions', { type: 'boolean' }),
  parameter('query', 'tombstones', 'Also list the deleted keys', { type: 'boolean' }),
  parameter('query', 'allow_down', 'Skip nodes that are down', { type: 'boolean' }),
];
const NAMES = PARAMETERS.map(({ name }) => name);
const VERSION = object(
  {},
  { value: 'string', value_base64: 'string', metadata: 'object', deleted: 'boolean' },
);
const KEY = { key: 'string', key_base64: 'string' };
const RECORD = object({}, { ...KEY, versions: { type: 'array', items: VERSION } });
const PAGE = object(
  {
    records: { type: 'array', items: RECORD },
    progress: 'number',
    skipped: { type: 'array', items: { type: 'string' } },
  },
  { next: 'string', tombstones: { type: 'array', items: object({}, KEY) } },
);

export const exportPage: Route<RingService> = {
  path: '/rings/{ring}/export',
  parameters: [RING],
  get: {
    summary: 'List the keys of the whole ring with their siblings, in ring order',
    description: 'A page may be short or empty. Continue until a page has no `next`.',
    parameters: PARAMETERS,
    responses: { 200: { description: 'One page', content: asJson(PAGE) }, ...NODE_ERRORS },
    async handle({ url }, service) {
      const query = queryOf(url, NAMES);
      const after = decodeCursor(query.get('after'));
      const limit = integerIn(query, 'limit', PAGE_KEYS_MAX) || PAGE_KEYS_MAX;
      const isKeysOnly = booleanIn(query, 'keys_only');
      const listsTombstones = booleanIn(query, 'tombstones');
      const { operator } = await service.node();
      const page = await operator.scan(after, limit, booleanIn(query, 'allow_down'));
      if (page.error) throw refusalOf(page.error, page.is_rebalancing);
      if (!after && page.records.length === 0) checkEmptyRing(operator.status());
      return json({
        records: page.records.map(isKeysOnly ? ({ key }) => encodeKey(key) : encodeRecord),
        tombstones: listsTombstones ? page.tombstones.map(encodeKey) : undefined,
        next: page.next?.toHex(),
        progress: page.progress,
        skipped: page.skipped,
      } satisfies ExportPage);
    },
  },
};

const encodeKey = (key: Uint8Array): Record<string, string> => encodeBytes('key', key);

function refusalOf(error: string, isRebalancing: boolean): Refusal {
  const refusal = notYet(error);
  if (isRebalancing) refusal.more.rebalancing = true;
  return refusal;
}

/** A node that has founded a ring by mistake must not pass for the ring whose backup a shell empties. */
function checkEmptyRing({ keys, members, r }: RingStatus): void {
  const { length } = members.filter(({ membership }) => membership !== 'removed');
  // With fewer than R members, each is a replica of every key.
  if (keys > 0 || length >= r) return;
  throw notYet(
    `the ring has no keys and only ${counted(length, 'member')}, too few for a read (R = ${r}). ` +
      'If this node has lost its data, ask another, and start this one with --join',
  );
}

function decodeCursor(cursor: string | null): Uint8Array | undefined {
  if (!cursor) return undefined;
  if (cursor.length > 2 * KEY_BYTES_MAX || !/^([0-9a-f]{2})+$/.test(cursor)) {
    throw new Refusal(400, 'after: this is not a cursor; pass the one from the previous page');
  }
  return Uint8Array.fromHex(cursor);
}
