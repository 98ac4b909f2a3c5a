/** Decides the theme of a page or an element. The manual uses it too, so it imports no library. */

import { THEMES, type Theme } from './theme.ts';

export type ThemeChoice = Theme | 'system';

export const THEME_NAMES: Record<ThemeChoice, string> = {
  system: 'System',
  light: 'Light',
  dark: 'Dark',
  projector: 'Projector',
};

const STORED_AS = 'dynamo-playground.theme';
const PARAMETER = 'theme';

const themeNamed = (name: string | null): Theme | undefined => THEMES.find((it) => it === name);

export const themeInAddress = (): string | null =>
  new URLSearchParams(location.search).get(PARAMETER);

function storedTheme(): Theme | undefined {
  try {
    return themeNamed(localStorage.getItem(STORED_AS));
  } catch {
    return undefined;
  }
}

/** Returns whether the browser has stored it. */
function store(choice: ThemeChoice): boolean {
  try {
    if (choice === 'system') localStorage.removeItem(STORED_AS);
    else localStorage.setItem(STORED_AS, choice);
    return true;
  } catch {
    return false;
  }
}

/** Otherwise a reload would undo the choice. The other parameters keep their spelling. */
function removeFromAddress(): void {
  if (themeInAddress() === null) return;
  const url = new URL(location.href);
  const pairs = url.search.slice(1).split('&');
  url.search = pairs.filter((pair) => pair.split('=')[0] !== PARAMETER).join('&');
  try {
    history.replaceState(history.state, '', url);
  } catch {
    // A sandboxed page may not change its address.
  }
}

/** Sets the theme of what surrounds the element, including the browser's own bar. */
export function applyToDocument(theme: Theme): void {
  document.documentElement.dataset.theme = theme;
  const bar = document.querySelector('meta[name="theme-color"]');
  bar?.setAttribute('content', theme === 'dark' ? '#0c121e' : '#ffffff');
}

export class ThemeSetting {
  readonly #isSite: () => boolean;
  readonly #apply: (theme: Theme) => void;
  readonly #systemDark = matchMedia('(prefers-color-scheme: dark)');
  #stored: Theme | undefined;
  #override: Theme | undefined;
  #applied = '';

  /** Only the site follows the system and stores a choice. An embed must suit the page around it. */
  constructor(isSite: () => boolean, apply: (theme: Theme) => void) {
    this.#isSite = isSite;
    this.#apply = apply;
  }

  /** The theme of the address, of the attribute, or of a choice that is not stored. */
  get override(): Theme | undefined {
    return this.#override;
  }

  get choices(): ThemeChoice[] {
    const all = Object.keys(THEME_NAMES) as ThemeChoice[];
    return all.filter((it) => it !== 'system' || this.#isSite());
  }

  get choice(): ThemeChoice {
    return this.#override ?? (this.#isSite() ? (this.#stored ?? 'system') : 'dark');
  }

  get theme(): Theme {
    if (this.choice !== 'system') return this.choice;
    return this.#systemDark.matches ? 'dark' : 'light';
  }

  /** An unknown name overrides nothing. */
  setOverride(name: string | null): void {
    this.#override = themeNamed(name);
    this.#refresh();
  }

  choose(choice: ThemeChoice): void {
    if (this.#isSite()) removeFromAddress();
    this.setOverride(this.#isSite() && store(choice) ? null : choice);
  }

  /** Applies the theme now, and whenever the system or another tab changes it. */
  follow(signal?: AbortSignal): void {
    this.#systemDark.addEventListener('change', this.#refresh, { signal });
    // A page in the back/forward cache misses storage events.
    for (const type of ['storage', 'pageshow']) addEventListener(type, this.#refresh, { signal });
    this.#refresh();
  }

  #refresh = (): void => {
    if (this.#isSite()) this.#stored = storedTheme();
    // Printing changes the system's scheme too, which must not undo the theme for paper.
    const state = [this.#override, this.choice, this.theme].join();
    if (state === this.#applied) return;
    this.#applied = state;
    this.#apply(this.theme);
  };
}
