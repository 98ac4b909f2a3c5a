import { expect, test } from 'vitest';
import { kill } from '../../state/shop.test-support';
import { EVERY_TENTH } from './every-tenth';
import { openedShop } from './test-support';

test('one click kills every tenth of a hundred nodes, and the previous run stays reachable', async () => {
  const { app, things, play, press, situation, done } = await openedShop();
  await play(2000, kill('E'));
  await play(9000, { restart: { node: 'E' } });
  const before = app.run.kept;
  things.choose(EVERY_TENTH, situation());
  await press('Kill every tenth of 100', 8000);
  const { ring, crashed, report } = situation();
  expect(ring.nodes.map(({ tokens }) => tokens)).toEqual(ring.nodes.map((_, i) => [36 * i]));
  expect(crashed).toEqual(['J', 'T', 'D1', 'N1', 'X1', 'H2', 'R2', 'B3', 'L3', 'V3']);
  expect(report.outcomes.changes.acknowledged).toBeGreaterThan(30);
  expect(things.current(situation())).toBe(EVERY_TENTH);
  expect(done()).toContain(EVERY_TENTH.title);
  await press('Restart all 10', 15_000);
  expect(situation().report.health).toMatchObject({ status: 'healthy', hints: 0 });
  expect(app.past.runs.left.map(({ scenario }) => scenario)).toContain(before);
});
