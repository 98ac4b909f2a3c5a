import { expect, test } from 'vitest';
import { keyOf } from './key-press';
import { type Deeds, deedOfPress } from './keys';

test.each([
  ['Russian', 'л', 'KeyK', false, 'k'],
  ['Greek', 'κ', 'KeyK', false, 'k'],
  ['Dvorak', 'k', 'KeyV', false, 'k'],
  ['French', 'é', 'Digit2', false, '2'],
  ['French', '?', 'KeyM', true, '?'],
  ['Russian', '?', 'Digit7', true, '?'],
  ['Arabic', 'لا', 'KeyB', false, 'b'],
  ['Hindi', '्', 'KeyD', false, 'd'],
  ['German', 'ü', 'BracketLeft', false, 'ü'],
  ['Dvorak', 'V', 'Period', true, 'V'],
  ['German', '[', 'Digit8', false, '['],
])('on a %s keyboard, %s is read correctly', (_, key, code, shiftKey, expected) => {
  expect(keyOf({ key, code, shiftKey })).toBe(expected);
});

const SHORTCUTS = [
  'step -1',
  'step 1',
  'marker -1',
  'marker 1',
  'speed 0.5',
  'speed 2',
  'help',
  'kill',
  'why',
];

/** The character and the key for each of `SHORTCUTS`. An arrow stands for Shift. */
test.each([
  ['US', ', Comma|. Period|< ⇧Comma|> ⇧Period|[ BracketLeft|] BracketRight|? ⇧Slash|k KeyK|w KeyW'],
  ['Dvorak', ', KeyW|. KeyE|< ⇧KeyW|> ⇧KeyE|[ Minus|] Equal|? ⇧BracketLeft|k KeyV|w Comma'],
  ['German', ', Comma|. Period|; ⇧Comma|: ⇧Period|[ Digit8|] Digit9|? ⇧Minus|k KeyK|w KeyW'],
  [
    'French',
    ', KeyM|. ⇧Comma|< IntlBackslash|> ⇧IntlBackslash|[ Digit5|] Minus|? ⇧KeyM|k KeyK|w KeyZ',
  ],
  [
    'Russian',
    'б Comma|ю Period|Б ⇧Comma|Ю ⇧Period|х BracketLeft|ъ BracketRight|? ⇧Digit7|л KeyK|ц KeyW',
  ],
  [
    'Arabic',
    'و Comma|ز Period|, ⇧Comma|. ⇧Period|ج BracketLeft|د BracketRight|؟ ⇧Slash|ن KeyK|ص KeyW',
  ],
  [
    'Hebrew',
    "ת Comma|ץ Period|> ⇧Comma|< ⇧Period|[ BracketRight|] BracketLeft|? ⇧Slash|ל KeyK|' KeyW",
  ],
  [
    'Thai',
    'ม Comma|ใ Period|ฒ ⇧Comma|ฬ ⇧Period|บ BracketLeft|ล BracketRight|ฦ ⇧Slash|า KeyK|ไ KeyW',
  ],
])('every shortcut works on a %s keyboard', (_, strokes) => {
  const done: string[] = [];
  const record = (_: object, name: string) => (by?: number) =>
    done.push(`${name} ${by ?? ''}`.trim());
  const deeds = new Proxy({}, { get: record }) as Deeds;
  for (const stroke of strokes.split('|')) {
    const [key = '', place = ''] = stroke.split(' ');
    const shift = place.startsWith('⇧');
    const code = place.replace('⇧', '');
    const press = { key: keyOf({ key, code, shiftKey: shift }), code, shift };
    deedOfPress({ ...press, typing: false, onButton: false, onStage: true }, deeds, true)?.();
  }
  expect(done).toEqual(SHORTCUTS);
});
