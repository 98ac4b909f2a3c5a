/** Runs a figure on the real simulator, and reads its templates without a DOM. */

import type { TemplateResult } from 'lit';
import { openApp } from '../../state/test-engine';
import type { Figure } from './figure';
import { trialsOn } from './trial';

export const app = await openApp();
export const trial = trialsOn(app.session);

const isTemplate = (part: unknown): part is TemplateResult =>
  typeof part === 'object' && part !== null && 'strings' in part;

/** Returns the markup, with `@i` in the place of the listener at index i. */
function markupOf(part: unknown, listeners: unknown[] = []): string {
  if (Array.isArray(part)) return part.map((one) => markupOf(one, listeners)).join('');
  if (isTemplate(part))
    return part.strings.map((text, i) => text + markupOf(part.values[i], listeners)).join('');
  if (typeof part === 'function') return `@${listeners.push(part) - 1}`;
  return ['string', 'number', 'boolean'].includes(typeof part) ? String(part) : '';
}

export const textOf = (part: unknown): string =>
  markupOf(part)
    .replace(/<[^>]*>/g, '')
    .replace(/\s+/g, ' ')
    .trim();

/** Returns a function for each button and slider. Its argument chooses a slider's position. */
export function controlsOf(part: unknown): ((choice: number) => void)[] {
  const listeners: ((event: object) => void)[] = [];
  const found = markupOf(part, listeners).matchAll(
    /(?:@click|min=(\d+) max=(\d+)[^>]*@input)=@(\d+)/g,
  );
  return [...found].map(([, low = 0, high = 0, index = 0]) => (choice) => {
    listeners[+index]?.({ target: { valueAsNumber: +low + (choice % (+high - +low + 1)) } });
  });
}

/** Shows a stage with these changes to its start. */
export async function show<Setup, Result>(
  figure: Figure<Setup, Result>,
  stage: number,
  changes: Partial<NoInfer<Setup>> = {},
) {
  const { start, isReached } = figure.stages[stage] ?? figure.stages[0];
  const setup = figure.schema.parse({ ...start, ...changes });
  const result = await figure.run(trial, setup);
  const scene = { stage, setup, result, change() {} };
  const [caption, picture] = [textOf(figure.caption(scene)), textOf(figure.picture(scene))];
  return { result, caption, picture, isReached: isReached(result, setup) };
}
