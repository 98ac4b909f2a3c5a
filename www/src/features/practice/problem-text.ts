/** Shows a pasted text with what was read in it, or with a question about it. */

import { html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import type { Question, Span } from '../../../shared/practice/paste/asking.ts';
import { PINS, type Pin, pinsIn } from '../../../shared/practice/paste/pins.ts';
import type { Mark, Sheet } from '../../../shared/practice/paste/sheet.ts';
import { listed } from '../../../shared/practice/words.ts';
import { shortened } from '../../state/text';
import { errorLine, typed } from './page';

export interface Pins {
  pinned(pin: Pin): string;
  pin(pin: Pin, start: string): void;
}

const MEANINGS: Record<Mark['as'], string> = {
  node: 'node',
  key: 'key',
  join: 'joins',
  size: 'ring’s size',
  n: 'N',
  quorum: 'R or W',
};
const PIN_LABELS: Record<Pin, string> = { nodes: 'These are the nodes', size: 'The ring’s size' };
/** A longer menu would be of no use. */
const CHOICES_MAX = 50;
/** What may stand between two marks that become one. */
const GAP = /^[ ,:=]*(?:(?:at|and) )?$/;
/** Laying out thousands of marks takes a second, so they also merge across lines and sentences. */
const MANY_MARKS = 400;
const WIDE_GAP = /^[\s,:=.;|]*(?:(?:is at|at|and) )?$/;

let cached = { text: '', choices: pinsIn('') };

/** Every render asks for them, and a long text is slow to split. */
function choicesIn(text: string): Record<Pin, Span[]> {
  if (text !== cached.text) cached = { text, choices: pinsIn(text) };
  return cached.choices;
}

/** Neighbouring marks of one meaning become one, if only punctuation or a short word parts them. */
function merged(text: string, marks: readonly (Span & Partial<Mark>)[]): (Span & Partial<Mark>)[] {
  const all: (Span & Partial<Mark>)[] = [];
  const gap = marks.length > MANY_MARKS ? WIDE_GAP : GAP;
  for (const mark of marks.toSorted((a, b) => a.start - b.start)) {
    const last = all.at(-1);
    const between = text.slice(last?.end, mark.start);
    const joins = mark.as && last?.as === mark.as && gap.test(between);
    if (last && (joins || mark.start < last.end)) last.end = Math.max(last.end, mark.end);
    else all.push({ ...mark });
  }
  return all;
}

function markedText(text: string, marks: readonly Span[], label: string): TemplateResult {
  let at = 0;
  const parts = merged(text, marks).map(({ start, end, as }) => {
    const before = text.slice(at, start);
    at = end;
    return html`${before}<mark class=${as ?? nothing} data-as=${as ? MEANINGS[as] : nothing}
      >${text.slice(start, end)}</mark>`;
  });
  return html`<pre class="marked-paste" tabindex="0" role="group" aria-label=${label}
    >${parts}${text.slice(at)}</pre>`;
}

function pinMenus(text: string, pins: Pins): TemplateResult {
  const choices = choicesIn(text);
  const menu = (pin: Pin) => html`<label class="field"><span>${PIN_LABELS[pin]}</span>
    <select ?disabled=${choices[pin].length === 0}
      @change=${(event: Event) => pins.pin(pin, typed(event))}>
      <option value="" .selected=${live(pins.pinned(pin) === '')}>as marked</option>
      ${choices[pin].slice(0, CHOICES_MAX).map(
        ({ start, end }) => html`<option value=${start}
          .selected=${live(pins.pinned(pin) === `${start}`)}>${shortened(text.slice(start, end))}</option>`,
      )}</select></label>`;
  return html`<div class="row pins">${PINS.map(menu)}</div>`;
}

export function readingPart(text: string, { marks }: Sheet, pins: Pins): TemplateResult {
  return html`<section class="stack paste-reading" aria-label="What was read">
    <p class="aside">Only the marked parts were read. Check that the rest does not change the problem.</p>
    ${markedText(text, marks, 'The text, with what was read')} ${pinMenus(text, pins)}</section>`;
}

const preview = ({ entries }: Sheet): string =>
  shortened(
    entries
      .map(({ role, name, positions }) => {
        const subject = role === 'key' ? `key ${name}`.trim() : name;
        return `${subject} at ${listed(positions.map((one) => shortened(one, 12)))}`;
      })
      .join('; '),
    90,
  );

const offer = (label: string, choose: () => void, result?: Sheet): TemplateResult =>
  html`<button type="button" class="btn paste-reading" @click=${choose}
    ><b>${label}</b>${result ? html`<small>${preview(result)}</small>` : nothing}</button>`;

/** A question about numbers also offers to pin them. */
function pinOffers(text: string, [first]: readonly Span[], pins: Pins): TemplateResult[] {
  const choices = choicesIn(text);
  return PINS.filter((pin) => choices[pin].some(({ start }) => start === first?.start)).map((pin) =>
    offer(PIN_LABELS[pin], () => pins.pin(pin, `${first?.start}`)),
  );
}

/** `pins` are given if the text is that of the nodes. */
export function questionPart(
  text: string,
  { text: question, marks, offers }: Question<Sheet>,
  choose: (option: string) => void,
  pins?: Pins,
): TemplateResult {
  const asked = html`<p role="alert" id="problem-error"><b>${question}</b></p>`;
  return html`<section class="stack paste-question" aria-label="A question about the text">
    ${offers.length ? asked : errorLine(question, 'problem-error')}
    ${marks[0] ? markedText(text, marks, 'The marked text') : nothing}
    <div class="row">${pins ? pinOffers(text, marks, pins) : nothing}
      ${offers.map(({ id, label, result }) => offer(label, () => choose(id), result))}</div>
    ${pins && marks[0] ? pinMenus(text, pins) : nothing}</section>`;
}
