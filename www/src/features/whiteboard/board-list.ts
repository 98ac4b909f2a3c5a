/** The dialog Boards: the whiteboards that the browser keeps, to open, name, copy or delete. */

import { html, nothing, type TemplateResult } from 'lit';
import { ref } from 'lit/directives/ref.js';
import { repeat } from 'lit/directives/repeat.js';
import {
  copyBoard,
  deleteBoard,
  keysOf,
  nameBoard,
  type StoredBoard,
  storedBoards,
} from '../../state/stored-boards';
import { count, shortened } from '../../state/text';
import { visible } from '../../ui/invisible';
import { showModal } from '../../ui/modal';

export interface BoardListPage {
  /** The id of the board on the stage, if that is stored. */
  openId(): string | undefined;
  open(board: StoredBoard): void;
  /** Called after a board was deleted, which makes room. */
  onDelete(): void;
  changed(): void;
}

const KEYS_NAMED = 3;
const NAME_MAX = 80;
const DATE = new Intl.DateTimeFormat('en-GB', { dateStyle: 'medium', timeStyle: 'short' });

function keysText({ file }: StoredBoard): string {
  const keys = keysOf(file);
  const named = keys.slice(0, KEYS_NAMED).map((key) => visible(shortened(key, 20)));
  const more = keys.length > KEYS_NAMED ? ` and ${keys.length - KEYS_NAMED} more` : '';
  return named.join(', ') + more || 'no keys';
}

export const titleOf = (board: StoredBoard): string => board.name || keysText(board);

export class BoardList {
  /** Absent while the dialog is closed. */
  #boards: StoredBoard[] | undefined;
  /** The board whose deletion waits for a second click. */
  #doomed = '';
  #error = '';

  constructor(private readonly page: BoardListPage) {}

  button(): TemplateResult {
    return html`<button class="quiet" aria-haspopup="dialog" title="The whiteboards that this browser keeps"
      @click=${() => this.#change(() => {})}>Boards</button>`;
  }

  template(): TemplateResult | typeof nothing {
    const boards = this.#boards;
    if (!boards) return nothing;
    const empty = html`<p>This browser keeps each whiteboard from its first action. There is none yet.</p>`;
    return html`<dialog class="board-list" aria-labelledby="board-list" ${ref(showModal)}
      @close=${this.#close} @keydown=${(event: Event) => event.stopPropagation()}>
      <form method="dialog"><h2 id="board-list">Boards</h2><button class="btn">Close</button></form>
      ${this.#error ? html`<p role="alert">${this.#error}</p>` : nothing}
      ${boards.length > 0 ? repeat(boards, ({ id }) => id, this.#row) : empty}</dialog>`;
  }

  #row = (board: StoredBoard): TemplateResult => {
    const { id, name, changedAt, file } = board;
    const rename = ({ target }: Event) =>
      this.#change(() => nameBoard(id, (target as HTMLInputElement).value));
    const open = (): void => {
      this.#close();
      // Another tab may have changed it since the list was drawn.
      this.page.open(storedBoards().find((it) => it.id === id) ?? board);
    };
    const remove = ({ currentTarget }: Event): void => {
      if (this.#doomed !== id) {
        this.#doomed = id;
        this.page.changed();
        return;
      }
      (currentTarget as Element).closest('dialog')?.querySelector('button')?.focus();
      this.#change(() => deleteBoard(id));
      this.page.onDelete();
    };
    const state = id === this.page.openId() ? ', open now' : '';
    return html`<section role="group" aria-label=${titleOf(board)}>
      <input aria-label="Name" placeholder="Name this board" maxlength=${NAME_MAX} .value=${name} @change=${rename} />
      <p><b translate="no">${keysText(board)}</b>
        <span class="board-about-stored">${count(file.board.gestures?.length ?? 0, 'action')}, ${DATE.format(changedAt)}${state}</span></p>
      <div><button class="go" @click=${open}>Open</button>
        <button class="btn" @click=${() => this.#change(() => copyBoard(id))}>Copy</button>
        <button class="btn" data-once @click=${remove}>${this.#doomed === id ? 'Delete for good' : 'Delete'}</button></div></section>`;
  };

  #change(work: () => void): void {
    this.#doomed = '';
    this.#error = '';
    try {
      work();
    } catch {
      this.#error = 'The browser’s storage is full. Delete a board first.';
    }
    this.#boards = storedBoards();
    this.page.changed();
  }

  #close = (): void => {
    this.#boards = undefined;
    this.page.changed();
  };
}
