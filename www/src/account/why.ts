/** The account that stands above an answer to "Why?". */

import type { About, OpView } from '../engine/types';
import type { App } from '../state/app';
import { markedAccountOf } from './account';
import { factsOf } from './facts';

type Deps = Pick<App, 'run' | 'session'>;

/** Returns the account of a request, or of the key or hint that was asked about, and its time. */
export async function accountAbout(
  { run, session }: Deps,
  about: About,
): Promise<{ text: string; at_ms: number } | undefined> {
  const event = 'event' in about ? await session.ask('event', { id: about.event }) : null;
  const name = 'op' in about ? about.op : event?.op;
  // The engine keeps no request of a workload under its name.
  const request = name
    ? ((await session.ask('read', { question: ['op', name] }).catch(() => {})) as
        | OpView
        | undefined)
    : undefined;
  const key = request?.key ?? ('key' in about ? about.key : 'hint' in about && about.hint.key);
  if (typeof key !== 'string') return undefined;
  // The copies and the nodes' states must be of one moment, also while the run plays.
  const ask = { key, node: -1, spots: [], marksFrom: run.marksFrom, questions: {} };
  const snap = await session.ask('snapshot', ask);
  const latest = snap.ops.find(({ id }) => id === name) ?? request;
  return { text: markedAccountOf(factsOf(run, snap, { request: latest })), at_ms: snap.now };
}
