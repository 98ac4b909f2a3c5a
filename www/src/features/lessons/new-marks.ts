/** Labels each of the ring's marks below the picture in which the course first draws it. */

import { html, type TemplateResult } from 'lit';
import { type Mark, markIcon } from '../../ui/marks';
import type { Deps } from './panel';

/** A mark without a definition is drawn as text. */
type Entry = readonly [mark: Mark | '↻' | '■' | '◠', meaning: string];

const HELD_UP: Entry = ['hinted', 'a hint that cannot cross the partition'];

/** By lesson and step. The marks of `start` are there before the step's run, and the others after it. */
const NEW_MARKS: Record<string, { start?: Entry[]; end?: Entry[] }> = {
  '1.1': { end: [['◠', 'arc: a node’s share of the carts, in its colour']] },
  '1.3': {
    start: [
      ['key', 'the key’s hash'],
      ['↻', 'clockwise'],
    ],
    end: [
      ['forwarded', 'forwarding, or a reply'],
      ['request', 'copies'],
      ['■', 'the W = 2 nodes that Ann waited for'],
    ],
  },
  '1.4': {
    end: [
      ['request', 'asks a replica'],
      ['■', 'the R = 2 nodes that replied first'],
    ],
  },
  '1.9': {
    start: [['heartbeat', 'knows about G']],
    end: [
      ['heartbeat', 'knows about G'],
      ['gossip', 'passed on the news'],
    ],
  },
  '2.2': {
    start: [['down', '“3 · down”: replica 3 is down']],
    end: [
      ['lost', 'message lost'],
      ['stale', 'copy has missed a write'],
    ],
  },
  '2.3': {
    end: [
      ['hinted', 'copy sent in place of C’s'],
      ['hint', 'hint'],
    ],
  },
  '4.1': { start: [['latency', 'C is slow']], end: [['latency', 'C is slow']] },
  '5.4': { end: [HELD_UP] },
  '5.7': { start: [HELD_UP] },
};

/** Returns nothing if the picture has no new mark. */
export function newMarks({ guide }: Deps): TemplateResult | undefined {
  const { lesson, at, phase, isIntro, detour, shown } = guide;
  const isAtStart = isIntro || phase === 'asked' || phase === 'entering';
  const entries = NEW_MARKS[`${lesson}.${at + 1}`]?.[isAtStart ? 'start' : 'end'];
  if (!entries || detour || shown?.table) return undefined;
  const entry = ([mark, meaning]: Entry) =>
    html`<span>${mark === '↻' || mark === '■' || mark === '◠' ? mark : markIcon(mark)} ${meaning}</span> `;
  return html`<span class="new-marks">${entries.map(entry)}</span>`;
}
