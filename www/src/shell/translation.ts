/**
 * Keeps text changeable after a browser has translated it. Translators replace a text node with a
 * `<font>` element, and Lit goes on setting `data` on whatever node stands in that place.
 */

export function surviveTranslation(root: Node, signal: AbortSignal): void {
  const observer = new MutationObserver((records) => {
    for (const { addedNodes } of records) {
      for (const node of addedNodes) if (node.nodeName === 'FONT') actAsText(node as Element);
    }
  });
  observer.observe(root, { childList: true, subtree: true });
  signal.addEventListener('abort', () => observer.disconnect());
}

/** New text replaces the translation, and the browser then translates that. */
function actAsText(translated: Element): void {
  const set = (text: unknown) => translated.replaceWith(String(text));
  Object.defineProperty(translated, 'data', { set, configurable: true });
}
