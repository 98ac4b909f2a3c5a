// The worker, with counters of what Cloudflare bills for Durable Objects. A local workerd runs all
// objects in one isolate, so they share the counters.

import worker, { NodeObject as Uncounted } from '../../www/server/adapters/workerd/worker.ts';

export { RoomsObject, WorldObject } from '../../www/server/adapters/workerd/worker.ts';

const counts = { requests: 0, messages: 0, rows: 0 };

/** Calls `count` with the result and the receiver of each call of a method. */
function afterCall(object, name, count) {
  const original = object[name];
  object[name] = function (...args) {
    const result = original.apply(this, args);
    count(result, this);
    return result;
  };
}

afterCall(WebSocket.prototype, 'accept', (_, socket) =>
  socket.addEventListener('message', () => void counts.messages++),
);
for (const name of ['fetch', 'alarm'])
  afterCall(Uncounted.prototype, name, () => counts.requests++);

export class NodeObject extends Uncounted {
  constructor(ctx, env) {
    afterCall(ctx.storage.sql, 'exec', ({ rowsWritten }) => {
      counts.rows += rowsWritten;
    });
    afterCall(ctx.storage.kv, 'put', () => counts.rows++);
    afterCall(ctx.storage, 'setAlarm', () => counts.rows++);
    super(ctx, env);
  }
}

export default {
  fetch: (request, ...rest) =>
    request.url.endsWith('/counts') ? Response.json(counts) : worker.fetch(request, ...rest),
};
