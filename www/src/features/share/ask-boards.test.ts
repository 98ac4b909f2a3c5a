// Lessons that are made of seeded boards, judged by each board's own run and by the engine's checks.

import { expect, test } from 'vitest';
import { Sim } from '../../../pkg/dynamo_playground.js';
import { Rng } from '../../../shared/rng.ts';
import type { OpView } from '../../engine/types';
import { plain, type Step } from '../../state/content/format';
import { randomBoard } from './ask.test-support';
import type { AskDraft } from './ask-draft';
import { QUESTIONS_MAX } from './ask-plan';

const BOARDS = 300;

/** Returns how the true choice begins, from the request as the board itself has run it. */
function happened({ kind, outcome, versions }: OpView): string {
  if (kind !== 'get')
    return { ok: 'It is saved', refused: 'It is rejected', timeout: 'It times out' }[outcome];
  if (outcome !== 'ok') return 'It fails';
  if (versions.every(({ deleted }) => deleted)) return 'It returns nothing';
  if (versions.length > 1) return 'It returns siblings';
  const value = String(versions[0].value).replace(/ +/g, ' ');
  return value.length > 20 ? `It returns “${value.slice(0, 20)}` : `It returns “${value}”`;
}

/** Ticks further requests, except those that are under way together with a ticked one. */
function tickSome(draft: AskDraft, board: Sim, rng: Rng): void {
  const overlap = (one: OpView, other: OpView): boolean =>
    one.started_ms <= other.started_ms + other.latency_ms &&
    other.started_ms <= one.started_ms + one.latency_ms;
  for (const { request } of rng.shuffled(draft.requests).slice(0, rng.below(QUESTIONS_MAX))) {
    const isFree = [...draft.ticked].every((id) => !overlap(board.op(id), board.op(request.id)));
    if (isFree) draft.ticked.add(request.id);
  }
}

test('each question has exactly one true choice, which is what happened, at any place', async () => {
  /** By the number of choices, how often each place was the true one. */
  const places = { 2: [0, 0], 3: [0, 0, 0], 4: [0, 0, 0, 0] };
  const outcomes = new Set<string>();
  let mostSteps = 0;
  for (let seed = 0; seed < BOARDS; seed++) {
    const rng = new Rng(`ask ${seed}`);
    const where = `board ${seed}`;
    const played = randomBoard(rng, seed % 50 === 0 ? 60 : 2 + rng.below(12));
    const draft = await played.draft();
    const board = played.sim;
    // The board may have been shared while a request was under way.
    board.seek(board.now() + 3000);
    tickSome(draft, board, rng);
    await draft.propose();
    const lesson = draft.lesson();
    const text = JSON.stringify(lesson);
    expect(Sim.check(text), where).not.toHaveProperty('place');
    expect(Sim.warnings(text), where).toEqual([]);

    const steps: Step[] = lesson.guide;
    mostSteps = Math.max(mostSteps, steps.length);
    const asked = [...draft.ticked].map((id) => board.op(id));
    asked.sort((one, other) => one.started_ms - other.started_ms);
    const questions = steps.filter(({ ask }) => ask);
    expect(questions, where).toHaveLength(asked.length);
    const student = new Sim(text);
    for (const [i, { from_ms, at_ms, ask }] of questions.entries()) {
      student.seek(from_ms);
      expect(Object.keys(student.state().ops ?? {}), where).not.toContain(asked[i].id);
      student.seek(at_ms);
      expect(student.now(), where).toBe(at_ms);
      const holding = ask.choices.filter(({ when }) => student.holds(JSON.stringify(when)));
      expect(holding, where).toHaveLength(1);
      expect(holding[0].text.replaceAll('\u2060', ''), where).toContain(happened(asked[i]));
      expect(new Set(ask.choices.map((one) => one.text)).size, where).toBe(ask.choices.length);
      places[ask.choices.length][ask.choices.indexOf(holding[0])] += 1;
      outcomes.add(happened(asked[i]).replace(/“.*/, 'a value'));
    }
    for (const { say, ask } of steps) {
      for (const words of [say, ask?.right ?? '', ask?.wrong ?? ''])
        expect(plain(words), where).toBe(words);
    }
    student.free();
    board.free();
  }

  expect(outcomes.size, [...outcomes].join()).toBe(7);
  expect(mostSteps).toBe(30);
  for (const counts of Object.values(places)) {
    const total = counts.reduce((sum, count) => sum + count);
    const share = 1 / counts.length;
    const deviation = Math.sqrt(total * share * (1 - share));
    for (const count of counts)
      expect(Math.abs(count - total * share), `${counts}`).toBeLessThan(3 * deviation);
  }
}, 300_000);
