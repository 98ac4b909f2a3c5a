/** Lists a ring's keys, page by page. */

import { PAGE_KEYS_MAX } from '../../../shared/generated/limits.ts';
import type { ExportPage } from '../../http/routes/export.ts';
import { ErrorResponse, type RingClient } from './client.ts';

/** How long a listing waits for one page while partitions move. */
const REBALANCING_MS = 600_000;

type Requester = Pick<RingClient, 'request'>;

/** Yields the ring's pages until `limit` keys are listed, and warns about each skipped node. */
export async function* ringPages(
  client: Requester,
  query: Record<string, string>,
  limit = Infinity,
): AsyncGenerator<ExportPage> {
  const parameters = new URLSearchParams(query);
  const warned = new Set<string>();
  for (let left = limit; left > 0;) {
    parameters.set('limit', String(Math.min(left, PAGE_KEYS_MAX)));
    const page = await nextPage(client, parameters);
    for (const name of page.skipped.filter((one) => !warned.has(one))) {
      warned.add(name);
      console.error(`Warning: ${name} is down. Writes that reached no other node are missing.`);
    }
    yield page;
    if (page.next === undefined) return;
    parameters.set('after', page.next);
    left -= page.records.length;
  }
}

/** Waits while the ring is rebalancing. Drops the parameter `tombstones` if the node lacks it. */
async function nextPage(client: Requester, parameters: URLSearchParams): Promise<ExportPage> {
  const deadline = performance.now() + REBALANCING_MS;
  let hasWaited = false;
  for (;;) {
    try {
      return await client.request<ExportPage>('GET', `/export?${parameters}`);
    } catch (error) {
      if (!(error instanceof ErrorResponse)) throw error;
      if ('rebalancing' in error.body && performance.now() < deadline) {
        // The client has paused between its own attempts.
        if (!hasWaited) console.error('Waiting, because the ring is rebalancing.');
        hasWaited = true;
      } else if (parameters.has('tombstones') && /^query: found tombstones/.test(error.message)) {
        // A backup must also work during a rolling upgrade.
        parameters.delete('tombstones');
      } else throw error;
    }
  }
}
