/** The frames of simulated rings. `replay/gossip/tests.rs` checks each teller against the network. */

import { expect, test } from 'vitest';
import { Rng } from '../../../shared/rng.ts';
import { SimulatedGossip } from '../../ports/simulated/gossip';
import { pausedShop } from '../../state/paused-shop.test-support';
import {
  EAST_CUT_OFF,
  kill,
  randomCommand,
  randomSettings,
  restart,
  traffic,
} from '../../state/shop.test-support';
import { openApp } from '../../state/test-engine';
import { flawsOf } from './claims.test-support';
import { curveOf } from './curve';
import { suspecting } from './frame';
import { Sequence } from './sequence';
import { labelOf, ruleOf, sentenceOf } from './words';

const SLOW = 120_000;

function watch(app, about = 'E', replay = undefined) {
  const ring = new SimulatedGossip(app);
  const sequence = new Sequence(
    ring,
    ring.nodes().find(({ name }) => name === about),
    replay,
  );
  const next = async () => {
    const frame = (await sequence.next()) ?? (await sequence.next());
    expect(flawsOf(frame)).toEqual([]);
    return frame;
  };
  /** Issues the commands, and returns the frames up to the end of the next spread. */
  const spread = async (...commands) => {
    for (const command of commands) await app.actions.command(command);
    const frames = [await next()];
    while (!['settled', 'ended'].includes(frames.at(-1).phase)) frames.push(await next());
    return { frames, last: frames.at(-1), text: frames.map(sentenceOf).join('\n') };
  };
  return { next, spread };
}

async function idleRing(config, until_ms = 3_600_000) {
  const app = await openApp();
  await app.actions.load({
    version: 1,
    seed: 'gossip',
    config: { anti_entropy: false, ...config },
    until_ms,
  });
  await app.playback.seek(5_000);
  return app;
}

// In the larger ring, a step's number has two digits.
test.each([102, 150])(
  'where a step has too many of %i nodes to name, its sentence adds no second count',
  async (nodes) => {
    const { text } = await watch(await idleRing({ nodes })).spread();
    expect(text).toContain('More nodes hear it by gossip.');
  },
  SLOW,
);

// In an independent model, each node calls one random peer a second, and both learn.
test.each([
  [12, 1_900],
  [48, 3_300],
])(
  'a heartbeat reaches %i nodes in about %i ms',
  async (nodes, model_ms) => {
    const { spread } = watch(await idleRing({ nodes }));
    const times = [];
    while (times.length < 51) {
      const { last, frames } = await spread();
      expect([last.hearings.length, curveOf(last).times.length]).toEqual([nodes, nodes - 1]);
      expect(frames.length).toBeLessThan(17);
      times.push(curveOf(last).end_ms);
    }
    expect(Math.abs(times.sort((a, b) => a - b)[25] / model_ms - 1)).toBeLessThan(0.25);
  },
  SLOW,
);

test.each([
  ['paper', /by a probe/],
  ['production', /(9|1\d) (nodes heard of E )?by a greeting/],
])(
  'in the %s profile, a dead node’s last number ages, and its return is named',
  async (profile, means) => {
    const { spread } = watch(await idleRing({ nodes: 12, profile }));
    await spread();
    const { last, text } = await spread(kill('E'));
    expect(text).toMatch(
      /its last number.*grows old.*\n11 nodes suspect E because the number is too old/s,
    );
    for (const { number, age_ms, suspicion } of last.audience) {
      expect(number).toBe(last.number);
      // A node checks once in each round.
      expect(Math.floor((suspicion.at_ms - (last.at_ms - age_ms) + 1) / 1000)).toBe(10);
    }
    const back = await spread(restart('E'));
    expect(back.frames[0].audience.filter(({ hasHeard }) => hasHeard)).toEqual([]);
    expect(sentenceOf(back.last)).toMatch(/^E is back.*11 nodes heard.*No node suspects E\.$/);
    expect(sentenceOf(back.last)).toMatch(means);
    expect(last.nodes.filter((it) => it.isBeforeRestart)).toEqual([]);
    for (const frame of back.frames) {
      const earlier = frame.audience.filter(({ number }) => number === last.number);
      expect(frame.nodes.filter((it) => /before the restart/.test(labelOf(frame, it)))).toEqual(
        earlier,
      );
      expect(/before E’s restart/.test(ruleOf(frame, true))).toBe(earlier.length > 0);
    }
    expect((await spread()).text).not.toMatch(/greet|probe/);
  },
);

