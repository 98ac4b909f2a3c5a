/** The controls for many keys: adding them, their tokens, and reads of them. */

import { html, nothing, type TemplateResult } from 'lit';
import { savesNothing } from '../../narrator/copy-words';
import type { Statement } from '../../narrator/statements';
import { ADDED_AT_ONCE, ADDED_MAX, addedSoFar, READS } from '../../state/added-keys';
import { TOKEN_CHOICES, type TokenChoice } from '../../state/board-steps';
import { figure } from '../../state/text';
import type { Board } from './board';

const TOKEN_WORDS: Record<TokenChoice, [label: string, title: string]> = {
  even: ['Even', 'One token for each node, about evenly spaced'],
  random: ['Random', 'One token for each node, at a random position'],
  8: ['8', '8 tokens for each node, at random positions'],
  64: ['64', '64 tokens for each node, at random positions'],
};

function addButton(board: Board, look: string): TemplateResult {
  const isFull = addedSoFar(board.ring) >= ADDED_MAX;
  return html`<button class=${look} data-once aria-disabled=${isFull || board.members.length === 0}
    title=${isFull ? `The whiteboard has room for ${figure(ADDED_MAX)} such keys` : nothing}
    @click=${() => board.addKeys()}>Add ${ADDED_AT_ONCE} keys</button>`;
}

function tokensField(board: Board): TemplateResult | typeof nothing {
  const { history } = board.ring;
  if (!history) return nothing;
  const chosen = history.tokens;
  const option = (choice: TokenChoice) => html`<button aria-pressed=${choice === chosen}
    title=${TOKEN_WORDS[choice][1]} @click=${() => board.setTokens(choice)}>${TOKEN_WORDS[choice][0]}</button>`;
  return html`<div class="board-row" role="group" aria-label="Tokens"><span aria-hidden="true">Tokens</span>
    <span class="seg">${TOKEN_CHOICES.map(option)}</span></div>`;
}

function readButtons(board: Board): TemplateResult | typeof nothing {
  const { can, run, ui } = board.ring;
  if (!can.countReads) return nothing;
  const { key } = ui.selection;
  return html`<div class="board-row">
    <button class="btn" data-once @click=${() => board.sendReads()}>Send ${READS} reads</button>
    <button class="btn" data-once aria-disabled=${!key} @click=${() => key && board.sendReads(key)}
      title=${key ? `Half of the reads are for ${run.keyName(key)}` : 'Select a key first'}
      >Make it hot</button></div>`;
}

/** A new board has only the first button. */
export function dataControls(board: Board): TemplateResult {
  const hasKeys = addedSoFar(board.ring) > 0;
  return html`<div class="board-data" role="group" aria-label="Data">
    <div class="board-row">${addButton(board, 'btn')}</div>
    ${hasKeys ? [tokensField(board), readButtons(board)] : nothing}</div>`;
}

/** What follows the sentence about a repair by anti-entropy. */
export function exchangeButtons(board: Board, statement: Statement | undefined): unknown {
  if (statement?.is !== 'copy-change' || statement.mechanism !== 'anti-entropy') return nothing;
  const { change } = statement;
  if (!change?.range || !board.ring.showExchange) return nothing;
  const wantsKeys = savesNothing(change.range) && addedSoFar(board.ring) === 0;
  return html`<button class="quiet" @click=${() => board.showExchange(change)}>Show the trees</button>
    ${wantsKeys ? addButton(board, 'quiet') : nothing}`;
}
