import { expect, test } from 'vitest';
import { codeIn } from './join';
import { type OwnVote, resultOf, voteOn } from './own-vote';
import { mostChosen, type PollHistory, Polls } from './polls';
import { votesCsv } from './votes-csv';

const QUESTION = { lesson: 'Hints', step: 2, question: 'How many?', choices: ['None', 'Two'] };
/** A history as released versions store it: a second round is open. */
const STORED = `{"stage":"open","polls":[{"lesson":"Hints","step":2,"question":"How many?",
  "choices":["None","Two"],"correct":1,"rounds":[
  {"id":"1-2","opened":"2026-01-05T09:00:00.000Z","counts":[1,0,2]},
  {"id":"3-4","opened":"2026-01-05T09:02:00.000Z"}]}]}`;

function open(history: PollHistory = { polls: [], stage: 'done' }) {
  const sent: object[] = [];
  return { history, sent, polls: new Polls(history, (message) => sent.push(message)) };
}

test('a question opens one vote, which closes when the lesson moves on', () => {
  const { polls, sent } = open();
  expect([null, QUESTION, QUESTION].map((one) => polls.follow(one))).toEqual([false, true, false]);
  const id = polls.round?.id;
  polls.follow(null);
  const { question, choices } = QUESTION;
  expect(sent).toEqual([{ ask: { id, question, choices } }, { close: { id } }]);
  polls.follow(QUESTION);
  expect([polls.stage, polls.round?.id === id]).toEqual(['open', false]);
});

test.each([
  ['done', QUESTION, 'closed', 1],
  ['done', { ...QUESTION, step: 3 }, 'open', 2],
  ['done', null, 'done', 1],
  ['open', QUESTION, 'open', 1],
])('a resumed class votes on no question twice (%#)', (stage, asked, ...expected) => {
  const { polls, history } = open({ ...JSON.parse(STORED), stage });
  polls.resume();
  polls.follow(asked);
  expect([polls.stage, history.polls.length]).toEqual(expected);
});

test('after a reload the same vote is open, and earlier counts are kept', () => {
  const { polls, sent } = open(JSON.parse(STORED));
  expect(polls.follow(QUESTION)).toBe(false);
  polls.resend();
  polls.close();
  polls.setCounts('3-4', [0, 0, 3]);
  polls.resend();
  expect(sent).toMatchObject([{ ask: { id: '3-4' } }, { close: { id: '3-4' } }]);
  expect(polls.about(QUESTION)?.rounds.map(({ counts }) => counts)).toEqual([
    [1, 0, 2],
    [0, 0, 3],
  ]);
});

const REORDERED = { ...QUESTION, choices: ['Two', 'Three', 'None'] };

test('an update that changes the choices closes their vote, which keeps its meaning', () => {
  const stored = JSON.parse(STORED);
  stored.polls[0].correct = undefined;
  const { polls, sent } = open(stored);
  expect([polls.follow(REORDERED), polls.follow(REORDERED)]).toEqual([true, false]);
  polls.setCounts('3-4', [0, 4, 3]);
  expect(polls.countsOf(REORDERED).join(' ')).toBe('1,2,0,0 0,3,0,4');
  polls.follow(null);
  polls.reveal(REORDERED, 0);
  // The devices remember their votes by the choices that they were shown.
  expect(sent).toMatchObject([
    { close: { id: '3-4' } },
    { reveal: { id: '3-4', choices: ['None', 'Two'], correct: 2 } },
  ]);
});

test.each([true, false])('the next round has the new choices (counts arrived: %s)', (hasCounts) => {
  const { polls, sent, history } = open(JSON.parse(STORED));
  polls.follow(REORDERED);
  if (hasCounts) polls.setCounts('3-4', [0, 4, 3]);
  polls.voteAgain(REORDERED);
  expect(sent.at(-1)).toMatchObject({ ask: { choices: REORDERED.choices } });
  polls.setCounts('3-4', [0, 4, 3]);
  polls.close();
  polls.setCounts(polls.round?.id ?? '', [0, 7, 0, 0]);
  expect(polls.countsOf(REORDERED).map(([, two]) => two)).toEqual(hasCounts ? [2, 3, 7] : [7]);
  const csv = votesCsv(history.polls);
  expect(csv).toContain(',2,"Two","yes",3');
  expect(csv).toContain(',2,"None","no",4');
});

