/** The second kill, and the count of changes that a strict quorum would have refused. */

import { expect, test } from 'vitest';
import { Sim } from '../../../pkg/dynamo_playground.js';
import { Rng } from '../../../shared/rng.ts';
import { strictQuorumName } from '../../state/quorum-name';
import { failedChanges } from '../../state/shop/outcomes';
import { SHOP, withPlacement } from '../../state/shop/scenario';
import { EAST_CUT_OFF, kill, restart, traffic } from '../../state/shop.test-support';
import { tabMemory } from '../../state/tab-memory';
import { reason } from '../../ui/shop/health-words';
import { neighbourToKill } from './first-kill';
import { KILL } from './tasks';
import { openedShop } from './test-support';
import { ThingsToTry } from './things-to-try';
import { SIMULATED_TICKS } from './ticks';
import { savedText } from './words';

const BOTH = [kill('E'), kill('F')];
const SLOW = 120_000;

function reportAfter(faults: object[], config = SHOP.config, seed = SHOP.seed) {
  const script = [...SHOP.script, ...faults.map((fault) => ({ at_ms: 2000, ...fault }))];
  const sim = Sim.withoutHistory(JSON.stringify({ ...SHOP, seed, config, script }));
  sim.monitorHealth();
  sim.seek(17_000);
  const report = sim.healthReport();
  sim.free();
  return report;
}

test(
  'the count is what a strict replay fails in addition',
  () => {
    const gaps = Array.from({ length: process.env.ALL_SEEDS ? 100 : 12 }, (_, seed) => {
      const rng = new Rng(`saved ${seed}`);
      const [n, nodes, size] = [
        2 + rng.below(4),
        rng.shuffled([...'ABCDEFGHIJKL']),
        1 + rng.below(6),
      ];
      const config = {
        ...withPlacement(SHOP.config, rng.below(3) === 0),
        ...{ n, r: 1 + rng.below(n), w: 1 + rng.below(n) },
        profile: rng.pick(['paper', 'production']),
        failure_detection: rng.pick(['gossip', 'local']),
      };
      const [from, to] = [nodes.slice(0, size), nodes.slice(size)];
      const faults = [
        from.map((it) => kill(it)),
        [{ cut: { from, to } }],
        [EAST_CUT_OFF, kill(to[0])],
      ];
      const [own, strict] = ['sloppy', 'strict'].map((quorum) =>
        reportAfter(faults[seed % 3], { ...config, quorum }, `seed-${seed}`),
      );
      const [failed, refused] = [own, strict].map(({ outcomes }) => failedChanges(outcomes));
      return (
        100 *
        Math.abs((own.saved_changes + failed.part) / failed.whole - refused.part / refused.whole)
      );
    });
    expect(gaps.reduce((sum, gap) => sum + gap) / gaps.length).toBeLessThan(3);
  },
  SLOW,
);

test.each([
  ['one kill', [kill('E')], {}, 'none'],
  ['two distant kills', [kill('E'), kill('K')], {}, 'none'],
  ['two neighbours', BOTH, {}, 'some'],
  ['R = 3', [kill('E')], { r: 3, w: 1 }, 'some'],
  ['W = 3', [kill('E')], { r: 1, w: 3 }, 'some'],
  ['R = W = 1', BOTH, { r: 1, w: 1 }, 'none'],
  [
    'a later incident',
    [...BOTH, { at_ms: 6000, heal: {} }, { at_ms: 15_000, ...kill('A') }],
    {},
    'none',
  ],
  ['a strict quorum', BOTH, { quorum: 'strict' }, 'unknown'],
  ['a one-way cut', [{ cut: { ...EAST_CUT_OFF.cut, one_way: true } }], {}, 'unknown'],
  ['a pause', [kill('E'), { pause: { node: 'F' } }], {}, 'unknown'],
  ['lost messages', [...BOTH, { network: { loss: 0.1 } }], {}, 'unknown'],
  ['damaged messages', [...BOTH, { network: { corrupt: 0.1 } }], {}, 'unknown'],
  ['a clog', [...BOTH, { clog: { from: ['A'], to: ['B'], for_ms: 1000 } }], {}, 'unknown'],
  ['a partial cut', [{ cut: { from: [...'ABJK'], to: [...'EF'] } }], {}, 'some'],
  ['a detour', [{ cut: { from: [...'ABJK'], to: [...'EF'] } }], { r: 1 }, 'unknown'],
])(
  'saved changes under %s',
  (_, faults, settings, expected) => {
    const { saved_changes } = reportAfter(faults, { ...SHOP.config, ...settings });
    expect(saved_changes === undefined ? 'unknown' : saved_changes ? 'some' : 'none').toBe(
      expected,
    );
  },
  SLOW,
);

test(
  'a visitor’s key is in no count of carts',
  () => {
    const put = (value) => ({ put: { key_for: [...'EFG'], value, via: 'E' } });
    const at = (at_ms, ...all) => all.map((it) => ({ at_ms, ...it }));
    for (const faults of [
      [],
      at(5000, kill('E')),
      at(5000, ...[...'EFG'].map((it) => kill(it, 'lose'))),
      [...at(5000, kill('E')), ...at(6000, restart('E'))],
    ]) {
      const [own, plain] = [at(3000, put('a'), put('b')), []].map((puts) => {
        const { keys, health, lost, siblings, recovery } = reportAfter([
          traffic(0),
          ...puts,
          ...faults,
        ]);
        // The losses also list the visitor's key, which the page reports apart from the carts.
        const lostCarts = lost.filter(({ key }) => key.startsWith('cart-'));
        return [keys, health.keys, lostCarts, siblings, recovery?.repairs, recovery?.restored];
      });
      expect(own).toEqual(plain);
    }
  },
  SLOW,
);

