/** The route tables. To add a route, write a file in `routes/` and list it here. */

import { openapi } from './openapi.ts';
import type { Handler, Route } from './route.ts';
import { router } from './router.ts';
import { aboutRoutes } from './routes/about.ts';
import { exportPage } from './routes/export.ts';
import { health } from './routes/health.ts';
import { importBatch } from './routes/import.ts';
import { keyInPath, keyInQuery } from './routes/keys.ts';
import { member, members } from './routes/members.ts';
import { run, type WorldOptions } from './routes/run.ts';
import { status } from './routes/status.ts';
import type { RingService } from './service.ts';

/** The first matching row serves the request. */
export const RING_ROUTES: Route<RingService>[] = [
  status,
  keyInQuery,
  keyInPath,
  health,
  members,
  member,
  exportPage,
  importBatch,
];
export const WORLD_ROUTES = [run];

const RATE = { perSecond: 2_000, burst: 4_000 };

/** The HTTP API of one node of a real ring. */
export function ringApi(service: RingService): Handler {
  const about = aboutRoutes(
    'a node of a ring. Its keys are at /rings/RING/keys/KEY; /openapi.json lists all routes.',
    async (own) => openapi([...own, ...RING_ROUTES], (await service.node()).n),
  );
  const paths = '/rings/RING/keys/KEY, or /rings/RING/keys?key=KEY for the keys . and ..';
  return router([...about, ...RING_ROUTES], { rate: RATE, ...service }, paths);
}

/** The HTTP API of the simulator. */
export function worldApi(options: WorldOptions): Handler {
  const about = aboutRoutes(
    'a simulated world. POST a scenario’s JSON to /run and get its result.',
    (own) => openapi([...own, ...WORLD_ROUTES]),
  );
  return router([...about, ...WORLD_ROUTES], { ...options, running: 0 }, '/ and /run');
}
