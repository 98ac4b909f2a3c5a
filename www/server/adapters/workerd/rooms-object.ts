/** The rooms of a deployment's classes, all in one Durable Object. */

import { DurableObject } from 'cloudflare:workers';
import module from '../../../pkg/dynamo_peer_bg.wasm';
import { instance } from '../../../pkg/dynamo_peer_each.js';
import { ROOM_CLOSE } from '../../../shared/room-texts.ts';
import { type Connection, connect } from '../../classroom/connection.ts';
import type { RoomStore } from '../../classroom/record.ts';
import { packetReader } from '../../classroom/room-reader.ts';
import { placeIn, Rooms, roomsFace } from '../../classroom/rooms.ts';
import { answered, checkSecret, Refusal } from '../../http/answer.ts';
import { checkOrigin } from '../../http/origins.ts';
import { type Env, origins, secret } from './env.ts';
import { bytesOf, close, wireOf } from './sockets.ts';

export class RoomsObject extends DurableObject<Env> {
  readonly #rooms: Rooms;
  readonly #face: ReturnType<typeof roomsFace>;

  constructor(ctx: DurableObjectState, env: Env) {
    super(ctx, env);
    const peer = instance();
    peer.initSync({ module });
    this.#rooms = new Rooms(packetReader(peer));
    this.#rooms.restore(storeIn(ctx.storage));
    const checkWall = (request: Request) => checkSecret(request, secret(env));
    this.#face = roomsFace({ rooms: this.#rooms, checkWall, at: () => [] });
  }

  /** Wakes an object that nobody has returned to, so that its forgotten classes are deleted. */
  override alarm(): void {
    this.#rooms.endExpired();
  }

  override fetch(request: Request): Promise<Response> {
    return answered(request, () => this.#serve(request));
  }

  async #serve(request: Request): Promise<Response> {
    const address = request.headers.get('CF-Connecting-IP') ?? '';
    const { pathname, search } = new URL(request.url);
    const place = placeIn(pathname + search);
    if (!place || request.headers.get('Upgrade') !== 'websocket') {
      return this.#face(request, address);
    }
    checkOrigin(request, origins(this.env));
    const found = await this.#rooms.find(place, address);
    if (found === 'too many wrong codes') {
      return new Refusal(429, found, { 'Retry-After': '3' }).answer();
    }
    const { 0: theirs, 1: ours } = new WebSocketPair();
    // Not to hibernate: the presenter's run and the ring's links are only in memory.
    ours.accept();
    ours.binaryType = 'arraybuffer';
    if (found === 'no such room') close(ours, ROOM_CLOSE.nowhere, found);
    else attach(ours, connect(wireOf(ours), found, place));
    return new Response(null, { status: 101, webSocket: theirs });
  }
}

/** The runtime holds outgoing messages back until earlier writes are durable. */
const storeIn = (storage: DurableObjectStorage): RoomStore => ({
  load: () => Array.from(storage.kv.list<string>(), ([, text]) => text),
  save: (code, text) => storage.kv.put(code, text),
  wakeAt: (time) => void storage.setAlarm(time),
  remove: (code) => storage.kv.delete(code),
});

function attach(socket: WebSocket, { message, closed }: Connection): void {
  socket.addEventListener('message', ({ data }) => message(bytesOf(data)));
  socket.addEventListener('close', ({ code, reason }) => {
    closed();
    close(socket, code, reason);
  });
  socket.addEventListener('error', closed);
}
