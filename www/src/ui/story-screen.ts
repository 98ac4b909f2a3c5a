/** The screen of a story, on both engines. `story.css` styles it. */

import { html, nothing, type TemplateResult } from 'lit';
import { plainText } from '../state/node-marks';
import type { RunView } from '../state/run-store';
import type { UiState } from '../state/ui-state';
import type { Region, Screen } from './mode';
import { withDiscs } from './node-tag';
import { withTerms } from './terms';

export interface ShownStory {
  title: string;
  /** Where Back leads. */
  home: 'shop' | 'run';
  /** Follows the title and Back, beside the ring. */
  side: Region;
  text: string;
  /** The index of the step, and the number of steps. */
  at: number;
  length: number;
  move(by: -1 | 1): void;
  close(): void;
}

/** Quoted values come first, so that no term is marked inside one. */
const TERMS =
  /“.*?”|\b(sloppy quorum|fallback node|hinted replica|hinted handoff|read repair|anti-entropy|last write wins|load shedding|vector clock|quorum|sibling|concurrent|coordinator|gossip|heartbeat|hint|stale|replica)s?(?![\w-])/gi;

/** Marks the first use of each glossary term. Brackets in a user's value are no markup. */
function markTerms(text: string): string {
  const seen = new Set<string>();
  return text.replaceAll(/\[(?=\[)/g, '[\u2060').replaceAll(TERMS, (words, term?: string) => {
    if (!term || seen.has(term.toLowerCase())) return words;
    seen.add(term.toLowerCase());
    return `[[${term}|${words}]]`;
  });
}

type Stores = { run: RunView; ui: UiState };

function caption(
  { run, ui }: Stores,
  { text, at, length, move, close }: ShownStory,
): TemplateResult {
  const isLast = at === length - 1;
  const next = () => (isLast ? close() : move(1));
  return html`<section class="story-caption" aria-label="Step">
    <p data-testid="sentence" data-announce>${withTerms(ui, markTerms(text), nothing, (part) => withDiscs(run, part))}</p>
    <span class="story-count">${at + 1} of ${length}</span>
    <button class="btn" aria-label="Previous step" title="Previous step (Page Up)" aria-disabled=${at === 0}
      @click=${() => move(-1)}>‹</button>
    <button class="go story-next" title="Page Down" @click=${next}>${isLast ? 'Done' : 'Next'}</button></section>`;
}

export function storyScreen(stores: Stores, story: ShownStory): Screen {
  const { title, home, side, close } = story;
  const details = () => html`<aside class="story-side" aria-label=${plainText(title)}
    ><h2>${withDiscs(stores.run, title)}</h2>
    <button class="btn story-exit" @click=${close}>${stores.ui.isPhone ? 'Back' : `Back to the ${home}`}</button>
    ${side()}</aside>`;
  return { look: 'in-story', footer: () => caption(stores, story), details };
}