test('news stops at a partition, also at one that blocks only its direction', async () => {
  for (const one_way of [false, true]) {
    const { spread } = watch(await idleRing({ nodes: 12 }));
    const { from: to, to: from } = EAST_CUT_OFF.cut;
    const { last, frames } = await spread({ cut: { from, to, one_way } });
    // An earlier number may have crossed already.
    expect(last.number).toBe(frames[0].subject.number + 1);
    expect(suspecting(last).map(({ name }) => name)).toEqual(to);
    expect(last.audience.flatMap(({ name, hasHeard }) => (hasHeard ? [] : name))).toEqual(to);
    expect((await spread()).text).toMatch(
      /7 of 11 heard it.*cannot cross the partition\. 4 nodes suspect/,
    );
    expect((await spread({ reconnect: {} })).text).toMatch(/has ended.*No node suspects E\.$/);
  }
});

test('shoppers cause timeouts, and local detection ignores the age of a heartbeat', async () => {
  const { app } = await pausedShop({ failure_detection: 'local', anti_entropy: false });
  const { spread } = watch(app);
  expect((await spread(kill('E'))).text).toMatch(
    /suspect E because their requests timed out\. Each/,
  );
  await spread(restart('E'), traffic(0));
  await spread();
  await app.playback.seek(app.run.frame.now + 30_000);
  const { last, text } = await watch(app).spread(kill('E'));
  expect([text, ruleOf(last, true)].join()).toMatch(
    /No node suspects it yet\.,Failure detection is local/,
  );
});

test('a replay of a join or a removal has the hearings of the event log, and stays in the past', async () => {
  const { app, play } = await pausedShop();
  for (const [command, kind] of [
    [{ join: { name: 'M', zone: 'West', via: 'D' } }, 'joined'],
    [{ leave: { node: 'M' } }, 'left'],
  ]) {
    await play(8_000, command);
    const [{ about, replay }, { now }] = [new SimulatedGossip(app).latestChange(), app.run.frame];
    const { last } = await watch(app, about, replay).spread();
    const log = (await app.session.ask('log', {})).filter(
      (it) => it.kind === kind && it.peer === 12,
    );
    const others = (all) => all.flatMap(({ node, at_ms }) => (node === 12 ? [] : { node, at_ms }));
    expect(others(last.hearings)).toEqual(others(log));
    expect([others(log).length, app.run.frame.now]).toEqual([12, now]);
  }
});

test('a number that was under way when real nodes began to record is not followed', async () => {
  const nodes = ['E', 'F', 'G'].map((name, id) => ({ id, name, zone: '', tint: id }));
  const beat = (at_ms, node, number, cause = {}) => {
    return {
      kind: 'heartbeat',
      about: 0,
      at_ms,
      node,
      heartbeat: { incarnation: 1, number },
      ...cause,
    };
  };
  // An event without a cause is what the node knew when it was first asked.
  const entries = [
    { kind: 'faults', at_ms: -1, down: {}, cuts: [] },
    beat(10, 1, 7),
    beat(20, 2, 7, { by: 'traffic', from: 1 }),
    beat(30, 0, 7),
    beat(900, 0, 8, { by: 'command' }),
  ];
  const record = () => async (to_ms) => {
    return { to_ms, entries: entries.splice(0, entries.filter((it) => it.at_ms <= to_ms).length) };
  };
  const frame = await new Sequence({ now: () => 0, nodes: () => nodes, record }, nodes[0]).next();
  expect(sentenceOf(frame)).toMatch(/^E raises its heartbeat to 8\./);
});

