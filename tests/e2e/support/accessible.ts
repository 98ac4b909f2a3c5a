import AxeBuilder from '@axe-core/playwright';
import type { Page } from '@playwright/test';

interface Asked {
  /** These alone, by name. */
  rules?: string[];
  /** Those of these standards alone. */
  tags?: string[];
}

/** Runs in a frame: no style is animated until the sheet that it returns is emptied. */
function holdStill(): CSSStyleSheet {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(
    '*, ::before, ::after { animation: none !important; transition: none !important }',
  );
  const hold = (root: Document | ShadowRoot): void => {
    root.adoptedStyleSheets = [...root.adoptedStyleSheets, sheet];
    for (const { shadowRoot } of root.querySelectorAll('*')) if (shadowRoot) hold(shadowRoot);
  };
  hold(document);
  return sheet;
}

/** What axe finds: each rule that is broken, and where. */
export async function violations(page: Page, { rules, tags }: Asked = {}): Promise<string[]> {
  const frames = await Promise.all(page.frames().map((frame) => frame.evaluate("'axe' in window")));
  // Loading axe takes as long as an audit, so a page loads it once.
  const source = frames.every(Boolean) ? { axeSource: ';' } : {};
  // Axe's types come with a Playwright of their own; the page is the same thing.
  const axe = new AxeBuilder({ page: page as never, ...source });
  // All frames are of one origin, and what is right need not be listed: a third of the time.
  axe.options({ resultTypes: ['violations'] }).setLegacyMode();
  if (rules) axe.withRules(rules);
  if (tags) axe.withTags(tags);
  // Text that fades has too little contrast for a moment, and axe may look just then.
  const sheets = await Promise.all(page.frames().map((frame) => frame.evaluateHandle(holdStill)));
  const { violations: found } = await axe.analyze();
  for (const sheet of sheets) await sheet.evaluate((it) => it.replaceSync(''));
  return found.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join(' | ')}`);
}
