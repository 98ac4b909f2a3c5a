/** Slow recoveries, and lies that the judge must catch. tests/screen/transcript.txt has the usual accounts. */

import { expect, test, vi } from 'vitest';
import { claimsOf } from '../../account/account';
import { claimFlaws } from '../../account/oracle-judge.test-support';
import type { Command } from '../../engine/actions';
import { lessonOf } from '../../state/content/lessons';
import { judgeDetour, kill, playing } from './detour.test-support';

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

test('a repair that lies more than a minute ahead has not happened yet', async () => {
  const lesson = await withSlowRepair(3, 1, 200_000);
  const { now } = lesson.run.frame;
  expect((await accounts(lesson, erase('D'), restart('C')))[1]).toMatchInlineSnapshot(
    `"D lost the hint for C with its disk. A and B store the newest version of the cart. C lacks it, and no node has a hint for C. Anti-entropy has not reached C yet."`,
  );
  expect(lesson.run.frame.now - now).toBeLessThan(60_000);
});

test('a refill that takes more than a minute has not finished yet', async () => {
  const lesson = await withSlowRepair(9, 6, 100_000);
  expect((await accounts(lesson, erase('C'), restart('C')))[1]).toMatchInlineSnapshot(
    `"C has 50 of its 124 keys. The refill has not finished yet. Anti-entropy refilled C from A after 50.8 s. Other nodes keep serving the missing keys."`,
  );
});

test('the judge rejects a claim with one wrong field, and an omitted recovery', async () => {
  const lesson = await playing(3, 1);
  await lesson.act(kill('D'));
  const moved_ms = lesson.run.frame.now;
  await lesson.act(restart('C'));
  const { facts, witness } = judgeDetour(lesson, moved_ms);
  const claims = claimsOf(facts);
  for (const [kind, lie] of [
    ['recovered', { mechanism: 'handoff' }],
    ['recovered', { from: ['B'] }],
    ['recovered', { took_ms: 4700 }],
    ['hint-repeats', { absent: { nodes: ['D'], how: 'paused' } }],
    ['stored', { nodes: ['A', 'B'] }],
    ['stored', { what: 'tombstone' }],
  ] as const) {
    const told = claims.map((claim) => (claim.is === kind ? { ...claim, ...lie } : claim));
    expect(claimFlaws(witness, told)).toContain(`false: ${kind}`);
  }
  const rest = claims.filter(({ is }) => is !== 'recovered');
  expect(claimFlaws(witness, rest)).toEqual(['unnamed: mended at C']);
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

test('the judge rejects an account that omits or miscounts the lost keys, or tells of them late', async () => {
  const lesson = await playing(9, 6);
  await accounts(lesson, ...[...'ABCD'].map(erase));
  const { facts, witness } = judgeDetour(lesson, lesson.guide.detour.moves.at(-1).at_ms);
  const [loss, ...rest] = claimsOf(facts);
  const stored = Object.values(witness.nodes).flatMap(({ keys }) => Object.keys(keys));
  expect(loss).toMatchObject({ is: 'keys-lost', count: 200 - new Set(stored).size });
  expect(claimFlaws(witness, rest)).toEqual(['omitted: the lost keys']);
  expect(claimFlaws(witness, [{ ...loss, count: 1 }, ...rest])).toEqual(['false: keys-lost']);
  expect(claimFlaws(witness, [...rest, loss])).toEqual(['the worst is not first']);
});
