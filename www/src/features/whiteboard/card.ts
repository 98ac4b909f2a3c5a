/** A client's card: its request form, and what came back. */

import { html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import { hasLeft } from '../../engine/members';
import type { OpKind, Version } from '../../engine/types';
import { quoted } from '../../narrator/whiteboard-words';
import { shortened } from '../../state/text';
import type { Receipt } from '../../state/whiteboard';
import { type Mark, markIcon } from '../../ui/marks';
import { nodeTag } from '../../ui/node-tag';
import { sign } from '../../ui/sign';
import type { Board } from './board';
import { type CardState, type Client, contextsOf, type Draft, type Result } from './clients';
import { clockOf, valueLabel, versionList } from './versions';

const CONTEXTS_MAX = 8;
const PENDING: Record<OpKind, string> = { put: 'Saving…', get: 'Reading…', delete: 'Deleting…' };
const NOUNS: Record<OpKind, string> = { put: 'write', get: 'read', delete: 'delete' };

export class Card {
  #hasMore = false;

  constructor(
    private readonly board: Board,
    private readonly client: Client,
  ) {}

  template(): TemplateResult {
    const { board, client } = this;
    const draft = board.draft(client);
    const state = board.card(client);
    const put = (event: Event): void => {
      event.preventDefault();
      void board.send(client, 'put');
    };
    const toggleMore = (): void => {
      this.#hasMore = !this.#hasMore;
      board.engine.ui.changed();
    };
    return html`<div class="board-card" role="group" aria-label=${client}><form @submit=${put}>
      <div class="board-head"><h2 translate="no">${client}</h2>${this.#via(draft)}</div>
      <div class="board-fields">${this.#field('Key', 'key', draft)}${this.#field('Value', 'value', draft)}</div>
      <div class="board-row">
        <button class=${state.hasSiblings ? 'btn' : 'go'}
          title=${state.hasSiblings ? 'Replace the siblings with this value' : nothing}
          >${state.hasSiblings ? 'Overwrite' : 'Put'}</button>
        <button type="button" class="btn" @click=${() => board.send(client, 'get')}>Get</button>
        <button type="button" class="quiet" aria-expanded=${this.#hasMore} @click=${toggleMore}
          >More<i class="caret"></i></button>
      </div>
      ${this.#hasMore ? this.#more(draft) : nothing} ${this.#outage(draft)}
      <div class="board-response">${this.#response(draft, state)}</div>
    </form></div>`;
  }

  #field(label: string, name: 'key' | 'value', draft: Draft): TemplateResult {
    const edit = ({ target }: Event): void =>
      this.board.edit(this.client, { [name]: (target as HTMLInputElement).value });
    return html`<label><span>${label}</span><input .value=${live(draft[name])} autocomplete="off"
      autocapitalize="off" spellcheck="false" @input=${edit} /></label>`;
  }

  #via({ via }: Draft): TemplateResult {
    const { board, client } = this;
    const choose = ({ target }: Event): void =>
      board.edit(client, { via: (target as HTMLSelectElement).value });
    const option = (name: string) =>
      html`<option value=${name} .selected=${live(name === via)}>${name}</option>`;
    return html`<label><span>via</span><select translate="no" aria-label="via" @change=${choose}
      >${[...new Set([...board.members, via])].map(option)}</select></label>`;
  }

  /** Says that the card's node cannot serve it, and offers one that can. */
  #outage({ via }: Draft): TemplateResult | typeof nothing {
    const { board, client } = this;
    const { run } = board.engine;
    const { running } = board;
    if (!run.snap || running.includes(via)) return nothing;
    const isPaused = run.snap.state.nodes[via]?.state === 'paused';
    const state = hasLeft(run.snap.ring, via) ? 'has left' : isPaused ? 'is paused' : 'is down';
    const [other] = running;
    const choose = ({ currentTarget }: Event): void => {
      (currentTarget as Element).closest('form')?.querySelector('select')?.focus();
      board.edit(client, { via: other });
    };
    const offer = html`<button type="button" class="btn" @click=${choose}>Use ${other}</button>`;
    return html`<p class="board-outage"
      ><span>${markIcon('down')} ${nodeTag(run, via)} ${state}.</span>${other ? offer : nothing}</p>`;
  }

  #more(draft: Draft): TemplateResult {
    const { board, client } = this;
    const contexts = contextsOf(board.engine, draft.key).slice(0, CONTEXTS_MAX);
    const choices: [Draft['context'], string][] = [
      [{ is: 'own' }, `What ${client} has seen`],
      [{ is: 'none' }, 'None: a blind write'],
      ...contexts.map((one): [Draft['context'], string] => [
        { is: 'other', id: one.id },
        contextName(one),
      ]),
    ];
    const choose = ({ target }: Event): void => {
      const [context] = choices[(target as HTMLSelectElement).selectedIndex] ?? [];
      if (context) board.edit(client, { context });
    };
    const option = ([context, name]: (typeof choices)[number]) =>
      html`<option .selected=${live(JSON.stringify(context) === JSON.stringify(draft.context))}
        >${name}</option>`;
    const edit = ({ target }: Event): void =>
      board.edit(client, { metadata: (target as HTMLTextAreaElement).value });
    return html`<div class="board-more">
      <label><span>Context of the next write</span><select @change=${choose}
        >${choices.map(option)}</select></label>
      <label><span>Metadata</span><textarea rows="1" placeholder="name: value" spellcheck="false"
        .value=${live(draft.metadata)} @input=${edit}></textarea></label>
      <button type="button" class="btn" @click=${() => board.send(client, 'delete')}
        >Delete the key</button></div>`;
  }

  #response(draft: Draft, { result, seen, context, merge }: CardState): TemplateResult {
    const { board, client } = this;
    const { run } = board.engine;
    const versions = seen?.versions ?? [];
    const sendMerge = ({ currentTarget }: Event): void => {
      (currentTarget as Element).closest('form')?.querySelector('button')?.focus();
      void board.send(client, 'merge');
    };
    const offer = merge
      ? html`<button type="button" class="go board-merge" @click=${sendMerge}
          >Merge into ${quoted(merge.value)}</button>`
      : nothing;
    const clocks = (context?.versions ?? []).map((one) => clockOf(run, one, context?.versions));
    const passed = html`<p class="board-context">Context: <span translate="no"
      >${clocks.join(' ') || 'none'}</span></p>`;
    const hasSiblings = versions.length > 1;
    return html`${result ? resultLine(result) : nothing}
      ${hasSiblings ? versionList(run, versions) : nothing} ${offer}
      ${result?.is === 'read' ? result.versions.map(metadataLines) : nothing}
      ${hasSiblings && draft.context.is === 'own' ? nothing : passed}`;
  }
}

