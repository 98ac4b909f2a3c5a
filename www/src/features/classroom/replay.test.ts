/** The replay of a class, checked against real nodes that run on a fake clock. */

import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { initSync, Peer } from '../../../pkg/dynamo_peer.js';
import wasm from '../../../pkg/dynamo_peer_bg.wasm?url&inline';
import type { Reply } from '../../../shared/peer';
import { participantMessage } from '../../../shared/room-schemas';
import type { OpView } from '../../engine/types';
import { openApp } from '../../state/test-engine';
import { emptyRecord, Recorder } from './recorder';
import { replayOf } from './replay';
import { Reporter } from './reporter';
import { describe } from './ring-presenter';

initSync({ module: await (await fetch(wasm)).arrayBuffer() });

const SETTINGS = { n: 3, r: 2, w: 2, quorum: 'sloppy' } as const;
const bytes = (text: string) => new TextEncoder().encode(text);

type Asked = Pick<OpView, 'kind' | 'key' | 'value' | 'context'>;

/** A device's requests, newest first, as the page lists them. */
class Requests {
  readonly #ops: OpView[] = [];
  readonly #contexts = new Map<string | undefined, string>();

  views = () => this.#ops;
  contextOf = (name?: string) => this.#contexts.get(name) ?? '';

  get isWaiting(): boolean {
    return this.#ops[0]?.outcome === 'pending';
  }

  add(asked: Asked): void {
    const id = `${asked.kind[0]}${this.#ops.length + 1}`;
    this.#ops.unshift({ ...asked, id, outcome: 'pending' } as OpView);
  }

  answer({ outcome, context = '', versions = [] }: Reply): void {
    const op = this.#ops[0] as OpView;
    op.outcome = outcome === 'failed' ? 'timeout' : 'ok';
    op.versions = versions.map(({ clock, deleted, value }) =>
      deleted ? { clock, deleted } : { clock, value: new TextDecoder().decode(value) },
    );
    this.#contexts.set(op.id, context);
  }
}

class Device {
  readonly peer: Peer;
  readonly requests = new Requests();
  readonly reporter = new Reporter();
  isAsleep = false;

  constructor(readonly name: string) {
    const options = { ring: 'class', secret: '0'.repeat(32), name, found: name === 'W' };
    this.peer = new Peer(JSON.stringify(options), new Uint8Array());
  }
}

class RealClass {
  readonly devices: Device[] = [];
  recorder = new Recorder(emptyRecord('class'));
  /** The values that each get returned, in order. */
  readonly reads: string[][] = [];

  add(name: string): Device {
    const [founder, device] = [this.devices[0], new Device(name)];
    if (founder) device.peer.join(device.peer.greet(founder.peer.hello()));
    this.devices.push(device);
    return device;
  }

