/** One node of a real ring under Node: its journal is a file, its links are WebSockets. */

import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { PeerHost } from '../../shared/host/peerhost.ts';
import type { PeerClass } from '../../shared/peer.ts';
import { logIgnoredSetting } from '../../shared/ring-settings.ts';
import { sleep } from '../../shared/sleep.ts';
import { DRAIN_MS, drainer } from '../adapters/node/drain.ts';
import { writeWhole } from '../adapters/node/durable.ts';
import { httpServer } from '../adapters/node/http.ts';
import { JournalFile } from '../adapters/node/journal-file.ts';
import { acceptSockets, dial } from '../adapters/node/sockets.ts';
import { notYet } from '../http/answer.ts';
import { LOOPBACK } from '../http/origins.ts';
import { ringApi } from '../http/routes/api.ts';
import { stopBecause } from './ending.ts';
import { BadFlag, type NodeFlags } from './flags.ts';
import { checkJoin, hasData, isUnusedInOtherZone, isUnusedRing } from './founder.ts';
import { initAdvice } from './init-advice.ts';
import { watchMembership } from './membership-watch.ts';
import { listening } from './node-listen.ts';
import { copySecret, displacesCopy, nodeSecret, secretAdvice } from './node-secret.ts';
import { ownFolder } from './own-folder.ts';
import { curlLine, userShell } from './shell.mjs';
import { stopOnSignals } from './signals.ts';
import { readTimers } from './timers.ts';

/** How long the requests of pages, and then the last append, may delay a shutdown after the drain. */
const FINISH_MS = 1_000;
/** A node that only serves reads notices the loss of its folder or journal within this time. */
const CHECK_MS = 1_000;
/** Where `npm start` and `dynamo-playground serve` serve the page by default. */
const PAGE = 'http://127.0.0.1:5173';
/** What a node writes in its folder. */
const OWN_NAMES = /^(lock|journal(\.new|\.damaged|\.end)?|secret(\.\d+\.old)?)$/;

