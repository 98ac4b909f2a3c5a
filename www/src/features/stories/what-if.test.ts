/** Breaks stories at their steps, and checks each sequel against a second simulator with that fault. */

import { expect, test, vi } from 'vitest';
import { Rng } from '../../../shared/rng.ts';
import { claimFlaws } from '../../account/oracle-judge.test-support';
import { plainText } from '../../state/node-marks';
import { runOf } from '../../state/share';
import { kill, restart } from '../../state/shop.test-support';
import { judgeWhatIf, KINDS, TWO_DOWN } from './kinds.test-support';
import { Oracle } from './oracle.test-support';
import { shopAfter, textOf } from './test-support';

vi.setConfig({ testTimeout: 1_800_000 });

const isolate = (node) => ({ cut: { from: [node], to: [...'ABCDEFGHIJKL'.replace(node, '')] } });
const VARIANTS = process.env.ALL_SEEDS
  ? [
      [{}, kill],
      [{ profile: 'production' }, (node) => kill(node, 'lose')],
      [{ r: 1, w: 3, versioning: 'vector-clock' }, isolate],
    ]
  : [[{}, kill]];
/** CI tries this many pairs of a step and a node in each story. */
const SAMPLE = process.env.ALL_SEEDS ? Infinity : 3;

const stateOf = ({ run, past, ui }) => ({
  ...{ now: run.frame.now, digest: run.frame.digest, kept: run.kept, actions: run.actions },
  ...{
    scheduled: run.scheduled,
    left: past.runs.left.length,
    notice: ui.notice,
    isFork: run.isFork,
  },
});

test.each(VARIANTS.flatMap((variant, i) => KINDS.map((kind) => [kind[0], i, kind, variant])))(
  'the story of %s goes on truthfully after a fault at any step (variant %i)',
  async (name, _, [, settings, script, open], [design, fault]) => {
    const [shop, watched] = [
      await shopAfter({ ...design, ...settings }, ...script),
      await shopAfter({ ...design, ...settings }, ...script),
    ];
    await open(shop);
    await open(watched);
    const { app, stories } = shop;
    const [{ story, player }, oracle] = [stories, new Oracle(app.run.kept)];
    const pairs = story.steps.flatMap(({ spotlight }, at) =>
      spotlight.cast.map((node) => [at, node]),
    );
    let [tried, last] = [0, 0];
    for (const [at, node] of new Rng(name).shuffled(pairs)) {
      if (tried >= SAMPLE) break;
      await stories.undoOffer()?.act();
      await player.approach(at);
      last = at;
      const command = (app.run.frame.nodeState(node) === 0 ? fault : restart)(
        app.run.nodeName(node),
      );
      await app.actions.act(command);
      const whatIf = stories.story;
      expect([whatIf.branch?.origin, player.at, app.ui.notice]).toEqual([story, at + 1, '']);
      const fault_ms = app.run.frame.now;
      oracle.branch(app.run.kept, { at_ms: fault_ms, ...command });
      oracle.check(whatIf, at + 1);
      expect(judgeWhatIf(shop).flaws, textOf(whatIf)).toEqual([]);
      await player.approach(whatIf.steps.length - 1);
      oracle.sim.seek(app.run.frame.now);
      expect(app.run.frame.digest).toBe(oracle.sim.digest());
      tried += 1;
    }
    expect(tried).toBeGreaterThan(2);
    oracle.sim.free();
    await watched.stories.player.approach(last);
    await Promise.all([stories.leave(), watched.stories.leave()]);
    expect(stateOf(app)).toEqual(stateOf(watched.app));
    const times = JSON.parse(app.run.kept).script.map(({ at_ms }) => at_ms);
    for (const { kind, at_ms } of app.run.marks)
      if (kind === 'fault') expect(times).toContain(at_ms);
    // The timeline also shows the faults that lie beyond the present.
    for (const { kind, from_ms } of app.past.later?.faults ?? [])
      expect(app.run.scheduled).toContainEqual(expect.objectContaining({ kind, from_ms }));
  },
);

