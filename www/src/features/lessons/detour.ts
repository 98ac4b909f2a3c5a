/** The lesson's panel during a detour: the question, the account, and the ways on. */

import { html, type TemplateResult } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import { ref } from 'lit/directives/ref.js';
import { whatIfTitle } from '../../account/title';
import { detourFacts, detourText } from '../../account/what-if';
import { tied } from '../../state/content/format';
import type { ScenarioJson } from '../../state/content/scenarios';
import type { OpenDetour } from '../../state/guide/state';
import { withDiscs } from '../../ui/node-tag';
import { repairOffers } from './detour-repairs';
import { type Offer, requestOffers } from './detour-requests';
import type { Deps } from './panel';
import { revealed } from './question';

export function detourOffers({ run }: Pick<Deps, 'run'>, detour: OpenDetour): Offer[] {
  const facts = detourFacts(run, detour);
  if (!facts) return [];
  const { script = [] } = JSON.parse(run.kept) as ScenarioJson;
  return [...requestOffers(facts, script), ...repairOffers(run, detour.moves)];
}

/** Issues an offer's commands. What follows its read waits for that, however long the visitor pauses. */
export async function takeOffer(
  { run, ui, guide, actions }: Pick<Deps, 'run' | 'ui' | 'guide' | 'actions'>,
  { commands: [first, ...further], afterRead }: Offer,
): Promise<void> {
  const { detour } = guide;
  const name = first && (await actions.act(first, further));
  if (!detour || !name || !afterRead) return;
  const { length } = detour.moves;
  const isCurrent = (): boolean => guide.detour === detour && detour.moves.length === length;
  const read = () => run.snap?.ops.find(({ id }) => id === name);
  while (isCurrent() && read()?.outcome === 'pending')
    await new Promise<void>((resolve) => ui.on('change', resolve, { once: true }));
  const result = read();
  if (isCurrent() && result?.outcome === 'ok') await actions.actAtOnce(afterRead(result));
}

export function detourQuestion({ run }: Deps, detour: OpenDetour): TemplateResult {
  return html`<h2 class="question" data-announce>${withDiscs(run, whatIfTitle(run, detour.moves))}</h2>`;
}

export function detourAccount({ run }: Deps, detour: OpenDetour): unknown {
  const text = detourText(run, detour);
  const account = html`<p class="told" data-testid="account" data-announce ${ref(revealed)}
    >${withDiscs(run, tied(text))}</p>`;
  return keyed(text, account);
}

export function detourButtons(app: Deps, detour: OpenDetour): TemplateResult {
  const { ui, guide } = app;
  const offers = detourOffers(app, detour).map(
    (offer) => html`<button class="btn" aria-disabled=${detour.isRunning}
      @click=${() => detour.isRunning || ui.guard(takeOffer(app, offer))}>${offer.label}</button>`,
  );
  return html`${offers}
    <button class="go" @click=${() => ui.guard(detour.end())}>Back to step ${guide.at + 1}</button>`;
}
