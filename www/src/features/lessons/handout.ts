/** A lesson to print: its screens with their pictures, its terms, and on a new sheet the answers. */

import { plain, type Screen, type Step, type Table, withAsk } from '../../state/content/format';
import { termsIn } from '../../state/content/glossary';
import type { ScenarioJson } from '../../state/content/scenarios';
import { screenOf, screensOf } from '../../state/content/screens';
import type { Subject } from '../../state/content/subject';

/** The pictures of a step, as SVG. */
export interface StepPictures {
  /** By the screen's number. That of a question or a task shows its start. */
  screens: Record<number, string[]>;
  /** The end of a question's run, or of a task's solution. */
  answer?: string[];
}

const STYLE = `
  @page { margin: 12mm 14mm; }
  body { font: 10.5pt/1.35 system-ui, sans-serif; color: #000; max-width: 182mm; margin: auto; }
  h1 { font-size: 16pt; line-height: 1.2; margin: 0 0 2mm; }
  ol { padding-left: 6mm; margin: 4mm 0 4mm 2mm; }
  li { margin-bottom: 2.4mm; }
  section { display: flow-root; break-inside: avoid; margin-bottom: 2mm; }
  figure { float: right; width: 104mm; margin: 0 0 0 4mm; }
  img { display: block; margin: auto; max-width: 100%; zoom: .68; }
  .short img { max-height: 100mm; }
  .stop { border-top: .3mm dashed; font-style: italic; margin: 2mm 0 0; clear: both; }
  .long section:has(.stop) { break-after: page; }
  ul { list-style: "☐  "; margin: 1mm 0; padding-left: 6mm; }
  ul li { margin: 0; }
  li p { margin: 0 0 1.2mm; }
  .do { border-left: 1mm solid; padding-left: 3mm; }
  .recap { list-style: disc; }
  table { border-collapse: collapse; margin: 1mm 0; }
  th, td { border: .2mm solid; padding: 1mm 2mm; text-align: left; }
  h2 { font-size: 11pt; margin: 3mm 0 1mm; }
  footer p, .terms p { margin: 0 0 1mm; }
  .terms { font-size: 9pt; margin-bottom: 3mm; }
  footer { break-before: page; }
  .long footer { break-before: right; }
  footer figure { width: 84mm; }`;

/** A handout with no more screens is short: its questions share a page, and its answers are overleaf. */
const SHORT_SCREENS_MAX = 6;
const STOPS = {
  long: '<p class="stop">Answer before you turn the page.</p>',
  short: '<p class="stop">Cover what follows until you have answered.</p>',
};
/** Nobody types a longer address from paper. */
const ADDRESS_MAX = 200;

type Length = keyof typeof STOPS;

