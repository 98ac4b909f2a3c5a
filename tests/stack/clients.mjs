// Clients that add unique items to sets, through the page or straight to a node as HTTP does.

import { itemsIn } from './writes.mjs';

export const DEFAULTS = { context: '', r: 0, w: 0, timeoutMs: 0 };
export const bytesOf = (text) => new TextEncoder().encode(text);

/** Sends a request to a node's host. Resolves to `{ outcome, items, context }`. */
export function direct(machine) {
  const send = async ({ kind, key, value, context = '', r = 0, timeoutMs = 0 }) => {
    if (!machine.host) return { outcome: 'refused', error: 'no connection', items: [] };
    const [{ host }, how] = [machine, { ...DEFAULTS, context, r, timeoutMs }];
    const reply = await machine.thread.run(() =>
      kind === 'get'
        ? host.get(bytesOf(key), how)
        : host.put(bytesOf(key), bytesOf(value), {}, how),
    );
    const failure = reply.definite ? 'refused' : 'timeout';
    const values = (reply.versions ?? []).map((one) => new TextDecoder().decode(one.value));
    const outcome = reply.outcome === 'failed' ? failure : 'ok';
    const { error, context: next } = reply;
    return { outcome, error, values, items: itemsIn(values.join()), context: next };
  };
  return Object.assign(send, { via: machine.name });
}

/** The same through the page, whose contexts are the names of its earlier requests. */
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
  const read = isBlind ? { items: [] } : await send({ kind: 'get', key });
  const item = oracle.beginWrite(key, read.items, send.via);
  const value = [...new Set(read.items), item].join('').padEnd(bytes, '.');
  const context = read.outcome === 'ok' ? read.context : undefined;
  const reply = await send({ kind: 'put', key, value, context });
  oracle.endWrite(item, reply.outcome);
  if (reply.outcome !== 'ok') oracle.world.log(`the write of ${item}: ${reply.error}`);
  return reply;
}