test.each([...Array(process.env.ALL_SEEDS ? 80 : 6).keys()])(
  'a failure’s replay has its last heartbeat, and then each node’s suspicion (seed %i)',
  async (seed) => {
    const rng = new Rng(`failure ${seed}`);
    const { app, play } = await pausedShop(
      seed % 2 ? { hash_space: undefined, ...randomSettings(rng) } : {},
    );
    const [victim, other] = [rng.pick([...'ABCDEF']), rng.pick([...'GHIJKL'])];
    await play(4_000 + rng.below(3_000), ...(seed % 3 ? [] : [traffic(0)]));
    const stop = rng.pick([kill(victim), kill(victim, 'lose'), { pause: { node: victim } }]);
    await play(rng.below(2_000), stop);
    await play(rng.below(15_000), ...rng.pick([[], [], [kill(other)], [EAST_CUT_OFF]]));
    const { about, replay } = new SimulatedGossip(app).latestFailure(victim);
    const { spread } = watch(app, about, replay);
    const [heartbeat, silence] = [await spread(), await spread()];
    const frames = [...heartbeat.frames, ...silence.frames];
    const times = frames.map(({ at_ms }) => at_ms);
    expect(times).toEqual(times.toSorted((a, b) => a - b));
    expect(heartbeat.text).toMatch(/^Before it stops.* by gossip/s);
    expect(frames.map(({ subject }) => Boolean(subject.absence))).toEqual(
      times.map((at_ms) => at_ms >= replay.from_ms - 1e-3),
    );
    const numbers = silence.last.audience.map(({ number }) => number ?? 0);
    expect(Math.max(...numbers)).toBe(heartbeat.last.number);

    await app.playback.seek(silence.last.at_ms);
    const { id } = silence.last.subject;
    const { suspected_by } = await app.session.ask('read', { question: ['node', id] });
    expect(suspecting(silence.last)).toEqual(
      silence.last.audience.filter(({ name }) => suspected_by.includes(name)),
    );
    for (const { age_ms, suspicion } of suspecting(silence.last)) {
      const heard_ms = silence.last.at_ms - age_ms;
      const isOld = suspicion.at_ms - heard_ms >= app.run.settings.suspect_after_ms - 2;
      expect(suspicion.isTimeout || isOld).toBe(true);
    }
  },
  SLOW,
);

test('the end of a run ends the picture', async () => {
  const { spread } = watch(await idleRing({ nodes: 6 }, 7_000));
  expect((await spread(kill('E'))).text).toMatch(/time limit[^\n]*$/);
});

test.each([...Array(process.env.ALL_SEEDS ? 80 : 5).keys()])(
  'under any settings and commands, the frames are true and change no digest (seed %i)',
  async (seed) => {
    const rng = new Rng(`gossip ${seed}`);
    const { app } = await pausedShop({ hash_space: undefined, ...randomSettings(rng) });
    const [{ next }, { run, session }] = [watch(app), app];
    for (let i = 0; i < 60; i++) {
      await session.pull();
      if (rng.below(7) === 0)
        await app.actions.act(
          rng.pick([
            kill('E'),
            restart('E'),
            randomCommand(rng, run.snap),
            randomCommand(rng, run.snap),
          ]),
        );
      const frame = await next();
      // The player would turn to the removal.
      if (frame.nodes.some(({ name, hasLeft }) => name === 'E' && hasLeft)) break;
      if (frame.phase === 'opening' || Math.abs(frame.at_ms - run.frame.now) > 1e-3) continue;
      const { suspected_by } = await session.ask('read', { question: ['node', 4] });
      expect(suspecting(frame)).toEqual(
        frame.audience.filter(({ name }) => suspected_by.includes(name)),
      );
    }
    const unwatched = await openApp();
    await unwatched.actions.load(run.kept);
    await unwatched.playback.seek(run.frame.now);
    expect(unwatched.run.frame.digest).toBe(run.frame.digest);
  },
  SLOW,
);
