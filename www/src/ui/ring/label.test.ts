import { expect, test, vi } from 'vitest';
import { type Line, typeset } from './label';

vi.stubGlobal('document', { createElement: () => ({ getContext: () => null }) });

const narrow = (...lines: Line[]) =>
  typeset({ of: 'A', look: '', lines }, { size: 13, scale: 1, isShort: false, isNarrow: true });
const CART: Line = { kind: 'datum', text: 'milk, eggs, jam' };

test('a narrow card wraps its title and its value, and is spoken as before', () => {
  const { lines, spoken } = narrow({ kind: 'role', text: 'hint for C · not counted' }, CART);
  expect(lines.map(({ text }) => text)).toEqual([
    'hint for C',
    'not counted',
    'milk, eggs,',
    'jam',
  ]);
  expect(spoken).toBe('hint for C · not counted; milk, eggs, jam');
});

test('siblings keep one line each', () => {
  expect(narrow(CART, CART).lines.map(({ text }) => text)).toEqual([CART.text, CART.text]);
});

test('a long cart keeps its newest item', () => {
  const { spoken } = narrow({ kind: 'datum', text: 'milk, eggs, jam, tea, rice, figs' });
  expect(spoken).toBe('milk, eggs…tea, rice, figs');
});
