/** The five nodes of a run, with the key's replicas and the network partition. */

import { html, nothing, svg, type TemplateResult } from 'lit';
import type { FaultPeriod } from '../../../shared/stress/history';
import { rangesOf } from '../../engine/ranges';
import { listOf } from '../../state/name-lists';
import { tintOf } from '../../ui/tint';
import { NODES } from './experiments';
import type { Run } from './run';
import { partitionText } from './words';

const [RADIUS, DISC] = [100, 19];

/** `turn` is a fraction of the circle, clockwise from the top. */
const at = (turn: number, radius = RADIUS): [number, number] => [
  radius * Math.sin(2 * Math.PI * turn),
  -radius * Math.cos(2 * Math.PI * turn),
];

/** A straight line between the two sides. The nodes of one side are neighbours. */
function divider(nodes: { name: string; end: number }[], { nodes: side, toMs }: FaultPeriod) {
  const [from = [0, 0], to = [0, 0]] = nodes.flatMap(({ name, end }, i) => {
    const next = nodes[(i + 1) % nodes.length] ?? { name, end };
    const between = end + 0.5 / nodes.length;
    return side.includes(name) === side.includes(next.name) ? [] : [at(between)];
  });
  const [dx, dy] = [0.2 * (to[0] - from[0]), 0.2 * (to[1] - from[1])];
  return svg`<path class="divider ${toMs < Infinity ? 'healed' : ''}"
    d="M${from[0] - dx} ${from[1] - dy}L${to[0] + dx} ${to[1] + dy}" />`;
}

export function ringFigure({ layout, test }: Run): TemplateResult {
  if (!layout) return html`<figure></figure>`;
  const { ring, key } = layout;
  const [partition] = test?.history.faults ?? [];
  const nodes = rangesOf(ring).map(({ owner, end }, i, all) => {
    const { id = 0, name = '' } = ring.nodes[owner ?? -1] ?? {};
    return { name, end, start: all.at(i - 1)?.end ?? 0, isReplica: key.replicas.includes(id) };
  });
  const drawn = nodes.map(({ name, start, end, isReplica }) => {
    const [x, y] = at(end);
    const tint = tintOf(NODES.indexOf(name));
    return {
      arc: svg`<path class="arc ${tint}" d="M${at(start)}A${RADIUS} ${RADIUS} 0 0 1 ${at(end)}" />`,
      disc: svg`<g class=${tint} transform="translate(${x} ${y})"><circle r=${DISC} />
        <text class="letter" y="6">${name}</text>
        ${isReplica ? svg`<text x=${-0.44 * x} y=${4 - 0.34 * y}>replica</text>` : nothing}</g>`,
    };
  });
  const replicas = listOf(nodes.flatMap(({ name, isReplica }) => (isReplica ? name : [])).sort());
  return html`<figure><svg viewBox="-140 -128 280 258" role="img"
      aria-label="A ring of the nodes ${listOf(NODES)}">
      ${drawn.map(({ arc }) => arc)} ${partition ? divider(nodes, partition) : nothing}
      ${drawn.map(({ disc }) => disc)}</svg>
    <figcaption><p>${replicas} are the set’s replicas.</p>
      <p>${partitionText(partition)}</p></figcaption></figure>`;
}
