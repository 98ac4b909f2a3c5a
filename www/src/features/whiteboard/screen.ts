/** Arranges the whiteboard around its ring, and says what its keys do. */

import { html, nothing, type TemplateResult } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import type { Clicker, KeyHandler, KeyPress } from '../../state/keys';
import type { Guidance } from '../../ui/board-view';
import { styles as cardStyles } from '../../ui/key-form/key-form';
import { guideColumn, type Region, type Screen, type Tab } from '../../ui/mode';
import { type Board, CLIENTS, type Client } from './board';
import { footer, ringControls, scriptFooter, togglePause } from './controls';
import controlStyles from './controls.css?inline';
import { dataControls } from './data-controls';
import { lowerPanel } from './inside';
import narrowStyles from './narrow.css?inline';
import { storesTable } from './stores';
import storesStyles from './stores.css?inline';
import layoutStyles from './whiteboard.css?inline';

export const styles = cardStyles + layoutStyles + storesStyles + controlStyles + narrowStyles;

/** What the page around the whiteboard adds to it, or replaces. */
export interface Surroundings {
  header: Region;
  /** The whiteboard's ring. Absent while another view is on the stage. */
  view?: Region;
  /** Describes the run, above the cards. */
  about?: Region;
  /** The editor, a guide or a class. It takes the column of the cards, which follow below it. */
  panel?: Region;
  /** Whether the panel needs the room of the cards. */
  foldsCards?: boolean;
  /** Replaces the cards of Ann and Bob, for a task or a class. */
  card?: Region;
  /** Replaces the sentence of a run that has a later script. The timeline then has its clock. */
  caption?: Region;
  /** Adds a main button to the caption and the clock. */
  guidance?: () => Guidance;
  /** Stands above the buttons that control time. */
  offer?: Region;
  /** A modal dialog. */
  dialog?: Region;
  /** Replaces the ring's controls. */
  controls?: Region;
  /** Replaces the table and the open node. */
  details?: Region;
  /** Below the ring's controls, on a phone. The stylesheet puts their engine switch above. */
  tools?: Region;
  timeline?: Region;
}

const description = (about: Region): TemplateResult =>
  html`<aside class="board-about" aria-label="Guide">${about()}</aside>`;

export class BoardScreen implements KeyHandler {
  constructor(private readonly board: Board) {}

  screen(surroundings: Surroundings): Screen {
    const { board } = this;
    const { header, view, caption, guidance, details, timeline } = surroundings;
    const { controls = () => ringControls(board) } = surroundings;
    const common: Screen = {
      look: caption ? 'whiteboard is-scripted' : 'whiteboard',
      header,
      view,
      footer: () => [
        caption ? scriptFooter(caption()) : footer(board, guidance?.(), surroundings.offer?.()),
        surroundings.dialog?.(),
      ],
      details: () => html`<aside class="insp board-details" aria-label="Stores" tabindex="0"
        >${board.ring.ui.isPhone && !surroundings.card ? dataControls(board) : nothing}
        ${details?.() ?? [storesTable(board), lowerPanel(board)]}</aside>`,
      timeline,
    };
    return board.ring.ui.isPhone
      ? { ...common, tabs: this.#tabs(surroundings, controls) }
      : { ...common, guide: () => this.#clients(surroundings), controls };
  }

  #card(client: Client): unknown {
    return keyed(client, html`<div class="board-card">${this.board.card(client).template()}</div>`);
  }

  #clients({ about, panel, foldsCards, card }: Surroundings): TemplateResult {
    const content = card?.() ?? [
      CLIENTS.map((client) => this.#card(client)),
      dataControls(this.board),
    ];
    if (!panel) {
      return html`<div class="board-clients">${about && description(about)}
        <aside class="board-cards" aria-label="Clients">${content}</aside></div>`;
    }
    const cards = html`<div class="board-cards">${content}</div>`;
    const folded = html`<details class="board-folded-cards"
      ><summary class="quiet">${card ? 'Client' : 'Ann and Bob'}<i class="caret"></i></summary>${cards}</details>`;
    return guideColumn(panel(), nothing, foldsCards ? folded : cards);
  }

  /** The shell opens `guide` for a step, `desk` by default, and `insp` for a selection. */
  #tabs({ about, panel, card, tools }: Surroundings, controls: Region): Tab[] {
    const guide = panel
      ? () => html`<aside class="guide" aria-label="Guide">${panel()}</aside>`
      : about && (() => description(about));
    const cards: Tab[] = card
      ? [{ id: 'desk', label: 'Actions', body: card }]
      : [
          { id: 'desk', label: 'Ann', body: () => this.#card('Ann') },
          { id: 'bob', label: 'Bob', body: () => this.#card('Bob') },
        ];
    const ring = () => html`<div class="board-ring-tab">${controls()} ${tools?.()}</div>`;
    return [
      ...(guide ? [{ id: 'guide', label: 'Guide', body: guide }] : []),
      ...cards,
      { id: 'insp', label: 'Stores' },
      { id: 'ring', label: 'Ring', body: ring },
    ];
  }

  /** A clicker's Next skips a wait, or shows the next hop of a paused run. */
  clicker(): Clicker {
    const { clock, ui } = this.board.ring;
    const next = async (): Promise<void> => {
      if (clock.pace.is === 'sped-up') await clock.skip?.();
      else if (clock.hasHop) await clock.nextHop?.();
    };
    return { next: () => ui.guard(next()) };
  }

  shortcut({ key, onButton, typing }: KeyPress): (() => void) | null {
    const { board } = this;
    const { ui } = board.ring;
    if (typing) return null;
    if (key === ' ' && !onButton) return () => togglePause(board);
    if (key !== 'Escape' || !ui.picked) return null;
    return () => {
      ui.picked = null;
      ui.changed();
    };
  }
}
