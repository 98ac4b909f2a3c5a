/** Sets the manual's theme before the first paint, and operates the header's menu. */

import { close, closeOnBlur, keys } from '../src/ui/dropdown.ts';
import {
  applyToDocument,
  type ThemeChoice,
  ThemeSetting,
  themeInAddress,
} from '../src/ui/theme-setting.ts';

const setting = new ThemeSetting(() => true, show);
const buttons = () => document.querySelectorAll<HTMLButtonElement>('.theme-menu button');

function show(): void {
  applyToDocument(setting.theme);
  for (const button of buttons()) button.ariaCurrent = String(button.value === setting.choice);
}

function connectMenu(): void {
  const menu = document.querySelector<HTMLElement>('.theme-menu');
  menu?.addEventListener('focusout', closeOnBlur);
  menu?.addEventListener('keydown', keys);
  for (const button of buttons()) {
    button.addEventListener('click', (event) => {
      setting.choose(button.value as ThemeChoice);
      close(event);
    });
  }
  show();
}

setting.setOverride(themeInAddress());
setting.follow();
// The document is parsed then. DOMContentLoaded would also wait for the other scripts.
document.addEventListener('readystatechange', connectMenu, { once: true });
