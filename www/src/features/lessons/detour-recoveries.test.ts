/** A detour goes on to the recovery, and its account is about what the picture shows. */

import { expect, test, vi } from 'vitest';
import { accountFlaws } from '../../account/oracle-judge.test-support';
import type { Command } from '../../engine/actions';
import { lessonOf } from '../../state/content/lessons';
import { HALVES, judgeDetour, kill, playing } from './detour.test-support';

vi.stubGlobal('dynamoAnimations', 'hold');

type Lesson = Awaited<ReturnType<typeof playing>>;

const erase = (node: string): Command => ({ crash: { node, disk: 'lose' } });
const restart = (node: string): Command => ({ restart: { node } });

/** Returns the account after each move, once the oracle has accepted it. */
async function accounts(lesson: Lesson, ...moves: Command[]): Promise<string[]> {
  const texts: string[] = [];
  for (const move of moves) {
    const moved_ms = lesson.run.frame.now;
    await lesson.act(move);
    const { text, flaws } = judgeDetour(lesson, moved_ms);
    expect(flaws, text).toEqual([]);
    texts.push(text);
  }
  return texts;
}

/** Opens a step of a lesson whose ring runs anti-entropy at long intervals. */
async function withSlowRepair(number: number, step: number, interval_ms: number): Promise<Lesson> {
  const lesson = await playing(number, step);
  const scenario = lessonOf(String(number))?.scenario;
  const config = { ...scenario?.config, anti_entropy_interval_ms: interval_ms };
  await lesson.guide.open({ ...scenario, config }, step - 1);
  return lesson;
}

test('news waits for the one node that has it, and spreads after its restart', async () => {
  expect(await accounts(await playing(10, 5), kill('A'), restart('A'))).toMatchInlineSnapshot(`
    [
      "No running node knows that New has joined. A is down, and the news waits for it. After 18.1 s, 23 of 24 nodes suspect A, because no new heartbeat arrived.",
      "All 24 running nodes know that New has joined. The last heard it after 25.2 s. After 3.44 s, 23 nodes have stopped suspecting A.",
    ]
  `);
});

test('news that has left its first node spreads without it', async () => {
  expect(await accounts(await playing(10, 5, 7000), kill('A'))).toMatchInlineSnapshot(`
    [
      "A is down. All 23 running nodes know that New has joined. A had told 5 nodes, and gossip did the rest: the last heard it after 7.11 s. After 22.8 s, all 24 nodes suspect A, because no new heartbeat arrived.",
    ]
  `);
});

test('a join waits for the killed newcomer, and ends after its restart', async () => {
  expect(await accounts(await playing(9, 3, 6500), kill('F'), restart('F'))).toMatchInlineSnapshot(`
    [
      "F is down, and has 31 of its 91 keys. The transfer waits for F. Other nodes keep serving the missing keys. After 10.7 s, all 5 nodes suspect F, because no new heartbeat arrived, or requests to it timed out.",
      "F has all of its 91 keys. A transfer reached F from A, C, D and E after 1.81 s. After 750 ms, 5 nodes have stopped suspecting F.",
    ]
  `);
});

test('a join waits for a sender that has lost its disk', async () => {
  expect(await accounts(await playing(9, 2, 6516), erase('A'))).toMatchInlineSnapshot(`
    [
      "F has 23 of its 80 keys. A is down, so the transfer waits for it. A transfer reached F from C after 2.42 s. Other nodes keep serving the missing keys. After 13.4 s, all 5 nodes suspect A, because no new heartbeat arrived.",
    ]
  `);
});

test('anti-entropy is announced for an erased replica, and refills it after its restart', async () => {
  expect(await accounts(await playing(8, 5), erase('C'), restart('C'))).toMatchInlineSnapshot(`
    [
      "B and A store the newest version of the cart. C lacks it, and no node has a hint for C. Anti-entropy can refill C once C returns.",
      "B, C and A store the newest version of the cart. Anti-entropy refilled C from A after 8.94 s.",
    ]
  `);
});

test('a kill does not undo the repair that has just been told', async () => {
  const [, , text] = await accounts(await playing(8, 5), erase('C'), restart('C'), kill('C'));
  expect(text).toMatch(/^B, C and A store the newest version of the cart\. C is down/);
});

