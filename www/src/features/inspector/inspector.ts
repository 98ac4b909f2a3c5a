/** The inspector: this ring, a node, a key, an operation; and what happened. */

import { html, nothing, type TemplateResult } from 'lit';
import type { LogEvent } from '../../engine/types';
import type { App } from '../../state/app';
import type { Tab } from '../../state/selection';
import { bytes, count } from '../../state/text';
import { keyRows } from '../../ui/keyhelp';
import { EventList } from './events';
import { realNode, realRing } from './inspect';
import { keyTab, type Merge } from './key-tab';
import { Leaver } from './leave';
import { loadRows } from './load';
import { messageCard } from './message';
import { changeWords, nodeTab, row } from './node-tab';
import { opTab } from './op-tab';
import { answer } from './why';

type Deps = Pick<App, 'run' | 'ui' | 'session' | 'playback' | 'actions'>;

const TABS: readonly [Tab, string][] = [
  ['ring', 'This ring'],
  ['node', 'Node'],
  ['key', 'Key'],
  ['op', 'Op'],
];

/** Who counts toward R and W (§4.6). */
const STANDS: Record<string, string> = {
  sloppy: 'a node that does not answer is stood in for by the next one clockwise',
  strict: 'only the first N of a preference list count; others may still hold hints',
  primaries: 'only the first N of a preference list; nobody stands in for them',
};

const defined = (term: string, words: string): TemplateResult =>
  html`<div><dt>${term}</dt><dd>${words}</dd></div>`;

/** Who came and who left: a history that every member has (§4.8.1). */
function changes(app: Deps): TemplateResult | typeof nothing {
  const list = app.run.snap?.ring.changes ?? [];
  if (!list.length) return nothing;
  return html`<section><h3>Who came and went</h3>
    <ol aria-label="Who came and went">${list.map(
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
    ${row('of these news', count(of('merkle_keys_mended'), 'record'))}
    ${row('on the way', against ? `${sent}, whole copies ${bytes(against)}` : sent)}</section>`;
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
    return html`<div class="itabs" role="tablist" aria-label="Inspect" @keydown=${this.#keys}>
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
        return this.#app.run.link ? realNode(this.#app) : nodeTab(this.#app, this.#leaver);
      case 'key':
        return keyTab(this.#app, this.#merge);
      case 'op':
        return opTab(this.#app);
    }
  }

  #log(): TemplateResult {
    const { tab, node, key, op } = this.#app.ui.selection;
    const filters: Record<Tab, [string, (event: LogEvent) => boolean]> = {
      ring: ['What happened', () => true],
      node: ['What happened to it', (e) => e.node === node || e.peer === node],
      key: ['What happened to it', (e) => e.key === key],
      op: ['How it went', (e) => e.op === op],
    };
    return this.#events.template(...filters[tab]);
  }

  #ring(): TemplateResult {
    if (this.#app.run.link) return realRing(this.#app);
    const ring = this.#app.run.snap?.ring;
    const value = (of: 'n' | 'r' | 'w') => `${of.toUpperCase()} ${ring?.[of] ?? ''}`;
    return html`<div><h2>This ring</h2>
        <p class="isub">Click a node, a key or an operation to look into it.</p></div>
      <dl class="defs">
        ${defined(value('n'), 'copies of every key, on the first nodes of its preference list')}
        ${defined(value('r'), 'answers a get waits for')}
        ${defined(value('w'), 'answers a put waits for; the coordinator’s own is one of them')}
        ${defined(ring?.quorum ?? '', STANDS[ring?.quorum ?? ''] ?? '')}
      </dl>
      ${loadRows(this.#app)} ${changes(this.#app)} ${mended(this.#app)}
      <details><summary><h3>Keyboard shortcuts</h3></summary>${keyRows()}</details>`;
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
