/** "Why?" beside a thing, and the answer above all: it stays while people go through it. */

import { html, nothing, type TemplateResult } from 'lit';
import type { About, Sentence } from '../../engine/types';
import type { App } from '../../state/app';
import { seconds } from '../../state/text';
import { sameAbout } from '../../state/why';
import { withDiscs } from '../../ui/node-tag';

type Deps = Pick<App, 'run' | 'ui' | 'session' | 'playback' | 'actions'>;

/** `short` is what is seen of the question. */
export function why(
  app: Deps,
  about: About,
  what: string,
  short = 'Why?',
): TemplateResult | typeof nothing {
  const isOpen = app.ui.why !== null && sameAbout(app.ui.why.about, about);
  const toggle = () => (isOpen ? app.ui.closeWhy() : void app.session.askWhy(about, what));
  return html`<button class="link" aria-expanded=${isOpen} @click=${toggle}>${short}<span
      class="unseen"> ${what}</span></button>`;
}

export function answer(app: Deps): TemplateResult | typeof nothing {
  const { why } = app.ui;
  if (!why) return nothing;
  const { sentences, cut_short, what, story, account } = why;
  const steps = (story?.steps ?? []).map(
    ({ at_ms, text }, i) => html`<li><button title="Show this step on the ring"
      @click=${() => story?.show(i)}><time>${seconds(at_ms)}</time> <span>${withDiscs(app.run, text)}</span></button></li>`,
  );
  // After a chain of events, only the story's last step is new: it names the cause.
  const rows = [
    ...sentences.map((one) => row(app, one)),
    ...steps.slice(sentences.length ? -1 : 0),
  ];
  const nothingLeft = html`<p class="note">No event explains this yet.</p>`;
  return html`<section class="because" aria-label="Why">
    <h3>Why ${what}?<button class="link" @click=${() => app.ui.closeWhy()}>Close</button></h3>
    ${account ? html`<p class="account" data-testid="account">At <time>${seconds(account.at_ms)}</time> s: ${withDiscs(app.run, account.text)}</p>` : nothing}
    ${cut_short ? html`<p class="note">Earlier causes are not shown.</p>` : nothing}
    ${rows.length ? html`<ol aria-label="Why">${rows}</ol>` : nothingLeft}</section>`;
}

function row(app: Deps, { event, at_ms, text }: Sentence): TemplateResult {
  const isHere = app.ui.selection.event?.id === event;
  const go = () => void goTo(app, event, at_ms);
  return html`<li><button aria-current=${isHere ? 'true' : nothing} title="Go to this moment"
    @click=${go}><time>${seconds(at_ms)}</time> <span>${text}</span></button></li>`;
}

/** To the moment of an event, with the event chosen. */
async function goTo(app: Deps, event: number, ms: number): Promise<void> {
  try {
    await app.playback.player.pause();
    await app.playback.seek(ms);
    await app.actions.showEvent(event);
  } catch (error) {
    app.ui.say(error);
  }
}