/** Returns where a lesson opens, or '' if it has no address that can be typed. */
export function addressOf(subject: Subject, page: string): string {
  if (subject.kind === 'lesson') return `${page}?lesson=${subject.id}`;
  if (subject.kind !== 'scenario' || /^\{|#run=/.test(subject.id)) return '';
  const address = `${page}?scenario=${encodeURIComponent(subject.id).replace(/%2F|%3A/g, decodeURIComponent)}`;
  return address.length > ADDRESS_MAX ? '' : address;
}

/** Texts are texts, whatever stands in them. */
const escaped = (text: string): string =>
  plain(text).replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);

const each = (tag: string, texts: readonly string[]): string =>
  texts.map((text) => `<${tag}>${escaped(text)}</${tag}>`).join('');

const quoted = (choice: string): string => `“${choice.replace(/\.$/, '')}”`;

function tableOf({ columns, rows }: Table): string {
  const body = rows.map(({ cells, lesson }) => {
    return `<tr>${each('td', lesson ? [...cells, `Lesson ${lesson}`] : cells)}</tr>`;
  });
  return `<table><tr>${each('th', columns)}</tr>${body.join('')}</table>`;
}

function figureOf(pictures: readonly string[] = [], about: string): string {
  const images = pictures.map(
    (svg) => `<img alt="${about}" src="data:image/svg+xml,${encodeURIComponent(svg)}">`,
  );
  return images.length > 0 ? `<figure>${images.join('')}</figure>` : '';
}

/** A prompt is left out, because paper has no controls. */
function textOf({ say, paper, table }: Screen, hasTable: boolean): string {
  const source = paper ? ` (§${escaped(paper)})` : '';
  return `<p>${escaped(say)}${source}</p>${table && hasTable ? tableOf(table) : ''}`;
}

function workOf({ ask, do: task, recap }: Step): string {
  const choices = ask?.choices.map(({ text }) => text) ?? [];
  const parts = [
    recap && `<ul class="recap">${each('li', recap)}</ul>`,
    ask && `<b>${escaped(ask.question)}</b><ul>${each('li', choices)}</ul>`,
    task && `<div class="do"><b>${escaped(task.task)}</b> Write down what you would do.</div>`,
  ];
  return parts.filter(Boolean).join('');
}

/** A picture or a table is printed once for the screens that share it, and again for a question. */
function stepOf(
  step: Step,
  at: number,
  isLast: boolean,
  length: Length,
  pictures?: StepPictures,
): string {
  const hasWork = Boolean(step.ask ?? step.do);
  // What follows a prediction or a task shows its result, and the terms can answer the last quiz.
  const endsPage = hasWork && (!step.quiz || isLast);
  const sections = screensOf(step).map((number) => {
    const screen = screenOf(step, number);
    const own = pictures?.screens[number];
    const isFirst = number === screensOf(step)[0] || (number === 0 && hasWork);
    const isNew = isFirst || own?.join() !== pictures?.screens[number - 1]?.join();
    const hasTable = isFirst || screen.table !== screenOf(step, number - 1).table;
    const figure = isNew ? figureOf(own, `The picture of step ${at + 1}`) : '';
    const work = number === 0 ? workOf(step) + (endsPage ? STOPS[length] : '') : '';
    return `<section>${figure}${textOf(screen, hasTable)}${work}</section>`;
  });
  return `<li>${sections.join('')}</li>`;
}

function answerOf({ ask, quiz, do: task }: Step, at: number, pictures?: StepPictures): string {
  const right = quiz?.choices.find((choice) => choice.right);
  const solution = task && [task.hint, task.done].filter(Boolean).join(' ');
  const answer = right ? `${quoted(right.text)} is right. ${right.why}` : (ask?.wrong ?? solution);
  if (!answer) return '';
  const wrong = (quiz ?? ask)?.choices.filter((choice) => choice !== right && choice.why) ?? [];
  const rebuttals = wrong.map(({ text, why }) => `${quoted(text)} is wrong. ${why}`);
  const figure = figureOf(pictures?.answer, `The end of step ${at + 1}`);
  return `<section>${figure}${each('p', [`${at + 1}: ${answer}`, ...rebuttals])}</section>`;
}

/** The page as HTML; `address` is where the lesson can be played, or '' if it has none. */
export function handout(
  { title = '', note = '', guide = [] }: ScenarioJson,
  address: string,
  pictures: readonly StepPictures[],
): string {
  const terms = termsIn(guide).map(
    ({ term, definition }) => `<p><b>${escaped(term)}</b>: ${escaped(definition)}</p>`,
  );
  const length =
    guide.flatMap((step) => screensOf(step)).length > SHORT_SCREENS_MAX ? 'long' : 'short';
  const way = address
    ? `Run this lesson at ${escaped(address)}`
    : 'To run this lesson, ask its author for its link or its file.';
  const steps = guide.map((step, at) =>
    stepOf(withAsk(step), at, at === guide.length - 1, length, pictures[at]),
  );
  const answers = guide.map((step, at) => answerOf(step, at, pictures[at])).join('');
  return `<!doctype html><html lang="en" class="${length}"><meta charset="utf-8"><title>${escaped(title)}</title>
    <style>${STYLE}</style><h1>${escaped(title)}</h1><p>${escaped(note)} Dynamo is the store of the
    SOSP 2007 paper; Amazon’s DynamoDB is another system. ${way}</p>
    <ol>${steps.join('')}</ol>
    ${terms.length ? `<div class="terms"><h2>Terms</h2>${terms.join('')}</div>` : ''}
    ${answers && `<footer><h2>Answers</h2>${answers}</footer>`}</html>`;
}