  /** Lets time pass. The network delivers at once. */
  wait(ms: number): void {
    for (let passed = 0; passed < ms; passed += 50) {
      vi.advanceTimersByTime(Math.min(50, ms - passed));
      for (const { peer, isAsleep } of this.devices) if (!isAsleep) peer.wake();
      while (this.devices.filter((device) => !device.isAsleep && this.#pump(device)).length);
    }
  }

  #pump({ peer, name, requests }: Device): boolean {
    const { packets, replies, append } = peer.pump();
    for (const { to, bytes } of packets) {
      this.recorder.sawPackets([name], Date.now());
      this.devices.find((one) => !one.isAsleep && one.peer.node() === to)?.peer.receive(bytes);
    }
    for (const reply of replies) requests.answer(reply);
    if (append) peer.durable(append.batch);
    return packets.length > 0 || Boolean(append);
  }

  /** Sends a request as the request form does, and waits for its response. */
  request(device: Device, asked: Asked, isBlind = false): void {
    const { peer, requests, reporter } = device;
    const known = requests.views().find((op) => op.key === asked.key && op.outcome === 'ok');
    const context = isBlind || asked.kind === 'get' ? undefined : known?.id;
    const [key, token] = [bytes(asked.key), requests.contextOf(context)];
    const send = {
      put: () => peer.put(key, bytes(asked.value ?? ''), '', token, 0),
      get: () => peer.get(key, 0),
      delete: () => peer.delete(key, token, 0),
    };
    requests.add({ ...asked, context });
    send[asked.kind]();
    reporter.observe(requests.views(), Date.now());
    while (requests.isWaiting) this.wait(1);
    reporter.observe(requests.views(), Date.now());
    const [op] = requests.views() as [OpView];
    expect(op.outcome).toBe('ok');
    if (op.kind === 'get') this.reads.push(valuesOf(op));
    const did = reporter.next(Date.now());
    if (!did?.id) throw new Error('nothing was reported');
    // Twice, as after a lost acknowledgement.
    for (const _ of [1, 2]) this.recorder.addRequest({ ...did, seat: device.name }, Date.now());
    reporter.acknowledge(did.id);
  }
}

const valuesOf = ({ versions = [] }: Partial<OpView>) =>
  versions.map(({ value }) => String(value ?? 'deleted')).sort();

function formRing(...names: string[]): [RealClass, ...Device[]] {
  const ring = new RealClass();
  const [, ...phones] = ['W', ...names].map((name) => ring.add(name));
  ring.wait(15_000);
  return [ring, ...phones];
}

/** Runs the replay in the simulator and returns the values of its gets. */
async function replayedReads(recorder: Recorder): Promise<string[][]> {
  vi.useRealTimers();
  const scenario = replayOf(recorder, SETTINGS, '482193');
  const app = await openApp();
  await app.actions.load(JSON.stringify(scenario));
  await app.playback.seek(scenario?.until_ms ?? 0);
  const { ops } = await app.session.ask('state', {});
  const gets = scenario?.script.flatMap(({ get }) => (get ? [(get as { as: string }).as] : []));
  // The simulator also shows the tombstones beside a value, which real nodes omit.
  const valuesIn = (name: string) => valuesOf(ops[name] ?? {}).filter((it) => it !== 'deleted');
  return (gets ?? []).map(valuesIn);
}

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test('a merge stays a merge', async () => {
  const [ring, k1, k2, k3] = formRing('K1', 'K2', 'K3') as [RealClass, Device, Device, Device];
  const put = (device: Device, value: string) =>
    ring.request(device, { kind: 'put', key: 'cart', value });
  for (const value of ['bread', 'milk', 'tea']) put(k1, value);
  for (const device of [k2, k3]) put(device, 'eggs');
  ring.request(k2, { kind: 'get', key: 'cart' });
  put(k2, 'cheese');
  ring.request(k2, { kind: 'get', key: 'cart' });
  expect(ring.reads).toEqual([['eggs', 'eggs', 'tea'], ['cheese']]);
  expect(await replayedReads(ring.recorder)).toEqual(ring.reads);
});

test.each([1, 2, 3, 4, 5, 6])(
  'random requests, a late join, a locked phone and a reload replay alike (seed %i)',
  async (seed) => {
    let state = seed * 7919;
    const random = (below: number) => {
      state = (state * 48_271) % 2_147_483_647;
      return state % below;
    };
    const [ring, ...phones] = formRing(...['K1', 'K2', 'K3', 'K4'].slice(0, 1 + (seed % 4)));
    const sleeper = phones[0] as Device;
    for (let i = 0; i < 60; i++) {
      if (i === 15) phones.push(ring.add('L1'));
      if (i === 30) ring.recorder = new Recorder(JSON.parse(JSON.stringify(ring.recorder.record)));
      if (i === 30 || i === 45) sleeper.isAsleep = i === 30;
      ring.wait(i % 15 === 0 ? 8000 : random(3) * random(400));
      const awake = phones.filter(({ isAsleep }) => !isAsleep);
      const kind = (['put', 'put', 'put', 'get', 'get', 'delete'] as const)[random(6)] ?? 'get';
      const device = awake[random(awake.length)] as Device;
      const asked = { kind, key: `cart-${random(2)}`, value: `v${i}` };
      const hasContext = device.requests.views().some(({ key }) => key === asked.key);
      if (kind !== 'delete' || hasContext)
        ring.request(device, asked, kind === 'put' && !random(4));
    }
    const verbs = replayOf(ring.recorder, SETTINGS, '')?.script.map((line) => Object.keys(line)[1]);
    const changes = verbs?.filter((verb) => !['put', 'get', 'delete'].includes(verb ?? ''));
    expect(changes).toEqual(['join', 'pause', 'resume']);
    expect(await replayedReads(ring.recorder)).toEqual(ring.reads);
  },
);

/** A record as released versions store it. K2 was closed for five seconds. */
const STORED = `{"ring":"class","lastSeen":9000,"requests":[
  {"id":"K1-p1.a","node":"K1","kind":"put","key":"cart:ann","value":"<b>","outcome":"ok",
   "start":1000,"end":1004},
  {"id":"K1-p2.a","node":"K1","kind":"put","key":"k","value":"tea","outcome":"refused",
   "start":1005,"end":1005},
  {"id":"K1-d1.a","node":"K1","kind":"delete","key":"cart:ann","context":"K1-p1.a","outcome":"ok",
   "start":1010,"end":1020}],
  "nodes":[{"name":"K2","firstSeen":0,"lastSeen":9000,"hasClosed":false,
   "outages":[{"from":3000,"to":8000,"isCrash":true}]}]}`;

test('a stored record replays in order, without its refused requests', () => {
  const recorder = new Recorder(JSON.parse(STORED));
  // The presenter was reloading for a minute, which is not an outage of K2.
  recorder.sawPackets(['W'], 69_000);
  expect(replayOf(recorder, SETTINGS, '482193')?.script).toEqual([
    { at_ms: 0, put: { as: 'K1-p1', key: 'cart:ann', value: '<b>', via: 'K1' } },
    { at_ms: 100, delete: { as: 'K1-d1', key: 'cart:ann', context: 'K1-p1', via: 'K1' } },
    { at_ms: 2090, crash: { node: 'K2' } },
    { at_ms: 7090, restart: { node: 'K2' } },
  ]);
  expect(replayOf(new Recorder(emptyRecord('class')), SETTINGS, '482193')).toBeNull();
});

test('typed text is masked on the presenter screen until it is shown', () => {
  const [typed, refused] = JSON.parse(STORED).requests;
  expect(describe(typed, false)).toBe('K1 put (3 characters) into cart:ann');
  expect(describe(typed, true)).toBe('K1 put <b> into cart:ann');
  expect(describe(refused, false)).toBe('K1 put tea into (1 character): refused');
});

test('a stored outbox is sent after a reload, and a long value fits into a message', () => {
  const stored = '[{"id":"p1.a","started":500,"line":{"get":{"key":"k"}},"outcome":"pending"}]';
  const reporter = new Reporter(JSON.parse(stored));
  const long = { id: 'p1', kind: 'put', key: 'k', value: '\u0001'.repeat(9000), outcome: 'ok' };
  reporter.observe([long as OpView], 2000);
  expect(reporter.next(2000)).toMatchObject({ id: 'p1.a', outcome: 'timeout', age_ms: 1500 });
  reporter.acknowledge('p1.a');
  const message = JSON.stringify({ did: reporter.next(2000) });
  expect([participantMessage(message)[0], message.length < 4096]).toEqual(['did', true]);
});
