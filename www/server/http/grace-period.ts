/** Keeps a founder that has lost its storage from reporting the keys of its ring as missing. */

import type { RingStatus } from '../../shared/generated/api.ts';
import { REDIAL_MS_MAX } from '../../shared/links/dialler.ts';
import { sleep } from '../../shared/sleep.ts';
import type { RingNode } from './service.ts';

/** Long enough for the members of an existing ring to redial this node and probe it. */
export const GRACE_MS = REDIAL_MS_MAX + 2_000;

/**
 * Wraps a founder that may belong to an existing ring. During its first seconds it delays scans,
 * health checks and "not found" until a member has had time to contact it. `isUncontacted`
 * says whether none has yet.
 */
export function withGracePeriod(
  node: RingNode,
  isUncontacted: (status: RingStatus) => boolean,
  ms = GRACE_MS,
): RingNode {
  const { operator } = node;
  let isOver = false;
  const over = (async () => {
    const end = performance.now() + ms;
    while (performance.now() < end && isUncontacted(operator.status())) {
      await sleep(100);
    }
  })()
    // The node has stopped; the delayed requests report that themselves.
    .catch(() => undefined)
    .then(() => {
      isOver = true;
    });
  return {
    n: node.n,
    put: node.put.bind(node),
    delete: node.delete.bind(node),
    view: node.view.bind(node),
    async get(key, options) {
      if (isOver) return node.get(key, options);
      const reply = await node.get(key, options);
      if (reply.outcome === 'failed' || reply.context) return reply;
      await over;
      return node.get(key, options);
    },
    operator: {
      status: operator.status.bind(operator),
      health: () => over.then(() => operator.health()),
      remove: operator.remove.bind(operator),
      scan: (...query) => over.then(() => operator.scan(...query)),
    },
  };
}
