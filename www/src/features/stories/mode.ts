/** An open story takes the whole page: the ring, one caption and Next, as in a lesson. */

import { html, nothing, type TemplateResult } from 'lit';
import type { App } from '../../state/app';
import { isShop } from '../../state/shop/scenario';
import type { Offer } from '../../ui/health-panel';
import { situationOf } from '../../ui/health-situation';
import type { Overlay } from '../../ui/mode';
import { partitionText } from '../../ui/node-groups';
import { quorumCards } from '../../ui/ring/quorum-cards';
import { withTerms } from '../../ui/terms';
import type { Storyteller } from './stories';

type Deps = Pick<App, 'run' | 'ui'>;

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

function side({ run, ui }: Deps, stories: Storyteller): TemplateResult | typeof nothing {
  const { story, step } = stories.player;
  if (!story || !step) return nothing;
  const button = (offer: Offer | undefined, look = '') =>
    offer
      ? html`<button class="btn ${look}" @click=${() => ui.guard(Promise.resolve(offer.act()))}>${offer.label}</button>`
      : nothing;
  const { sides = [], zones = [] } = situationOf(run) ?? {};
  const back = ui.isPhone ? 'Back' : `Back to the ${isShop(run) ? 'shop' : 'run'}`;
  const toggle = ({ target }: Event) => stories.showHistory((target as HTMLDetailsElement).open);
  const history = html`<details @toggle=${toggle}><summary>History</summary>${stories.strips()}</details>`;
  return html`<aside class="story-side" aria-label=${story.title}><h2>${story.title}</h2>
    ${button({ label: back, act: stories.close }, 'story-exit')} ${button(stories.anotherOffer())}
    ${sides.length > 1 ? html`<p class="story-partition">${partitionText(sides, zones)}</p>` : nothing}
    ${quorumCards(run, step.spotlight)} ${button(stories.hintOffer(), 'hint-offer')}
    ${story.key ? history : nothing}</aside>`;
}

function caption({ ui }: Deps, stories: Storyteller): TemplateResult | typeof nothing {
  const { story, step, at } = stories.player;
  if (!story || !step) return nothing;
  const isLast = at === story.steps.length - 1;
  // The second click of a double click would skip the last picture.
  const next = ({ detail }: MouseEvent) =>
    isLast ? detail > 1 || ui.guard(stories.close()) : stories.move(1);
  return html`<section class="story-caption" aria-label="Step">
    <p data-testid="sentence" data-announce>${withTerms(ui, markTerms(step.text))}</p>
    <span class="story-count">${at + 1} of ${story.steps.length}</span>
    <button class="btn" aria-label="Previous step" title="Previous step (Page Up)" aria-disabled=${at === 0}
      @click=${() => stories.move(-1)}>‹</button>
    <button class="go story-next" title="Page Down" @click=${next}>${isLast ? 'Done' : 'Next'}</button></section>`;
}

export const storyMode = (app: Deps, stories: Storyteller): Overlay => ({
  get isActive() {
    return stories.isOpen;
  },

  clicker: () => ({ next: () => stories.move(1), back: () => stories.move(-1) }),

  screen: (widgets) => ({
    look: 'in-story',
    header: () => widgets.plainHeader(),
    footer: () => caption(app, stories),
    details: () => side(app, stories),
  }),
});
