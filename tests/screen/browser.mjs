// What the windows of one browser share: storage with its events, and Web Locks.

import { writeLink } from '../../www/src/engine/link';
import { RING } from '../stack/machines.mjs';

/** A lock ends with the thread that holds it. */
function webLocks(scheduler) {
  const holders = new Map();
  const isHeld = (name) => holders.get(name)?.isEnded === false;
  return {
    async request(name, { signal }, hold) {
      const thread = scheduler.current;
      while (signal && isHeld(name)) {
        if (scheduler.now >= signal.until) throw new DOMException('', 'TimeoutError');
        await new Promise((resolve) => setTimeout(resolve, 10));
      }
      if (isHeld(name)) return hold(null);
      holders.set(name, thread);
      await hold({});
      if (holders.get(name) === thread) holders.delete(name);
    },
    query: async () => ({ held: [...holders.keys()].filter(isHeld).map((name) => ({ name })) }),
  };
}

/** The storage knows a ring of workers as this browser's own. */
export function browserGlobals({ config: settings, scheduler, hosts }, isShop, hasLetterTokens) {
  const link = writeLink({ ...RING, via: '' });
  const own = { link, isFounded: false, obsolete: [], settings, hasLetterTokens };
  const items = new Map();
  if (hosts === 'worker') items.set(`dynamo.live${isShop ? '-shop' : ''}`, JSON.stringify(own));
  const listeners = new Map();
  const setItem = (key, value) => {
    items.set(key, value);
    for (const [listener, thread] of listeners) {
      if (thread === scheduler.current) continue;
      thread.after(5, () => listeners.has(listener) && listener({ key }));
    }
  };
  const storage = { getItem: (key) => items.get(key) ?? null, setItem, removeItem: setItem };
  // A thread with a `session` is another tab.
  const inTab = (method) => (key, value) =>
    method(`${scheduler.current?.session ?? ''}${key}`, value);
  const session = Object.fromEntries(
    Object.entries(storage).map(([name, it]) => [name, inTab(it)]),
  );
  return [
    [globalThis, 'localStorage', storage],
    [globalThis, 'sessionStorage', session],
    [globalThis, 'navigator', { locks: webLocks(scheduler) }],
    [AbortSignal, 'timeout', (ms) => ({ until: scheduler.now + ms })],
    [globalThis, 'addEventListener', (_, listener) => listeners.set(listener, scheduler.current)],
    [globalThis, 'removeEventListener', (_, listener) => listeners.delete(listener)],
  ];
}
