/** Arranges the whiteboard around its ring, and says what its keys do. */

import { html } from 'lit';
import type { Clicker, KeyHandler, KeyPress } from '../../state/keys';
import type { Region, Screen } from '../../ui/mode';
import type { Board } from './board';
import { Card } from './card';
import { CLIENTS } from './clients';
import { footer, ringControls, togglePause } from './controls';
import { insidePanel } from './inside';
import { storesTable } from './stores';

export { default as styles } from './whiteboard.css?inline';

/** What the page around the whiteboard adds to it. */
export interface Surroundings {
  header: Region;
  /** The whiteboard's ring. Absent while another view is on the stage. */
  view?: Region;
  /** Above the table. */
  details?: Region;
  /** Below the ring's controls, on a phone. */
  tools?: Region;
  timeline?: Region;
}

export class BoardScreen implements KeyHandler {
  readonly #cards: Card[];

  constructor(private readonly board: Board) {
    this.#cards = CLIENTS.map((client) => new Card(board, client));
  }

  screen({ header, view, details, tools, timeline }: Surroundings): Screen {
    const { board } = this;
    const [ann, bob] = this.#cards;
    const common: Screen = {
      look: 'whiteboard',
      header,
      view,
      footer: () => footer(board),
      details: () => html`<aside class="board-details" aria-label="Stores" tabindex="0"
        >${details?.()} ${storesTable(board)} ${insidePanel(board)}</aside>`,
      timeline,
    };
    if (board.engine.ui.isPhone) {
      // The shell opens the first tab by default, and the third for a selection.
      const tabs = [
        { id: 'desk', label: 'Ann', body: () => html`${ann?.template()}` },
        { id: 'bob', label: 'Bob', body: () => html`${bob?.template()} ` },
        { id: 'insp', label: 'Stores' },
        { id: 'ring', label: 'Ring', body: () => html`${ringControls(board)} ${tools?.()}` },
      ];
      return { ...common, tabs };
    }
    return {
      ...common,
      guide: () => html`<aside class="board-clients" aria-label="Clients"
        >${this.#cards.map((card) => card.template())}</aside>`,
      controls: () => ringControls(board),
    };
  }

  /** A clicker's Next skips a wait, or shows the next hop of a paused run. */
  clicker(): Clicker {
    const { clock, ui } = this.board.engine;
    const next = async (): Promise<void> => {
      if (clock.pace.is === 'sped-up') await clock.skip?.();
      else if (clock.hasHop) await clock.nextHop();
    };
    return { next: () => ui.guard(next()) };
  }

  shortcut({ key, onButton, typing }: KeyPress): (() => void) | null {
    const { board } = this;
    const { ui } = board.engine;
    if (typing) return null;
    if (key === ' ' && !onButton) return () => togglePause(board);
    if (key !== 'Escape' || !ui.picked) return null;
    return () => {
      ui.picked = null;
      ui.changed();
    };
  }
}
