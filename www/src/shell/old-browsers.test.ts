import { expect, test } from 'vitest';

// Vitest transforms stylesheets as the development server does.
const sheets = import.meta.glob<string>('../**/*.css', {
  query: '?inline',
  import: 'default',
  eager: true,
});

test('npm start serves no light-dark(), which the oldest supported browsers lack', () => {
  expect(sheets['./styles.css']).toContain('color-scheme');
  expect(Object.keys(sheets).filter((path) => sheets[path]?.includes('light-dark('))).toEqual([]);
});