const keyOf = (app, key) => app.session.ask('read', { question: ['key', key] });

test.each(KINDS)(
  'in the story of %s, a what-if ends as the same fault does in the shop’s own run',
  async (_, settings, script, open) => {
    const shop = await shopAfter(settings, ...script);
    await open(shop);
    const { app, stories } = shop;
    const [{ key, steps }, fault_ms] = [stories.story, app.run.frame.now];
    const { holders } = await keyOf(app, key);
    const { node } = holders.findLast(({ state }) => state === 'up') ?? {
      node: steps[0].spotlight.cast[0],
    };
    const command = kill(app.run.nodeName(node));
    await app.actions.act(command);
    await stories.player.approach(stories.story.steps.length - 1);
    const { now } = app.run.frame;
    const seen = async () => [await keyOf(app, key), app.run.snap.state];
    const ending = await seen();
    await stories.leave();

    // A command in the past drops the visitor's later ones, so they are given again.
    const later = JSON.parse(app.run.kept).script.filter(
      ({ at_ms }) => at_ms > fault_ms && at_ms <= now,
    );
    await app.playback.seek(fault_ms);
    await app.actions.command(command);
    for (const { at_ms, ...entry } of later) {
      // A command takes effect a nanosecond after the present.
      await app.playback.seek(at_ms - 1e-6);
      await app.actions.command(entry);
    }
    await app.playback.seek(now);
    expect([app.run.isFork, await seen()]).toEqual([false, ending]);
  },
);

/** Opens a story at the first step that matches, and returns the steps that some faults lead to. */
async function sequelOf(name: string, step: RegExp, ...commands: object[]) {
  const [, settings, script, open] = KINDS.find(([it]) => it === name);
  const shop = await shopAfter(settings, ...script);
  await open(shop);
  const { app, stories } = shop;
  const oracle = new Oracle(app.run.kept);
  await stories.player.approach(stories.story.steps.findIndex(({ text }) => step.test(text)));
  const { now } = app.run.frame;
  const form = JSON.parse(app.run.kept);
  for (const command of commands) {
    await app.actions.act(command);
    oracle.branch(JSON.stringify(form), { at_ms: now, ...command });
    form.script.push({ at_ms: now, ...command });
  }
  const { story, player } = stories;
  oracle.check(story, player.at);
  expect(judgeWhatIf(shop).flaws, textOf(story)).toEqual([]);
  oracle.sim.free();
  return textOf({ steps: story.steps.slice(player.at) });
}

test('the judge catches a false sentence in a story’s what-if', async () => {
  const shop = await sloppyWrite(/strict quorum/);
  await shop.app.actions.act(kill('H', 'lose'));
  const { claims, witness, flaws } = judgeWhatIf(shop);
  const [loss, heard, stored, ...rest] = claims;
  const flawsOf = (...first) => claimFlaws(witness, [...first, ...rest]);
  expect(flaws).toEqual([]);
  expect(flawsOf(loss, heard, { ...stored, nodes: ['E', 'G'] })).toEqual(['false: stored']);
  expect(flawsOf(loss, { ...heard, without: ['G'] }, stored)).toEqual(['false: succeeded']);
  expect(flawsOf(heard, stored)).toEqual(['omitted: the lost hints']);
});

test('a hint that was sent before its holder died still arrives', async () => {
  const sequel = await sequelOf('a handoff', /sends it/, kill('H'));
  expect(sequel).toMatch(/H had already sent E the hinted replica.*\nE stores .*\nE and G store/);
  expect(sequel).toMatch(/Hinted handoff updated E from H\. H is down\. It will send its hint/);
  expect(sequel).not.toContain('cannot reach E');
});

test('a restart in the story of a hint shows the handoff, and names it', async () => {
  expect(await sequelOf('a hint', /keeps the hint/, restart('E'))).toMatch(
    /\n[^\n]*G has sent E the hinted.*\nE stores .*\n.*G deletes its hint\.\nC, D and E store .* Hinted handoff updated E from G after/,
  );
});

