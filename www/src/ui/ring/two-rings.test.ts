import { afterEach, expect, test, vi } from 'vitest';
import { Rng } from '../../../shared/rng.ts';
import { pausedShop } from '../../state/paused-shop.test-support';
import { MERGE_MS } from '../../state/shop/recovery';
import { EAST_CUT_OFF, HALVES, kill, randomSettings } from '../../state/shop.test-support';
import { edgeCurve } from './activity';
import { FollowedRequest } from './followed-request';
import { centreOf, flight, measure, nodeAt, ontoCircle, turnOf } from './geometry';
import { ShopLayer } from './shop-layer';
import { shopPicture } from './shop-picture';
import { interleavedSides, Separation, twoSides } from './two-rings';

vi.setConfig({ testTimeout: 60_000 });
afterEach(() => vi.unstubAllGlobals());

const upTo = (length) => [...Array(length).keys()];
const cutOff = (from, nodes = 12) => ({
  from,
  to: upTo(nodes).filter((it) => !from.includes(it)),
  one_way: false,
});
const EAST = cutOff([2, 5, 8, 11]);

function arranged(
  cuts,
  { nodes = 12, width = 820, height = 560, hasCards = false, isCompared = false } = {},
) {
  const banded = measure({ width, height, phone: width < 400, plain: true }, nodes, nodes);
  const whole =
    nodes === 12
      ? ontoCircle(
          banded,
          upTo(12).map((i) => i / 12),
          true,
        )
      : banded;
  const layer = new ShopLayer({ run: { snap: { ring: { cuts } }, nodeName: String }, ui: {} });
  return layer.arrange(whole, hasCards, isCompared);
}

test('of all partitions of eight nodes, exactly those that no line separates get two rings', () => {
  const arcs = new Set(
    upTo(8).flatMap((start) =>
      upTo(8).map((n) =>
        upTo(n)
          .map((i) => (start + i) % 8)
          .sort()
          .join(),
      ),
    ),
  );
  for (let bits = 1; bits < 255; bits++) {
    const side = upTo(8).filter((node) => bits & (1 << node));
    expect(interleavedSides([cutOff(side, 8)], upTo(8)) === undefined).toBe(arcs.has(side.join()));
  }
});

test('a one-way cut, three sides, a node that reaches both, and a compared design keep one ring', () => {
  expect(arranged([EAST, EAST]).split.sides).toEqual([EAST.to, EAST.from]);
  for (const g of [
    arranged([{ ...EAST, one_way: true }]),
    arranged([EAST, cutOff([0])]),
    arranged([{ ...EAST, to: EAST.to.slice(1) }]),
    arranged([cutOff([3, 4])]),
    arranged([EAST], { isCompared: true }),
  ])
    expect([g.split, g.isolated]).toEqual([undefined, undefined]);
});

test.each([12, 24])(
  'among %i nodes, an isolated one leaves the circle at its own angle',
  (nodes) => {
    const g = arranged([cutOff([4], nodes)], { nodes });
    const at = nodeAt(g, 4);
    expect(turnOf(at)).toBeCloseTo(4 / nodes);
    expect(Math.abs(Math.hypot(at.x, at.y) - g.orbit)).toBeGreaterThan(g.disc);
  },
);

test('nodes keep their angles and their half of the stage, and no arrow crosses the wall', () => {
  for (const [width, height] of [
    [700, 620],
    [1300, 850],
    [390, 300],
    [440, 600],
    [490, 390],
    [560, 190],
  ])
    for (const nodes of [6, 12, 48, 102])
      for (const hasCards of [false, true]) {
        const cut = cutOff(
          upTo(nodes).filter((node) => node % 3 === 2),
          nodes,
        );
        const g = arranged([cut], { nodes, width, height, hasCards });
        const depth = ({ x, y }, node) =>
          (width < 500 ? y : x) * (cut.from.includes(node) ? 1 : -1);
        for (const node of upTo(nodes)) {
          const [at, centre, next] = [nodeAt(g, node), centreOf(g, node), (node + 1) % nodes];
          const turn = turnOf({ x: at.x - centre.x, y: at.y - centre.y });
          expect(Math.sin(Math.PI * (turn - node / nodes))).toBeCloseTo(0);
          expect(
            Math.min(depth(at, node), width / 2 - Math.abs(at.x), height / 2 - Math.abs(at.y)),
          ).toBeGreaterThan(g.disc);
          expect(Math.hypot(at.x - nodeAt(g, next).x, at.y - nodeAt(g, next).y)).toBeGreaterThan(
            2 * g.disc,
          );
          for (const { b } of [edgeCurve(g, node, next), flight(g, node, next, 0)])
            expect(depth(b, node)).toBeGreaterThan(0);
        }
      }
});

