import { expect, test } from 'vitest';
import { type Member, withPresumptions } from './members';

test('a member that is not polled is presumed up, unless the own node suspects it', () => {
  const members = [
    { id: 1, name: 'K1', observed: { report: { node: { suspects: [3] } } } },
    { id: 2, name: 'K2' },
    { id: 3, name: 'K3' },
    { id: 4, name: 'K4', observed: { report: null } },
  ] as Member[];
  const presumed = (own: string) => withPresumptions(members, own).map((one) => one.presumed ?? '');
  expect(presumed('K1')).toEqual(['', 'up', 'down', '']);
  expect(presumed('K4')).toEqual(['', '', '', '']);
});
