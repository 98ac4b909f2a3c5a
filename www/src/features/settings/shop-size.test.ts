import { expect, test } from 'vitest';
import { pausedShop } from '../../state/paused-shop.test-support';
import { SHOP } from '../../state/shop/scenario';
import { draftOf, refusalOf, scenarioOf } from './settings';

test('the shop takes any number of nodes, and nearly all of them store a cart', async () => {
  const { app, play } = await pausedShop();
  const resize = async (nodes: string) => {
    const { source } = app.run;
    await app.actions.load(scenarioOf(source, { ...draftOf(source, {}), nodes }, true));
  };
  await expect(resize('many')).rejects.toThrow('config.nodes');
  await resize('5');
  expect(app.run.snap?.ring.nodes.flatMap(({ tokens }) => tokens)).toEqual([0, 72, 144, 216, 288]);
  await resize('300');
  await play(600);
  const nodes = Object.values(app.run.snap?.state.nodes ?? {});
  expect(nodes.filter(({ keys }) => Object.keys(keys).length).length).toBeGreaterThan(280);
  await resize('12');
  expect(app.run.scheduled[0]?.shop?.carts).toBe(120);
});

test('the shop keeps its data centres at any size, and takes another share of away visits', async () => {
  const { app } = await pausedShop();
  const apply = (changes) =>
    app.actions.load(
      scenarioOf(app.run.source, { ...draftOf(app.run.source, {}), ...changes }, true),
      { kind: 'shop' },
    );
  for (const nodes of ['7', '31']) {
    await apply({ nodes, away: '0.25' });
    expect(app.run.snap.ring.nodes.slice(-3).map(({ zone }) => zone)).toEqual([
      'Central',
      'East',
      'West',
    ]);
    expect(app.run.scheduled[0].shop.away).toBe(0.25);
  }
  expect(await apply({ away: '10' }).catch(({ message }) => refusalOf(message).path)).toBe('away');
});

test('a shop keeps its number of nodes as a setting under any title, but not with its own tokens', () => {
  const renamed = { ...SHOP, title: 'My shop' };
  const resized = scenarioOf(renamed, { ...draftOf(renamed, {}), nodes: '5' }, true);
  expect(resized.config?.nodes).toHaveLength(5);
  const nodes = [10, 20, 200].map((token, i) => ({ name: 'ABC'[i], tokens: [token] }));
  expect(draftOf({ ...SHOP, config: { ...SHOP.config, nodes } }, {}).hash_space).toBe('given');
});
