import { expect, test } from 'vitest';

// The speaker's window and a classroom always fill their window.
const sheets = import.meta.glob<string>(['../*/**/*.css', '!**/{speaker,class}.css'], {
  query: '?raw',
  import: 'default',
  eager: true,
});

test('styles ask how large the element is, and not the window', () => {
  expect(Object.keys(sheets).length).toBeGreaterThan(20);
  expect(Object.values(sheets)).not.toContain('');
  // `@container page (…)` and the units cqw and cqh do.
  const ofWindow = /@media[^{]*(width|height)|\d(d|s|l)?v(w|h|min|max)\b/;
  const found = Object.entries(sheets).filter(([, text]) => ofWindow.test(text));
  expect(found.map(([name]) => name)).toEqual([]);
});

test('no font size is in px or rem, which ignore the browser’s default or follow a host', () => {
  const fixed = /(font|font-size|--t-\d|--text):[^;]*\d(px|rem)\b/;
  const found = Object.entries(sheets).filter(([, text]) => fixed.test(text));
  // Letters inside a symbol or a scaled drawing have the size of that drawing.
  expect(found.map(([name]) => name)).toEqual([
    '../features/figures/clocks.css',
    '../features/figures/gossip.css',
    '../features/figures/hashing.css',
    '../features/number-line/number-line.css',
    '../features/sequence/sequence.css',
    '../ui/glyphs.css',
  ]);
});
