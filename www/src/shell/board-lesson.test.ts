// A lesson that was made of a board, as its student, the editor and the handout meet it.

import { expect, test } from 'vitest';
import { Rng } from '../../shared/rng.ts';
import { undecidedPredictions } from '../features/editor/undecided';
import { unknownTerms } from '../features/editor/unknown-terms';
import { handout } from '../features/lessons/handout';
import { PlayedBoard, randomBoard, staleRead } from '../features/share/ask.test-support';
import type { AskDraft } from '../features/share/ask-draft';
import { choicesOf } from '../state/board-value';
import { startOfGuide, writeRun } from '../state/share';
import { copyRun } from '../state/whiteboard-runs';
import { openTab } from './navigation/tab.test-support';

/** Opens the students' link, and goes on to the last question. */
async function atQuestion(draft: AskDraft) {
  await draft.propose();
  const tab = await openTab();
  const link = await writeRun(startOfGuide(draft.lesson()));
  await tab.go({ subject: { kind: 'scenario', id: link } });
  const { guide } = tab.app;
  await guide.jump(guide.steps.length - 1);
  expect(guide.phase).toBe('asked');
  return tab.app;
}

async function verdictOf({ guide }: Awaited<ReturnType<typeof atQuestion>>) {
  await guide.choose(0);
  await guide.toEnd();
  return guide.trace?.truth;
}

test('a student’s fault is a detour, and changes no answer', async () => {
  const draft = await staleRead().draft();
  const app = await atQuestion(draft);
  expect(app.run.snap.ops.map(({ kind }) => kind)).toEqual(['put', 'put']);
  await app.actions.act({ crash: { node: 'C' } });
  expect(app.ui.notice).toBe('');
  expect(app.guide.detour).not.toBeNull();
  await app.guide.detour.end();
  expect(await verdictOf(app)).toBe(draft.steps.at(-1).truth);
});

test.each([1, 2, 3, 4, 5, 6])('board %i: the lesson’s verdict is the teacher’s', async (seed) => {
  const draft = await randomBoard(new Rng(`student ${seed}`), 6).draft();
  expect(await verdictOf(await atQuestion(draft))).toBe(draft.steps.at(-1).truth);
});

test('the lesson’s whiteboard has the board’s actions so far, its R and W, and its cards', async () => {
  const app = await atQuestion(await staleRead().draft());
  await copyRun(app);
  expect(JSON.parse(app.run.kept).script).toHaveLength(3);
  expect(choicesOf(app.ui)).toMatchObject({
    r: 1,
    w: 1,
    drafts: { Ann: { value: 'milk, eggs', via: 'A' }, Bob: { key: 'cart:ann', via: 'C' } },
  });
});

test('the lesson’s whiteboard has the R of the open question, and not of an earlier read', async () => {
  const board = new PlayedBoard();
  for (const r of [1, 3]) board.act({ get: { key: 'cart:ann', via: 'A', r } });
  const app = await atQuestion(await board.draft());
  await copyRun(app);
  expect(choicesOf(app.ui).r).toBe(3);
});

test('a question stays open, although its request followed a fault on a paused board', async () => {
  const board = new PlayedBoard();
  board.act({ crash: { node: 'B' } }, 0);
  board.act({ put: { key: 'cart:ann', value: 'milk', via: 'A' } });
  const app = await atQuestion(await board.draft());
  expect(app.run.snap.state.nodes.B.state).toBe('crashed');
  await app.actions.act({ crash: { node: 'F' } });
  expect(app.ui.notice).toBe('');
  await app.guide.detour.end();
  await copyRun(app);
  expect(JSON.parse(app.run.kept).script).toEqual([
    expect.objectContaining({ crash: { node: 'B' } }),
  ]);
});

test('keys, values and the teacher’s words stay text in the editor and the handout', async () => {
  const draft = await staleRead('[[key|k]]<i>', '[[replica]]', '<script>[[[none]]').draft();
  await draft.propose();
  draft.title = '<b>[[quorum|Q]]</b>';
  draft.reword(draft.steps.at(-1), 'wrong', 'See [[hint|this]] & <u>that</u>.');
  const lesson = draft.lesson();
  const text = JSON.stringify(lesson);
  const { app } = await openTab();
  expect(unknownTerms(lesson, text)).toEqual([]);
  expect(await undecidedPredictions(app.session, lesson, text)).toEqual([]);

  const page = handout(lesson, '', []).replaceAll('\u2060', '');
  expect(page).not.toMatch(/<(script|i|u)>|<h2>Terms/);
  const shown = page.replace(/&#(\d+);/g, (_, code) => String.fromCharCode(code));
  for (const words of [draft.title, '[[key|k]]<i>', '“[[replica]]”', '[[hint|this]] & <u>that</u>'])
    expect(shown).toContain(words);
});
