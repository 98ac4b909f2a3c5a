/** How one piece of news goes through the ring: who knows it, round of gossip by round. */

import { html, nothing, svg, type TemplateResult } from 'lit';
import type { LogEvent } from '../../engine/types';

const ROUNDS_MIN = 6;
const [WIDE, HIGH] = [100, 40];

export interface Spread {
  what: string;
  /** Whom it is about: that node knows it by itself. */
  about: number;
  /** After how many rounds each node knew, the first at 0. */
  rounds: number[];
}

/** The newest of who joined or left; nothing where nobody has. */
export function spreadOf(
  marks: readonly LogEvent[],
  roundMs: number,
  nameOf: (node: number) => string,
): Spread | null {
  const isNews = ({ kind }: LogEvent) => kind === 'joined' || kind === 'left';
  const newest = marks.findLast(isNews);
  if (newest?.peer === undefined) return null;
  const { kind, peer } = newest;
  const first = new Map<number, number>();
  for (const mark of marks) {
    const isIt = mark.kind === kind && mark.peer === peer && mark.node !== peer;
    if (isIt && mark.node !== undefined && !first.has(mark.node)) first.set(mark.node, mark.at_ms);
  }
  const times = [...first.values()];
  if (!times.length) return null;
  const began = Math.min(...times);
  return {
    what: `${nameOf(peer)} has ${kind}`,
    about: peer,
    rounds: times.map((at) => (at - began) / roundMs).sort((a, b) => a - b),
  };
}

/**
 * How many of `nodes` know after so many rounds, on average, where each asks one other a round and
 * both learn: those who know grow twice as fast as they meet others who do not.
 */
export const expected = (nodes: number, rounds: number): number =>
  nodes / (1 + (nodes - 1) * Math.exp(-2 * rounds));

export function spread(news: Spread | null, nodes: number): TemplateResult | typeof nothing {
  if (!news || nodes < 2) return nothing;
  const { what, rounds } = news;
  const last = Math.max(ROUNDS_MIN, Math.ceil(rounds.at(-1) ?? 0));
  const x = (round: number) => ((round / last) * WIDE).toFixed(1);
  const y = (count: number) => (HIGH - (count / nodes) * HIGH).toFixed(1);
  const steps = rounds.map((round, i) => `H${x(round)}V${y(i + 1)}`).join('');
  const rest = rounds.length >= nodes ? `H${WIDE}` : '';
  const points = Array.from({ length: 41 }, (_, i) => (i / 40) * last);
  const theory = points.map((round) => `${x(round)} ${y(expected(nodes, round))}`).join('L');
  return html`<figure class="spread"><figcaption>
      ${what}. ${rounds.length} of ${nodes} other nodes know after
      ${(rounds.at(-1) ?? 0).toFixed(1)} gossip rounds. Dashed: the expected curve.</figcaption>
    <svg viewBox="0 -2 ${WIDE} ${HIGH + 4}" preserveAspectRatio="none" aria-hidden="true">${svg`
      <path class="theory" d="M${theory}" vector-effect="non-scaling-stroke" />
      <path d="M0 ${HIGH}${steps}${rest}" vector-effect="non-scaling-stroke" />`}</svg></figure>`;
}
