/** The button that prepares a lesson's handout, and opens it in a tab of its own. */

import { html, type TemplateResult } from 'lit';
import type { ScenarioJson } from '../../state/content/scenarios';
import type { Subject } from '../../state/content/subject';
import type { Deps } from './panel';

type Handout = { is: 'preparing' } | { is: 'blocked' | 'opened'; url: string };

const LABELS = { preparing: 'Preparing…', blocked: 'Open the handout', opened: 'Print' };

const handouts = new WeakMap<ScenarioJson, Handout>();

/** Returns the handout's address. Its pictures need a visible tab, so its own opens afterwards. */
async function prepare(scenario: ScenarioJson, subject: Subject): Promise<string> {
  const [{ addressOf, handout }, { picturesOf }] = await Promise.all([
    import('./handout'),
    import('./handout-pictures'),
  ]);
  const pictures = await picturesOf(scenario, subject.kind === 'lesson' ? subject.id : undefined);
  const address = addressOf(subject, `${location.origin}${location.pathname}`);
  const page = handout(scenario, address, pictures);
  return URL.createObjectURL(new Blob([page], { type: 'text/html' }));
}

async function print({ ui, guide }: Deps): Promise<void> {
  const { scenario, subject } = guide;
  const known = handouts.get(scenario);
  if (known?.is === 'preparing') return;
  try {
    handouts.set(scenario, { is: 'preparing' });
    ui.changed();
    const url = known?.url ?? (await prepare(scenario, subject));
    // A browser blocks a tab that opens long after the click. The next click opens it at once.
    const tab = window.open(url);
    tab?.addEventListener('load', () => tab.print());
    handouts.set(scenario, { is: tab ? 'opened' : 'blocked', url });
  } catch (error) {
    handouts.delete(scenario);
    throw error;
  } finally {
    ui.changed();
  }
}

export function printButton(app: Deps): TemplateResult {
  const state = handouts.get(app.guide.scenario)?.is ?? 'opened';
  return html`<button class="link" aria-disabled=${state === 'preparing'}
    ?data-announce=${state !== 'opened'} @click=${() => app.ui.guard(print(app))}
    >${LABELS[state]}</button>`;
}
