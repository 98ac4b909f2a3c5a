/** The inspector: this ring, a node, a key, an operation; and what happened. */

import { html, nothing, type TemplateResult } from 'lit';
import type { LogEvent } from '../../engine/types';
import type { App } from '../../state/app';
import type { Tab } from '../../state/selection';
import { bytes, count } from '../../state/text';
import { row } from '../../ui/rows';
import { EventList } from './events';
import { keyTab, type Merge } from './key-tab';
import { Leaver } from './leave';
import { loadRows } from './load';
import { messageCard } from './message';
import { changeWords, nodeTab } from './node-tab';
import { opTab } from './op-tab';
import { answer } from './why';

type Deps = Pick<App, 'run' | 'ui' | 'session' | 'playback' | 'actions'>;

const TABS: readonly [Tab, string][] = [
  ['ring', 'This ring'],
  ['node', 'Node'],
  ['key', 'Key'],
  ['op', 'Request'],
];

/** Who counts toward R and W (§4.6). */
const STANDS: Record<string, string> = {
  sloppy: 'if a replica is down, the next healthy node takes its place',
  strict: 'only the N primary replicas count; fallback nodes may still store hints',
  primaries: 'only the N primary replicas are used, and no fallback nodes',
};

const defined = (term: string, words: string): TemplateResult =>
  html`<div><dt>${term}</dt><dd>${words}</dd></div>`;

/** Who came and who left: a history that every member has (§4.8.1). */
function changes(app: Deps): TemplateResult | typeof nothing {
  const list = app.run.snap?.ring.changes ?? [];
  if (!list.length) return nothing;
  return html`<section><h3>Membership changes</h3>
    <ol aria-label="Membership changes">${list.map(
      (one) => html`<li>${row(one.node, changeWords(one))}</li>`,
    )}</ol></section>`;
}

/** What anti-entropy has cost and found, once it has compared something. */
function mended(app: Deps): TemplateResult | typeof nothing {
  const counters = app.run.snap?.state.counters ?? {};
  const of = (name: string) => counters[name] ?? 0;
  if (!of('merkle_hashes_exchanged')) return nothing;
  const sent = bytes(of('merkle_bytes_sent'));
  const against = of('merkle_full_copy_bytes');
  return html`<section><h3>Anti-entropy so far</h3>
    ${row('compared', count(of('merkle_hashes_exchanged'), 'hash', 'hashes'))}
    ${row('sent', count(of('merkle_keys_moved'), 'record'))}
    ${row('of which new', count(of('merkle_keys_mended'), 'record'))}
    ${row('traffic', against ? `${sent} (a full copy: ${bytes(against)})` : sent)}</section>`;
}

export class Inspector {
  #app: Deps;
  #merge: Merge;
  #events: EventList;
  #leaver: Leaver;

  constructor(app: Deps, merge: Merge) {
    this.#app = app;
    this.#merge = merge;
    this.#events = new EventList(app);
    this.#leaver = new Leaver(app);
  }

  template(): TemplateResult {
    const { tab } = this.#app.ui.selection;
    if (tab !== 'node') this.#leaver.close();
    return html`<div class="itabs" role="tablist" aria-label="Inspector" @keydown=${this.#keys}>
        ${TABS.map(
          ([id, text]) => html`<button role="tab" id="tab-${id}" aria-selected=${tab === id}
            aria-controls="inspected" tabindex=${tab === id ? 0 : -1}
            @click=${() => this.#app.ui.select({ tab: id })}>${text}</button>`,
        )}
      </div>
 ${answer(this.#app)} ${messageCard(this.#app)}
      <div role="tabpanel" id="inspected" aria-labelledby="tab-${tab}" class="inspected"
        >${this.#body()}</div>
      ${this.#log()}`;
  }

  #body(): TemplateResult {
    switch (this.#app.ui.selection.tab) {
      case 'ring':
        return this.#ring();
      case 'node':
        return nodeTab(this.#app, this.#leaver);
      case 'key':
        return keyTab(this.#app, this.#merge);
      case 'op':
        return opTab(this.#app);
    }
  }

  #log(): TemplateResult {
    const { tab, node, key, op } = this.#app.ui.selection;
    const filters: Record<Tab, [string, (event: LogEvent) => boolean]> = {
      ring: ['Events', () => true],
      node: ['Events', (e) => e.node === node || e.peer === node],
      key: ['Events', (e) => e.key === key],
      op: ['Events', (e) => e.op === op],
    };
    return this.#events.template(...filters[tab]);
  }

  #ring(): TemplateResult {
    const ring = this.#app.run.snap?.ring;
    const value = (of: 'n' | 'r' | 'w') => `${of.toUpperCase()} ${ring?.[of] ?? ''}`;
    return html`<div><h2>This ring</h2>
        <p class="isub">Click a node, a key or a request to inspect it.</p></div>
      <dl class="defs">
        ${defined(value('n'), 'replicas of each key: the first nodes of its preference list')}
        ${defined(value('r'), 'replies that a read waits for')}
        ${defined(value('w'), 'acknowledgements that a write waits for')}
        ${defined(ring?.quorum ?? '', STANDS[ring?.quorum ?? ''] ?? '')}
      </dl>
      ${loadRows(this.#app)} ${changes(this.#app)} ${mended(this.#app)}`;
  }

  #keys = (event: KeyboardEvent): void => {
    const here = TABS.findIndex(([id]) => id === this.#app.ui.selection.tab);
    const move = event.key === 'ArrowRight' ? 1 : event.key === 'ArrowLeft' ? -1 : 0;
    if (!move) return;
    const next = TABS[(here + move + TABS.length) % TABS.length];
    if (!next) return;
    this.#app.ui.select({ tab: next[0] });
    const list = event.currentTarget as HTMLElement;
    queueMicrotask(() => list.querySelector<HTMLElement>(`#tab-${next[0]}`)?.focus());
    event.preventDefault();
  };
}
