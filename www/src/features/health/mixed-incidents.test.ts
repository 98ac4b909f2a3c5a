/** The steps and the main button when an incident has several causes, on the real simulator. */

import { expect, test } from 'vitest';
import { offersFor } from '../../ports/simulated/repairs';
import { situationOf } from '../../ports/simulated/situation';
import { pausedShop } from '../../state/paused-shop.test-support';
import { progressOf } from '../../state/shop/progress';
import { EAST_CUT_OFF, kill, restart, STOP, traffic } from '../../state/shop.test-support';
import { incidentSteps } from '../../ui/shop/incident-steps';

/** Plays each group of commands for six seconds. */
async function after(groups, settings = {}) {
  const { app, play } = await pausedShop(settings);
  for (const commands of groups) await play(6000, ...[commands].flat());
  const situation = situationOf(app.run);
  const steps = incidentSteps(situation, null).map(
    (it) => `${it.state} ${it.title}: ${it.details}`,
  );
  return { ...situation, steps, offers: offersFor(app, situation).map(({ label }) => label) };
}

const pause = (node) => ({ pause: { node } });
const SLOW = { slow: { node: 'A', factor: 2 } };

test.each([
  [/^done E and F went down: $/m, [kill('E'), kill('F')]],
  [
    /^current Running nodes catch up: .* carts repaired$/m,
    [[kill('E', 'lose'), kill('K')], restart('E')],
  ],
  [
    /^done Running nodes caught up: \d+ hints delivered$/m,
    [
      [kill('E', 'lose'), EAST_CUT_OFF],
      [STOP, { reconnect: {} }],
    ],
  ],
  [/^done F caught up/m, [[kill('E'), kill('F')], { leave: { node: 'E' } }, restart('F'), [], []]],
  [/^done Ranges changed hands/m, [SLOW, { join: { name: 'M', zone: 'West' } }, []]],
  [/: after the faults$/, [[EAST_CUT_OFF, SLOW]]],
  [/^done Traffic rose: to 70 /, [[traffic(70), kill('E')], restart('E'), []]],
])('the steps say %s', async (expected, groups) => {
  expect((await after(groups)).steps.join('\n')).toMatch(expected);
});

test('repairs that real nodes could not count are in the past once the recovery has ended', async () => {
  const situation = await after([kill('E', 'lose'), restart('E'), [], [], []]);
  situation.report.recovery.repairs.is_complete = false;
  expect(incidentSteps(situation, null).at(-2).title).toBe('Some carts needed repair');
});

test('a ring that nothing repairs is not said to catch up, and its hints are no progress', async () => {
  const settings = { hinted_handoff: false, anti_entropy: false };
  const { steps, report } = await after([kill('E'), [STOP, restart('E')]], settings);
  expect(steps.at(-1)).toBe('later Replicas catch up: only if repair is enabled');
  expect(progressOf(report, false)).toEqual({
    kind: 'repair',
    done: 0,
    total: report.health.hints,
  });
});

test.each([
  ['Reconnect East', [kill('E'), EAST_CUT_OFF]],
  ['Restart E', [EAST_CUT_OFF, kill('E')]],
  ['Resume both', [[pause('E'), pause('F')]]],
])('the main button undoes the latest fault: %s', async (label, groups) => {
  expect((await after(groups)).offers[0]).toBe(label);
});
