// The worker, with counters of what Cloudflare bills for Durable Objects. A local workerd runs all
// objects in one isolate, so they share the counters.

import worker, { NodeObject as Uncounted } from '../../www/server/adapters/workerd/worker.ts';

export { RoomsObject, WorldObject } from '../../www/server/adapters/workerd/worker.ts';

const counts = { requests: 0, messages: 0, rows: 0, rows_read: 0 };
/** A cursor counts its rows as they are read, so the latest one is added up later. */
let cursor = null;

function settleCursor() {
  counts.rows_read += cursor?.rowsRead ?? 0;
  cursor = null;
}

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
    afterCall(ctx.storage.sql, 'exec', (next) => {
      settleCursor();
      cursor = next;
      counts.rows += next.rowsWritten;
    });
    afterCall(ctx.storage.kv, 'get', () => counts.rows_read++);
    afterCall(ctx.storage.kv, 'put', () => counts.rows++);
    afterCall(ctx.storage, 'setAlarm', () => counts.rows++);
    super(ctx, env);
  }
}

export default {
  fetch(request, ...rest) {
    if (!request.url.endsWith('/counts')) return worker.fetch(request, ...rest);
    settleCursor();
    return Response.json(counts);
  },
};
