import { expect, test } from 'vitest';
import { isBackground } from '../../engine/frame';
import { pausedShop } from '../../state/paused-shop.test-support';
import type { Config } from '../../state/shop/scenario';
import { EAST_CUT_OFF, kill, restart, traffic } from '../../state/shop.test-support';
import { GLYPHS } from '../glyphs';
import { ENTRIES_MAX } from '../mark-key';
import { MARKS } from '../marks';
import { drawArrow } from './activity';
import { FOLLOWED_MS, FollowedRequest, isStillPossible } from './followed-request';
import { placeHints } from './hint-counts';
import { MovingMessages, NAMED_MS } from './moving-messages';
import { runningEntry } from './shop-key';
import { shopPicture, type Viewing } from './shop-picture';

async function watchedShop(settings?: Config) {
  const { app, play } = await pausedShop(settings);
  app.ui.questions = () => ({ requestSample: ['requestSample'] });
  await play(4000);
  const viewing: Viewing = {
    ...{ spotlight: null, hasCards: false, hasDots: false, isBrief: false, isCompared: false },
    ...{ follower: new FollowedRequest(), speed: 1 },
  };
  const picture = (changes?: Partial<Viewing>) =>
    shopPicture(app.run, app.run.snap!.health!, { ...viewing, ...changes });
  const number = (changes?: Partial<Viewing>) => {
    const { value, words } = picture(changes).number;
    return `${value} ${words}`;
  };
  return { run: app.run, play, picture, number };
}

test('apart from arrows, no shape has two meanings', () => {
  const marks = Object.values(MARKS).filter(({ solid }) => solid !== MARKS.request.solid);
  const shapes = marks.map(({ solid, line, cutout }) => [solid, line, cutout].join());
  const meanings = marks.map(({ meaning }) => meaning);
  expect(shapes.map((shape) => meanings[shapes.indexOf(shape)])).toEqual(meanings);
});

test('the arrows that can share a picture differ in shape', () => {
  for (const marks of [
    ['request', 'hinted', 'dropped', 'copied', 'forwarded', 'staleRead'],
    ['gossip', 'told', 'dropped'],
  ] as const) {
    const shapes = marks.map((mark) => [MARKS[mark].solid, MARKS[mark].line].join());
    expect(new Set(shapes).size).toBe(marks.length);
  }
  const curve = { a: { x: 0, y: 0 }, c: { x: 5, y: 0 }, b: { x: 9, y: 0 } };
  const solid = ['request', 'blocked', 'transfer', 'to-client'];
  const drawn = solid.map((look) => drawArrow(curve, look, 1).values.slice(1).map(String).join());
  expect(new Set(drawn).size).toBe(solid.length);
});

test.each([
  ['no fault', [], 'whole succeeded'],
  ['a kill', [kill('E')], 'down whole short hint'],
  ['an outage', [...'CFIL'].map((node) => kill(node)), 'down short hint'],
  ['three kills', [...'EFG'].map((node) => kill(node)), 'whole short unreachable hint'],
  ['a lost disk', [kill('E', 'lose')], 'diskLost whole short hint'],
  [
    'three lost disks',
    [...'EFG'].map((node) => kill(node, 'lose')),
    'diskLost whole short lost hint',
  ],
  ['a partition', [EAST_CUT_OFF], 'cut whole short hint'],
])('with %s, the key counts every cart and every hint', async (_, commands, expected) => {
  const { run, play, picture } = await watchedShop();
  await play(8000, ...commands);
  const { key } = picture();
  const sum = (...names: string[]) =>
    key.reduce((all, { marks, count = 0 }) => all + (names.includes(marks[0]) ? count : 0), 0);
  expect(key.map(({ marks }) => marks[0]).join(' ')).toContain(expected);
  expect(key.length).toBeLessThanOrEqual(ENTRIES_MAX);
  expect(sum('whole', 'short', 'unreachable', 'lost')).toBe(120);
  expect(sum('hint')).toBe(
    Object.values(run.snap!.state.nodes).flatMap(({ hints }) => hints).length,
  );
});

test.each([
  ['from', [...'CFIL'], [...'ABDEGHJK']],
  ['to', [...'ABDEGHJK'], [...'CFIL']],
])('the key names the smaller side as cut off, if that is `%s`', async (_, from, to) => {
  const { play, picture } = await watchedShop();
  await play(500, { cut: { from, to } });
  const text = (isBrief: boolean) =>
    picture({ isBrief }).key.find(({ marks }) => marks[0] === 'cut')?.text;
  expect([text(true), text(false)]).toEqual(['East cut off', 'C, F, I and L cut off']);
});

