/** `--lan` and `--public-url`: serves the built page and the rooms of classes at one address. */

import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import type { RequestListener, Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { networkInterfaces } from 'node:os';
import { join } from 'node:path';
import * as peer from '../../pkg/dynamo_peer.js';
import { HOSTS_CLASSES } from '../../shared/class-page.ts';
import { httpServer } from '../adapters/node/http.ts';
import { readModule } from '../adapters/node/modules.ts';
import { roomFiles } from '../adapters/node/room-files.ts';
import { acceptRooms } from '../adapters/node/room-sockets.ts';
import { serveSite } from '../adapters/node/site.ts';
import { type Caller, checkPresenter, clientAddress } from '../classroom/access.ts';
import { packetReader } from '../classroom/room-reader.ts';
import { Rooms, roomsFace } from '../classroom/rooms.ts';
import { redirectToClass } from '../classroom/short-link.ts';
import { BadFlag } from './flags.ts';
import { lanAddresses } from './lan-addresses.ts';
import { readSecret } from './node-secret.ts';
import { printableLink } from './secret-link.ts';

const PORTS_TRIED = 20;
/** In the working directory. No ring's folder can have this name. */
const CLASSES = join('.dynamo', '_classes');
const EVERYWHERE = '0.0.0.0';

export interface Lan {
  server: Server;
  port: number;
  /** Where other devices find the page: the likeliest first. */
  addresses: string[];
  /** The presenter's link, which contains the secret. */
  link: string;
  /** Prints where the presenter and the participants find the page. */
  announce(): void;
}

/** Serves the built page in `folder`, on the next free port if this one is in use. */
export async function serveLan(
  folder: string,
  port: number,
  host = EVERYWHERE,
  publicUrl?: string,
): Promise<Lan> {
  const publicOrigin = publicUrl === undefined ? undefined : originOf(publicUrl);
  const secret = readSecret(undefined) ?? randomBytes(16).toString('hex');
  const access = { secret, publicOrigin };
  peer.initSync({ module: readModule('dynamo_peer') });
  const rooms = new Rooms(packetReader(peer));
  const site = classSite(folder);
  const at = () => (publicOrigin ? [publicOrigin] : addressesOf(server, host));
  const api = roomsFace({
    rooms,
    checkWall: (request, address) => checkPresenter(request, callerOf(request, address), access),
    clientAddress: (request, address) => clientAddress(callerOf(request, address)),
    // A presenter behind a TLS proxy shows the address of its own page.
    at: (request) => (request.headers.get('Origin')?.startsWith('https:') ? [] : at()),
  });
  const server: Server = httpServer(
    async (request, address) =>
      redirectToClass(new URL(request.url).pathname) ?? api(request, address),
    (own) => (request, out) => {
      const [path = ''] = (request.url ?? '').split('?');
      (/^\/rooms(\/|$)/.test(path) || redirectToClass(path) ? own : site)(request, out);
    },
  );
  acceptRooms(server, rooms, access);
  server.on('close', () => rooms.stop());
  // A proxy forwards to one port, so another would be of no use.
  await listen(server, host, port, publicOrigin ? 0 : PORTS_TRIED);
  const taken = (server.address() as AddressInfo).port;
  rooms.restore(roomFiles(CLASSES, taken));
  const local = `http://127.0.0.1:${taken}`;
  const link = `${publicOrigin ?? local}/#secret=${secret}`;
  const announce = () => {
    const shown = printableLink(link, join(CLASSES, `${taken}.link`));
    console.log(announcement(shown, publicOrigin ? proxyAdvice(local) : lanAdvice(at())));
  };
  return { server, port: taken, addresses: at(), link, announce };
}

const callerOf = ({ headers }: Request, address: string): Caller => ({
  address,
  header: (name) => headers.get(name),
});

function originOf(text: string): string {
  const url = URL.canParse(text) ? new URL(text) : null;
  if (url && /^https?:$/.test(url.protocol) && url.href === `${url.origin}/`) return url.origin;
  const allowed = 'an address without a path, such as https://class.example';
  throw new BadFlag(`--public-url: found ${text}, allowed ${allowed}`);
}

/** The built page, marked so that its first screen offers to join a class. */
function classSite(folder: string): RequestListener {
  const site = serveSite(folder);
  const page = readFileSync(join(folder, 'index.html'), 'utf8').replace(
    '</head>',
    `<meta name="${HOSTS_CLASSES}" /></head>`,
  );
  const replaced = new Map([
    ['/', { type: 'text/html', body: page }],
    // The service worker would cache the page without the mark, and a class needs the network.
    ['/offline.js', { type: 'text/javascript', body: '' }],
  ]);
  return (request, out) => {
    const file = request.method === 'GET' && replaced.get(request.url?.split('?')[0] ?? '');
    if (!file) return site(request, out);
    out.writeHead(200, {
      'Content-Type': `${file.type}; charset=utf-8`,
      'Cache-Control': 'no-cache',
    });
    out.end(file.body);
  };
}

async function listen(server: Server, host: string, port: number, spare: number): Promise<void> {
  for (let tried = 0; ; tried++) {
    try {
      server.listen(port + tried, host);
      await once(server, 'listening');
      return;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EADDRINUSE') throw error;
      if (tried >= spare) throw new BadFlag(`--port: ${port} is in use; choose another port`);
    }
  }
}

function addressesOf(server: Server, host: string): string[] {
  const { port } = server.address() as AddressInfo;
  const hosts = host === EVERYWHERE ? lanAddresses(networkInterfaces()) : [host];
  return hosts.map((address) => `${address}:${port}`);
}

const announcement = (link: string, advice: string): string => `
  The playground is at  ${link}
  Open a lesson there and press Class. Keep that link private: it lets anybody open a class.
  ${advice}
  Stop it with Ctrl+C.
`;

function lanAdvice(addresses: string[]): string {
  if (addresses.length === 0) return 'Connect to a network so that others can join.';
  const urls = addresses.map((address) => `http://${address}/`).join('  or  ');
  return `Participants join at  ${urls}\n  Anybody in your network can open the page.`;
}

const proxyAdvice = (local: string): string => `Your proxy must forward to ${local}/`;
