/** The page's side of the text search: loads it on first use, and lists its hits. */

import { html, nothing, type TemplateResult } from 'lit';
import { type Hit, PASSAGES_FILE, type Passage } from '../../../shared/passage.ts';
import { LESSONS } from '../../state/content/lessons';
import { stepPassages } from '../../state/content/step-passages';
import { toStep } from '../../state/place';
import { notLoaded } from '../../state/text';
import type { UiState } from '../../state/ui-state';
import { hasManual, MANUAL } from '../../ui/manual';

let search: ((query: string) => Hit[]) | undefined;
let loading: Promise<void> | undefined;
/** The query for which loading failed. The next one tries again. */
let failedQuery: string | undefined;

/** An embed and the single file have no manual beside them, so they search only the lessons. */
async function load(ui: UiState): Promise<void> {
  const passages: Passage[] | Promise<Passage[]> = hasManual(ui)
    ? fetch(MANUAL + PASSAGES_FILE).then((response) => response.json())
    : LESSONS.flatMap(({ number, scenario }) => stepPassages(number, scenario));
  const [{ createSearch }, all] = await Promise.all([
    import('../../../shared/text-search.ts'),
    passages,
  ]);
  search = createSearch(all);
}

/** `note` says why there are no hits yet. */
export function findPassages(ui: UiState, query: string): { hits: Hit[]; note: string } {
  if (search) return { hits: search(query), note: '' };
  if (query === failedQuery) return { hits: [], note: notLoaded('The text search') };
  loading ??= load(ui).catch(() => {
    [loading, failedQuery] = [undefined, query];
  });
  void loading.then(() => ui.changed());
  return { hits: [], note: 'Searching…' };
}

export function passageList(ui: UiState, hits: readonly Hit[]): TemplateResult {
  const item = ({ title, source, href, excerpt }: Hit) => {
    const text = excerpt.map((part, i) => (i % 2 ? html`<mark>${part}</mark>` : part));
    const content = html`<b>${title}</b> <small>${source}</small> <span>${text}</span>`;
    const [, lesson, step, screen = 1] =
      /\?lesson=(\d+)&step=(\d+)(?:&screen=(\d+))?/.exec(href) ?? [];
    const to = { ...toStep(Number(lesson), Number(step)), screen: Number(screen) - 1 };
    return lesson
      ? html`<button class="offer" @click=${ui.link(to)}>${content}</button>`
      : html`<a class="offer" href=${MANUAL + href} target=${window === top ? '_blank' : nothing}>${content}</a>`;
  };
  return html`<section class="group passages"><h3>Passages</h3>
    <ol>${hits.map((hit) => html`<li>${item(hit)}</li>`)}</ol></section>`;
}
