import { expect, onTestFinished, test, vi } from 'vitest';
import { Announcer, Statements } from './announcer';

/** Shows one text every half second, and returns all that was spoken. `click` is an action. */
function hear(texts: string[], isRunning = false): string[] {
  const statements = new Statements();
  return texts.flatMap((text, i) => {
    if (text === 'click') statements.acted(i * 500);
    return text === 'click' ? [] : statements.newsIn([{ text, isRunning }], i * 500);
  });
}

const times = (count: number, text: string): string[] => Array(count).fill(text);

test('a ticking number is spoken only when it has come to rest', () => {
  const ticks = ['1 run', '2 runs', '1,000 runs'].flatMap((runs) => times(4, `${runs} done.`));
  expect(hear(ticks)).toEqual(['1 run done.']);
  expect(hear([...ticks, ...times(9, '1,000 runs done.')])).toEqual([
    '1 run done.',
    '1,000 runs done.',
  ]);
});

test('a number that an action has changed is spoken at once', () => {
  expect(hear(['W = 1.', 'click', ...times(2, 'W = 2.')])).toEqual(['W = 1.', 'W = 2.']);
});

test('a running caption speaks each new sentence, and never a new count', () => {
  const texts = [
    'A is down. Hints: 1.',
    'click',
    ...times(9, 'A is down. Hints: 2.'),
    'A and B are down. Hints: 3.',
  ];
  expect(hear(texts, true)).toEqual(['A is down.', 'Hints: 1.', 'A and B are down.']);
});

test('a text that returns is spoken again, and a definition without its paragraph', () => {
  const texts = ['Correct.', 'A ring.', 'A ring. ring: a circle.', 'Correct.'];
  expect(hear(texts)).toEqual(['Correct.', 'A ring.', 'ring: a circle.', 'Correct.']);
});

test.each([
  { isPage: true, hasFocus: false, heard: ['C crashed.'] },
  { isPage: false, hasFocus: true, heard: ['C crashed.'] },
  { isPage: false, hasFocus: false, heard: [] },
])('an embedded element speaks only while it has the focus: %o', ({ isPage, hasFocus, heard }) => {
  const spoken: string[] = [];
  const replaceChildren = ({ textContent }) => spoken.push(textContent);
  vi.stubGlobal('document', { createElement: () => ({ dataset: {}, replaceChildren }) });
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers().unstubAllGlobals());
  const host = Object.assign(new EventTarget(), {
    hasAttribute: () => isPage,
    shadowRoot: { activeElement: hasFocus, querySelector() {}, querySelectorAll: () => [] },
  });
  new Announcer(host).say('C crashed.');
  vi.runAllTimers();
  expect(spoken).toEqual(heard);
});

test('names that differ only in a digit are different news', () => {
  const texts = ['K1 is asleep.', 'K2 is asleep.', 'cart-7 is lost.', 'cart-71 is lost.'];
  expect(hear(texts, true)).toEqual(texts);
});
