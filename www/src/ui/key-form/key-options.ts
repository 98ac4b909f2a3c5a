/** The choices of a card: its node, its side of a partition, its client and its context. */

import { html, nothing, type TemplateResult } from 'lit';
import { guard } from 'lit/directives/guard.js';
import { live } from 'lit/directives/live.js';
import { markIcon } from '../marks';
import { nodeTag } from '../node-tag';
import { CLIENTS, type ContextChoice, type KeyClient } from './key-client';
import { textOf } from './key-controls';
import { contextLabel } from './key-result';

const CONTEXTS_MAX = 8;
const OUTAGES: Record<string, string> = { unknown: 'does not report', paused: 'is paused' };

const option = (value: string, label: string, isChosen: boolean): TemplateResult =>
  html`<option value=${value} .selected=${live(isChosen)}>${label}</option>`;

export function nodeField(client: KeyClient): TemplateResult {
  const { node, choices: nodes } = client;
  const choose = (event: Event): void => {
    client.draft.via = textOf(event);
    client.ring.ui.changed();
  };
  // A thousand options are rendered only when they change. The brackets let a typed A choose that node.
  const options = () => nodes.map((one) => option(one, one || '(any)', one === node));
  return html`<label class="key-via"><span>via</span><select translate="no" aria-label="via"
    @change=${choose}>${guard([node, ...nodes], options)}</select></label>`;
}

/** Says that the card's node cannot serve it, and offers one that can. */
export function outageLine(client: KeyClient): TemplateResult | typeof nothing {
  const { node, ring } = client;
  const { state = 'unknown' } = ring.run.snap?.state.nodes[node] ?? {};
  if (!node || state === 'up') return nothing;
  const outage = html`${markIcon('down')} ${nodeTag(ring.run, node)} ${OUTAGES[state] ?? 'is down'}.`;
  const [other] = client.nodes;
  const choose = ({ currentTarget }: Event): void => {
    (currentTarget as Element).closest('.key-form')?.querySelector('select')?.focus();
    client.draft.via = other ?? '';
    client.ring.ui.changed();
  };
  const offer = html`<button type="button" class="btn" @click=${choose}>Use ${other}</button>`;
  return html`<p class="key-outage"><span>${outage}</span>${other ? offer : nothing}</p>`;
}

export function sideField(
  client: KeyClient,
  onKey: (event: KeyboardEvent) => void,
): TemplateResult | typeof nothing {
  const choose = (event: Event): void => {
    client.chosenSide = textOf(event);
    client.ring.ui.changed();
  };
  const sides = client.sides.map(
    ({ label, nodes, isChosen }) => html`<label><input type="radio" name="side"
      value=${nodes[0] ?? ''} .checked=${isChosen} @change=${choose} @keydown=${onKey} />${label}</label>`,
  );
  if (sides.length === 0) return nothing;
  return html`<div class="key-sides" role="radiogroup" aria-label="Side of the partition"><span>Side</span>${sides}</div>`;
}

export function clientField(client: KeyClient): TemplateResult {
  const choose = (event: Event): void => {
    client.chosenName = textOf(event);
    client.ring.ui.changed();
  };
  return html`<label class="key-field"><span>Client</span><select @change=${choose}
    >${CLIENTS.map((name) => option(name, name, name === client.name))}</select></label>`;
}

export function contextField(client: KeyClient): TemplateResult {
  const others = client.contextsOf(client.draft.key).slice(0, CONTEXTS_MAX);
  const choices: [ContextChoice, string][] = [
    [{ is: 'own' }, 'Last seen'],
    [{ is: 'none' }, 'None: a blind write'],
    ...others.map((one): [ContextChoice, string] => [
      { is: 'other', id: one.id },
      contextLabel(one),
    ]),
  ];
  const choose = ({ target }: Event): void => {
    const [context] = choices[(target as HTMLSelectElement).selectedIndex] ?? [];
    if (context) client.chosenContext = context;
    client.ring.ui.changed();
  };
  const chosen = JSON.stringify(client.chosenContext);
  const options = choices.map(([context, label]) =>
    option(label, label, JSON.stringify(context) === chosen),
  );
  return html`<label class="key-field"><span>Context</span><select
    title="The next write supersedes the versions of this response" @change=${choose}>${options}</select></label>`;
}