export async function serveNode(flags: NodeFlags, Peer: PeerClass): Promise<void> {
  const { ring, name, zone, data, allowsFaults } = flags;
  const { stall_ms, drain_ms = DRAIN_MS, ...timers } = readTimers(process.env.DYNAMO_TIMERS);
  const checkOwner = ownFolder(name, data, OWN_NAMES);
  const { secret, file, isStored, isGenerated } = nodeSecret(flags);
  const origins = [...LOOPBACK, ...flags.origins];
  const journal = new JournalFile(data, undefined, checkOwner, (cause) => {
    checkOwner();
    const advice = 'Start it again, with --join if its ring has other nodes';
    return stopBecause(name, `${cause} in ${data}. ${advice}`);
  });
  setInterval(() => {
    checkOwner();
    journal.check();
  }, CHECK_MS).unref();
  let host: PeerHost | undefined;
  let isNew = false;
  let hasWrittenSecret = !isStored;
  const node = () => {
    if (host) return host;
    throw notYet('the node is starting');
  };
  const server = httpServer(ringApi({ ring, secret, origins, node }));
  const drain = drainer(server);
  let onStarted: (host: PeerHost) => void = () => undefined;
  const started = new Promise<PeerHost>((resolve) => {
    onStarted = resolve;
  });
  acceptSockets({ server, ring, host: started, origins });
  // Its own address may end in a port that is only known now, and belongs to what it tells others.
  const at = await listening(server, flags.listen);
  const address = flags.advertise ?? `ws://${at}/rings/${ring}/socket`;
  const hasSeeds = flags.join.length > 0;
  let config: object = { ...flags.config, ...timers };
  const log = (line: string): void => console.error(`${name}: ${line}`);
  logIgnoredSetting(config, log);
  const own = { ring, secret, name, zone, address, kept_mib_max: flags.storeMib };
  const options = () => JSON.stringify({ ...own, config, clean_stop: journal.cleanStop.read() });
  host = await PeerHost.start({
    ring,
    secret,
    name,
    runtime: 'process',
    allowsFaults,
    founding: { hasSeeds, isSecretNew: isGenerated ?? false },
    make: (bytes) => {
      isNew = bytes.length === 0;
      const peer = open(bytes, options());
      checkJoin(flags, peer.status());
      // The stored settings must outlast an injected loss of the disk.
      config = { ...peer.settings(), ...timers };
      // Store the secret after the journal has accepted it, and before the first append.
      if (!isStored && !existsSync(file)) writeWhole(file, `${secret}\n`, 0o600);
      return peer;
    },
    packets: Peer,
    unavailable: notYet,
    journal,
    stallMs: stall_ms,
    connect: dial,
    targets: flags.join.map(({ name: label, address }) => ({ label, name: '', address })),
    rejoins: hasSeeds,
    onTrap: (thrown) =>
      stopBecause(name, `its wasm module crashed (${thrown}). Start it again`, 70),
    onTaken: () => {
      const found = `found ${name}, which a running node of the ring ${ring} already uses`;
      console.error(`✕ --name: ${found}, allowed an unused name`);
      void end(2);
    },
    log,
  });
  let isCopyDue = displacesCopy(flags, secret);
  if (!isCopyDue) hasWrittenSecret ||= copySecret(flags, secret);
  replaceCopy();
  setInterval(replaceCopy, CHECK_MS).unref();
  watchMembership(host, flags);
  onStarted(host);
  // Whoever reads that it is there may end it at once.
  stopOnSignals(() => void end(0));
  tell(flags, at, address, file, host.needsFounding() && !hasSeeds);

  /** A joining node discards an unused ring that has another secret, zone or settings. */
  function open(bytes: Uint8Array, options: string) {
    try {
      const peer = made(Peer, options, bytes);
      if (!hasSeeds || !isUnusedInOtherZone(peer, zone)) return peer;
      peer.free();
      return made(Peer, options, new Uint8Array());
    } catch (error) {
      if (hasSeeds && isUnusedRing(Peer, flags, secret, bytes)) {
        return made(Peer, options, new Uint8Array());
      }
      const advice = secretAdvice(flags, secret);
      throw advice ? new BadFlag(`${(error as Error).message}\n${advice}`) : error;
    }
  }

  /** An empty journal accepts any secret, so only a ring or stored keys prove this one. */
  function replaceCopy(): void {
    if (!isCopyDue || !host?.isRunning()) return;
    const status = host.operator.status();
    isCopyDue = status.members.length === 0 && !hasData(status);
    if (!isCopyDue) copySecret(flags, secret);
  }

  async function end(status: number): Promise<void> {
    await drain(status === 0 ? drain_ms : 0);
    const deadline = performance.now() + FINISH_MS;
    while (status === 0 && host?.isBusy() && performance.now() < deadline) {
      await sleep(10);
    }
    setTimeout(() => {
      console.error(`✕ ${name} has stopped before its disk completed the last write`);
      process.exit(1);
    }, 2 * FINISH_MS);
    replaceCopy();
    // A journal under an unproven secret would lock the right secret out.
    const isBlank = isNew && host?.isRunning() && !(host.isMember() || host.hasLeft());
    const journalEnd = isBlank ? undefined : host?.journalEnd();
    await host?.stop();
    // It has nothing yet, and its folder may become another node's.
    if (isBlank) await journal.cut(0);
    // No seed accepted the secret that this run has stored: it may be mistyped.
    if (isBlank && hasWrittenSecret && hasSeeds) await rm(join(data, 'secret'), { force: true });
    await journal.close();
    if (journalEnd) noteCleanStop(journalEnd);
    process.exit(status);
  }

  function noteCleanStop(journalEnd: string): void {
    checkOwner();
    try {
      journal.cleanStop.write(journalEnd);
    } catch (error) {
      log(`cannot record the journal’s length, so the next start cannot check it: ${error}`);
    }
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

function tell(
  { ring, name, advertise, join: joined }: NodeFlags,
  at: string,
  address: string,
  file: string,
  isWaiting: boolean,
): void {
  const through = joined.map((seed) => seed.name).join(', ');
  const own = isWaiting ? `waits for its ring ${ring}` : `is in the ring ${ring}`;
  const how = through ? `joins ${ring} through ${through}` : own;
  const { invitation, withSecret } = userShell();
  const key = `http://${at}/rings/${ring}/keys/greeting`;
  const secret = { file };
  console.log(`Node ${name} at http://${at} ${how}. Its secret is in ${file}. ${invitation}`);
  console.log(`  ${curlLine(key, { secret, args: ['-X', 'PUT', '-d', 'hello'] })}`);
  console.log(`  ${curlLine(key, { secret })}`);
  console.log(`To watch the ring, serve the page at ${PAGE} and open the link that this prints:`);
  console.log(`  echo ${withSecret(`${PAGE}/?live#ring=${ring}.`, file, `&via=${address}`)}`);
  console.log('Without ?live, the tab also joins the ring as a node.');
  if (!isWaiting) return;
  console.log(`\n${name} answers 503 until it has a ring. ${initAdvice(advertise ?? at, file)}`);
}
