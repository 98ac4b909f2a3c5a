// The same faults on simulated and on real nodes: the two panels tell them in the same words.

import { beforeAll, expect, test } from 'vitest';
import { openedShop } from '../../www/src/features/shop/test-support';
import { EAST_CUT_OFF, kill } from '../../www/src/state/shop.test-support';
import { caption, headline, reason } from '../../www/src/ui/health-words';
import { incidentSteps, repairNote } from '../../www/src/ui/incident-steps';
import { loadModule } from '../stack/world.mjs';
import { EAST, EDGE, shown, withShop } from './shop.mjs';
import { settingsOf } from './visit.mjs';

beforeAll(loadModule);

const FAULTS = {
  'a kill': () => [kill('E')],
  'two kills': () => [kill('E'), kill('F')],
  'an outage': () => EAST.map((node) => kill(node)),
  'a cut': () => [EAST_CUT_OFF],
  'a lost disk': () => [kill('E', 'lose')],
  'a lost cart': async (ring) => (await ring.replicasOf(0)).map((node) => kill(node, 'lose')),
  'a join': () => [{ join: { name: 'M', zone: 'West', tokens: [45] } }],
  'a removal': () => [{ leave: { node: 'E' } }],
};

/** Each reason for a difference, with the words that it explains. */
const DIFFERENCES = {
  'The carts have other keys, so other nodes hold their hints.': /, on [^;]*/,
  'For the same reason, a cart has other replicas.': /\b[A-L], [A-L] and [A-L]\b/,
  'Whether a write leaves a hint during a move depends on its timing.':
    /(?<=replicas moved); # hints? delivered/,
  'A page knows only its own writes to real nodes.': / of this page/,
  'Nobody can read the disk of a stopped real node.':
    /^Which carts need repair is known only .*|^# carts are intact .* No cart needs repair\.$/,
};

function panelOf(ring) {
  const situation = ring.situation();
  const { word, loss } = headline(situation);
  const lines = [
    `${word} ${loss}`,
    reason(situation),
    ...incidentSteps(situation, null).map((it) => [it.state, it.title, ...it.details].join('; ')),
    repairNote(situation),
    ring.repairs()[0]?.label ?? caption(situation),
  ];
  const explain = (line) =>
    Object.values(DIFFERENCES).reduce((rest, it) => rest.replace(it, ''), line);
  return lines.map((line) => explain(line.replace(/\d+/g, '#')));
}

/** Returns the panel during a fault and after its recovery, and checks what it has promised. */
async function play(fault, { ring, run, pass, stopShoppers }) {
  await run(async () => ring.act(await FAULTS[fault](ring)));
  await pass(12_000);
  await run(stopShoppers);
  await pass(3_000);
  const [repair] = ring.repairs();
  const [during, { health, recovery }] = [repair && panelOf(ring), ring.situation().report];
  if (repair) await run(repair.act);
  for (let second = 0; second < 90 && headline(ring.situation()).word !== 'Recovered'; second++) {
    await pass(1_000);
  }
  const { hints_delivered, repairs, ended_ms } = ring.situation().report.recovery;
  expect(ended_ms).not.toBeNull();
  if (repair) expect(hints_delivered - recovery.hints_delivered).toBe(health.hints);
  if (repair && recovery.repairs.is_complete) {
    expect(repairs.done - recovery.repairs.done).toBe(recovery.repairs.waiting);
  }
  return { during, after: panelOf(ring) };
}

test.each(Object.keys(FAULTS))('both panels tell %s alike', async (fault) => {
  const { ring, play: pass } = await openedShop();
  const stopShoppers = () => ring.act([{ traffic: { requests_per_second: 0 } }]);
  const simulated = await play(fault, { ring, pass, stopShoppers, run: (act) => act() });
  await withShop({}, async (one) => {
    await shown(one, 'Kill E');
    const real = await play(fault, {
      ring: one.shop,
      pass: (ms) => one.world.scheduler.pass(ms),
      stopShoppers: () => one.ring.shoppers.stop(),
      run: (act) => one.run(fault, act),
    });
    expect(real, JSON.stringify({ real, simulated }, null, 1)).toEqual(simulated);
  });
});

test('without hinted handoff, a hint spares no cart of a real node its repair', () =>
  withShop({ ...EDGE, settings: { ...settingsOf(0), hinted_handoff: false } }, async (one) => {
    const { ring, world } = one;
    await one.run('shop', () => ring.startShoppers());
    await world.scheduler.pass(4_000);
    const { keys } = ring.member('E').observed.report.node;
    await one.run('erase', () => one.shop.act([kill('E', 'lose')]));
    await world.scheduler.pass(5_000);
    const { health, recovery } = ring.situation.report;
    expect([health.hints > 0, recovery.repairs.waiting]).toEqual([true, keys]);
  }));
