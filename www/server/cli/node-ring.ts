/** One node of a real ring under Node: its journal is a file, its links are WebSockets. */

import { join } from 'node:path';
import type { PeerClass } from '../../shared/peer.ts';
import { httpServer } from '../adapters/node/http.ts';
import { JournalFile } from '../adapters/node/journal-file.ts';
import { lockFolder } from '../adapters/node/lock.ts';
import { acceptSockets, dial } from '../adapters/node/sockets.ts';
import { answered } from '../http/answer.ts';
import { ringFace } from '../http/http.ts';
import { LOOPBACK } from '../http/origins.ts';
import { notYet, PeerHost } from '../transport/peerhost.ts';
import { BadFlag, type NodeFlags } from './flags.ts';
import { listening } from './node-listen.ts';
import { keepSecret, keptSecret, readSecret } from './node-secret.ts';

/** A journal may be twice as long, and is read whole: the module can have 4 GiB in all. */
const KEPT_MIB_MAX = 512;
/** How long a request that is under way may hold up the end. */
const FAREWELL_MS = 1_000;

export async function serveNode(flags: NodeFlags, Peer: PeerClass): Promise<void> {
  const { ring, name, data } = flags;
  const letGo = lockFolder(data);
  process.once('exit', letGo);
  const { secret, file } = secretOf(flags);
  const origins = [...LOOPBACK, ...flags.origins];
  const journal = new JournalFile(data);
  let host: PeerHost | undefined;
  let isNew = false;
  let face: ReturnType<typeof ringFace> | undefined;
  const server = httpServer((request, address) => {
    if (!host) return answered(request, () => Promise.reject(notYet('the node is starting')));
    face ??= ringFace({ node: host, origins });
    return face(request, address);
  });
  // Its own address may end in a port that is only known now, and belongs to what it tells others.
  const at = await listening(server, flags.listen);
  const place = `/rings/${ring}/socket`;
  const address = flags.advertise ?? `ws://${at}${place}`;
  const found = flags.join.length === 0;
  const config = flags.config;
  const kept = { kept_mib_max: KEPT_MIB_MAX };
  const options = JSON.stringify({ ring, secret, name, address, found, config, ...kept });
  const running = await PeerHost.start({
    ring,
    make: (bytes) => {
      isNew = bytes.length === 0;
      return made(Peer, options, bytes);
    },
    route: (packet) => Peer.route(packet),
    journal,
    connect: dial,
    targets: flags.join.map(({ host, port }) => {
      return { address: `ws://${host}:${port}${place}`, name: `${host}:${port}` };
    }),
    onTrap: (thrown) => {
      console.error('The module stopped, and this process with it:', thrown);
      process.exit(70);
    },
    onTaken: () => {
      const found = `found ${name}, which a running process of the ring ${ring} has`;
      console.error(`✕ --name: ${found}, allowed a name that is free`);
      void end(2);
    },
    log: (line) => console.error(`${name}: ${line}`),
  });
  host = running;
  acceptSockets({ server, host: () => running, origins });
  // Whoever reads that it is there may end it at once.
  for (const signal of ['SIGTERM', 'SIGINT'] as const) process.once(signal, () => void end(0));
  tell(flags, at, file);

  async function end(status: number): Promise<void> {
    server.close();
    server.closeIdleConnections();
    const deadline = performance.now() + FAREWELL_MS;
    while (status === 0 && host?.isBusy() && performance.now() < deadline) {
      await new Promise((resolve) => setTimeout(resolve, 10));
    }
    const isBlank = isNew && !host?.isMember();
    await host?.stop();
    // It has nothing yet, and its folder may become another node's.
    if (isBlank) await journal.cut(0);
    await journal.close();
    process.exit(status);
  }
}

/** What the node says about its options and its journal is about the flags. */
function made(Peer: PeerClass, options: string, bytes: Uint8Array) {
  try {
    return new Peer(options, bytes);
  } catch (thrown) {
    throw new BadFlag(thrown instanceof Error ? thrown.message : String(thrown));
  }
}

/** Given, or kept by a founder in its folder. What is printed later leads to `file`. */
function secretOf(flags: NodeFlags): { secret: string; file: string } {
  const file = join(flags.data, 'secret');
  const given = readSecret(flags.secretFile);
  if (given !== undefined) {
    if (flags.secretFile !== undefined) return { secret: given, file: flags.secretFile };
    keepSecret(file, given);
    return { secret: given, file };
  }
  if (flags.join.length === 0) return { secret: keptSecret(file), file };
  const why = 'the founder keeps it in its folder, in the file "secret"';
  throw new BadFlag(`--secret-file: found nothing, allowed the ring’s secret: ${why}`);
}

function tell({ ring, name, join: joined }: NodeFlags, at: string, file: string): void {
  const through = joined.map(({ host, port }) => `${host}:${port}`).join(', ');
  const how = through ? `joins ${ring} through ${through}` : `founds ${ring}, or is in it already`;
  const header = `-H "Authorization: Bearer $(cat ${file})"`;
  const key = `http://${at}/rings/${ring}/keys/greeting`;
  console.log(`Node ${name} at http://${at} ${how}. Its secret is in ${file}. Try:`);
  console.log(`  curl ${header} -X PUT -d hello ${key}`);
  console.log(`  curl ${header} ${key}`);
  const fragment = `#ring=${ring}.SECRET&via=ws://${at}/rings/${ring}/socket`;
  console.log(`A tab of the page joins it at ${fragment}`);
}
