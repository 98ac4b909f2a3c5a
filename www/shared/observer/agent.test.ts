/** Who may command a node, and where results go. observer.test.ts uses a real node. */

import { expect, test, vi } from 'vitest';
import { decodeEnvelope, encodeEnvelope } from '../links/envelope';
import { type Link, PACKET_BYTES_MAX } from '../links/link';
import { Agent, type AgentHost } from './agent';
import { decodeBody, encodeBody } from './protocol';

const [ME, GATEWAY, OTHER, OBSERVER] = [1, 2, 3, 9];
const LINKS = {
  channel: { observer: OBSERVER, wire: { isChannel: true } },
  socket: { observer: OBSERVER, wire: {} },
  'a node’s channel': { observer: null, wire: { isChannel: true } },
};
const GET = { op: 'get', key: 'k' };

function agentWith(allowsFaults = false) {
  const out: object[] = [];
  const note = (route: string, bytes: Uint8Array) => {
    const { body, ...header } = decodeEnvelope(bytes);
    out.push({ route, ...header, ...decodeBody(body) });
  };
  let requests = 0;
  const peer = {
    get: vi.fn(() => ++requests),
    watch: vi.fn(),
    labelRequest: vi.fn(),
    report: vi.fn(),
  };
  const node = { peer, incarnation: 5, reply: { outcome: 'get' } as object };
  const host = {
    links: {
      nodes: () => [],
      traffic: { read: () => ({ channel: 0, socket: 0 }) },
      sendEnvelope: (to: number, bytes: Uint8Array, mayRelay: boolean) =>
        note(`${mayRelay ? 'towards' : 'to'} node ${to}`, bytes),
      sendToObserver: (to: number, bytes: Uint8Array) => note(`to observer ${to}`, bytes),
    },
    faults: { apply: vi.fn(), status: () => ({}) },
    id: () => ME,
    running: () => node,
    request: async (submit: (given: object) => number) => submit(peer) && node.reply,
    remove: vi.fn(async (_node: number, _isForced: boolean) => null),
  };
  const options = { name: 'A', runtime: 'worker', allowsFaults } as const;
  const agent = new Agent(options, host as unknown as AgentHost);
  const post = (type: string, args: object, link = 'socket', header = {}) => {
    const body = encodeBody({ id: 4, type, args });
    const envelope = { kind: 'command', to: ME, from: GATEWAY, observer: 8, body } as const;
    agent.receive(encodeEnvelope({ ...envelope, ...header }), LINKS[link as 'socket'] as Link);
  };
  const send = async (...given: Parameters<typeof post>) => {
    post(...given);
    await new Promise(setImmediate);
    return out.splice(0);
  };
  return { post, send, node, host };
}

test.each([
  ['socket', {}, { route: 'to observer 9', kind: 'result', to: ME, from: ME, id: 4 }],
  ['socket', { to: OTHER }, { route: 'towards node 3', kind: 'command', from: ME, observer: 9 }],
  ['socket', { kind: 'result' }, null],
  ['a node’s channel', {}, { route: 'towards node 2', kind: 'result', to: GATEWAY, observer: 8 }],
  ['a node’s channel', { to: OTHER }, { route: 'to node 3', from: GATEWAY, observer: 8 }],
  ['a node’s channel', { kind: 'result' }, { route: 'to observer 8', from: GATEWAY }],
  ['socket', { body: encodeBody({ id: 'x' }) }, null],
  ['socket', { body: Uint8Array.of(123) }, null],
])('an envelope on %s with %j is routed', async (link, header, expected) => {
  const sent = await agentWith().send('report', {}, link, header);
  expect(sent).toMatchObject(expected ? [expected] : []);
});

test.each([
  ['channel', false, 'request remove kill endless'],
  ['socket', false, 'request remove'],
  ['socket', true, 'request remove kill'],
  ['a node’s channel', false, ''],
  ['a node’s channel', true, 'kill'],
])('over %s, with the opt-in %s, a node accepts: %s', async (link, allowsFaults, expected) => {
  const commands: Record<string, [string, object]> = {
    request: ['request', GET],
    remove: ['remove', { node: OTHER }],
    kill: ['fault', { kind: 'kill', forMs: 5 }],
    endless: ['fault', { kind: 'kill', forMs: null }],
  };
  const accepted = [];
  for (const [name, command] of Object.entries(commands)) {
    const [result = {}] = await agentWith(allowsFaults).send(...command, link);
    if ('value' in result) accepted.push(name);
  }
  expect(accepted.join(' ')).toBe(expected);
});

test('a removal is forced only on request', async () => {
  const { send, host } = agentWith();
  for (const isForced of [undefined, true]) await send('remove', { node: OTHER, isForced });
  expect(host.remove.mock.calls.map(([, isForced]) => isForced)).toEqual([false, true]);
});

test('1,024 commands may be in progress, and further ones are dropped', async () => {
  const { post, send } = agentWith();
  for (let i = 0; i < 1_030; i++) post('remove', { node: OTHER });
  expect(await send('report', {})).toHaveLength(1_024);
  expect(await send('report', {})).toHaveLength(1);
});

test('a report uses a cursor only in its incarnation', async () => {
  const { send, node } = agentWith();
  const cursor = { incarnation: 5, fromEvent: 7, viewDigest: 'd' };
  await send('report', cursor);
  node.incarnation = 6;
  await send('report', cursor);
  expect(node.peer.report.mock.calls.join(' ')).toBe(',7,d ,0,');
});

const version = (value: Uint8Array, more = {}) => ({ clock: {}, metadata: {}, value, ...more });
const read = (...versions: object[]) => ({ outcome: 'get', versions });

test.each([
  [{ outcome: 'failed', definite: true }, { outcome: 'refused' }],
  [{ outcome: 'failed', definite: false }, { outcome: 'timeout' }],
  [read(version(Uint8Array.of(0xef, 0xbb, 0xbf, 97))), { versions: [{ value: '\ufeffa' }] }],
  [read(version(new Uint8Array(), { deleted: true })), { versions: [{ deleted: true }] }],
  [
    read(version(Uint8Array.of(), { metadata: { a: 'b' } })),
    { versions: [{ metadata: { a: 'b' } }] },
  ],
  [
    read(version(new Uint8Array(5_000).fill(255))),
    { versions: [{ value: { base64: Buffer.alloc(4_096, 255).toString('base64') } }] },
  ],
])('reply %# reaches the observer', async (reply, value) => {
  const { send, node } = agentWith();
  node.reply = reply;
  expect(await send('request', GET)).toMatchObject([{ value }]);
});

test('a response that no link can carry becomes an error', async () => {
  const { send, node } = agentWith();
  node.reply = read(version(new Uint8Array(PACKET_BYTES_MAX).fill(97)));
  expect(await send('request', GET)).toMatchObject([{ error: expect.stringMatching('too large') }]);
});
