/** For tests of the HTTP face: a node that always answers alike, and a way to ask it. */

import { assertDescribed } from '../../../../tests/edge/support/described.mjs';
import type { Reply, Version } from '../../../shared/peer';
import { openapi } from '../openapi';
import type { RequestOptions, RingNode, RingOperator, RingService } from '../service';
import { RING_ROUTES, ringApi } from './api';

export const SECRET = '00112233445566778899aabbccddeeff';
export const KNOWN = { Authorization: `Bearer ${SECRET}` };
export const VIEW = {
  nodes: [],
  beliefs: { B: 'up' },
  keys: 1,
  hints: 0,
  counts: {},
  transport: {},
};
export const API = openapi(RING_ROUTES);
/** What of the description has been seen. */
export const seen = new Set<string | null>();
export const text = (bytes: Uint8Array) => new TextDecoder().decode(bytes);
export const bytes = (text: string) => new TextEncoder().encode(text);

/** Answers every call with the same reply, and keeps what it was asked. */
export class Fake implements RingNode {
  readonly n = 3;
  versioning = 'dotted';
  readonly asked: unknown[] = [];
  readonly reply: Partial<Reply> | Error;

  constructor(reply: Partial<Reply> | Error) {
    this.reply = reply;
  }

  async put(
    key: Uint8Array,
    value: Uint8Array,
    metadata: Record<string, string>,
    how: RequestOptions,
  ) {
    return this.#answer('put', text(key), text(value), metadata, how);
  }

  async delete(key: Uint8Array, how: RequestOptions) {
    return this.#answer('delete', text(key), how);
  }

  async get(key: Uint8Array, how: RequestOptions) {
    return this.#answer('get', text(key), how);
  }

  /** The operator routes are tested on real nodes, in tests/edge. */
  get operator(): RingOperator {
    return { status: () => ({ versioning: this.versioning }) } as RingOperator;
  }

  view() {
    return VIEW;
  }

  #answer(...asked: unknown[]): Reply {
    this.asked.push(asked);
    if (this.reply instanceof Error) throw this.reply;
    return { request: 1, outcome: 'put', ...this.reply };
  }
}

export const version = (value: string, more: Partial<Version> = {}): Version => ({
  id: '1',
  value: bytes(value),
  metadata: {},
  deleted: false,
  clock: { A: 1 },
  ...more,
});

export const got = (...versions: Version[]): Partial<Reply> => ({
  outcome: 'got',
  context: 'c1',
  versions,
  tag: '00000000000000a1',
});

export async function ask(
  reply: Partial<Reply> | Error,
  path: string,
  init: RequestInit = {},
  options: Partial<RingService> = {},
) {
  const node = new Fake(reply);
  const face = ringApi({
    ring: 'ducks',
    secret: SECRET,
    node: () => node,
    origins: ['http://localhost:*'],
    ...options,
  });
  const headers = { ...KNOWN, ...(init.headers as Record<string, string>) };
  const request = new Request(`http://h${path}`, { ...init, headers });
  const response = await face(request, '127.0.0.1');
  const { status, headers: answered } = response;
  const { method, url } = request;
  const body = await response.clone().text();
  const { pathname } = new URL(url);
  const answer = { method, path: pathname, status, headers: answered, text: body };
  seen.add(assertDescribed(API, answer));
  return { node, response, status, headers: answered };
}