test('only the smallest majority for both R and W is called one', () => {
  const name = ([n, r, w]) => strictQuorumName({ n: +n, r: +r, w: +w });
  const all = ['322', '433', '533', '422', '333', '312', '321', '311'];
  expect(all.filter((it) => name(it) === 'majority')).toEqual(['322', '433', '533']);
});

test('the sentence gives the gain, and calls stale reads its cost only if they are', async () => {
  const { play, situation } = await openedShop();
  const text = (saved_changes, failed, stale, settings = {}) => {
    const { report, ring } = situation();
    const outcomes = { ...report.outcomes, changes: { failed }, reads_lacking_stored_write: stale };
    return savedText({
      ...situation(),
      ring: { ...ring, ...settings },
      report: { ...report, saved_changes, outcomes },
    });
  };
  expect([text(undefined, 0, 1), text(0, 0, 1), text(2, 2, 0)]).toEqual(['', '', '']);
  expect([text(1, 0, 0), text(3, 2, 1), text(5, 0, 2, { r: 1 })]).toEqual([
    'Dynamo accepted 1 change that a majority quorum would have refused.',
    'Dynamo accepted 3 changes that a majority quorum would have refused, at the cost of 1 stale read.',
    'Dynamo accepted 5 changes that a strict quorum would have refused. Shoppers saw 2 stale reads.',
  ]);
  await play(100, kill('E', 'lose'));
  expect(text(3, 0, 1)).toMatch(/refused\. Shoppers saw 1 stale read\.$/);
});

test('the neighbour shares preference lists, and is offered only where it decides', async () => {
  const { play, situation } = await openedShop();
  expect(neighbourToKill(situation())).toBeUndefined();
  await play(100, kill('E'));
  const offered = (ring, rest = {}) =>
    neighbourToKill({ ...situation(), ...rest, ring: { ...situation().ring, ...ring } });
  const owners = (names) => ({ owners: [...names].map((it) => it.charCodeAt(0) - 65) });
  expect([
    offered({ r: 1 }),
    offered({ w: 1 }),
    offered({}, { running: [0, 1, 5] }),
    offered({}, { crashed: ['L'] }),
    offered(owners('EAEBCEC')),
    offered(owners('EEBC'), { zones: [{ nodes: [...'EBC'] }] }),
  ]).toEqual([...'FFFACB']);
  const useless = [{ quorum: 'strict' }, { w: 3 }, { r: 1, w: 1 }, { n: 2, r: 1, w: 1 }];
  for (const ring of useless) expect(offered(ring)).toBeUndefined();
  for (const rest of [{ running: [0, 5] }, { refusingFaults: ['F'] }, { crashed: [...'EK'] }])
    expect(offered({}, rest)).toBeUndefined();
});

test(
  'the first thing to try goes on to two nodes, and its tick says so',
  async () => {
    const { ring, page, things, press, play, prompt, situation } = await openedShop();
    await press('Kill E', 5000);
    expect(prompt().text + things.results.get(KILL.title)).not.toContain('quorum');
    const ticks = JSON.stringify(Object.fromEntries(things.results));
    tabMemory().store = { getItem: () => ticks, setItem() {} };
    const reloaded = new ThingsToTry(ring, { ...page, resultsKey: SIMULATED_TICKS });
    tabMemory().store = null;
    expect(reloaded.results.has(KILL.title)).toBe(true);
    expect(reloaded.prompt(situation()).offer.label).toBe('Kill F too');
    await press('Kill F too', 5000);
    const gain = `Dynamo accepted ${situation().report.saved_changes} changes that a majority`;
    expect(prompt().text).toContain(`E and F are down. ${gain}`);
    const result = things.results.get(KILL.title);
    expect(result).toContain(`With E and F down, ${gain}`);
    expect(KILL.isBegun({ ...situation(), zones: [{ name: 'East', nodes: [...'EF'] }] })).toBe(
      false,
    );
    await play(2000, restart('F'));
    expect(prompt().text).toContain('E is down. In this whole incident, Dynamo accepted');
    expect(things.results.get(KILL.title)).toBe(result);
    await press('Restart E', 20_000);
    things.choose(KILL, situation());
    await press('Kill E', 100);
    expect(prompt().offer.label).toBe('Kill F too');
    await play(100, traffic(0));
    expect(prompt().offer.label).toBe('Restart E');
  },
  SLOW,
);

test(
  'two kills that share no cart are ticked with their cost',
  async () => {
    const { things, play } = await openedShop();
    await play(6000, kill('E'), kill('A'));
    expect(things.results.get(KILL.title)).toMatch(/^With . and . down, (no|\d) cart change/);
  },
  SLOW,
);

test(
  'a visitor’s key that nothing repairs is not counted as a cart',
  async () => {
    const { app, page, play, situation } = await openedShop({ anti_entropy: false });
    await play(1000, traffic(0));
    await page.keyForm.client.send('put', 'pet', 'otter');
    await play(1000);
    const replica = app.run.nodeName(app.run.snap.key.walk[0].node);
    await play(5000, kill(replica, 'lose'), restart(replica));
    expect(reason(situation())).toBe('Anti-entropy is off, so some replicas stay missing.');
  },
  SLOW,
);
