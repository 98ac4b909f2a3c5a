/** What a class did on its real ring, as a scenario: the same acts on a simulated network. */

import type { Line, State } from '../../../shared/room-texts';
import { CART } from '../../state/content/scenarios';
import { count } from '../../state/text';
import { GOODS } from './goods';
import { WALL } from './link';

export interface Act {
  /** Of the wall's clock. */
  ms: number;
  seat: string;
  /** What it asked for, or how it came and went. */
  what: { line: Line; outcome: string } | { state: State };
}

interface Recorded {
  version: 1;
  title: string;
  seed: string;
  config: { nodes: { name: string }[] };
  script: Line[];
  until_ms: number;
}

/** After the last act the ring has so long to come to rest. */
const REST_MS = 10_000;

/**
 * Whoever comes late has a seat first, and then a page that is a node: between them it is gone for
 * a moment, and nothing has crashed.
 */
const TURNING_MS = 5_000;

/** Nothing where nobody asked for anything. */
export function recordOf(acts: readonly Act[], code: string): Recorded | null {
  const first = acts.find(({ what }) => 'line' in what);
  if (!first) return null;
  const script: Line[] = [];
  const states = new Map<string, State>([[WALL, 'here']]);
  let asked = 0;
  for (const { ms, seat, what } of acts.filter((act) => !isTurning(act, acts, first.ms))) {
    const at_ms = Math.max(0, ms - first.ms);
    if ('line' in what) {
      const named = namedLine(what.line, seat, ++asked);
      if (named) script.push({ at_ms, ...named });
      continue;
    }
    const before = states.get(seat);
    const change = ms <= first.ms ? null : changeOf(before, what.state, seat);
    // Who was never there when it began has no node yet.
    if (before !== undefined || what.state === 'here') states.set(seat, what.state);
    if (change) script.push({ at_ms, ...change });
  }
  const joined = new Set(script.flatMap(({ join }) => (join ? [(join as Named).name] : [])));
  const names = [...states.keys()].filter((name) => !joined.has(name));
  return {
    version: 1,
    title: `Class ${code}: the same acts on a simulated network`,
    seed: `class-${code}`,
    config: { nodes: names.map((name) => ({ name })) },
    script,
    until_ms: Number(script.at(-1)?.at_ms ?? 0) + REST_MS,
  };
}

/** Gone soon after it first came, and soon back. */
function isTurning({ ms, seat, what }: Act, acts: readonly Act[], begunAt: number): boolean {
  if (!('state' in what) || what.state !== 'gone') return false;
  const moves = acts.filter((act) => act.seat === seat && 'state' in act.what);
  const came = moves[0]?.ms ?? ms;
  const back = moves.find((act) => act.ms > ms)?.ms ?? Number.POSITIVE_INFINITY;
  return came > begunAt && ms - came < TURNING_MS && back - ms < TURNING_MS;
}

interface Named {
  name: string;
}

/** A put, a get or a delete, through the seat's own node and with a name of its own. */
function namedLine(line: Line, seat: string, number: number): Line | null {
  const [[verb, fields] = []] = Object.entries(line);
  if (!verb || !['put', 'get', 'delete'].includes(verb)) return null;
  const { key, value } = fields as { key: string; value?: string };
  const said = { as: `${seat}-${number}`, key, via: seat };
  return { [verb]: value === undefined ? said : { ...said, value } };
}

/** One that sleeps is paused; one that is gone has crashed, and its disk is kept. */
function changeOf(before: State | undefined, now: State, node: string): Line | null {
  if (before === now) return null;
  if (before === undefined) return now === 'here' ? { join: { name: node, via: WALL } } : null;
  if (now === 'asleep') return before === 'here' ? { pause: { node } } : null;
  if (now === 'gone') return before === 'here' ? { crash: { node } } : null;
  return before === 'asleep' ? { resume: { node } } : { restart: { node } };
}

/** “K4 put bread”. Text that came from nobody's shelf is told by its length, unless it is open. */
export function toldOf({ seat, what }: Act, isOpen: boolean): string {
  if (!('line' in what)) return '';
  const [[verb = '', fields] = []] = Object.entries(what.line);
  const { key = '', value } = fields as { key?: string; value?: string };
  const said = (text: string) =>
    isOpen || [CART, ...GOODS].includes(text) ? text : count([...text].length, 'letter');
  const did = { put: `put ${said(value ?? '')} into`, get: 'got', delete: 'deleted' }[verb];
  const refused = what.outcome === 'ok' ? '' : `: ${what.outcome}`;
  return `${seat} ${did ?? verb} ${said(key)}${refused}`;
}