test('votes on other choices are not shown beside those of a question', () => {
  const { polls, history } = open(JSON.parse(STORED));
  const other = { ...QUESTION, choices: ['None', 'Many'] };
  polls.follow(other);
  expect([polls.countsOf(other), polls.stage, history.polls.length]).toEqual([[], 'open', 2]);
});

test.each([0, 1])('answer %i is sent once it is revealed, and after a reconnect', (right) => {
  const { polls, sent, history } = open();
  polls.follow(QUESTION);
  polls.close();
  const id = polls.round?.id ?? '';
  polls.setCounts(id, [0, 1, 0]);
  polls.follow(null);
  sent.length = 0;
  const changes = [-1, right, right].map((truth) => polls.reveal(QUESTION, truth));
  expect(changes).toEqual([false, true, false]);
  const { question, choices } = QUESTION;
  expect(sent).toEqual([{ reveal: { id, question, choices, correct: right + 1 } }]);
  const reloaded = open(JSON.parse(JSON.stringify(history)));
  reloaded.polls.resend();
  expect(reloaded.sent).toEqual(sent);
});

test('a participant learns whether the vote of the last round was right', () => {
  const ask = { id: '3-4', question: 'How many?', choices: ['None', 'Two'] };
  const result = (last: OwnVote | null) => resultOf(voteOn({ ...ask, correct: 2 }, last));
  expect(resultOf(voteOn(ask, { ask, choice: 2 }))).toBeNull();
  expect(result({ ask, choice: 1 })).toMatchObject({ kind: 'bad', own: 'None', correct: 'Two' });
  const earlier = { ask: { ...ask, id: '1-2' }, choice: 2 };
  const votes = [{ ask, choice: 2 }, { ask, choice: 0 }, { ask, choice: null }, earlier, null];
  expect(votes.map((vote) => result(vote)?.headline)).toEqual([
    'Your answer was right.',
    'You were not sure.',
    ...Array(3).fill('You did not vote.'),
  ]);
});

test('the answer of the class is the most chosen one', () => {
  expect([[1, 0, 2], [2, 1, 0], [0, 0], undefined].map(mostChosen)).toEqual([1, -1, -1, -1]);
});

test('the CSV has a row for each choice of each counted round', () => {
  const head = '"2026-01-05T09:00:00.000Z","Hints",2,"How many?",1';
  expect(votesCsv(JSON.parse(STORED).polls).split('\r\n')).toEqual([
    '\ufeff"time","lesson","step","question","round","answer","correct","votes"',
    `${head},"None","no",0`,
    `${head},"Two","yes",2`,
    `${head},"Not sure","",1`,
    '',
  ]);
});

test.each([
  ['=1+1', `"'=1+1"`],
  ['\t@SUM(A1)', `"' @SUM(A1)"`],
  ['-2', `"'-2"`],
  ['a;+1', `"a;'+1"`],
  ['say "no",\n=1', `"say ""no"", =1"`],
])('the text %j stays text in a spreadsheet', (text, cell) => {
  const rounds = [{ id: '', opened: '', counts: [0, 1] }];
  expect(votesCsv([{ ...QUESTION, choices: [text], rounds }])).toContain(`,1,${cell},"",1\r\n`);
});

test('a class code is read as people type or paste it', () => {
  const typed = [' 885 146 ', '885-146', '８８５１４６', '10.0.0.2:5173/885146', '/#room=885146'];
  expect(new Set(typed.map(codeIn))).toEqual(new Set(['885146']));
  expect(['', '88514', '8851467', 'abcdef'].map(codeIn)).toEqual([null, null, null, null]);
});
