import { expect, test } from 'vitest';
import { CartChoice } from './cart-choice';
import { pausedShop } from './paused-shop.test-support';
import { HALVES, kill } from './shop.test-support';

test.each([{}, { nodes: 60, hash_space: undefined }])(
  'a view opens on a cart of the killed node, and keeps it (%o)',
  async (settings) => {
    const { app, play } = await pausedShop(settings);
    const healthy = new CartChoice(app);
    const { key: first } = healthy;
    await play(8000, kill('E'));
    const { key } = new CartChoice(app);
    const hints = Object.values(app.run.snap?.state.nodes ?? {}).flatMap((node) => node.hints);
    expect(hints).toContainEqual({ for: 'E', key });
    await play(20_000);
    expect([healthy.key, new CartChoice(app).key, app.ui.selection.key]).toEqual([first, key, '']);
    app.ui.select({ key: 'cart-7' });
    expect([healthy.key, new CartChoice(app).key]).toEqual(['cart-7', 'cart-7']);
  },
);

test('after a partition the cart’s replicas differ, and after a loss it is a lost one', async () => {
  const { app, play } = await pausedShop();
  await play(15_000, HALVES);
  const trees = await app.session.ask('read', { question: ['trees', new CartChoice(app).key] });
  expect(trees).not.toMatchObject({ differing: 0 });
  await play(1000, ...[...'BCD'].map((node) => kill(node, 'lose')));
  expect(app.run.snap?.health?.lost.map(({ key }) => key)).toContain(new CartChoice(app).key);
});
