// Clients that add unique items to sets, through the page or straight to a node as HTTP does.

import { itemsIn } from './writes.mjs';

export const DEFAULTS = { context: '', r: 0, w: 0, timeoutMs: 0 };
export const bytesOf = (text) => new TextEncoder().encode(text);

/** Sends a request to a node's host. Resolves to `{ outcome, items, context }`. */
export function direct(machine) {
  const send = async ({ kind, key, value, context = '', ...options }) => {
    const { host, thread } = machine;
    if (!host) return { outcome: 'refused', error: 'no connection', items: [] };
    const how = { ...DEFAULTS, ...options, context };
    const reply = await thread.run(() =>
      kind === 'put'
        ? host.put(bytesOf(key), bytesOf(value), {}, how)
        : host[kind](bytesOf(key), how),
    );
    const failure = reply.definite ? 'refused' : 'timeout';
    const values = (reply.versions ?? []).map((one) => new TextDecoder().decode(one.value));
    const outcome = reply.outcome === 'failed' ? failure : 'ok';
    const { error, reason, context: next } = reply;
    return { outcome, error, reason, values, items: itemsIn(values.join()), context: next };
  };
  return Object.assign(send, { via: machine.name });
}

/** The same, with R = W = 1 for each request. */
export function withoutQuorum(machine) {
  const send = (request) => direct(machine)({ ...request, r: 1, w: 1 });
  return Object.assign(send, { via: machine.name });
}

/** Sends a request through the page, whose contexts are the names of its earlier requests. */
export function throughPage(page, via) {
  return (request) =>
    page
      .run(async (commands) => {
        const { op, done } = commands.request({ ...request, via, client: 'Ann' });
        await done;
        const { outcome, error, versions, id: context } = op;
        return { outcome, error, items: itemsIn(JSON.stringify(versions)), context };
      })
      .catch(({ message }) => ({ outcome: 'refused', error: message, items: [] }));
}

/** Reads the set, and writes it back with one more item. Without a read, it writes blindly. */
export async function addItem(oracle, send, key, isBlind = false, bytes = 0) {
  const read = isBlind ? { items: [] } : await send({ kind: 'get', key, trustsFallbacks: true });
  const item = oracle.beginWrite(key, read.items, send.via);
  const value = [...new Set(read.items), item].join('').padEnd(bytes, '.');
  const context = read.outcome === 'ok' ? read.context : undefined;
  const reply = await send({ kind: 'put', key, value, context });
  oracle.endWrite(item, reply.outcome);
  if (reply.outcome !== 'ok') oracle.world.log(`the write of ${item}: ${reply.error}`);
  return reply;
}

/**
 * Reads a set, and deletes what it has found. A client may then write the key again: `blindly`, or
 * `with the context` of the delete.
 */
export async function deleteItems(oracle, send, key, rewrite = 'never') {
  const read = await send({ kind: 'get', key });
  if (read.items.length === 0) return;
  const tombstone = oracle.beginWrite(key, [], send.via);
  oracle.writes.markDelete(tombstone, read.items);
  const { outcome, error, context } = await send({ kind: 'delete', key, context: read.context });
  oracle.endWrite(tombstone, outcome);
  if (outcome !== 'ok') return oracle.world.log(`the delete of ${key}: ${error}`);
  if (rewrite === 'blindly') await addItem(oracle, send, key, true);
  if (rewrite !== 'with the context') return;
  // This value supersedes the tombstone, so it carries the tombstone's item.
  const item = oracle.beginWrite(key, [tombstone], send.via);
  const reply = await send({ kind: 'put', key, value: tombstone + item, context });
  oracle.endWrite(item, reply.outcome);
}