test('one affected request stays for long enough, and never reaches a dead node', async () => {
  const { run, play, picture } = await watchedShop();
  expect(picture().followed).toBeUndefined();
  await play(8000, kill('E'), kill('F'));
  const first = picture().followed!;
  expect(first.unreached.map((node) => run.nodeName(node)).join('')).toMatch(/^[EF]+$/);
  await play(FOLLOWED_MS - 100);
  expect(picture().followed).toBe(first);
  await play(200);
  const second = picture().followed!;
  expect(second.id).not.toBe(first.id);
  await play(1, kill(run.nodeName(second.fallbacks[0]!)));
  expect(picture().followed?.id).not.toBe(second.id);
});

test('a failed request is blocked only towards the other side of a partition', async () => {
  const { run, play, picture } = await watchedShop({ quorum: 'strict' });
  const isEast = (node: number) => 'CFIL'.includes(run.nodeName(node));
  await play(12_000, EAST_CUT_OFF);
  const crossings: boolean[] = [];
  for (let turn = 0; turn < 4; turn++) {
    await play(FOLLOWED_MS);
    const { node, outcome, unreached } = picture().followed!;
    if (outcome === 'failed') crossings.push(...unreached.map((to) => isEast(to) !== isEast(node)));
  }
  expect(new Set(crossings)).toEqual(new Set([true]));
});

test('the large number follows an incident, and keeps its cost side by side', async () => {
  const { play, number } = await watchedShop({ quorum: 'strict' });
  const FAILURES = /^[1-9]\d+ of \d+ cart changes failed$/;
  await play(15_000, kill('E'), kill('F'));
  expect(number()).toMatch(FAILURES);
  await play(200, restart('E'), restart('F'));
  expect(number()).toMatch(/^\d+ of [1-9]\d* hints delivered$/);
  await play(30_000);
  expect(number()).toBe('120 of 120 carts fully replicated');
  expect(number({ isCompared: true })).toMatch(FAILURES);
  await play(1000, ...[...'EFG'].map((node) => kill(node, 'lose')));
  expect(number()).toBe('10 of 120 carts lost');
});

test('the large number counts the repairs after a lost disk, and the transfers after a join', async () => {
  const { play, number } = await watchedShop();
  await play(500, kill('E', 'lose'));
  await play(300, restart('E'));
  expect(number()).toMatch(/^\d+ of 2\d carts repaired$/);
  await play(30_000);
  await play(300, { join: { name: 'M', zone: 'West', tokens: [100] } });
  expect(number()).toMatch(/^\d+ of [1-9]\d* replicas moved$/);
});

test('no share of a traffic is served before it has been sent', async () => {
  const { play, number } = await watchedShop();
  await play(0, traffic(560));
  expect(number()).toBe('560 requests a second to serve');
  await play(4000);
  expect(number()).toMatch(/^\d\d% served of 560 requests a second$/);
});

test('after an earlier loss, the large number is about the present fault', async () => {
  const { play, number } = await watchedShop();
  await play(1000, ...[...'EFG'].map((node) => kill(node, 'lose')), { heal: {} });
  await play(60_000);
  await play(2000, kill('A'));
  expect(number()).toMatch(/cart changes failed$/);
});

test('no request is drawn across a cut, and a node behind it is not said to be away', async () => {
  const { run, play, picture } = await watchedShop();
  await play(4000, { cut: { from: ['A'], to: [...'BCDEFGHIJKL'] } });
  const reaches = (node, other) => isStillPossible(run, { node, replicas: [other], fallbacks: [] });
  expect([reaches(0, 1), reaches(1, 0), reaches(1, 2)]).toEqual([false, false, true]);
  expect(picture().key.map(({ text }) => text)).toContain('hints: writes kept for A');
});

test.each([
  [true, 'until E is back'],
  [false, 'for E'],
])('with hinted_handoff %s, hints are kept %s', async (hinted_handoff, purpose) => {
  const { play, picture } = await watchedShop({ hinted_handoff });
  await play(3000, kill('E'));
  expect(picture().key.map(({ text }) => text)).toContain(`hints: writes kept ${purpose}`);
});

test('an envelope counts all the hints of its holder', async () => {
  const { run, play, picture } = await watchedShop();
  await play(8000, ...[...'CFIL'].map((node) => kill(node)));
  const envelopes = placeHints({ nodes: 12, orbit: 200, disc: 20 }, picture().hints);
  expect(envelopes.length).toBeLessThan(picture().hints.length);
  for (const { holder, count } of envelopes) expect(count).toBe(run.frame.nodeHints(holder));
});

