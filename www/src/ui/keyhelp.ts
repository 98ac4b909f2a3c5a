/** Which key does what, and the page's few settings. */

import { html, type TemplateResult } from 'lit';
import { THEME_NAMES, type ThemeChoice, type ThemeSetting } from './theme-setting';

type KeyRow = readonly [keys: string, action: string, needs?: 'rewind'];

const KEYS: readonly KeyRow[] = [
  ['Page Down', 'next, or the main button'],
  ['Page Up', 'previous step of a lesson or a story'],
  ['Space', 'play, pause; after a lesson’s step, next'],
  [', .', 'step back, forward', 'rewind'],
  ['Shift , .', 'previous, next marker', 'rewind'],
  ['[ ]', 'slower, faster', 'rewind'],
  ['K', 'kill or restart the node'],
  ['W', 'explain why', 'rewind'],
  ['O', 'from a lesson to the whiteboard, and back', 'rewind'],
  ['X H N D', 'drop, hold, deliver now, duplicate a message', 'rewind'],
  ['← →', 'move around the ring'],
  ['Enter', 'show the node’s actions'],
  ['?', 'show shortcuts'],
];

export interface Settings {
  theme: ThemeSetting;
  letters: boolean;
  setLetters(on: boolean): void;
}

const keyRows = (rows: readonly KeyRow[]): TemplateResult => html`<div class="keyhelp">
  ${rows.map(([key, what]) => html`<div><kbd>${key}</kbd><span>${what}</span></div>`)}
</div>`;

/** A presentation has no header, and so needs this way to the themes. */
function themeRow(setting: ThemeSetting): TemplateResult {
  const choose = (event: Event) =>
    setting.choose((event.target as HTMLSelectElement).value as ThemeChoice);
  const option = (choice: ThemeChoice) =>
    html`<option value=${choice} .selected=${choice === setting.choice}>${THEME_NAMES[choice]}</option>`;
  return html`<label class="pick"><span>theme</span><select @change=${choose}
    >${setting.choices.map(option)}</select></label>`;
}

export function settingsRows(settings: Settings, more?: TemplateResult): TemplateResult {
  const toggle = (event: Event) => settings.setLetters((event.target as HTMLInputElement).checked);
  return html`<div class="settings">
    <label class="check"><input type="checkbox" .checked=${settings.letters} @change=${toggle} />
      enable single-key shortcuts</label>
    ${more}
  </div>`;
}

export const keyPanel = (
  settings: Settings,
  close: () => void,
  { canRewind = true } = {},
): TemplateResult => html`<section
    class="allkeys" role="dialog" aria-labelledby="keys-title" tabindex="-1">
  <h2 id="keys-title">Keyboard shortcuts</h2>${keyRows(KEYS.filter(([, , needs]) => canRewind || !needs))}
  <p class="note">Letter shortcuts work while the ring has focus.</p>
  ${settingsRows(settings, themeRow(settings.theme))}
  <div class="acts2"><button class="btn" @click=${close}>Close</button></div>
</section>`;
