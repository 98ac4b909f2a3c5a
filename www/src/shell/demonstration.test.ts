/** The demonstration's questions on the real simulator. A browser test adds the story and the table. */

import { expect, test, vi } from 'vitest';
import SAMPLE from '../../../tests/fixtures/demonstration-class.json';
import { Demonstration, type Store } from '../features/classroom/demonstration';
import { earlierVotes, storeVotes } from '../features/classroom/earlier-votes';
import { Polls } from '../features/classroom/polls';
import { votesCsv } from '../features/classroom/votes-csv';
import { shopQuestions } from '../features/shop/questions';
import { pausedShop } from '../state/paused-shop.test-support';
import type { Config } from '../state/shop/scenario';
import { simulatedRing } from './simulated-shop';

vi.useFakeTimers({ toFake: ['performance'] });

async function opened(settings: Config = {}) {
  const { app, play } = await pausedShop(settings);
  app.playback.play = () => {};
  app.ui.shopQuestions = shopQuestions(simulatedRing(app), app);
  const store: Store = {
    polls: new Polls({ polls: [], stage: 'done' }, () => {}),
    state: {},
    update: (change) => Object.assign(store.state, change),
  };
  const demonstration = new Demonstration(app, store);
  const press = async (after_ms = 2000) => {
    vi.advanceTimersByTime(after_ms);
    await demonstration.offer?.act();
    demonstration.observe();
  };
  const answer = async () => {
    for (let i = 0; i === 0 || (i < 12 && !demonstration.asked?.answer); i++) await press();
    const { poll, answer } = demonstration.asked ?? {};
    return poll?.choices[answer?.choice ?? -1];
  };
  return { store, play, demonstration, press, answer };
}

// E is one of 12 nodes, and a replica of a quarter of the carts.
test.each<[Config, (string | undefined)[]]>([
  [{}, ['Fewer than 1 in 20', 'Fallback nodes hand them over', 'Yes']],
  [{ quorum: 'strict', n: 2, r: 2, w: 2 }, ['Between 1 in 20 and 1 in 5', undefined, 'No']],
  [{ quorum: 'strict', n: 6, w: 6 }, ['More than 1 in 5']],
])('with %j, the run answers %j', async (settings, expected) => {
  const { answer } = await opened(settings);
  for (const one of expected) expect(await answer()).toBe(one);
});

test('one press too many does not hide the answer, and hiding a question loses no later one', async () => {
  const { demonstration, press, answer } = await opened();
  await answer();
  await press(300);
  expect(demonstration.asked?.phase).toBe('answered');
  for (const _ of ['ask', 'restart']) await press();
  demonstration.dismiss();
  expect(await answer()).toBe('Yes');
});

test.each([{}, { hinted_handoff: false }])(
  'with %j, the last question is answered, however long the partition takes to heal',
  async (settings) => {
    const { store, play, answer } = await opened(settings);
    Object.assign(store.state, { question: { index: 5, phase: 'dismissed' } });
    await play(60_000, { cut: { from: [...'CFIL'], to: [...'ABDEGHJK'] } });
    expect(await answer()).toBe('From a peer, by gossip');
  },
);

test('a kill by hand answers the question, and a second one leaves it without an answer', async () => {
  const { play, demonstration, press } = await opened();
  await press();
  for (const [node, phase] of Object.entries({ E: 'running', F: 'answered' })) {
    await play(1000, { crash: { node } });
    demonstration.observe();
    expect(demonstration.asked?.phase).toBe(phase);
  }
  expect(demonstration.asked?.answer?.choice).toBe(-1);
});

test('a question that no longer suits the run is withdrawn, and asked again once it does', async () => {
  const { play, demonstration, press } = await opened();
  await press();
  await play(1000, { cut: { from: ['A'], to: ['B'] } });
  demonstration.observe();
  expect([demonstration.asked, demonstration.offer]).toEqual([undefined, undefined]);
  await play(20_000, { heal: {} });
  await press();
  expect(demonstration.asked?.poll.step).toBe(1);
});

test('a stored question goes on, and stored counts last for ten classes', async () => {
  const { store, answer } = await opened();
  Object.assign(store.state, { question: SAMPLE.question });
  expect(await answer()).toBe('Yes');

  const items = new Map([['dynamo-playground.votes', JSON.stringify(SAMPLE.votes)]]);
  vi.stubGlobal('localStorage', { getItem: items.get.bind(items), setItem: items.set.bind(items) });
  const polls = earlierVotes().flatMap((one) => one.polls);
  expect(votesCsv(polls)).toContain('"Yes","yes",17');
  for (const code of '01234567899') storeVotes(code, polls);
  storeVotes('5', []);
  expect(earlierVotes().map(({ code }) => code)).toEqual([...'012346789']);
});
