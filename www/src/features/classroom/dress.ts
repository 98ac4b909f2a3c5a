/** A class's own styles: a page that is in none does not load them. */

import styles from './class.css?inline';

let sheet: CSSStyleSheet | null = null;

export function dress(root: ShadowRoot | null): void {
  if (!root || (sheet && root.adoptedStyleSheets.includes(sheet))) return;
  sheet = new CSSStyleSheet();
  sheet.replaceSync(styles);
  root.adoptedStyleSheets = [...root.adoptedStyleSheets, sheet];
}