function contextName({ client, kind, versions }: Receipt): string {
  const [first, second] = versions;
  const what = second ? `${versions.length} siblings` : first ? valueLabel(first) : 'nothing';
  return shortened(`${client ? `${client}’s` : 'The'} ${NOUNS[kind]}: ${what}`);
}

const metadataLines = ({ metadata = {} }: Version): TemplateResult[] =>
  Object.entries(metadata).map(
    ([name, value]) =>
      html`<p class="board-context" translate="no">${shortened(`${name}: ${value}`, 80)}</p>`,
  );

function resultLine(result: Result): TemplateResult {
  const line = (mark: Mark, look: string, text: unknown) =>
    html`<p class="board-result ${look}">${markIcon(mark)} <span>${text}</span></p>`;
  switch (result.is) {
    case 'pending':
      return html`<p class="board-result">${sign('wait')} <span>${PENDING[result.kind]}</span></p>`;
    case 'saved':
      return line('succeeded', 'is-good', result.kind === 'delete' ? 'Deleted' : 'Saved');
    case 'lost':
      return line('lost', 'is-bad', 'Saved, but lost');
    case 'timeout':
      return line('failed', 'is-bad', 'Failed: timed out');
    case 'refused':
      return line('failed', 'is-bad', 'Failed: rejected');
    case 'read': {
      const { versions, isStale } = result;
      const [value] = versions.filter(({ deleted }) => !deleted);
      const hasSiblings = value !== undefined && versions.length > 1;
      const what = hasSiblings
        ? `${versions.length} siblings`
        : value
          ? valueLabel(value)
          : 'nothing';
      if (isStale) return line('stale', 'is-odd', `Stale read: ${what}`);
      return hasSiblings
        ? line('siblings', 'is-odd', `Read: ${what}`)
        : line('succeeded', 'is-good', `Read: ${what}`);
    }
  }
}
