/** Shows the quorums of a story's requests side by side. */

import { html, nothing, type TemplateResult } from 'lit';
import type { RunView } from '../../state/run-store';
import type { QuorumCard, Spotlight } from '../../state/ui-state';
import { markIcon } from '../marks';
import { tintOf } from '../tint';
import { tintsOf } from './turns';

export function quorumCards(run: RunView, { quorums }: Spotlight): TemplateResult | typeof nothing {
  const card = ({ title, look, nodes, fallbacks }: QuorumCard) =>
    html`<li class="quorum-card ${look}"><b>${look === 'stale-read' ? markIcon('stale') : nothing}${title}</b> ${nodes.map(
      (node) => html`<span><i class=${tintOf(node, tintsOf(run.snap))}>${run.nodeName(node)}</i>
        ${fallbacks.includes(node) ? 'fallback' : 'replica'}</span> `,
    )}</li>`;
  return quorums
    ? html`<ul class="quorum-cards" aria-label="Quorums">${quorums.map(card)}</ul>`
    : nothing;
}