test('an erased replica that returns is refilled, and the account says by what', async () => {
  expect(await sequelOf('a stale read', /adds/, kill('K', 'lose'), restart('K'))).toMatch(
    /\nK stores .*anti-entropy from L.*Anti-entropy refilled K from L/s,
  );
});

test('an account waits for a later write that is half way, and tells it apart', async () => {
  expect(await sequelOf('a current read', /reads/, kill('H', 'lose'), restart('H'))).toMatch(
    /read returned “figs” .* A write has followed\. H, I and J store the newest .* Read repair had brought H an earlier version/,
  );
});

test('a fault during the write of a stale read goes on to the read, and skips the time between', async () => {
  expect(await sequelOf('a stale read', /adds/, kill('A'))).toMatch(
    /\nThe story skips 4.84 s\. A shopper reads cart-38.*read returned nothing .* That is stale: K and L store/s,
  );
});

test('a what-if follows a write that its fault has delayed, and tells the real run’s later actions', async () => {
  expect(await sequelOf('a returned item', /adds/, kill('B'))).toMatch(
    /checks out.*applies here too: the network heals and B returns.*has apples again.*Hinted handoff updated/s,
  );
});

/** The write goes from D to its coordinator G, which sends it to the fallback nodes H and I. */
async function sloppyWrite(step: RegExp) {
  const shop = await shopAfter({}, ...TWO_DOWN);
  await shop.stories.followWrite();
  const { story, player } = shop.stories;
  await player.approach(story.steps.findIndex(({ text }) => step.test(text)));
  const sequel = () => textOf({ steps: shop.stories.story.steps.slice(player.at) });
  return { ...shop, story, player, sequel };
}

test.each([
  [
    /forwards/,
    kill('G'),
    /G has not answered after \d+ ms. D forwards the write to H.*No reachable replica/s,
  ],
  [
    /sends the write/,
    kill('H'),
    /no acknowledgement from H, so it sends the write to the fallback node J/,
  ],
  [
    /sends the write/,
    kill('G'),
    /^[^\n]*\nThe write fails after 2 s: D never got the result from G\.\nThe coordinator G went down.*Yet G/,
  ],
  [
    /adds/,
    kill('D'),
    /^[^\n]*\n(An earlier.*\n)?The write fails[^\n]*\nD went down.*The write is gone/,
  ],
  [
    /strict quorum/,
    kill('H', 'lose'),
    /^H lost the hint for E.*The shopper’s write succeeded.*G stores it/,
  ],
])('after the step %s, %j has its consequence', async (step, command, expected) => {
  const { app, stories, sequel } = await sloppyWrite(step);
  await app.actions.act(command);
  expect(sequel()).toMatch(expected);
  expect(plainText(stories.story.steps.at(-1).reality)).toMatch(
    /^(The shopper’s write succeeded without E and F. )?G stores (it|the newest version of the cart), and H and I keep hints until E and F return.$/,
  );
});

test('a story offers to kill the coordinator only while its write is in flight', async () => {
  const { stories, story, player, sequel } = await sloppyWrite(/adds/);
  const offers = [];
  for (const at of story.steps.keys()) {
    await player.approach(at);
    const offer = stories.whatIfOffer();
    offers.push(offer?.label);
    if (!offer) continue;
    await offer.act();
    expect(sequel()).toMatch(/The coordinator G went down.*timed out\. Yet G/);
    expect(stories.whatIfOffer()).toBeUndefined();
    await stories.undoOffer().act();
  }
  const sent = story.steps.findIndex(({ text }) => /sends the write/.test(text));
  expect(offers.indexOf('What if G dies now?')).toBe(sent);
  expect(offers.at(-1)).toBeUndefined();
});

