/** Arranges the whiteboard around its ring, and says what its keys do. */

import { html, nothing, type TemplateResult } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import type { Clicker, KeyHandler, KeyPress } from '../../state/keys';
import type { Guidance } from '../../ui/board-view';
import { styles as cardStyles } from '../../ui/key-form/key-form';
import type { Region, Screen, Tab } from '../../ui/mode';
import type { Board } from './board';
import { CLIENTS } from './board';
import { footer, ringControls, togglePause } from './controls';
import { insidePanel } from './inside';
import { storesTable } from './stores';
import ownStyles from './whiteboard.css?inline';

export const styles = cardStyles + ownStyles;

/** What the page around the whiteboard adds to it, or replaces. */
export interface Surroundings {
  header: Region;
  /** The whiteboard's ring. Absent while another view is on the stage. */
  view?: Region;
  /** Describes the run, above the cards. */
  about?: Region;
  /** Replaces the caption and the clock, for a run that has its own pace. */
  caption?: Region;
  /** Adds a main button to the caption and the clock. */
  guidance?: () => Guidance;
  /** Replaces the ring's controls. */
  controls?: Region;
  /** Replaces the table and the open node. */
  details?: Region;
  /** Below the ring's controls, on a phone. */
  tools?: Region;
  timeline?: Region;
}

export class BoardScreen implements KeyHandler {
  constructor(private readonly board: Board) {}

  screen(surroundings: Surroundings): Screen {
    const { board } = this;
    const { header, view, about, caption, guidance, details, tools, timeline } = surroundings;
    const { controls = () => ringControls(board) } = surroundings;
    const common: Screen = {
      look: caption ? 'whiteboard is-scripted' : 'whiteboard',
      header,
      view,
      caption,
      footer: caption ? undefined : () => footer(board, guidance?.()),
      details: () => this.details(details),
      timeline,
    };
    const [ann, bob] = CLIENTS.map(
      (client) => () =>
        keyed(client, html`<div class="board-card">${board.card(client).template()}</div>`),
    );
    const description = () =>
      about ? html`<aside class="board-about" aria-label="Guide">${about()}</aside>` : nothing;
    if (board.ring.ui.isPhone) {
      // The shell opens `desk` by default, and `insp` for a selection.
      const tabs: Tab[] = [
        ...(about ? [{ id: 'guide', label: 'Guide', body: description }] : []),
        { id: 'desk', label: 'Ann', body: ann },
        { id: 'bob', label: 'Bob', body: bob },
        { id: 'insp', label: 'Stores' },
        { id: 'ring', label: 'Ring', body: () => html`${controls()} ${tools?.()}` },
      ];
      return { ...common, tabs };
    }
    const guide = () => html`<div class="board-clients">${description()}
      <aside class="board-cards" aria-label="Clients">${ann?.()} ${bob?.()}</aside></div>`;
    return { ...common, guide, controls };
  }

  /** The column beside the ring. */
  details(content?: Region): TemplateResult {
    const { board } = this;
    return html`<aside class="insp board-details" aria-label="Stores" tabindex="0"
      >${content?.() ?? [storesTable(board), insidePanel(board)]}</aside>`;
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
