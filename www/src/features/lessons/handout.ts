/** A lesson to print: its questions to answer by hand, then its terms and the answers. */

import { plain, type Screen, type Step, type Table, withAsk } from '../../state/content/format';
import { termsIn } from '../../state/content/glossary';
import type { ScenarioJson } from '../../state/content/scenarios';

const STYLE = `
  @page { margin: 14mm; }
  body { font: 10.5pt/1.35 system-ui, sans-serif; color: #000; max-width: 182mm; margin: auto; }
  h1 { font-size: 16pt; line-height: 1.2; margin: 0 0 2mm; }
  ol { padding-left: 6mm; margin: 4mm 0; }
  li { margin-bottom: 2.4mm; break-inside: avoid; }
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
  footer { border-top: .3mm solid; padding-top: 2mm; font-size: 8pt; }`;

/** Texts are texts, whatever stands in them. */
const escaped = (text: string): string =>
  plain(text).replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);

const each = (tag: string, texts: readonly string[]): string =>
  texts.map((text) => `<${tag}>${escaped(text)}</${tag}>`).join('');

function tableOf({ columns, rows }: Table): string {
  const body = rows.map(({ cells, lesson }) => {
    return `<tr>${each('td', lesson ? [...cells, `Lesson ${lesson}`] : cells)}</tr>`;
  });
  return `<table><tr>${each('th', columns)}</tr>${body.join('')}</table>`;
}

function screenOf({ say, prompt, paper, table }: Screen): string {
  const text = escaped(prompt ? `${say} ${prompt}` : say);
  return `<p>${text}${paper ? ` (§${escaped(paper)})` : ''}</p>${table ? tableOf(table) : ''}`;
}

/** The screens after a question give its answer away, so they are printed with the answers. */
function stepOf(step: Step): string {
  const { before = [], after = [], ask, do: task, recap } = step;
  const choices = ask?.choices.map(({ text }) => text) ?? [];
  const parts = [
    ...[...before, step].map(screenOf),
    recap && `<ul class="recap">${each('li', recap)}</ul>`,
    ask && `<b>${escaped(ask.question)}</b><ul>${each('li', choices)}</ul>`,
    task && `<div class="do"><b>${escaped(task.task)}</b></div>`,
    ...(ask ? [] : after.map(screenOf)),
  ];
  return `<li>${parts.filter(Boolean).join('')}</li>`;
}

function answerOf({ ask, quiz, after = [] }: Step, at: number): string {
  const right = quiz?.choices.find((choice) => choice.right);
  const answer = right ? `“${right.text}” ${right.why}` : ask?.wrong;
  if (!answer) return '';
  const rebuttals = ask?.choices.flatMap(({ text, why }) => (why ? `Not “${text}”: ${why}` : []));
  return each('p', [`${at + 1}: ${answer}`, ...(rebuttals ?? [])]) + after.map(screenOf).join('');
}

/** The page as HTML; `address` is where the lesson can be played. */
export function handout({ title = '', note = '', guide = [] }: ScenarioJson, address: string) {
  const terms = termsIn(guide).map(
    ({ term, definition }) => `<p><b>${escaped(term)}</b>: ${escaped(definition)}</p>`,
  );
  return `<!doctype html><html lang="en"><meta charset="utf-8"><title>${escaped(title)}</title>
    <style>${STYLE}</style><h1>${escaped(title)}</h1><p>${escaped(note)}</p>
    <ol>${guide.map(withAsk).map(stepOf).join('')}</ol>
    ${terms.length ? `<div class="terms"><h2>Terms</h2>${terms.join('')}</div>` : ''}
    <footer><h2>Answers</h2>${guide.map(answerOf).join('')}Dynamo is the store of the SOSP 2007 paper;
    Amazon’s DynamoDB is another system. Run this lesson at ${escaped(address)}</footer></html>`;
}

/** Opens it in a tab of its own, ready to print. */
export function openHandout(scenario: ScenarioJson): void {
  const page = handout(scenario, location.origin + location.pathname);
  const url = URL.createObjectURL(new Blob([page], { type: 'text/html' }));
  const tab = window.open(url);
  tab?.addEventListener('load', () => tab.print());
}