test('faults add up, a step back undoes one, and a refused one changes nothing', async () => {
  const { app, stories, story, player } = await sloppyWrite(/forwards/);
  const [at, { digest }] = [player.at, app.run.frame];
  await app.actions.act(kill('I'));
  await app.actions.act(restart('nobody'));
  expect(app.ui.notice).toContain('nobody');
  await Promise.all([app.actions.act(restart('E')), app.actions.act(isolate('H'))]);
  expect(plainText(stories.story.title)).toBe('What if E returns, I is down and H is cut off?');
  expect(app.run.snap.health.health.outstanding.down).toEqual(['F', 'I']);
  await player.move(-1);
  expect([plainText(stories.story.title), app.run.snap.ring.cuts]).toEqual([
    'What if E returns and I is down?',
    [],
  ]);
  for (const node of 'AB') await app.actions.act(kill(node));
  expect(plainText(stories.story.title)).toBe('What if E returns and I, A and B are down?');
  for (const node of 'CDJKL') await app.actions.act(kill(node));
  expect(app.ui.notice).toMatch(/at most 8 faults/);
  await stories.undoOffer().act();
  expect([stories.story, player.at, app.run.frame.digest]).toEqual([story, at, digest]);
});

test('the steps of a request count their times from its start', async () => {
  const { app, stories } = await sloppyWrite(/forwards/);
  await app.actions.act(kill('G'));
  const { steps } = stories.story;
  const timed = steps.filter(({ text }) => /after \d+ ms/i.test(text));
  expect(timed.length).toBeGreaterThan(1);
  for (const { text, at_ms, request } of timed)
    expect(Number(/after (\d+) ms/i.exec(text)[1]), text).toBeCloseTo(
      at_ms - request.started_ms,
      -1,
    );
});

test('what really happened does not repeat the account', async () => {
  const { app, stories } = await sloppyWrite(/sends the write/);
  await app.actions.act(kill('A'));
  const { text, reality } = stories.story.steps.at(-1);
  expect(plainText(text)).toMatch(/succeeded without E and F/);
  expect(reality).toBe('The same.');
});

test('what really happened stays the same after a second fault', async () => {
  const { app, stories } = await sloppyWrite(/forwards/);
  await app.actions.act(kill('G'));
  const { reality } = stories.story.steps.at(-1);
  await app.actions.act(kill('A'));
  expect(plainText(reality)).toMatch(/succeeded without E and F\. G stores it/);
  expect(stories.story.steps.at(-1).reality).toBe(reality);
});

test('scripts, links and stored visits never see the fault of a what-if', async () => {
  const { app, stories, player } = await sloppyWrite(/forwards/);
  const seen = async () => [
    await runOf(app),
    app.past.here,
    ...(await Promise.all(['scenario', 'digest', 'state'].map((it) => app.session.ask(it, {})))),
  ];
  const [before, { now }] = [await seen(), app.run.frame];
  await app.actions.act(kill('G'));
  await player.approach(stories.story.steps.length - 1);
  expect(await seen()).toEqual(before);
  await app.actions.command(kill('A'));
  expect([stories.isOpen, app.run.actions.at(-1).from_ms]).toEqual([false, expect.closeTo(now)]);
  expect(app.run.snap.health.health.outstanding.down).toHaveLength(3);
});

test.each([
  ['leaving', ({ stories }) => stories.leave()],
  ['a seek', ({ app }) => app.playback.seek(5000)],
  ['another run', ({ app }) => app.actions.load(app.run.kept)],
])('%s at any moment of a what-if leaves no trace of its fault', async (_, interrupt) => {
  const shop = await sloppyWrite(/forwards/);
  const { app, stories } = shop;
  const { kept } = app.run;
  for (let calls = 0, isDone = false; !isDone; calls += 2) {
    const acting = app.actions.act(kill('G')).then(() => {
      isDone = true;
    });
    for (let i = 0; i < calls; i++) await app.session.ask('seed', {});
    await Promise.all([interrupt(shop), acting]);
    await app.session.pull();
    const { run } = app;
    expect([stories.isOpen, run.isFork, run.kept, app.ui.notice]).toEqual([false, false, kept, '']);
    await app.playback.seek(20_000);
    expect(run.snap.state.nodes.G.state).toBe('up');
    await app.playback.seek(11_000);
    await stories.followWrite();
    await stories.player.approach(2);
  }
});
