/** The route tables. To add a route, write a file in this folder and list it here. */

import { newNonce } from '../../../shared/http-token.ts';
import { openapi } from '../openapi.ts';
import type { Handler, Route } from '../route.ts';
import { router } from '../router.ts';
import type { RingService } from '../service.ts';
import { aboutRoutes } from './about.ts';
import { exportPage } from './export.ts';
import { health } from './health.ts';
import { importBatch } from './import.ts';
import { init } from './init.ts';
import { keyInPath, keyInQuery } from './keys.ts';
import { member, members } from './members.ts';
import { nonce } from './nonce.ts';
import { ringHealth } from './ring-health.ts';
import { run, type WorldOptions } from './run.ts';
import { status } from './status.ts';

/** The first matching row serves the request. */
export const RING_ROUTES: Route<RingService>[] = [
  status,
  nonce,
  keyInQuery,
  keyInPath,
  health,
  ringHealth,
  init,
  members,
  member,
  exportPage,
  importBatch,
];
export const WORLD_ROUTES = [run];

const RATE = { perSecond: 2_000, burst: 4_000 };

/** The HTTP API of one node of a real ring. It draws a new nonce, unless the service has one. */
export function ringApi(service: RingService): Handler {
  const about = aboutRoutes(
    'a node of a ring. Its keys are at /rings/RING/keys/KEY; /openapi.json lists all routes.',
    async (own) => openapi([...own, ...RING_ROUTES], (await service.node()).n),
  );
  const paths = '/rings/RING/keys/KEY, or /rings/RING/keys?key=KEY for the keys . and ..';
  return router([...about, ...RING_ROUTES], { rate: RATE, nonce: newNonce(), ...service }, paths);
}

/** The HTTP API of the simulator. */
export function worldApi(options: WorldOptions): Handler {
  const about = aboutRoutes(
    'a simulation server. POST a scenario’s JSON to /run to get its result.',
    (own) => openapi([...own, ...WORLD_ROUTES]),
  );
  return router([...about, ...WORLD_ROUTES], { ...options, running: 0 }, '/ and /run');
}
