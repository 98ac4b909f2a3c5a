/** The header of a live ring, with the menu that leads to the shop, the whiteboard and the stress test. */

import { html, nothing, type TemplateResult } from 'lit';
import { DEFAULT_SETTINGS, settingsText } from '../../../shared/ring-settings';
import { CART_RING, SHOP_RING } from '../../live/hosting/stored';
import { isWatched } from '../../live/observing/members';
import type { LiveRing } from '../../live/ring';
import { count } from '../../state/text';
import { close, closeOnBlur, keys } from '../../ui/dropdown';
import { engineSwitch } from '../../ui/engine-switch';
import { header, placeLink, quorumSettings } from '../../ui/header';

const SCREENS = {
  shop: ['A busy shop', 'Shoppers use real nodes while you kill some'],
  board: ['Whiteboard', 'A few keys on a small ring, message by message'],
  stress: ['Stress test', 'Count the acknowledged writes that a partition loses'],
} as const;

export type ScreenName = keyof typeof SCREENS;

export interface HeaderOptions {
  ring: LiveRing;
  host: HTMLElement;
  /** Shows another screen of the same ring. */
  show(screen: ScreenName): void;
  openSettings(): void;
  toggleKeys(): void;
}

/** Whether the browser's own ring cannot be held, because another tab watches it or runs a node. */
export const isShared = ({ own, members }: LiveRing): boolean =>
  Boolean(own) &&
  members.some((it) => isWatched(it) || (it.state === 'up' && it.host === 'other tab'));

export class LiveHeader {
  constructor(private readonly options: HeaderOptions) {}

  template(screen: ScreenName | 'story'): TemplateResult {
    const { ring, host, toggleKeys } = this.options;
    if (ring.room) {
      const middle = html`<p><span>${this.#note('class')}</span></p>`;
      return header({ host, title: ring.room.title, middle, links: nothing, toggleKeys });
    }
    const isOnBoard = screen === 'board' || (screen === 'story' && !ring.isShop);
    const place = (query: string, name: string, look: string, isCurrent = false) =>
      isCurrent
        ? html`<span class="quiet" aria-current="page">${name}</span>`
        : placeLink(host, query, name, `quiet ${look}`);
    const places = html`${place('course', 'Course', '')}
      ${place('whiteboard', 'Whiteboard', 'to-whiteboard', isOnBoard)} ${place('explore', 'Explore', '')}
      ${place(SHOP_RING.query, 'Live ring', 'to-live', !isOnBoard)}`;
    if (screen === 'board')
      return header({ host, middle: this.#boardBar(), links: places, toggleKeys, look: 'top' });
    if (screen === 'story') return header({ host, middle: nothing, links: places, toggleKeys });
    const middle = html`<div class="bar">${this.#menu(screen)}
      <span class="ring-note">${this.#note(screen)}</span>
      ${screen === 'shop' && !ring.ui.isPhone ? this.settings() : nothing}</div>`;
    return header({ host, middle, links: places, toggleKeys, look: 'top' });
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

  /** A phone has the switch in its sheet. */
  #boardBar(): TemplateResult | typeof nothing {
    const { ring, host } = this.options;
    const note = this.#note('board');
    if (ring.ui.isPhone && !ring.ownName) return nothing;
    return html`<div class="bar">${ring.ui.isPhone ? nothing : engineSwitch(host, 'live')}
      <span class="ring-note">${note}</span></div>`;
  }

  #note(screen: ScreenName | 'class'): string {
    const { ownName, local, members } = this.options.ring;
    if (screen === 'stress')
      return 'Five clients and five fresh nodes. Your own ring is not touched.';
    if (screen === 'shop') return members.length > 0 ? count(members.length, 'real node') : '';
    const isNode = local?.names.includes(ownName);
    if (isShared(this.options.ring)) {
      const cause = isNode
        ? `This tab is node ${ownName} of a shared ring`
        : 'Another tab uses this ring';
      return `${cause}, so you see each request as a recording.`;
    }
    const subject = isNode ? `This tab is node ${ownName} of a live ring.` : '';
    return screen === 'class' ? `${subject || 'Real nodes.'} Messages are shown slowly.` : subject;
  }

  #menu(shown: ScreenName): TemplateResult {
    const { host, show } = this.options;
    const item = (screen: ScreenName) => {
      const [[name, about], query] = [SCREENS[screen], screen !== shown && this.#queryOf(screen)];
      const label = html`<b>${name}</b> <span>${about}</span>`;
      return query
        ? placeLink(host, query, label, '')
        : html`<button aria-current=${screen === shown} @click=${() => show(screen)}>${label}</button>`;
    };
    return html`<details class="views" @focusout=${closeOnBlur} @keydown=${keys}>
      <summary class="quiet"><b>${SCREENS[shown][0]}</b><i class="caret"></i></summary>
      <div class="view-list" tabindex="-1" @click=${close}
        ><div>${(Object.keys(SCREENS) as ScreenName[]).map(item)}</div></div></details>`;
  }

  /** Returns the address of a screen that belongs to the browser's other ring. */
  #queryOf(screen: ScreenName): string | undefined {
    const { visit } = this.options.ring;
    if (visit.kind !== 'own' || (screen === 'shop') === Boolean(visit.isShop)) return undefined;
    return { shop: SHOP_RING.query, board: CART_RING.query, stress: `${CART_RING.query}&stress` }[
      screen
    ];
  }
}
