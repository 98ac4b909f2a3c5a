import { expect, test } from 'vitest';
import { actorNote } from './actor-note';

test('a later name of a node is explained, and a first name is not', () => {
  expect(actorNote([{ clock: { A: 1, B: 2 } }])).toBe('');
  expect(actorNote([{ clock: { B: 1 } }, { clock: { B: 1, 'A~2': 1 } }])).toMatch(
    /^A~2 is node A after a restart\./,
  );
});