test('the rings move apart and together, unless motion is reduced', () => {
  let [now, matches] = [0, true];
  const frames = [];
  vi.stubGlobal('performance', { now: () => now });
  vi.stubGlobal('matchMedia', () => ({ matches }));
  vi.stubGlobal('requestAnimationFrame', (callback) => frames.push(callback));
  const separation = new Separation(() => {});
  const course = (sides) =>
    upTo(3).map(() => {
      const apart = separation.follow(sides)?.apart;
      now += MERGE_MS / 2;
      frames.shift()?.();
      return apart;
    });
  const sides = [EAST.to, EAST.from];
  expect([course(sides), course(), course(sides), frames]).toEqual([
    [1, 1, 1],
    [1, 0.5, undefined],
    [0, 0.5, 1],
    [],
  ]);
  matches = false;
  expect(course()[0]).toBeUndefined();
});

test('another run does not begin with the two rings of the last', () => {
  vi.stubGlobal('matchMedia', () => ({ matches: true }));
  vi.stubGlobal('requestAnimationFrame', () => {});
  const run = { nodeName: String };
  const [layer, whole] = [new ShopLayer({ run, ui: {} }), arranged([])];
  const apart = (epoch, cuts) => {
    Object.assign(run, { epoch }, cuts && { snap: { ring: { cuts } } });
    return layer.arrange(whole, false, false).split?.apart;
  };
  expect([apart(1, [EAST]), apart(2), apart(2, []), apart(2, [EAST])]).toEqual([
    1,
    1,
    undefined,
    0,
  ]);
});

const pictureOf = ({ run }, isCompared = false) =>
  shopPicture(run, run.snap.health, {
    ...{ spotlight: null, follower: new FollowedRequest(), speed: 1, isCompared },
    sides: twoSides(run.snap.ring.cuts, upTo(12)),
  });

test.each(upTo(6))(
  'seed %i: the sides add up to the requests since their cut, also after a rewind',
  async (seed) => {
    const rng = new Rng(`${seed}`);
    const { app, play } = await pausedShop({ hash_space: undefined, ...randomSettings(rng) });
    const totals = () => {
      const { changes, reads_lacking_stored_write } = app.run.snap.health.outcomes;
      return [changes.failed, changes.acknowledged, reads_lacking_stored_write];
    };
    await play(2000);
    await play(3000, kill('A'), HALVES);
    const [before, { from, to }] = [totals(), EAST_CUT_OFF.cut];
    await play(2000, { cut: seed % 2 ? { from, to } : { from: to, to: from } });
    await play(4000, { reconnect: { nodes: HALVES.cut.from } });
    await play(6000, kill(rng.pick([...'BCDEF'])));
    for (const rewound_ms of [0, 8000]) {
      await play(-rewound_ms);
      const { sides } = pictureOf(app);
      const [west, east] = sides.map(({ outcomes: it }) => [
        it.changes.failed,
        it.changes.acknowledged,
        it.stale_reads,
      ]);
      expect(before.map((earlier, i) => earlier + west[i] + east[i])).toEqual(totals());
      expect(west[0] + west[1]).toBeGreaterThan(east[0] + east[1]);
      const waiting = (holders) =>
        holders.flatMap((node) => app.run.snap.state.nodes[node].hints).length;
      expect(sides.map(({ name, hints }) => [name, hints])).toEqual([
        ['West and Central', waiting(to)],
        ['East', waiting(from)],
      ]);
    }
  },
);

test('a side’s count of hints is a lower bound if the report omits some groups', async () => {
  const { app, play } = await pausedShop();
  const areBounds = () => pictureOf(app).sides.map((side) => side.hasUnlistedHints);
  await play(5000, EAST_CUT_OFF);
  expect(areBounds()).toEqual([false, false]);
  app.run.snap.health.hints.pop();
  expect(areBounds()).toEqual([true, true]);
});

test('side by side, Majority’s East is seen refusing everything', async () => {
  const { app, play } = await pausedShop({ quorum: 'strict' });
  await play(2000, { traffic: { requests_per_second: 0 } });
  await play(15_000, EAST_CUT_OFF, { traffic: { requests_per_second: 30 } });
  const { sides, sideNumbers } = pictureOf(app, true);
  expect(sides).toBeUndefined();
  expect(sideNumbers.map(({ value, title }) => `${value} failed in ${title}`).join('; ')).toMatch(
    /^0 of \d+ failed in West and Central; (\d\d) of \1 failed in East$/,
  );
});

test('the key says that no key has moved, unless a node was removed', async () => {
  const { app, play } = await pausedShop();
  const key = () =>
    pictureOf(app)
      .key.map(({ text }) => text)
      .join();
  await play(5000, EAST_CUT_OFF);
  expect(key()).toMatch(/^[^,]*, still owns its keys: none has moved,no message crosses,hints/);
  await play(1000, kill('A'));
  expect(key()).toMatch(/^,other side: no key moved,,hints: writes kept for other nodes(,|$)/);
  await play(8000, { leave: { node: 'E' } });
  expect(key()).not.toContain('moved');
});
