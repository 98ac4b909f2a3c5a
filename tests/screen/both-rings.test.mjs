// The same faults on simulated and on real nodes: the two panels tell them in the same words, and
// with the same figures wherever those do not depend on the carts' keys or on chance. Their actions
// and incidents are the same.

import { beforeAll, expect, test } from 'vitest';
import { EAST_CUT_OFF, kill } from '../../www/src/state/shop.test-support';
import { caption, headline, reason } from '../../www/src/ui/shop/health-words';
import { incidentSteps, repairNote } from '../../www/src/ui/shop/incident-steps';
import { loadModule } from '../stack/world.mjs';
import { EAST, EDGE, withShop } from './shop.mjs';
import { SHOPS } from './shops.mjs';
import { settingsOf } from './visit.mjs';

beforeAll(loadModule);

const FAULTS = {
  'a kill': () => [kill('E')],
  'two kills': () => [kill('E'), kill('F')],
  'an outage': () => EAST.map((node) => kill(node)),
  'a cut': () => [EAST_CUT_OFF],
  'a lost disk': () => [kill('E', 'lose')],
  'a lost cart': async (ring) =>
    (await ring.replicasOf('cart-0')).map((node) => kill(node, 'lose')),
  'a join': () => [{ join: { name: 'M', zone: 'West', tokens: [45] } }],
  'a removal': () => [{ leave: { node: 'E' } }],
};

/** Each reason for a difference, with the words that it explains. No running node knows better. */
const DIFFERENCES = {
  'The carts have other keys, so other nodes hold their hints.': /, on [^;]*/,
  'For the same reason, a cart has other replicas.': /\b[A-L], [A-L] and [A-L]\b/,
  'For the same reason, a fault hits other numbers of carts. `play` checks these.':
    /\d+(?= (hints?|carts?|replicas moved)\b)|(?<=Hints wait(ed)?; )\d+/g,
  'A page knows only its own writes to real nodes.': / of this page/,
  'Nobody can read the disk of a stopped real node.':
    /^Which carts need repair is known only .*|^Of the .* short of a replica, .* No cart needs repair\.$/,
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
  return lines.map(explain);
}

/** Returns the figures that each ring counts by itself, as far as they must agree. */
function figuresOf(ring) {
  const { health, outcomes, sides, saved_changes, lost } = ring.situation().report;
  const { acknowledged, failed } = outcomes.changes;
  const onSides = (count) => sides.reduce((sum, side) => sum + count(side), 0);
  return {
    carts: Object.values(health.keys).reduce((sum, keys) => sum + keys),
    savedShare: saved_changes && saved_changes / acknowledged,
    sides: sides.length,
    onNoSide: sides[0] && [
      acknowledged - onSides(({ changes }) => changes.acknowledged),
      failed - onSides(({ changes }) => changes.failed),
      outcomes.reads_lacking_stored_write - onSides(({ stale_reads }) => stale_reads),
    ],
    hasLostWrites: outcomes.writes_lost > 0,
    unlistedLosses: health.keys.lost - lost.length,
    discarded: health.discarded,
  };
}

/** Returns the actions and the incident, without their times. Either ring has its own lost cart. */
function historyOf(ring, fault) {
  const { actions, incident } = ring.situation();
  const describe = ({ kind, nodes, others, to_ms, removed_ms = to_ms, fault: label }) => ({
    kind,
    nodes: fault === 'a lost cart' ? nodes.length : [nodes.toSorted(), others.toSorted()],
    isFault: Boolean(label),
    lasts: removed_ms === undefined,
  });
  // Commands that are sent together reach real nodes in any order.
  const all = (some) => some.map((it) => JSON.stringify(describe(it))).sort();
  return {
    actions: all(actions.filter(({ shop }) => !shop)),
    causes: all(incident.causes),
    lasts: incident.to_ms === undefined,
  };
}

/** Returns the panel during a fault and after its recovery, and checks what it has promised. */
async function play(fault, { shop: ring, run, pass, stopShoppers }) {
  // Whether a write leaves a hint during a move depends on its timing.
  if (/join|removal/.test(fault)) await run(stopShoppers).then(() => pass(1_000));
  await run(async () => ring.act(await FAULTS[fault](ring)));
  await pass(12_000);
  await run(stopShoppers);
  // The page sees a real fault a moment after its command, so a whole second would round differently.
  await pass(3_400);
  const [repair] = ring.repairs();
  const [during, { health, recovery }] = [repair && panelOf(ring), ring.situation().report];
  const figures = figuresOf(ring);
  const history = [historyOf(ring, fault)];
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
  history.push(historyOf(ring, fault));
  expect(history[0].causes).not.toEqual([]);
  return { during, figures, history, after: panelOf(ring) };
}

test.each(Object.keys(FAULTS))('both panels tell %s alike', async (fault) => {
  const told = {};
  for (const [kind, visit] of Object.entries(SHOPS)) {
    await visit(async (one) => {
      told[kind] = await play(fault, one);
    });
  }
  // The two rings' shoppers choose other carts, so about 200 changes give shares that differ a little.
  const [real, simulated] = [told.real, told.simulated].map(({ figures }) => figures.savedShare);
  expect(Math.sign(real)).toBe(Math.sign(simulated));
  expect(Math.abs(real - simulated)).toBeLessThan(0.1);
  told.real.figures.savedShare = simulated;
  expect(told.real, JSON.stringify(told, null, 1)).toEqual(told.simulated);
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
