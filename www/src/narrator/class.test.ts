import { expect, test } from 'vitest';
import type { ClassNode } from '../state/classroom';
import { Attendance, type CartFacts, eventOf, restOf } from './class';
import { sentenceOf } from './sentences';
import type { Absence } from './statements';

const TEA = { clock: {}, value: 'tea' };
const CART: CartFacts = {
  replicas: ['W', 'K1', 'K2'],
  hints: [],
  newest: [TEA],
  isCurrent: () => true,
};
const NODES: ClassNode[] = ['K1', 'K2', 'K3', 'W'].map((name) => ({
  name,
  isSilent: false,
  suspects: name === 'W' ? ['K1'] : [],
}));

function narrator() {
  const attendance = new Attendance();
  return (absent: Record<string, Absence>, cart: Partial<CartFacts> = {}, nodes = NODES) => {
    attendance.update(nodes, ({ name }) => absent[name]);
    const event = eventOf(nodes, { ...CART, ...cart }, attendance);
    return event ? sentenceOf(event) : '';
  };
}

test('the caption follows a lock, a hint and the recovery', () => {
  const caption = narrator();
  const hints = [{ holder: 'K3', owner: 'K1' }];
  expect(caption({})).toBe('');
  expect(caption({ K1: 'asleep' })).toBe(
    'K1 is asleep. 1 of 3 nodes suspects it. It is a replica of the cart.',
  );
  expect(caption({ K1: 'asleep' }, { hints })).toContain(
    'K3 stores a hinted replica until K1 recovers.',
  );
  expect(caption({}, { hints })).toContain('K3 has a hinted replica to deliver to K1.');
  expect(caption({}, { isCurrent: () => false })).toMatch(/^K1 is back.*stale/);
  expect(caption({})).toMatch(/^K1 is back.*up to date/);
});

test('the caption stays with the replicas, whoever else comes and goes', () => {
  const caption = narrator();
  caption({ K2: 'silent' });
  expect(caption({}), 'it has only joined').toBe('');
  expect([caption({ K3: 'gone' }), caption({})]).toEqual(['', '']);
  caption({ K1: 'silent' });
  expect(caption({ K1: 'silent', K3: 'gone' })).toMatch(/^K1 does not respond. 1 of 2/);
  expect(caption({ K1: 'silent', K2: 'asleep' }, { hints: [{ holder: 'K3', owner: 'K2' }] })).toBe(
    '2 of the cart’s 3 replicas are away: K1 and K2. K3 stores a hinted replica until K2 recovers.',
  );
  expect(caption({ K2: 'asleep', K3: 'gone' })).toMatch(/^K2 is asleep/);
  expect(caption({})).toMatch(/^K2 is back/);
});

test('a device that does not poll every node counts no suspicions', () => {
  const nodes = [...NODES, { name: 'K4', isSilent: false }];
  expect(narrator()({ K1: 'silent' }, {}, nodes)).not.toContain('suspect');
});

test('a healthy ring names its siblings, or a phone whose lock would matter', () => {
  expect(narrator()({}, { newest: [TEA, TEA] })).toContain('2 concurrent versions');
  expect(sentenceOf(restOf(4, CART, 'W'))).toContain('Lock phone K1');
  expect(sentenceOf(restOf(4, { ...CART, newest: [] }, 'W'))).toContain('Add an item');
});
