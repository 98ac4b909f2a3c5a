import { expect, test } from 'vitest';
import { elementCode, frameCode } from './embed-code';

const ADDRESS = 'https://example.org/?whiteboard&theme=projector#run=1.abc';

const sourceOf = (code: string): string | undefined => /src="([^"]*)"/.exec(code)?.[1];

test('an embed without choices has its address and nothing else', () => {
  expect(sourceOf(frameCode(ADDRESS, {}))).toBe(ADDRESS.replace('&', '&amp;'));
  expect(elementCode('#run=1.abc', {})).toBe(
    '<dynamo-playground scenario="#run=1.abc"></dynamo-playground>',
  );
});

test('a frame has the choices in its address, and an element as attributes', () => {
  const look = { theme: 'light', isBare: true } as const;
  expect(sourceOf(frameCode(ADDRESS, look))).toBe(
    'https://example.org/?whiteboard&amp;theme=light&amp;bare#run=1.abc',
  );
  expect(elementCode('#run=1.abc&element="', look)).toBe(
    '<dynamo-playground scenario="#run=1.abc&amp;element=&quot;" theme="light" bare></dynamo-playground>',
  );
});
