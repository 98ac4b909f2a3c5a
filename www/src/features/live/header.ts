/** What real nodes put into the header. */

import { html, nothing, type TemplateResult } from 'lit';
import { DEFAULT_SETTINGS, settingsText } from '../../../shared/ring-settings';
import { isWatched } from '../../live/observing/members';
import type { LiveRing } from '../../live/ring';
import { engineOf, type RingPlace } from '../../state/engines';
import { count } from '../../state/text';
import { engineSwitch } from '../../ui/engine-switch';
import { header, quorumSettings } from '../../ui/header';
import { placeLinks } from '../../ui/places';

type ScreenName = 'ring' | 'story' | 'stress';

const STRESS_NOTE = 'Stress test: five clients and five fresh nodes. Your own ring is not touched.';

export interface HeaderOptions {
  ring: LiveRing;
  host: HTMLElement;
  /** Returns the place that the visitor is in. */
  place(): RingPlace;
  /** Shows this ring in a place. */
  show(place: RingPlace): void;
  openSettings(): void;
  toggleKeys(): void;
}

/** Whether the browser's own ring cannot be held, because another tab watches it or runs a node. */
export const isShared = ({ own, members }: LiveRing): boolean =>
  Boolean(own) &&
  members.some((it) => isWatched(it) || (it.state === 'up' && it.host === 'other tab'));

export class LiveHeader {
  constructor(private readonly options: HeaderOptions) {}

  template(screen: ScreenName): TemplateResult {
    const { ring, host, show, toggleKeys } = this.options;
    if (ring.room) {
      const note = `${this.#note() || 'Real nodes.'} Messages are shown slowly.`;
      const middle = html`<p><span>${note}</span></p>`;
      return header({ host, title: ring.room.title, middle, links: nothing, toggleKeys });
    }
    const shown = this.options.place();
    // The browser has a ring of its own for each place, whereas a linked ring is open in both.
    const isLinked = ring.visit.kind !== 'own';
    const opener = (place: RingPlace) =>
      (place === shown || (isLinked && engineOf(place) === 'real')) && (() => show(place));
    const links = placeLinks(host, shown, {
      whiteboard: opener('whiteboard'),
      shop: opener('shop'),
    });
    if (screen === 'story') return header({ host, middle: nothing, links, toggleKeys });
    return header({ host, middle: this.#bar(shown, screen), links, toggleKeys, look: 'top' });
  }

  /** Other settings need a new ring, which the page can start only in place of its own. */
  settings(): TemplateResult | typeof nothing {
    const { ring, openSettings } = this.options;
    const { view } = ring.reports ?? {};
    if (!view) return nothing;
    const { n, r, w, quorum } = view.ring;
    const { settings = { ...DEFAULT_SETTINGS, n, r, w } } = view;
    const modes = settings.versioning === 'last-write-wins' ? `${quorum}, last write wins` : quorum;
    const text = quorumSettings(settings, modes);
    return ring.own
      ? html`<button class="nrw" aria-haspopup="dialog" title=${settingsText(settings)}
          @click=${openSettings}>${text}<i class="caret"></i></button>`
      : html`<span class="nrw" title=${settingsText(settings)}>${text}</span>`;
  }

  /** A phone's whiteboard has the switch in its sheet. */
  #bar(place: RingPlace, screen: ScreenName): TemplateResult | typeof nothing {
    const { ring, host } = this.options;
    const { ui, members, ownName } = ring;
    const bar = (...parts: unknown[]) => html`<div class="bar">${parts}</div>`;
    const note = (text: string) => html`<span class="ring-note">${text}</span>`;
    if (screen === 'stress') return bar(note(STRESS_NOTE));
    const engines = engineSwitch(host, place, 'real');
    if (ring.isShop) {
      const size = members.length > 0 ? count(members.length, 'node') : '';
      return bar(engines, note(size), ui.isPhone ? nothing : this.settings());
    }
    if (ui.isPhone) return ownName ? bar(note(this.#note())) : nothing;
    return bar(engines, note(this.#note()));
  }

  #note(): string {
    const { ring } = this.options;
    const own = ring.local?.names.includes(ring.ownName) && `This tab is node ${ring.ownName}`;
    if (!isShared(ring)) return own ? `${own} of a real ring.` : '';
    const cause = own ? `${own} of a shared ring` : 'Another tab uses this ring';
    return `${cause}, so you see each request as a recording.`;
  }
}
