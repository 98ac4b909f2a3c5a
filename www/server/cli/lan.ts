/**
 * `npm start -- --lan`: the built page and a class's rooms at one address, for the devices of a
 * local network. Only this machine may open a room.
 */

import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { networkInterfaces } from 'node:os';
import * as peer from '../../pkg/dynamo_peer.js';
import { httpServer } from '../adapters/node/http.ts';
import { acceptRooms } from '../adapters/node/room-sockets.ts';
import { serveSite } from '../adapters/node/site.ts';
import { packetReader } from '../classroom/room-reader.ts';
import { Rooms, roomsFace } from '../classroom/rooms.ts';
import { Refusal } from '../http/answer.ts';
import { isAllowed, LOOPBACK } from '../http/origins.ts';
import { lanAddresses } from './lan-addresses.ts';

const PORTS_TRIED = 20;
const EVERYWHERE = '0.0.0.0';

export interface Lan {
  server: Server;
  port: number;
  /** Where other devices find the page: the likeliest first. */
  addresses: string[];
}

/** `folder` holds the built page. Another port is taken when this one is not free. */
export async function serveLan(folder: string, port: number, host = EVERYWHERE): Promise<Lan> {
  peer.initSync({ module: readFileSync(new URL('./dynamo_peer_bg.wasm', import.meta.url)) });
  const rooms = new Rooms(packetReader(peer));
  const site = serveSite(folder);
  const at = () => addressesAt((server.address() as AddressInfo).port, host);
  const isForRooms = /^\/rooms([/?]|$)/;
  const server: Server = httpServer(
    roomsFace({ rooms, checkWall, at }),
    (own) => (request, out) => (isForRooms.test(request.url ?? '') ? own : site)(request, out),
  );
  acceptRooms(server, rooms);
  server.on('close', () => rooms.end());
  await listen(server, host, port);
  return { server, port: (server.address() as AddressInfo).port, addresses: at() };
}

/** From a page of this machine, on this machine. */
function checkWall(request: Request, address: string): void {
  const isHere = /^(::ffff:)?127\.|^::1$/.test(address);
  const { host, protocol } = new URL(request.url);
  // A name that leads here by somebody else's will is no page of ours.
  if (isHere && isAllowed(`${protocol}//${host}`, LOOPBACK) && isOurs(request)) return;
  const allowed = 'allowed this machine at http://127.0.0.1';
  throw new Refusal(403, `a room is opened from ${address || 'elsewhere'}, ${allowed}`);
}

const isOurs = (request: Request) => isAllowed(request.headers.get('Origin'), LOOPBACK);

async function listen(server: Server, host: string, port: number): Promise<void> {
  for (let tried = 0; ; tried++) {
    try {
      server.listen(port + tried, host);
      await once(server, 'listening');
      return;
    } catch (error) {
      const isTaken = (error as NodeJS.ErrnoException).code === 'EADDRINUSE';
      if (!isTaken || tried >= PORTS_TRIED) throw error;
    }
  }
}

function addressesAt(port: number, host: string): string[] {
  if (host !== EVERYWHERE) return [`${host}:${port}`];
  return lanAddresses(networkInterfaces()).map((address) => `${address}:${port}`);
}
