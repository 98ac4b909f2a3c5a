/** What happened: the sentences about the latest actions, and about each change of a named key's copies. */

import { html, nothing, type TemplateResult } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import { tied } from '../../state/content/format';
import { withDiscs } from '../../ui/node-tag';
import type { Board } from './board';
import { exchangeButtons } from './data-controls';
import type { Told } from './log';

export function happenedPanel(board: Board): TemplateResult | typeof nothing {
  const { happened, ring } = board;
  if (happened.length === 0) return nothing;
  const item = ({ text, statement }: Told) =>
    html`<li>${withDiscs(ring.run, tied(text))} ${exchangeButtons(board, statement)}</li>`;
  return html`<section class="board-panel board-happened" aria-labelledby="board-happened">
    <h2 id="board-happened">What happened</h2>
    <ol reversed tabindex="0" aria-labelledby="board-happened"
      >${repeat(happened, ({ id }) => id, item)}</ol></section>`;
}
