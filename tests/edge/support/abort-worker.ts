// The worker with test hooks: an object can abort, fail its flushes, count or damage its journal's
// rows, be broken, and report its alarms.

import { type Env, nameOf } from '../../../www/server/adapters/workerd/env.ts';
import { NodeObject as Base } from '../../../www/server/adapters/workerd/worker.ts';

export { default, RoomsObject, WorldObject } from '../../../www/server/adapters/workerd/worker.ts';

export class NodeObject extends Base {
  override async fetch(request: Request): Promise<Response> {
    const { pathname } = new URL(request.url);
    const { BROKEN } = this.env as Env & { BROKEN?: string };
    if (BROKEN && BROKEN === nameOf(this.env, this.ctx.id)) throw new Error('the test says so');
    if (pathname === '/rings/edge/sql') {
      return Response.json(this.ctx.storage.sql.exec(await request.text()).rowsWritten);
    }
    if (pathname === '/rings/edge/abort') this.ctx.abort('the test says so');
    if (pathname === '/rings/edge/rows') {
      return Response.json(this.ctx.storage.sql.exec('SELECT count(*) AS n FROM journal').one().n);
    }
    if (pathname !== '/rings/edge/fail') return super.fetch(request);
    const sync = () => Promise.reject(new Error('the test says so'));
    Object.defineProperty(this.ctx.storage, 'sync', { value: sync });
    return new Response(null, { status: 204 });
  }

  override async alarm(): Promise<void> {
    await super.alarm();
    const { TOLD } = this.env as Env & { TOLD?: string };
    if (TOLD) await fetch(`${TOLD}/${this.ctx.id}`);
  }
}
