/**
 * The worker of one real node, with its own instance of the module, clock and journal. In a worker
 * a file can be flushed, and timers keep time while the page is hidden.
 */

import init from '../../../pkg/dynamo_peer.js';
import { StoppableClock } from '../../../shared/host/clock';
import type { Journal as HostJournal } from '../../../shared/host/peerhost';
import type { RingLink } from '../link';
import { trapText, unstartedText } from '../trap';
import { claimJournal } from './claim';
import { hasOpfs, type Journal, type Journals, journals } from './journal';
import { type Claim, locksFor } from './locks';
import type {
  Listing,
  Started,
  WorkerCall,
  WorkerCalls,
  WorkerEvent,
  WorkerMessage,
} from './messages';
import { inWords, unlistedText } from './refused';
import { startNode, type WorkerNode } from './worker-node';

const send = (message: WorkerMessage): void => self.postMessage(message);

// The module takes its monotonic time from `performance.now`, and a hold must be able to stop that.
const clock = new StoppableClock(performance.now.bind(performance));
performance.now = clock.now;

let node: WorkerNode | null = null;
let panic = '';

// The panic hook writes to the console. The page shows its message too.
const consoleError = console.error.bind(console);
console.error = (...args: unknown[]) => {
  panic = String(args[0]);
  consoleError(...args);
};

/** Stops the node, and tells the page why. */
function fail(event: WorkerEvent): void {
  void node?.host.stop().catch(() => undefined);
  send(event);
}

async function start(options: WorkerCalls['start']['in']): Promise<Started> {
  const { link, name } = options;
  const loaded = init({ module_or_path: options.module }).catch((error: unknown) => {
    throw new Error(unstartedText(error));
  });
  const opening = options.isTransient ? { journal: NO_JOURNAL } : openJournal(link, name);
  const [{ journal, ...kinds }, { memory }] = await Promise.all([opening, loaded]);
  node = await startNode(options, {
    journal,
    clock,
    defer: nextTask(),
    onTrap: (error) => fail({ event: 'fatal', reason: trapText(error as Error, panic, memory) }),
    send,
  });
  return { id: node.host.id, ...kinds };
}

/** A transient node never restarts, so nothing would read its journal. */
const NO_JOURNAL: HostJournal = {
  load: async () => new Uint8Array(),
  cut: async () => undefined,
  append: async () => undefined,
};

async function openJournal(
  link: RingLink,
  name: string,
): Promise<Omit<Started, 'id'> & { journal: HostJournal }> {
  const [locks, store] = [locksFor(link), await journals(link.without)];
  const claim = await claimJournal(link.ring, name, locks);
  void claim.lost.then(() => fail({ event: 'claim-lost' }));
  const journal = hostJournal(store, link.ring, name, claim);
  return { journal, storage: store.kind, lock: locks.kind };
}

/** Returns a scheduler without the minimum delay of nested timers. */
function nextTask(): (turn: () => void) => void {
  const { port1, port2 } = new MessageChannel();
  const turns: (() => void)[] = [];
  port2.onmessage = () => turns.shift()?.();
  return (turn) => {
    turns.push(turn);
    port1.postMessage(null);
  };
}

function hostJournal(store: Journals, ring: string, name: string, claim: Claim): HostJournal {
  let open: Journal | undefined;
  const opened = (): Journal => {
    if (!open) throw new Error('the journal is not open');
    return open;
  };
  return {
    async load() {
      open?.close();
      open = undefined;
      // Opening the journal would lock out the tab that has taken the node over.
      if (!(await claim.confirm())) {
        fail({ event: 'claim-lost' });
        throw new Error('Another tab has taken over this node.');
      }
      open = await store.open(ring, name).catch((error: Error) => {
        throw new Error(`the journal cannot be read, and was not changed: ${error.message}`);
      });
      return open.bytes;
    },
    chunks: () => opened().chunks(),
    cut: async (length) => opened().cut(length),
    append: (bytes, replace) => (replace ? opened().replace(bytes) : opened().append(bytes)),
    isFull: () => open?.isFull?.() ?? false,
  };
}

/** Runs `work` on each journal while no node can use it. */
async function forEachJournal(
  link: RingLink,
  names: string[] | undefined,
  work: (store: Journals, name: string) => Promise<void>,
): Promise<null> {
  const [locks, store] = [locksFor(link), await journals(link.without)];
  const one = async (name: string) => {
    const claim = await claimJournal(link.ring, name, locks);
    await work(store, name).finally(claim.release);
  };
  await Promise.all((names ?? (await store.nodes(link.ring))).map(one));
  return null;
}

async function listing(ring: string, without: readonly string[]): Promise<Listing> {
  try {
    return { names: (await (await journals(without)).nodes(ring)).sort() };
  } catch (error) {
    return { error: unlistedText(error) };
  }
}

const HANDLERS: {
  [K in keyof WorkerCalls]: (args: WorkerCalls[K]['in']) => Promise<WorkerCalls[K]['out']>;
} = {
  start,
  state: async () => node?.state() ?? null,
  hold: async (command) => node?.hold.run(command) ?? { is: 'running' },
  async stop() {
    await node?.host.stop();
    return null;
  },
  async list({ ring }) {
    const both = [hasOpfs() ? listing(ring, []) : null, listing(ring, ['opfs'])] as const;
    const [opfs, indexeddb] = await Promise.all(both);
    return { opfs, indexeddb };
  },
  erase: ({ link, names }) =>
    forEachJournal(link, names, async (store, name) => {
      await store.remove(link.ring, name);
      (await store.open(link.ring, name)).close();
    }),
  remove: ({ link, names }) =>
    forEachJournal(link, names, (store, name) => store.remove(link.ring, name)),
};

self.onmessage = async ({ data: { id, call, args } }: MessageEvent<WorkerCall>) => {
  // The call's type ties its arguments to its handler.
  const handle = HANDLERS[call] as (args: WorkerCall['args']) => Promise<unknown>;
  try {
    send({ id, value: await handle(args) });
  } catch (error) {
    send({ id, error: inWords(error).message });
  }
};
