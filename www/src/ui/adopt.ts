/** Adds a stylesheet to a shadow root. Returns a function that removes it. */
export function adopt(root: ShadowRoot | null, styles: string): () => void {
  if (!root || !styles) return () => {};
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(styles);
  root.adoptedStyleSheets = [...root.adoptedStyleSheets, sheet];
  return () => {
    root.adoptedStyleSheets = root.adoptedStyleSheets.filter((other) => other !== sheet);
  };
}
