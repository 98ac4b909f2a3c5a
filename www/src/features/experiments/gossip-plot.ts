/** Rounds against nodes, where each step to the right is three times as many. */

import { nothing, type SVGTemplateResult, svg } from 'lit';
import { figure } from '../../state/text';

export interface Spread {
  nodes: number;
  news: number;
  mean: number;
  slowest: number;
  model: number;
}

export const theory = (nodes: number): number => Math.log(nodes) / Math.log(3);

const [WIDTH, HEIGHT] = [640, 300];
const [LEFT, RIGHT, TOP, BOTTOM] = [40, 90, 22, 40];
const NODES = [10, 30, 100, 300, 1_000, 3_000];
const ROUNDS = [0, 2, 4, 6, 8, 10];

const x = (nodes: number): number =>
  LEFT + (Math.log(nodes / 10) / Math.log(300)) * (WIDTH - LEFT - RIGHT);
const y = (rounds: number): number => HEIGHT - BOTTOM - (rounds / 10) * (HEIGHT - TOP - BOTTOM);

export function gossipPlot(rows: readonly Spread[]): SVGTemplateResult {
  const at = (nodes: number, rounds: number) => `${x(nodes).toFixed(1)} ${y(rounds).toFixed(1)}`;
  const last = rows.at(-1);
  return svg`<svg class="chart" viewBox="0 0 ${WIDTH} ${HEIGHT}" role="img"
      aria-label="Rounds of gossip against nodes; the table below has the figures">
    <g class="grid">${ROUNDS.map(
      (rounds) => svg`<path d="M${LEFT} ${y(rounds)}H${WIDTH - RIGHT}" />
        <text class="r" x=${LEFT - 8} y=${y(rounds) + 4}>${rounds}</text>`,
    )}</g>
    <g class="mid">${NODES.map(
      (nodes) => svg`<text x=${x(nodes)} y=${y(0) + 17}>${figure(nodes)}</text>`,
    )}<text class="axis-name" x=${(LEFT + WIDTH - RIGHT) / 2} y=${HEIGHT - 5}>nodes</text></g>
    <text class="axis-name" x="2" y="11">rounds</text>
    <path class="reference-line" d="M${at(10, theory(10))}L${at(3_000, theory(3_000))}" />
    <text x=${x(3_000) + 10} y=${y(theory(3_000)) + 14}>log₃ n</text>
    ${
      last && rows.length > 1
        ? svg`<path class="model" d="M${rows.map((row) => at(row.nodes, row.model)).join('L')}" />
          <text x=${x(last.nodes) + 10} y=${y(last.model) - 4}>model</text>`
        : nothing
    }
    ${rows.map((row) => svg`<circle cx=${x(row.nodes)} cy=${y(row.mean)} r="4.5" />`)}
  </svg>`;
}
