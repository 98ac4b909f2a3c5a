/** The list of what a replay under other settings has changed. */

import { html, nothing, type TemplateResult } from 'lit';
import { withDiscs } from '../../ui/node-tag';
import type { Board } from './board';
import { differenceSentence } from './notes';

export function differencesPanel(board: Board): TemplateResult | typeof nothing {
  const { differences, listsDifferences, ring } = board;
  if (!listsDifferences || differences.length === 0) return nothing;
  const items = differences.map(
    (one) => html`<li>${withDiscs(ring.run, differenceSentence(ring.run, one))}</li>`,
  );
  return html`<section class="board-differences"><h2>What came out differently</h2><ul>${items}</ul></section>`;
}
