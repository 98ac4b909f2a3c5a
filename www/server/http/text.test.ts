import { expect, test } from 'vitest';
import { textOf } from './text';

const TEXT = '{ "key": "Käse 🧀" }';
const MARK = '\ufeff';

/** As two bytes for each unit, the low one first or last. */
function utf16(text: string, isLowFirst: boolean): Uint8Array {
  const view = new DataView(new ArrayBuffer(2 * text.length));
  for (let i = 0; i < text.length; i++) view.setUint16(2 * i, text.charCodeAt(i), isLowFirst);
  return new Uint8Array(view.buffer);
}

test('a text is read in every encoding that people save it in, with a mark and without', () => {
  for (const text of [TEXT, MARK + TEXT]) {
    expect(textOf(new TextEncoder().encode(text))).toBe(TEXT);
    expect(textOf(utf16(text, true))).toBe(TEXT);
    expect(textOf(utf16(text, false))).toBe(TEXT);
  }
  expect(textOf(new Uint8Array())).toBe('');
});

test('bytes that are no text are refused by what they are not', () => {
  expect(() => textOf(Uint8Array.of(0x7b, 0xe9, 0x7d))).toThrow('bytes that are not valid UTF-8');
  expect(() => textOf(Uint8Array.of(0x7b, 0, 0x7d))).toThrow('bytes that are not valid UTF-16');
});
