// Random visitors of the live ring, and sequences that they seldom take.

import { beforeAll, expect, test } from 'vitest';
import { Rng } from '../../www/shared/rng';
import { CHOICES } from '../stack/settings.mjs';
import { loadModule } from '../stack/world.mjs';
import { CART, withVisit } from './visit.mjs';

const SEEDS = process.env.SEEDS ?? (process.env.ALL_SEEDS ? '0..40' : '0..16');
const [FROM, TO] = SEEDS.split('..').map(Number);
const ACTIONS = 25;

beforeAll(loadModule);

/** Every fourth ring has the defaults. The others have any settings that Start over offers. */
function settingsOf(seed) {
  const rng = new Rng(`settings ${seed}`);
  const pick = (name) => (seed % 4 === 0 ? CHOICES[name][0] : rng.pick(CHOICES[name]));
  const n = pick('n');
  const [r, w] = ['r', 'w'].map((name) => 1 + ((pick(name) - 1) % n));
  return {
    n,
    r,
    w,
    versioning: pick('versioning'),
    quorum: pick('quorum'),
    read_repair: pick('read_repair'),
  };
}

function visit(seed, told) {
  const hosts = seed % 3 === 2 ? 'durable-object' : 'worker';
  return withVisit({ seed, hosts, settings: settingsOf(seed) }, async (one) => {
    const { scheduler } = one.world;
    for (let number = 0; number < ACTIONS; number++) {
      await one.deed(scheduler.rng, number)();
      await scheduler.pass(scheduler.rng.pick([100, 1_000, 3_000]));
      await one.check();
      const { is } = one.narration().statement;
      told[is] = (told[is] ?? 0) + 1;
    }
    await one.followMainButton();
  });
}

test('the live ring says nothing false to random visitors', async () => {
  const [told, failures] = [{}, []];
  for (let seed = FROM; seed < TO; seed++) {
    await visit(seed, told).catch((error) => failures.push(error.message));
  }
  console.log(`${(TO - FROM) * ACTIONS} actions: ${JSON.stringify(told)}`);
  if (failures.length > 0) console.error(failures.slice(0, 12).join('\n\n'));
  expect(failures.map((message) => message.split('\n')[0])).toEqual([]);
});

/** Takes the steps with default settings, and checks the screen for `seconds` after each. */
function follow(seconds, stepsOf) {
  return withVisit({ seed: 0, hosts: 'worker', settings: settingsOf(0) }, async (one) => {
    for (const step of stepsOf(one)) {
      await step();
      for (let i = 0; i < seconds * 2; i++) {
        await one.world.scheduler.pass(500);
        await one.check();
      }
    }
  });
}

test('the main button merges a cart with a tombstone beside it', () =>
  follow(4, (one) => {
    const press = () => one.press();
    const send = (kind, value) => () => one.run(kind, () => one.form.send(kind, CART, value));
    return [press, send('put', 'tea'), send('delete', ''), press, press, press, press];
  }));

test('a node that joined during a partition is not said to be joining afterwards', () =>
  follow(10, (one) => {
    const { commands } = one;
    const change = (what, side, work) => async () => {
      await one.run(what, work);
      [one.side, one.faultAt] = [side, one.world.scheduler.now];
    };
    return [
      change('isolate A', ['A'], () => commands.partition(['A'], [...'BCDEF'])),
      () => one.press(),
      () => one.run('add a worker', () => commands.addNode()),
      change('heal', null, () => commands.heal()),
    ];
  }));
