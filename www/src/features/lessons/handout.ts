/** A lesson on one printed page: its questions to answer by hand, and the answers at its foot. */

import type { Step } from '../../state/content/format';
import type { ScenarioJson } from '../../state/content/scenarios';

const STYLE = `
  @page { margin: 14mm; }
  body { font: 10.5pt/1.35 system-ui, sans-serif; color: #000; max-width: 182mm; margin: auto; }
  h1 { font-size: 16pt; line-height: 1.2; margin: 0 0 2mm; }
  ol { padding-left: 6mm; margin: 4mm 0; }
  li { margin-bottom: 2.4mm; break-inside: avoid; }
  ul { list-style: "☐  "; margin: 1mm 0; padding-left: 6mm; }
  ul li { margin: 0; }
  .do { border-left: 1mm solid; padding-left: 3mm; }
  footer { border-top: .3mm solid; padding-top: 2mm; font-size: 8pt; }`;

/** Texts are texts, whatever stands in them. */
const escaped = (text: string): string =>
  text.replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);

function stepOf({ say, paper, ask, do: task }: Step): string {
  const section = paper ? ` (§${escaped(paper)})` : '';
  const choices = ask?.choices.map(({ text }) => `<li>${escaped(text)}</li>`).join('');
  const asked = ask ? `<br><b>${escaped(ask.question)}</b><ul>${choices}</ul>` : '';
  const done = task ? `<div class="do"><b>${escaped(task.task)}</b></div>` : '';
  return `<li>${escaped(say)}${section}${asked}${done}</li>`;
}

/** The page as HTML; `address` is where the lesson can be played. */
export function handout({ title = '', note = '', guide = [] }: ScenarioJson, address: string) {
  const answers = guide.flatMap(({ ask }, i) => (ask ? `${i + 1}: ${escaped(ask.wrong)}` : []));
  return `<!doctype html><html lang="en"><meta charset="utf-8"><title>${escaped(title)}</title>
    <style>${STYLE}</style><h1>${escaped(title)}</h1><p>${escaped(note)}</p>
    <ol>${guide.map(stepOf).join('')}</ol>
    <footer>What happens. ${answers.join(' ')}<br>Dynamo is the store of the SOSP 2007 paper;
    Amazon’s DynamoDB is another system. Play this lesson: ${escaped(address)}</footer></html>`;
}

/** Opens it in a tab of its own, ready to print. */
export function openHandout(scenario: ScenarioJson): void {
  const page = handout(scenario, location.origin + location.pathname);
  const url = URL.createObjectURL(new Blob([page], { type: 'text/html' }));
  const tab = window.open(url);
  tab?.addEventListener('load', () => tab.print());
}
