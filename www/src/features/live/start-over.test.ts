import { expect, test } from 'vitest';
import type { RingSettings } from '../../../shared/generated/api';
import { DEFAULT_SETTINGS, MODES } from '../../../shared/ring-settings';
import { Rng } from '../../../shared/rng';
import { withChoice } from './start-over';

test('every sequence of choices gives a valid ring, and changes no more than it must', () => {
  const rng = new Rng('choices');
  let settings = DEFAULT_SETTINGS;
  for (let i = 0; i < 1_000; i++) {
    const name = rng.pick(Object.keys(settings)) as keyof RingSettings;
    const value =
      name === 'n' || name === 'r' || name === 'w'
        ? 1 + rng.below(name === 'n' ? 5 : settings.n)
        : rng.pick(MODES[name])[0];
    const expected = { ...settings, [name]: value };
    for (const quorum of ['r', 'w'] as const) {
      while (expected[quorum] > expected.n) expected[quorum]--;
    }
    settings = withChoice(settings, name, value);
    expect(settings).toEqual(expected);
  }
});
