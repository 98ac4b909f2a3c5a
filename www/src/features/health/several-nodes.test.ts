import { expect, test } from 'vitest';
import { situationOf } from '../../ports/simulated/situation';
import { pausedShop } from '../../state/paused-shop.test-support';
import type { Situation } from '../../state/shop/situation';
import { HALVES, kill, restart } from '../../state/shop.test-support';
import { caption, reason } from '../../ui/shop/health-words';
import { incidentSteps } from '../../ui/shop/incident-steps';

const ALL = [...'ABCDEFGHIJKL'];
const kills = (nodes: Iterable<string>) => [...nodes].map((node) => kill(node));
const isolate = (node: string) => ({
  cut: { from: [node], to: ALL.filter((one) => one !== node) },
});

async function after(faults: object[], repairs: object[] = []) {
  const { app, play } = await pausedShop();
  await play(6000, ...faults);
  await play(0, ...repairs);
  const situation = situationOf(app.run) as Situation;
  const steps = incidentSteps(situation, app.run.snap?.news ?? null);
  return { situation, steps: steps.map(({ title, details }) => `${title}: ${details}`) };
}

test.each<[string, object[], object[]?]>([
  ['A to E and K are down.', kills('ABCDEK')],
  ['6 nodes are down.', kills('ACEGIK')],
  ['All 12 nodes are down.', kills(ALL)],
  ['B is down. E is slow.', [kill('B'), { slow: { node: 'E', factor: 20 } }]],
  ['A to F are cut off from G to L.', [HALVES]],
  ['B and H are each cut off from the other nodes.', [isolate('B'), isolate('H')]],
  [
    'The network is partitioned into 3 groups: A to F; G, I, J, K and L; H.',
    [HALVES, isolate('H')],
  ],
  ['No node can reach another.', ALL.map(isolate)],
  ['The network is partitioned.', [{ cut: { from: ['A'], to: ['B'] } }]],
  ['The network is partitioned.', [{ cut: { ...HALVES.cut, one_way: true } }]],
  ['All 12 nodes restarted with their disks.', kills(ALL), ALL.map(restart)],
  [
    'B and C restarted with their disks. H restarted with an empty disk.',
    [...kills('BC'), kill('H', 'lose')],
    [...'HCB'].map(restart),
  ],
  ['All faults were healed.', kills('BC'), [restart('B'), { heal: {} }]],
  ['M and N joined the ring.', [], [{ join: { name: 'M' } }, { join: { name: 'N' } }]],
])('the reason is “%s”', async (expected, faults, repairs) => {
  expect(reason((await after(faults, repairs)).situation)).toBe(expected);
});

test('the end of a partition is named beside a restart', async () => {
  const { situation } = await after([kill('B'), HALVES], [restart('B'), { reconnect: {} }]);
  expect(reason(situation)).toBe('The network was healed. B restarted with its disk.');
});

test('the caption and the steps cover every fault', async () => {
  const none = await after(kills(ALL));
  expect([caption(none.situation), none.steps[1]]).toEqual([
    'No node is running, so every request fails.',
    'Failure detection: no node responds',
  ]);
  const both = await after([...kills('BC'), HALVES]);
  expect(caption(both.situation)).toMatch(/^With a partition and B and C down,/);
  expect(both.steps[0]).toBe('B and C went down. The network split: 6 s ago');
  const { running, report, name } = (await after(kills('BCH'))).situation;
  const aware = running.filter(
    (node) =>
      report.suspicions.filter((it) => it.node === node && 'BCH'.includes(name(it.whom))).length ===
      3,
  );
  const back = await after(kills('BCH'), [...'BCH'].map(restart));
  expect(back.steps.slice(0, 2)).toEqual([
    'B, C and H went down: for 6 s',
    `Failure detection: ${aware.length} of 9 nodes noticed`,
  ]);
});
