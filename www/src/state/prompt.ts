/** What the page says before the first command: a task to try, or the status of a real node. */

import type { RealView } from '../engine/real';
import type { App } from './app';
import { toDo } from './guide/todo';
import { count } from './text';

type Deps = Pick<App, 'run' | 'guide'>;

const FIRST_REAL = 'Write a value here, then read it through another node.';

/** Nobody has acted yet: the page says what to try. */
export const isFirst = (app: Deps): boolean =>
  !app.run.acted && !app.run.fatal && app.run.snap !== null;

/** The guide's first task; in a real ring, how this node stands. */
export function toTry(app: Deps): string {
  const { link, real } = app.run;
  const [text = ''] = toDo(app.guide).texts;
  if (!link) return /[.?]$/.test(text) ? text : `${text}.`;
  return real && real.standing !== 'member' ? standingOf(app, real) : FIRST_REAL;
}

/** What a put is told while it would be refused for that. */
export const FORMING = 'The ring is forming: every key will have its replicas in a few seconds.';

/** There are nodes enough for R and W, and not yet for each key. */
export function isForming({ run: { snap } }: Deps): boolean {
  const { r = 1, w = 1, nodes = [], homes_min = Infinity } = snap?.ring ?? {};
  const need = Math.max(r, w);
  return nodes.length >= need && homes_min < need;
}

/** Where it stands: no member yet, alone, or one of several. */
export function standingOf(app: Deps, real: RealView): string {
  const { snap, link } = app.run;
  switch (real.standing) {
    case 'asking':
      return link?.via
        ? 'It is connecting to the node named in the link.'
        : 'It is looking for other nodes.';
    case 'joining':
      return 'A member is adding it to the ring.';
    case 'waiting':
      return 'No node responds. Other nodes of this ring have data in this browser: open one.';
    case 'left':
      return 'It has left the ring.';
    case 'member': {
      const others = Math.max(0, (snap?.ring.nodes.length ?? 1) - 1);
      const suspected = snap?.state.nodes[real.name]?.suspects?.length ?? 0;
      const there = others - suspected + 1;
      const { r = 1, w = 1 } = snap?.ring ?? {};
      const who = others
        ? `It shares the ring with ${count(others, 'node')}`
        : 'It is the only node';
      const doubt = suspected ? `, and suspects ${suspected} of them` : '';
      if (isForming(app)) return `${who}${doubt}. ${FORMING}`;
      if (there >= Math.max(r, w)) return `${who}${doubt}.`;
      return `${who}${doubt}. Open another tab to reach R = ${r} and W = ${w}.`;
    }
  }
}
