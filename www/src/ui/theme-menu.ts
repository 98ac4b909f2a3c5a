/** The header's menu of themes. */

import { html, nothing, type TemplateResult } from 'lit';
import { close, closeOnBlur, keys } from './dropdown';
import { THEME_NAMES, type ThemeChoice, type ThemeSetting } from './theme-setting';

/** The setting of each element, which is no part of its public interface. */
export const themeSettings = new WeakMap<HTMLElement, ThemeSetting>();

/** Not a `select`, which would keep the focus and then take a clicker's keys for itself. */
export function themeMenu(host: HTMLElement): TemplateResult | typeof nothing {
  const setting = themeSettings.get(host);
  if (!setting) return nothing;
  const item = (choice: ThemeChoice) => html`<button aria-current=${choice === setting.choice}
    @click=${() => setting.choose(choice)}>${THEME_NAMES[choice]}</button>`;
  return html`<details class="theme-menu" @focusout=${closeOnBlur} @keydown=${keys}>
    <summary aria-label="Theme" title="Theme"></summary>
    <div tabindex="-1" @click=${close}>${setting.choices.map(item)}</div></details>`;
}
