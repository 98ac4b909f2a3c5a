/** A detour's buttons let the visitor finish the experiment. The nodes' stores judge the result. */

import { expect, test, vi } from 'vitest';
import { LESSONS } from '../../state/content/lessons';
import { HALVES, isolate, kill, playing, slow } from './detour.test-support';

vi.stubGlobal('dynamoAnimations', 'hold');

/** Returns the distinct versions of Ann's cart on the nodes in some states, hints included. */
function storedIn({ run }, states = ['up']) {
  const copies = run.snap.key.holders.filter(({ node }) =>
    states.includes(run.snap.state.nodes[run.nodeName(node)].state),
  );
  const versions = copies.flatMap(({ versions }) => versions);
  const newest = run.snap.key.alive.map((it) => JSON.stringify(it));
  return newest.filter((it) => versions.some((one) => JSON.stringify(one) === it)).map(JSON.parse);
}
const valuesIn = (...args) => storedIn(...args).map(({ value }) => value);

test('in 2.2, one click after killing A saves Ann’s eggs', async () => {
  const app = await playing(2, 2);
  await app.act(kill('A'));
  expect(app.labels()).toEqual(['Read the cart', 'Try again through B', 'Restart C', 'Restart A']);
  expect(await app.press('Try again through B')).toMatch(/^Ann’s write succeeded without A and C/);
  expect(valuesIn(app, ['up', 'crashed'])).toEqual(['milk, eggs']);
  expect(await app.press('Add jam')).toMatch(/^Ann’s write succeeded/);
  expect(valuesIn(app, ['up', 'crashed'])).toEqual(['milk, eggs, jam']);
});

test('after a timeout at any moment of 2.2, one click saves the eggs without a sibling', async () => {
  const whole = await playing(2, 2, 2500.01);
  await whole.guide.toEnd();
  const { hops } = await whole.session.ask('read', { question: ['sequence', 'ann-eggs'] });
  const moments = [2500.01, ...new Set(hops.map(({ sent_ms }) => sent_ms + 0.01))];
  const writes = new Set();
  for (const at_ms of moments) {
    const app = await playing(2, 2, at_ms);
    await app.act(kill('A'));
    if (app.run.snap.ops[0].outcome !== 'timeout') continue;
    const wasStored = valuesIn(app).includes('milk, eggs');
    await app.press('Read, then retry');
    const since = app.run.snap.ops.slice(0, -3).reverse();
    expect(since.map(({ kind }) => kind)).toEqual(wasStored ? ['get'] : ['get', 'put']);
    expect(since[1]?.context).toBe(wasStored ? undefined : since[0].id);
    expect(valuesIn(app, ['up', 'crashed']), `at ${at_ms}`).toEqual(['milk, eggs']);
    expect(app.labels()).toContain('Add jam');
    writes.add(wasStored);
  }
  expect([...writes].sort()).toEqual([false, true]);
});

test('a retry adds to what another client has written meanwhile', async () => {
  const app = await playing(2, 2, 2500.01);
  await app.act(kill('A'));
  const { afterRead } = app.offers().find(({ label }) => label === 'Read, then retry');
  const written = (...values) =>
    afterRead({ id: 'g1', versions: values.map((value) => ({ value })) })[0]?.put.value;
  expect([written('milk, tea'), written('tea'), written(), written('eggs, tea', 'milk')]).toEqual([
    'milk, tea, eggs',
    'tea, eggs',
    'eggs',
    undefined,
  ]);
});

test('a retry does not write once the visitor has returned to the step', async () => {
  const app = await playing(2, 2, 2500.01);
  const { kept } = app.run;
  await app.act(kill('A'));
  const { taken } = await app.start('Read, then retry');
  await app.guide.detour.end();
  await taken;
  expect([app.guide.detour, app.run.kept]).toEqual([null, kept]);
});

test.each([
  [[HALVES], ['Heal the network']],
  [
    [HALVES, isolate('F')],
    ['Reconnect A, B and C', 'Reconnect F'],
  ],
  [
    [kill('E'), slow('F', 20), isolate('D')],
    ['Restart E', 'Speed F up', 'Reconnect D'],
  ],
  [[kill('E'), { crash: { node: 'E', disk: 'lose' } }], ['Restart E']],
  [
    [...[...'BEF'].map(kill), isolate('C')],
    ['Restart B, E and F', 'Reconnect C'],
  ],
])('one click undoes each lasting fault: %j', async (faults, labels) => {
  const app = await playing(1, 3);
  for (const fault of faults) await app.act(fault);
  expect(app.labels().slice(2)).toEqual(labels);
  for (const label of labels) await app.press(label);
  expect(app.labels()).toHaveLength(2);
  const { state, ring, actions } = app.run.snap;
  expect(Object.values(state.nodes).every((node) => node.state === 'up')).toBe(true);
  expect([ring.cuts, actions.filter(({ to_ms }) => to_ms === undefined)]).toEqual([[], []]);
});

test('an isolation that outlasts the lesson’s heal stays in the title until it is undone', async () => {
  const app = await playing(5, 6);
  await app.act(isolate('A'));
  expect([app.run.snap.ring.cuts.length, app.title()]).toEqual([1, 'What if A is cut off?']);
  await app.press('Reconnect A');
  expect(app.title()).toBe('What if A is reconnected?');
});

test.each(LESSONS.map(({ number }) => number))(
  'in lesson %i, a detour with a key can write, and can undo the lesson’s faults too',
  async (number) => {
    const app = await playing(number, 1);
    const { run, guide, ui } = app;
    for (; !guide.step.do && !guide.isLast; await guide.next()) {
      if (guide.phase === 'asked') await guide.choose(0);
      if (guide.phase === 'playing') await guide.toEnd();
      if (guide.at % 2 === 0 && !process.env.ALL_SEEDS) continue;
      const nodes = Object.entries(run.snap.state.nodes);
      await app.act(kill(nodes.findLast(([, { state }]) => state === 'up')[0]));
      const where = `step ${guide.at + 1}: ${app.labels()}`;
      const repairs = () =>
        app.offers().filter(({ commands: [it] }) => !(it.get ?? it.put ?? it.delete));
      for (let clicks = 0; clicks < 4 && repairs()[0]; clicks++)
        await app.press(repairs()[0].label);
      expect(
        run.actions.filter((it) => it.fault && it.to_ms === undefined),
        where,
      ).toEqual([]);
      if (run.snap.key) {
        const { now } = run.frame;
        await app.press(app.labels()[1]);
        if (run.snap.ops[0].kind === 'get') await app.press(app.labels()[1]);
        expect(run.snap.ops[0].kind, where).not.toBe('get');
        expect(run.snap.ops[0].started_ms, where).toBeGreaterThanOrEqual(now);
      }
      expect(ui.notice, where).toBe('');
      await guide.detour.end();
    }
  },
  300_000,
);
