import { expect, test } from 'vitest';
import { ZoneOrder } from './zone-order';

const members = (zones: string) => zones.split(' ').map((zone) => ({ zone }));

test('zones keep their places and their carts when others come and go', () => {
  const order = new ZoneOrder();
  order.update(members('North'), false);
  order.update(members('North Central West'), true);
  order.update(members('East North Central'), true);
  expect([`${order.names}`, `${order.homes}`]).toEqual([
    'West,Central,North,East',
    'West,Central,North',
  ]);
});

test('after a reload, an own ring has the order and the homes of its founding', () => {
  const order = new ZoneOrder(['Oslo', 'Bern']);
  order.update(members('West Bern'), true);
  expect([`${order.names}`, `${order.homes}`]).toEqual(['Oslo,Bern,West', 'Oslo,Bern']);
});
