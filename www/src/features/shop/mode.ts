/** The simulated shop as a mode: when it applies, its speed, and its keys. */

import type { LitElement } from 'lit';
import type { App } from '../../state/app';
import type { Clicker } from '../../state/keys';
import { isShop, REAL_TIME } from '../../state/shop/scenario';
import { pressNext } from '../../state/ways';
import type { Mode, Screen, Widgets } from '../../ui/mode';
import { reveal } from '../../ui/reveal';
import type { ShopPanels } from './panels';
import { shopScreen } from './screen';

type Deps = Pick<App, 'run' | 'ui' | 'playback' | 'guide'>;

const MAY_BE_SHOP = ['shop', 'demonstration', 'scenario', 'own'];

export class ShopMode implements Mode {
  readonly place = 'shop';
  readonly isNarrated = true;
  readonly firstTab = 'shoppers';
  /** The speed to return to when the user leaves the shop. */
  #rateBefore: number | null = null;

  /** `panels` returns null until their code has loaded. */
  constructor(
    private readonly app: Deps,
    host: LitElement,
    private readonly panels: () => ShopPanels | null,
  ) {
    const { ui, guide } = app;
    ui.on('reset', () => this.#setSpeed());
    // A lesson that the shop replaces restores its own earlier speed after the reset.
    ui.on('opened', () => this.isActive && !guide.isOpen && this.#setSpeed());
    ui.on('inspect', () => {
      // The inspector is below the health panel.
      const show = () => reveal(host.renderRoot.querySelector('.shop > .insp .inspected'));
      void host.updateComplete.then(show);
    });
  }

  get isActive(): boolean {
    const { run, ui, guide } = this.app;
    // Until the engine has opened a run, only the place says whether it may be a shop.
    const isExpected = !ui.room?.title && MAY_BE_SHOP.includes(ui.place.subject.kind);
    return (run.kept ? isShop(run) : isExpected) && !guide.isLesson;
  }

  screen(widgets: Widgets): Screen {
    if (!this.app.run.snap) {
      const header = () => widgets.header();
      return { look: 'shop', header, caption: widgets.sentence };
    }
    const { isPhone, width, room, selection, why, view } = this.app.ui;
    const surroundings = {
      ...{ isPhone, width },
      isComparing: view === 'compare',
      isInspecting: selection.tab !== 'ring' || Boolean(why) || selection.message >= 0,
      hasTour: this.app.guide.isOpen,
      classroom: { hasPanel: Boolean(room?.guide), hasTitle: Boolean(room?.title) },
    };
    return shopScreen(surroundings, widgets, this.panels());
  }

  clicker(): Clicker {
    return { next: () => this.app.ui.guard(pressNext(this.app)) };
  }

  #setSpeed(): void {
    const { run, playback } = this.app;
    const { player } = playback;
    if (isShop(run)) {
      this.#rateBefore ??= player.rate;
      player.rate = REAL_TIME;
    } else {
      player.rate = this.#rateBefore ?? player.rate;
      this.#rateBefore = null;
    }
  }
}
