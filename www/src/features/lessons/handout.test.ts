import { expect, test } from 'vitest';
import { LESSONS } from '../../state/content/lessons';
import { handout } from './handout';

test('a handout asks what the lesson asks, and has what happens at its foot', () => {
  const guide = [
    {
      say: 'Is 1 < 2?',
      paper: '4.6',
      ask: { question: 'So?', choices: [{ text: 'Yes', when: {} }], right: 'R', wrong: 'It is.' },
    },
  ];
  const page = handout({ title: '<b>A</b>', guide }, 'http://here/');
  expect(page).toContain('Is 1 &#60; 2? (§4.6)');
  expect(page).toContain('<li>Yes</li>');
  expect(page).toContain('What happens. 1: It is.');
  expect(page).not.toContain('<b>A</b>');
});

test('there are thirteen lessons in order, each with a question for a title', () => {
  expect(LESSONS.map(({ number }) => number)).toEqual(Array.from({ length: 13 }, (_, i) => i + 1));
  for (const { title, note, minutes } of LESSONS) {
    expect(title).toContain('?');
    expect(note).toContain('The paper, section');
    expect(minutes).toBeLessThan(15);
  }
});
