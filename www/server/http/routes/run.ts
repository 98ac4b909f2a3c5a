/**
 * A whole simulated world behind `POST /run`: a scenario's JSON comes in, its result goes out, the
 * same object that the command line's `run --json` prints.
 */

import { isTrap } from '../../../shared/trap.ts';
import { badRequest, bodyText, json, Refusal, readBody } from '../answer.ts';
import { asJson, failed } from '../openapi.ts';
import type { Route } from '../route.ts';
import type { RouterOptions } from '../router.ts';

/** What is asked of the module's class. */
export interface World {
  advance(toMs: number, eventsMax: number): boolean;
  frame(): Float64Array;
  state(): unknown;
  free(): void;
}

export interface WorldOptions extends RouterOptions {
  /** A world from a scenario's text; throws a sentence when the scenario is bad. */
  build: (scenario: string) => World;
  /** Told of a trap: the module is of no more use, and its host must start it anew. */
  onTrap: (thrown: unknown) => void;
  bodyBytesMax?: number;
  wallMsMax?: number;
  /** Worlds at a time; one more is told to come again. */
  runsMax?: number;
}

const BODY_BYTES_MAX = 4 << 20;
const WALL_MS_MAX = 60_000;
const RUNS_MAX = 2;
/** As nginx has it; nobody reads it. */
const GONE = 499;
/** Other requests are served between slices. */
const SLICE_EVENTS = 2_000;
/** Cloudflare freezes the clock while code runs. A slice that seems to take no time costs this. */
const ASSUMED_SLICE_MS = 4;
/** Where a frame's header has the present and the end of a scenario. */
const NOW = 1;
const UNTIL = 11;

export const run: Route<WorldOptions & { running: number }> = {
  path: '/run',
  post: {
    summary: 'Run a scenario',
    requestBody: { content: asJson({ type: 'object' }) },
    responses: {
      200: { description: 'The result, as run --json prints it', content: asJson({}) },
      413: failed('The scenario is too long'),
    },
    async handle({ request }, worlds) {
      const { bodyBytesMax = BODY_BYTES_MAX, wallMsMax = WALL_MS_MAX, runsMax = RUNS_MAX } = worlds;
      if (worlds.running >= runsMax) {
        throw new Refusal(429, `${runsMax} simulations are already running`, {
          'Retry-After': '1',
        });
      }
      worlds.running += 1;
      try {
        const body = await readBody(request, bodyBytesMax, 'try a smaller scenario');
        return await play(worlds.build, bodyText(body), wallMsMax, request.signal);
      } catch (error) {
        if (isTrap(error)) worlds.onTrap(error);
        throw error;
      } finally {
        worlds.running -= 1;
      }
    },
  },
};

/**
 * Two worlds that wait for timers keep Node among its timers: each is due again when the other's
 * slice is over, and no request is ever read. An immediate comes after what has arrived.
 */
function othersTurn(): Promise<void> {
  const { setImmediate } = globalThis as { setImmediate?: (then: () => void) => void };
  return new Promise((resolve) => (setImmediate ?? setTimeout)(resolve));
}

async function play(
  build: WorldOptions['build'],
  scenario: string,
  wallMsMax: number,
  signal: AbortSignal,
): Promise<Response> {
  const world = built(build, scenario);
  try {
    const until = world.frame()[UNTIL] ?? 0;
    let previous = performance.now();
    let spentMs = 0;
    while (!world.advance(until, SLICE_EVENTS)) {
      await othersTurn();
      // Nobody waits for the result any more.
      if (signal.aborted) throw new Refusal(GONE, 'the client disconnected');
      const now = performance.now();
      spentMs += now - previous || ASSUMED_SLICE_MS;
      previous = now;
      if (spentMs < wallMsMax) continue;
      const at = Math.floor(world.frame()[NOW] ?? 0);
      const limit = `the time limit of ${wallMsMax / 1000} s was reached`;
      throw new Refusal(
        503,
        `${limit} after ${at} of ${until} simulated ms; try a smaller scenario`,
      );
    }
    return json(world.state());
  } finally {
    world.free();
  }
}

function built(build: WorldOptions['build'], scenario: string): World {
  try {
    return build(scenario);
  } catch (thrown) {
    return badRequest(thrown);
  }
}
