/** A node of a real ring, or a whole simulated world, as its flags say. */

import { initSync as initPeer, Peer } from '../../../pkg/dynamo_peer.js';
import { initSync as initWorld, Sim } from '../../../pkg/dynamo_playground.js';
import type { PeerClass } from '../../../shared/peer.ts';
import { DRAIN_MS, drainer } from '../../adapters/node/drain.ts';
import { httpServer } from '../../adapters/node/http.ts';
import { readModule } from '../../adapters/node/modules.ts';
import { LOOPBACK } from '../../http/origins.ts';
import { worldApi } from '../../http/routes/api.ts';
import { readFlags, type WorldFlags } from '../flags.ts';
import { listening } from '../node-listen.ts';
import { serveNode } from '../node-ring.ts';
import { readSecret } from '../node-secret.ts';
import { curlLine, userShell } from '../shell.mjs';
import { stopOnSignals } from '../signals.ts';
import { readTimers } from '../timers.ts';

export { usage } from '../flags.ts';

/** The printed example needs no file, because the user may have no clone. */
const EXAMPLE = { version: 1, until_ms: 1000 };

export async function main(args: string[]): Promise<void> {
  const flags = readFlags(args);
  if (flags.kind === 'world') return serveWorld(flags);
  initPeer({ module: readModule('dynamo_peer') });
  // The generated types say no more of what `pump` gives than that it is an object.
  return serveNode(flags, Peer as unknown as PeerClass);
}

async function serveWorld(flags: WorldFlags): Promise<void> {
  initWorld({ module: readModule('dynamo_playground') });
  const secret = readSecret(flags.secretFile);
  const face = worldApi({
    build: (scenario) => Sim.withoutHistory(scenario),
    onTrap: (thrown) => {
      console.error('The wasm module crashed, so the process is exiting:', thrown);
      setTimeout(() => process.exit(70), 100);
    },
    secret,
    origins: [...LOOPBACK, ...flags.origins],
  });
  const server = httpServer(face);
  const drain = drainer(server);
  const { drain_ms = DRAIN_MS } = readTimers(process.env.DYNAMO_TIMERS);
  const at = await listening(server, flags.listen);
  // Whoever reads that it is there may end it at once.
  stopOnSignals(() => void drain(drain_ms).then(() => process.exit(0)));
  const { invitation, quote } = userShell();
  const curl = curlLine(`http://${at}/run`, {
    args: ['--data-binary', '@-'],
    secret: secret ? { file: flags.secretFile } : undefined,
  });
  console.log(`The simulation server is at http://${at}. ${invitation}`);
  console.log(`  echo ${quote(JSON.stringify(EXAMPLE))} | ${curl}`);
}
