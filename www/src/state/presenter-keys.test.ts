import { expect, test } from 'vitest';
import { actionFor, type KeyHandler, type KeyPress } from './keys';
import { presenterKeys } from './presenter-keys';

const PLAIN = { key: '', code: '', shift: false, typing: false, onButton: false, onStage: false };

function result(press: Partial<KeyPress>, isDark = false): unknown {
  const page: KeyHandler = {
    clicker: () => ({ next: () => 'next', back: () => 'back', worksInFields: true }),
    shortcut: () => () => 'usual',
  };
  const screen = { isDark, darken: () => (isDark ? 'show' : 'blank') };
  return actionFor({ ...PLAIN, ...press }, [presenterKeys(screen, [page]), page])?.();
}

test.each<[Partial<KeyPress>, string]>([
  [{ key: 'ArrowRight' }, 'next'],
  [{ key: 'ArrowDown', onButton: true }, 'next'],
  [{ key: 'ArrowLeft' }, 'back'],
  [{ key: 'ArrowUp' }, 'back'],
  [{ key: 'b' }, 'blank'],
  [{ key: '.', focus: 'control' }, 'blank'],
  [{ key: 'PageDown', typing: true }, 'next'],
  [{ key: 'ArrowRight', typing: true }, 'usual'],
  [{ key: 'b', typing: true }, 'usual'],
  [{ key: 'ArrowLeft', focus: 'control' }, 'usual'],
  [{ key: 'ArrowRight', focus: 'timeline' }, 'usual'],
  [{ key: '.', focus: 'timeline' }, 'usual'],
])('%j does: %s', (press, expected) => {
  expect(result(press)).toBe(expected);
});

test.each(['PageDown', 'PageUp', 'ArrowRight', 'ArrowLeft', 'B', '.', ' ', 'Escape'])(
  'on a blank screen, “%s” only shows the page again',
  (key) => {
    expect(result({ key, focus: 'control' }, true)).toBe('show');
  },
);
