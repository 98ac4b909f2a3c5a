/** An open story takes the whole page: the ring, one caption and Next, as in a lesson. */

import { html, nothing, type TemplateResult } from 'lit';
import { situationOf } from '../../ports/simulated/situation';
import type { App } from '../../state/app';
import { isShop } from '../../state/shop/scenario';
import type { Offer } from '../../state/shop/situation';
import { markIcon } from '../../ui/marks';
import type { Overlay, Screen } from '../../ui/mode';
import { partitionText } from '../../ui/node-groups';
import { withDiscs } from '../../ui/node-tag';
import { quorumCards } from '../../ui/ring/quorum-cards';
import type { GossipView } from '../../ui/shop/gossip-page';
import { storyScreen } from '../../ui/story-screen';
import { comparisonCards } from './comparison-cards';
import type { Storyteller } from './stories';

type Deps = Pick<App, 'run' | 'ui'>;

function side({ run, ui }: Deps, stories: Storyteller): TemplateResult | typeof nothing {
  const { story, step } = stories.player;
  if (!story || !step) return nothing;
  const button = (offer: Offer | undefined, look = '') =>
    offer
      ? html`<button class="btn ${look}" @click=${() => ui.guard(Promise.resolve(offer.act()))}>${offer.label}</button>`
      : nothing;
  const { sides = [], zones = [] } = situationOf(run) ?? {};
  const toggle = ({ target }: Event) => stories.showHistory((target as HTMLDetailsElement).open);
  const history = html`<details @toggle=${toggle}><summary>History</summary>${stories.strips()}</details>`;
  const reality = html`<section class="story-reality" data-announce><h3>What really happened</h3>
    <p>${withDiscs(run, step.reality ?? '')}</p></section>`;
  return html`${button(stories.undoOffer() ?? stories.anotherOffer())}
    ${sides.length > 1 ? html`<p class="story-partition">${markIcon('cut')} ${partitionText(sides, zones)}</p>` : nothing}
    ${quorumCards(run, step.spotlight)} ${comparisonCards(step.comparison)}
    ${button(stories.hintOffer(), 'hint-offer')} ${button(stories.whatIfOffer(), 'what-if-offer')}
    ${step.reality ? reality : nothing} ${story.key && !story.branch ? history : nothing}`;
}

function screenOf(app: Deps, stories: Storyteller): Screen {
  const { story, step, at } = stories.player;
  if (!story || !step) return { look: 'in-story' };
  return storyScreen(app, {
    title: story.title,
    home: isShop(app.run) ? 'shop' : 'run',
    side: () => side(app, stories),
    text: step.text,
    at,
    length: story.steps.length,
    move: (by) => stories.move(by),
    close: () => app.ui.guard(stories.close()),
  });
}

export const storyMode = (app: Deps, stories: Storyteller, gossip: GossipView): Overlay => ({
  get isActive() {
    return stories.isOpen;
  },

  clicker: () =>
    gossip.topic ? gossip.clicker() : { next: () => stories.move(1), back: () => stories.move(-1) },

  shortcut: (press) => (gossip.topic ? gossip.shortcut(press) : null),

  screen: (widgets) => ({
    ...screenOf(app, stories),
    header: () => widgets.plainHeader(),
    ...(gossip.topic && gossip.screen()),
  }),
});