test('anti-entropy stands in for the dead holder of a hint, which drops the hint later', async () => {
  const moves = [kill('D'), restart('C'), restart('D')];
  expect(await accounts(await playing(3, 1), ...moves)).toMatchInlineSnapshot(`
    [
      "A and B store the newest version of the cart, and D keeps a hint for C. D is down, so the hint cannot reach C for now. Anti-entropy can update C once C returns.",
      "A, B and C store the newest version of the cart, and D keeps a hint for C. Anti-entropy updated C from A after 4.8 s. D is down. It will send its hint when it returns, which does no harm.",
      "A, B and C store the newest version of the cart. Hinted handoff has ended: D has dropped its hint for C.",
    ]
  `);
});

test('read repair is announced where anti-entropy is off, and named after a read', async () => {
  const lesson = await playing(8, 1);
  await accounts(lesson, kill('A'), restart('A'), erase('C'));
  const read = { get: { key: lesson.ui.selection.key, via: 'A' } };
  expect(await accounts(lesson, restart('C'), read)).toMatchInlineSnapshot(`
    [
      "B and A store the newest version of the cart. C lacks it, and no node has a hint for C. Anti-entropy is off, so C waits for read repair.",
      "The read returned “coffee” after A and C responded. No node has anything newer. Read repair refilled C from A after 17.7 ms.",
    ]
  `);
});

test('a partition in a picture without a key is told by the keys that it divides', async () => {
  expect(await accounts(await playing(9, 6), HALVES, { reconnect: {} })).toMatchInlineSnapshot(`
    [
      "The network is split, and no message crosses the partition. Of 200 keys, 193 have replicas on different sides.",
      "Every node is running, and can reach all others.",
    ]
  `);
});

test('a repair that lies more than a minute ahead has not happened yet', async () => {
  const lesson = await withSlowRepair(3, 1, 200_000);
  const { now } = lesson.run.frame;
  expect((await accounts(lesson, erase('D'), restart('C')))[1]).toMatchInlineSnapshot(
    `"A and B store the newest version of the cart. D lost the hint for C with its disk, so C needs a repair. Anti-entropy has not reached C yet."`,
  );
  expect(lesson.run.frame.now - now).toBeLessThan(60_000);
});

test('a refill that takes more than a minute has not finished yet', async () => {
  const lesson = await withSlowRepair(9, 6, 100_000);
  expect((await accounts(lesson, erase('C'), restart('C')))[1]).toMatchInlineSnapshot(
    `"C has 50 of its 124 keys. The refill has not finished yet. Anti-entropy refilled C from A after 50.8 s. Other nodes keep serving the missing keys. After 937 ms, 5 nodes have stopped suspecting C."`,
  );
});

test.each([
  ['Anti-entropy updated', 'Hinted handoff updated', 'false'],
  ['C from A', 'C from B', 'false'],
  ['after 4.8 s', 'after 4.7 s', 'false'],
  ['D is down', 'C is down', 'false'],
  ['A, B and C store', 'A and B store', 'false'],
  ['the newest version', 'an older version', 'false'],
  ['does no harm', 'does some harm', 'unknown'],
  [/Anti-entropy.*? s\. /, '', 'unnamed'],
])('the oracle rejects an account in which %s has become "%s"', async (truth, lie, verdict) => {
  const lesson = await playing(3, 1);
  await lesson.act(kill('D'));
  const moved_ms = lesson.run.frame.now;
  await lesson.act(restart('C'));
  const { text, witness } = judgeDetour(lesson, moved_ms);
  expect(accountFlaws(witness, text.replace(truth, lie)).join()).toMatch(`${verdict}: `);
});

test('the oracle rejects an account that is told before the handoff', async () => {
  const lesson = await playing(3, 1);
  const moved_ms = lesson.run.frame.now;
  await lesson.actions.act(restart('C'));
  await lesson.playback.seek(moved_ms + 1);
  expect(judgeDetour(lesson, moved_ms).flaws).toContainEqual(
    expect.stringMatching(/^too early: later C stores/),
  );
});

test('an account does not repeat the recovery of the previous move', async () => {
  const lesson = await playing(3, 1);
  const texts = await accounts(lesson, kill('D'), restart('C'), restart('D'), kill('F'));
  expect(texts[2]).toContain('Hinted handoff has ended');
  expect(texts[3]).not.toContain('handoff');
});

test('a slow coordinator is named with the time of its write, and so is a node without a part', async () => {
  const slow = { slow: { node: 'A', factor: 20 } };
  const [slowed, killed] = await accounts(await playing(2, 2), slow, kill('F'));
  expect(slowed).toMatch(/With A slow, Ann’s write took \d+ ms\.$/);
  expect(killed).toContain('F is not a replica of the cart.');
});
