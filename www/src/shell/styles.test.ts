import { expect, test } from 'vitest';

const sheets = import.meta.glob<string>(['../*/**/*.css', '!**/speaker.css'], {
  query: '?raw',
  import: 'default',
  eager: true,
});

test('styles ask how large the element is, and not the window', () => {
  expect(Object.keys(sheets).length).toBeGreaterThan(20);
  // `@container page (…)` and the units cqw and cqh do.
  const ofWindow = /@media[^{]*(width|height)|\d(d|s|l)?v(w|h|min|max)\b/;
  const found = Object.entries(sheets).filter(([, text]) => ofWindow.test(text));
  expect(found.map(([name]) => name)).toEqual([]);
});
