import { expect, test } from 'vitest';
import { plain } from '../../state/content/format';
import { LESSONS } from '../../state/content/lessons';
import { addressOf, handout } from './handout';

test('a handout asks what the lesson asks, and has what happens at its foot', () => {
  const guide = [
    {
      say: 'Is 1 < 2?',
      paper: '4.6',
      ask: { question: 'So?', choices: [{ text: 'Yes', when: {} }], right: 'R', wrong: 'It is.' },
    },
  ];
  const page = handout({ title: '<b>A</b>', guide }, 'http://here/', []);
  expect(page).toContain('Is 1 &#60; 2? (§4.6)');
  expect(page).toContain('<li>Yes</li>');
  expect(page).toContain('<p>1: It is.</p>');
  expect(page).not.toContain('<b>A</b>');
});

test('a handout has the recap, the table, the terms and the answer to a quiz', () => {
  const choices = [
    { text: 'No', why: 'Wrong.' },
    { text: 'Yes', why: 'Neither descends.', right: true },
  ];
  const table = { columns: ['Version'], rows: [{ cells: ['D<3'], lesson: 6 }] };
  const guide = [
    { say: 'Two [[vector clock|clocks]].', table, quiz: { question: 'Concurrent?', choices } },
    { say: 'Recap.', recap: ['One.', 'Two.'] },
  ];
  const [body = '', answers] = handout({ guide }, '', []).split('<footer>');
  for (const part of ['Two clocks.', '<td>D&#60;3</td><td>Lesson 6</td>', '<li>Two.</li>']) {
    expect(body).toContain(part);
  }
  expect(body).toContain('<b>vector clock</b>: ');
  expect(body).not.toContain('Neither descends.');
  expect(answers).toContain('1: “Yes” is right. Neither descends.');
});

test.each(LESSONS)('in lesson $number, each prediction and task ends its page', ({ scenario }) => {
  const pages = handout(scenario, '', []).split('Answer before you turn the page.');
  const works = (scenario.guide ?? []).flatMap(
    ({ ask, do: task }) => ask?.question ?? task?.task ?? [],
  );
  const lastWorkOf = (page: string) => /.*<b>(.*?)<\/b>/s.exec(page)?.[1];
  const textOf = (html = '') => html.replace(/&#(\d+);/g, (_, code) => String.fromCharCode(code));
  expect(pages.map((page) => textOf(lastWorkOf(page)))).toEqual(
    expect.arrayContaining(works.map(plain)),
  );
});

test.each([
  [{ kind: 'lesson', id: '2' }, 'at http://here/?lesson=2<'],
  [
    { kind: 'scenario', id: 'https://a.test/x.json?a&b' },
    '?scenario=https://a.test/x.json%3Fa%26b<',
  ],
  [{ kind: 'scenario', id: '{"version":1}' }, 'ask its author'],
  [{ kind: 'own' }, 'ask its author'],
] as const)('the handout of %j gives no address but the lesson’s own', (subject, text) => {
  expect(handout({}, addressOf(subject, 'http://here/'), [])).toContain(text);
});

test('the predictions of a short lesson share a page', () => {
  const ask = { question: 'So?', choices: [{ text: 'Yes', when: {} }], right: 'R', wrong: 'W' };
  const page = handout({ guide: Array(3).fill({ say: 'One.', ask }) }, '', []);
  expect(page).toContain('class="short"');
  expect(page).not.toContain('turn the page');
});

test('screens share a picture, but a question has it again', () => {
  const ask = { question: 'So?', choices: [{ text: 'Yes', when: {} }], right: 'R', wrong: 'W' };
  const guide = [{ before: [{ say: 'One.' }, { say: 'Two.' }], say: 'Three.', ask }];
  const ring = ['<svg/>'];
  const pictures = [{ screens: { [-2]: ring, [-1]: ring, 0: ring } }];
  const [body = ''] = handout({ guide }, '', pictures).split('<footer>');
  const sections = body.split('<section>').slice(1);
  expect(sections.map((section) => section.includes('<img'))).toEqual([true, false, true]);
});

test.each(LESSONS)(
  'the handout of lesson $number has every screen before its answers',
  ({ scenario }) => {
    const [body = '', answers = ''] = handout(scenario, '', [])
      .replaceAll('&#62;', '>')
      .split('<footer>');
    for (const step of scenario.guide ?? []) {
      const { before = [], after = [], ask, quiz } = step;
      for (const { say } of [...before, step, ...after]) expect(body).toContain(plain(say));
      for (const { why = '' } of (quiz ?? ask)?.choices ?? [])
        expect(answers).toContain(plain(why));
    }
  },
);

test('lessons are numbered like their files, each with a question for a title', () => {
  const files = Object.keys(import.meta.glob('../../../content/lessons/*.json')).sort();
  const numbers = files.map((file) => Number(/\/(\d+)-/.exec(file)?.[1]));
  expect(LESSONS.map(({ number }) => number)).toEqual(numbers);
  for (const { title, note, minutes } of LESSONS) {
    expect(title).toContain('?');
    expect(note).toContain('The paper, section');
    expect(minutes).toBeLessThan(20);
  }
});
