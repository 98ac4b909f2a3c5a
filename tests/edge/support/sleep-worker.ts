// The worker, instrumented: `/probe` reports what each object has done, without calling any.
// `COLD_START_MS` delays the requests that reach a sleeping object, with one figure for each node.

import {
  type Env,
  nameOf,
  nodes,
  objectOf,
  SIBLING,
} from '../../../www/server/adapters/workerd/env.ts';
import worker, { NodeObject as Base } from '../../../www/server/adapters/workerd/worker.ts';

export { RoomsObject, WorldObject } from '../../../www/server/adapters/workerd/worker.ts';

const newProbe = () => ({ isRunning: false, starts: 0, calls: 0, rowsWritten: 0, deadline: 0 });
/** A local workerd runs the worker and all its objects in one isolate. */
const probes: Record<string, ReturnType<typeof newProbe>> = {};

/** Calls `listener` with the arguments and the result of each call of a method. */
function spy(target: object, method: string, listener: (args: unknown[], result: never) => void) {
  const original = Reflect.get(target, method).bind(target);
  const value = (...args: unknown[]) => {
    const result = original(...args);
    listener(args, result as never);
    return result;
  };
  Object.defineProperty(target, method, { value });
}

function instrumented({ id, storage }: DurableObjectState, env: Env) {
  const name = nameOf(env, id) ?? '';
  probes[name] ??= newProbe();
  const probe = probes[name];
  spy(storage.sql, 'exec', ([query, value], cursor: { rowsWritten: number }) => {
    probe.rowsWritten += cursor.rowsWritten;
    if (/INTO awake/.test(String(query))) probe.deadline = Number(value);
    if (!/FROM journal ORDER/.test(String(query))) return;
    probe.starts += 1;
    probe.isRunning = true;
  });
  spy(storage.kv, 'put', () => probe.rowsWritten++);
  spy(storage, 'setAlarm', () => probe.rowsWritten++);
  spy(storage, 'deleteAlarm', () => {
    probe.isRunning = false;
  });
  return probe;
}

export class NodeObject extends Base {
  readonly #probe: ReturnType<typeof newProbe>;
  readonly #coldStartMs: number;
  #coldStart: Promise<void> | null = null;

  constructor(ctx: DurableObjectState, env: Env & { COLD_START_MS?: string }) {
    const probe = instrumented(ctx, env);
    super(ctx, env);
    this.#probe = probe;
    const index = nodes(env).indexOf(nameOf(env, ctx.id) ?? '');
    this.#coldStartMs = Number(env.COLD_START_MS?.split(',')[index] ?? 0);
  }

  override fetch(request: Request): Promise<Response> {
    return this.#called(() => super.fetch(request));
  }

  override alarm(): Promise<void> {
    return this.#called(() => super.alarm());
  }

  async #called<T>(handle: () => Promise<T>): Promise<T> {
    this.#probe.calls += 1;
    try {
      if (!this.#probe.isRunning && this.#coldStartMs > 0) {
        this.#coldStart ??= scheduler.wait(this.#coldStartMs);
        await this.#coldStart;
        this.#coldStart = null;
      }
      return await handle();
    } finally {
      this.#probe.calls -= 1;
    }
  }
}

export default {
  async fetch(request: Request, env: Env): Promise<Response> {
    const { pathname, searchParams } = new URL(request.url);
    if (pathname === '/probe') {
      return Response.json(nodes(env).map((name) => probes[name] ?? newProbe()));
    }
    if (pathname !== '/redial') return worker.fetch(request, env);
    // Dials A as a sibling that knows this deadline does.
    const headers = { Upgrade: 'websocket', [SIBLING]: searchParams.get('deadline') ?? '' };
    const { status } = await objectOf(env, 'A').fetch('http://node/rings/edge/socket', { headers });
    return Response.json(status);
  },
};
