/** Accessible names: a test finds a thing as a person does. */

import { hasLeft } from '../engine/members';
import type { App } from '../state/app';
import { busyPercent } from '../state/capacity';
import { isShop } from '../state/shop/scenario';
import { count } from '../state/text';

type Deps = Pick<App, 'run'>;

const STATES = ['up', 'crashed', 'paused', 'left', 'unknown'] as const;
export type NodeLook = (typeof STATES)[number] | 'slow';

export const stateWord = (code: number): (typeof STATES)[number] => STATES[code] ?? 'up';

/** `Node C, up, 12 keys, 3 hints`, and what else is out of the ordinary. */
export function nodeLabel(app: Deps, index: number): string {
  const { frame } = app.run;
  const name = app.run.nodeName(index);
  if (stateWord(frame.nodeState(index)) === 'unknown') return `Node ${name}, unknown`;
  const parts = [`Node ${name}`, stateWord(frame.nodeState(index))];
  if (!app.run.snap?.unreported?.includes(name)) {
    parts.push(count(frame.nodeKeys(index), 'key'), count(frame.nodeHints(index), 'hint'));
  }
  if (frame.nodeSlow(index) > 1) parts.push(`slow ×${frame.nodeSlow(index)}`);
  const [queue, busy] = [frame.nodeQueue(index), busyPercent(app.run, index)];
  if (busy !== undefined) parts.push(`${busy}% busy`);
  else if (queue && !isShop(app.run)) parts.push(`${queue} waiting`);
  const disk = ['', 'disk lost', 'disk full', 'disk failing', 'disk slow'][frame.nodeDisk(index)];
  if (disk) parts.push(disk);
  const place = app.run.snap?.places?.[index];
  if (place) parts.push(place);
  return parts.join(', ');
}

export function lookOf(app: Deps, index: number): NodeLook {
  const state = stateWord(app.run.frame.nodeState(index));
  const ring = app.run.snap?.ring;
  if (state === 'crashed' && ring && hasLeft(ring, app.run.nodeName(index))) return 'left';
  return state === 'up' && app.run.frame.nodeSlow(index) > 1 ? 'slow' : state;
}

const LETTERS = Array.from('ABCDEFGHIJKLMNOPQRSTUVWXYZ');

/** The next name that the ring has not used, as the engine counts them: A to Z, A1 to Z1 … */
export function freeName(taken: readonly string[]): string {
  for (let round = 0; ; round++) {
    const names = LETTERS.map((letter) => letter + (round || ''));
    const free = names.find((name) => !taken.includes(name));
    if (free) return free;
  }
}
