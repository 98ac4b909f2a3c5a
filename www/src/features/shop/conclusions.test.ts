/**
 * Holds each thing to try for two seconds, twenty seconds and five minutes, with and without a
 * second fault. A second simulator recounts what the sentence and the tick claim.
 */

import { expect, test } from 'vitest';
import { Sim } from '../../../pkg/dynamo_playground.js';
import { kill, restart, traffic } from '../../state/shop.test-support';
import { openedShop } from './test-support';

const TITLES = [
  'Kill a node',
  'Lose a data centre',
  'Cut off a data centre',
  'Serve a holiday rush',
  'Lose a disk',
  'Lose a cart for good',
];
const START_MS = 3000;

/** Returns a function that counts requests between two times, from the engine's plain counters. */
function recounter(scenario: string) {
  const sim = Sim.withoutHistory(scenario);
  const known = new Map();
  const countsAt = (ms: number) => {
    if (!known.has(ms)) {
      sim.seek(ms);
      const { changes, reads_after_loss } = sim.outcomes();
      known.set(ms, { ...sim.glance().counters, ...changes, reads_after_loss });
    }
    return known.get(ms);
  };
  sim.monitorHealth();
  return (from_ms: number, to_ms: number) => {
    const [from, to] = [from_ms, to_ms].map(countsAt);
    const added = (name: string) => to[name] - from[name];
    return {
      failed: added('failed'),
      changes: added('failed') + added('acknowledged'),
      stale: (100 * (added('stale_reads') - added('reads_after_loss'))) / added('gets_answered'),
      staleReads: added('stale_reads') - added('reads_after_loss'),
      served: (added('gets_answered') + added('puts_acknowledged')) / ((to_ms - from_ms) / 1000),
    };
  };
}

/** Checks each sentence of a text that is about the time from the start until `now`. */
function check(text: string, shop, now: number, disturbed_ms: number) {
  const { snap, kept } = shop.app.run;
  const between = recounter(kept);
  between(START_MS, START_MS);
  const windows = Math.floor((now - disturbed_ms - 100) / 20_000);
  const trend = /rose from/.test(text)
    ? [0, windows - 1].map((i) => between(disturbed_ms + i * 2e4, disturbed_ms + (i + 1) * 2e4))
    : [];
  const all = between(START_MS, now);
  const states = Object.entries(snap.state.nodes);
  const down = states.flatMap(([name, { state }]) => (state === 'up' ? [] : name)).join('');
  const isNear = (shown: string, exact: number, by = 0.51) =>
    shown === '<1' ? exact > 0 && exact < 1 : Math.abs(Number(shown) - exact) <= by;
  const claims: [RegExp, (...parts: string[]) => boolean][] = [
    [/^([A-L, and]+) (?:is|are) down/, (nodes) => nodes.match(/[A-L]/g).join('') === down],
    [/^East is down/, () => down === 'CFIL'],
    [/^East is cut off/, () => snap.ring.cuts.length === 1],
    [/no cart change failed/i, () => all.failed === 0],
    [/(?:one|\b1) cart change failed/i, () => all.failed === 1],
    [/some cart changes failed/i, () => all.failed > 1],
    [/^(\d+) cart changes failed/, (count) => Number(count) === all.failed],
    [/(\S+)% of cart changes/, (share) => isNear(share, (100 * all.failed) / all.changes)],
    [/Dynamo accepted (\d+) change/, (count) => Number(count) === snap.health.saved_changes],
    [/(\d+) stale read/, (count) => Number(count) === all.staleReads],
    [/no read was stale/, () => all.stale === 0],
    [/shoppers saw stale reads/, () => all.stale > 0],
    [/(\S+)% of reads were stale/, (share) => isNear(share, all.stale)],
    [/rose from (\d+)% to (\d+)%/, (...two) => two.every((it, i) => isNear(it, trend[i].stale))],
    [/^How much of this traffic/, () => now < START_MS + 3000],
    [/^(?:12|Some) nodes cannot keep up/, () => all.failed > 0.05 * all.changes],
    // The shoppers come at random, so they ask for 280 requests a second only on average.
    [/^Requests served: (\d+)%/, (share) => isNear(share, all.served / 2.8, 4)],
    [/^(\d+) carts lost acknowledged writes/, (count) => Number(count) === snap.health.lost.length],
  ];
  for (const sentence of text.split(/(?<=\.) /)) {
    const verdicts = claims.flatMap(([pattern, holds]) => {
      const match = pattern.exec(sentence);
      return match ? holds(...match.slice(1)) : [];
    });
    const label = `${verdicts} at ${now}: ${sentence} ${JSON.stringify(all)}`;
    expect(verdicts.length > 0 && verdicts.every(Boolean), label).toBe(true);
  }
}

async function begun(title: string) {
  const shop = await openedShop();
  const task = shop.things.tasks(shop.situation()).find((one) => one.title === title);
  shop.things.choose(task, shop.situation());
  await shop.prompt().offer.act();
  return shop;
}

test.each(TITLES)(
  '%s says what a recount finds, however long it lasts',
  async (title) => {
    const shop = await begun(title);
    // Five minutes of a rush take as long as all the others together.
    const longest = title.includes('rush') && !process.env.ALL_SEEDS ? 40_000 : 300_000;
    for (const ms of [2000, 20_000, longest + 500]) {
      await shop.app.playback.seek(START_MS + ms);
      const texts = [shop.prompt().text, shop.things.results.get(title) ?? []].flat();
      check(texts.join(' '), shop, START_MS + ms, START_MS);
      expect(texts[0].includes('A longer partition')).toBe(title.startsWith('Cut') && ms > 20_000);
      expect(shop.done().filter((one) => one !== title)).toEqual([]);
    }
    expect(shop.done()).toEqual(/rush|disk/.test(title) ? [] : [title]);
  },
  300_000,
);

test.each(TITLES)(
  '%s keeps its result, and its counts, through a second fault',
  async (title) => {
    const shop = await begun(title);
    await shop.play(10_000);
    const before = new Map(shop.things.results);
    await shop.play(4000, kill('K'));
    check(shop.prompt().text, shop, START_MS + 14_000, START_MS + 10_000);
    await shop.play(6000, restart('K'));
    const { text } = shop.prompt();
    if (!title.includes('rush')) check(text, shop, START_MS + 20_000, START_MS + 14_000);
    expect(/cart change|accepted/.test(text)).toBe(text.includes('In this whole incident'));
    expect(shop.situation().report.outcomes.from_ms).toBeCloseTo(START_MS);
    expect(shop.things.results).toEqual(before);
    await shop.play(60_000, { heal: {} }, traffic(30));
    expect(shop.prompt().offer.label).toBe('Next thing to try');
    expect(shop.done().filter((one) => one !== title)).toEqual([]);
  },
  300_000,
);

test('a disk’s repair is timed from its own restart, and not from another node’s', async () => {
  const [alone, mixed] = [await begun('Lose a disk'), await begun('Lose a disk')];
  await mixed.play(1000, kill('K'));
  for (const shop of [alone, mixed]) await shop.play(40_000, restart('E'));
  await mixed.play(20_000, restart('K'));
  expect([alone.done(), mixed.done()]).toEqual([['Lose a disk'], []]);
}, 300_000);