const FLIGHT = { work: 'handoff', from: 6, to: 4, count: 1, from_ms: 0, to_ms: 1 };
const RECOVERY = {
  flights: [FLIGHT],
  gains: [],
  ranges: [],
  isBeforeHandoff: true,
  clock: () => 0,
};

test('the key of a recovery counts the running nodes, and says who holds a hint', async () => {
  const { run, play, picture } = await watchedShop();
  await play(8000, kill('E'));
  await play(10, restart('E'));
  const { key, hints, isRecovering } = picture({ recovery: RECOVERY });
  expect(isRecovering).toBe(true);
  expect(key.map(({ marks }) => marks[0]).join(' ')).toBe('running whole short hint hinted');
  expect(key[0]).toMatchObject({ count: 12, text: 'nodes running', icons: { length: 3 } });
  expect(key[3]?.text).toBe('hints: writes that a badge’s node holds for E');
  const suffixes = (groups: typeof hints, orbit = 210) =>
    placeHints({ nodes: 12, orbit, disc: 26 }, groups, {
      nameOf: (node) => run.nodeName(node),
      namesTarget: true,
    }).map(({ text }) => text.replace(/^\d+/, ''));
  expect(new Set(suffixes(hints))).toEqual(new Set([' for E']));
  expect(new Set(suffixes(hints, 150))).toEqual(new Set(['']));
  expect(suffixes([4, 5].map((target) => ({ holder: 0, target, count: 1 })))).toEqual(['']);
});

test('the key counts the hints in flight, and shows their arrow only while arrows are drawn', async () => {
  const { run, play, picture } = await watchedShop();
  await play(8000, kill('E'));
  await play(10, restart('E'));
  const entryOf = (links: number) => {
    const flights = Array.from({ length: links }, (_, i) => ({
      ...FLIGHT,
      from: i % 12,
      to: i % 5,
      count: 2,
    }));
    return picture({ recovery: { ...RECOVERY, flights } }).key.at(-1);
  };
  expect(entryOf(2)).toMatchObject({ count: 4, text: 'of them in flight' });
  const all = picture().hints.reduce((sum, { count }) => sum + count, 0);
  const { key } = picture({ recovery: { ...RECOVERY, flights: [{ ...FLIGHT, count: all }] } });
  expect(key.at(-1)).toMatchObject({ count: all, text: 'of them in flight' });
  expect(entryOf(16)).toMatchObject({ count: 32, text: 'in flight', icons: { length: 2 } });
  expect(entryOf(17)).toMatchObject({ count: 34, icons: { length: 1 } });
  run.snap.health.health.hints = 1;
  expect(picture({ recovery: RECOVERY }).key.at(-1)).toMatchObject({ count: 1, text: 'in flight' });
});

test('a slow node counts as running, and one that is still down does not', async () => {
  const { run, play } = await watchedShop();
  await play(100, kill('E'), kill('K'));
  await play(10, restart('E'));
  await play(10, { slow: { node: 'A', factor: 10 } });
  expect(runningEntry(run).count).toBe(11);
});

test('the key names the single messages that are drawn, until they have long gone', async () => {
  const { run, play, picture } = await watchedShop();
  await play(2000, kill('E'));
  const moving = new MovingMessages();
  const scene = { hidden: [...GLYPHS.keys()].filter(isBackground), playing: true };
  for (let real = 0; real < 200; real++) {
    await play(5);
    moving.see(real, run.frame, scene);
  }
  const { key } = picture({ messages: moving.entry() });
  expect(key.length).toBeLessThanOrEqual(ENTRIES_MAX);
  const { text = '', icons } = key.at(-1) ?? {};
  expect(text).toMatch(/^put, get, (hint, )?(forward, )?reply$/);
  expect(icons).toHaveLength(text.split(', ').length);
  const empty = { messages: 0 };
  expect(moving.see(250, empty, scene)).toBe(false);
  expect(moving.see(200 + NAMED_MS, empty, scene)).toBe(true);
  expect(moving.entry()).toBeUndefined();
});

test('a key that needs all its entries has no room for single messages', async () => {
  const { play, picture } = await watchedShop();
  expect(picture().isFull).toBe(false);
  await play(8000, ...[...'EFG'].map((node) => kill(node, 'lose')));
  const { key, isFull } = picture({ messages: { marks: ['message'] } });
  expect([isFull, key.length]).toEqual([true, ENTRIES_MAX]);
});
