/** Measures how much there is to read. It runs in the browser. */

/** Returns the words on the screen, without numbers and single letters, and those below 16 px. */
export function wordsOnScreen(app: Element): { count: number; small: string[] } {
  const found = { count: 0, small: [] as string[] };
  const texts = document.createTreeWalker(app, NodeFilter.SHOW_TEXT);
  while (texts.nextNode()) {
    const { parentElement: box, textContent } = texts.currentNode;
    // Only a slow machine shows the note about lag.
    if (!box?.checkVisibility() || box.closest('.unseen, .mark-key, .lag-note')) continue;
    const words = textContent?.match(/\S*[a-z]\S*/g) ?? [];
    found.count += words.length;
    if (Number.parseFloat(getComputedStyle(box).fontSize) < 16) found.small.push(...words);
  }
  return found;
}
