/** The guide of a real ring: who this tab is, how it lives here, and how others come. */

import { html, nothing, type TemplateResult } from 'lit';
import type { RealView } from '../../engine/real';
import type { App } from '../../state/app';
import { standingOf } from '../../state/prompt';
import { addressOf } from '../../state/rings';
import { count } from '../../state/text';
import { sign } from '../../ui/sign';

type Deps = Pick<App, 'run' | 'ui' | 'guide'>;

export interface RealDeeds {
  /** Ends this node here; it stays a member, and is itself again when the ring is opened again. */
  close(): void;
  /** Leaves the ring for good, once the others have what this node has. */
  leave(): Promise<unknown>;
  /** To the simulated ring. */
  back(): void;
  /** The same ring, as whoever does not live yet. */
  asAnother(): void;
}

export class RealGuide {
  #app: Deps;
  #deeds: RealDeeds;
  #copied: 'yes' | 'no' | '' = '';
  #isLeaving = false;
  /** The others are taking over. */
  #isGoing = false;
  /** Why this tab is no node of the ring. */
  #refusal = '';

  constructor(app: Deps, deeds: RealDeeds) {
    this.#app = app;
    this.#deeds = deeds;
  }

  refuse(error: unknown): void {
    this.#refusal = error instanceof Error ? error.message : String(error);
    this.#app.ui.changed();
  }

  template(): TemplateResult {
    const { real } = this.#app.run;
    if (this.#refusal) return this.#refused();
    if (!real) return html`<div><h2>A real ring</h2><p>The node is starting.</p></div>`;
    return html`<div><h2>This tab is node ${real.name}</h2>
        <p>It is a member of the real ring <b>${real.ring}</b>. Each member has its own journal and
          clock. This page shows only what ${real.name} knows.</p>
        <p role="status" class="standing">${standingOf(this.#app, real)}</p></div>
      ${damageOf(real)} ${this.#invite()}
      ${lifeHere(real)} ${linksOf(this.#app, real)} ${this.#end(real)}`;
  }

  #refused(): TemplateResult {
    const { link } = this.#app.run;
    return html`<div><h2>This tab could not join</h2><p>${this.#refusal}</p></div>
      <div class="acts2">
        ${
          link?.as
            ? html`<button class="btn" @click=${this.#deeds.asAnother}
                >Join as another node</button>`
            : html`<button class="btn" @click=${() => location.reload()}>Try again</button>`
        }
        <button class="btn" @click=${this.#deeds.back}>Back to the simulation</button></div>`;
  }

  #invite(): TemplateResult {
    const { link } = this.#app.run;
    // A class's ring admits only its participants.
    if (!link || this.#app.ui.room) return html``;
    const address = addressOf(link);
    return html`<section><h3>Invite</h3>
      <label class="f"><span>link to this ring</span>
        <input readonly .value=${address} @focus=${(e: Event) => {
          (e.target as HTMLInputElement).select();
        }} /></label>
      <p class="note">Anybody with this link can read and write. The ring’s secret follows
        the #, so browsers do not send it to the web server.</p>
      <div class="acts2"><button class="btn" @click=${() => this.#copy(address)}>${
        this.#copied === 'yes' ? 'Copied' : 'Copy link'
      }</button>
        <button class="btn" @click=${() => window.open(address, '_blank', 'noopener')}
          >Open another tab</button></div>
      ${this.#copied === 'no' ? html`<p class="note">Copy it from the field.</p>` : nothing}
      <p class="unseen" role="status">${this.#copied === 'yes' ? 'Copied.' : ''}</p></section>`;
  }

  async #copy(address: string): Promise<void> {
    try {
      await navigator.clipboard.writeText(address);
      this.#copied = 'yes';
    } catch {
      // No clipboard without a secure context, or not allowed: the field has it.
      this.#copied = 'no';
    }
    this.#app.ui.changed();
  }

  async #leave(): Promise<void> {
    this.#isGoing = true;
    this.#app.ui.changed();
    await this.#deeds.leave();
    this.#isGoing = false;
    this.#isLeaving = false;
    this.#app.ui.changed();
  }

  #end(real: RealView): TemplateResult {
    const ask = (is: boolean) => () => {
      this.#isLeaving = is;
      this.#app.ui.changed();
    };
    if (this.#isGoing) {
      return html`<section><h3>Leaving</h3><p class="note" role="status">${real.name} is
        transferring its data to the other nodes. Keep this tab open.</p></section>`;
    }
    if (this.#isLeaving) {
      return html`<section><h3>Leave permanently?</h3>
        <p class="note">The other nodes take over ${real.name}’s partitions, and its journal is
          deleted.</p>
        <div class="acts2"><button class="btn" @click=${() => this.#leave()}>Leave ${
          real.ring
        }</button><button class="btn" @click=${ask(false)}>Stay</button></div></section>`;
    }
    return html`<section><h3>Stop this node</h3><div class="acts2">
        <button class="btn" @click=${this.#deeds.close}>Close this node</button>
        <button class="btn" @click=${ask(true)}>Leave the ring…</button></div>
      <p class="note">A closed node stays a member. When you reopen it, it recovers its data and
        receives the writes that it missed.</p></section>`;
  }
}

function damageOf({ wasDamaged, name }: RealView): TemplateResult | typeof nothing {
  if (!wasDamaged) return nothing;
  return html`<section role="alert"><h3>The journal was damaged</h3>
    <p>${name} kept what it could read, and gets the rest from the other replicas. Keep this tab
      and the other nodes open. Data that only ${name} stored may be lost.</p></section>`;
}

const row = (term: string, what: unknown): TemplateResult =>
  html`<div><dt>${term}</dt><dd>${what}</dd></div>`;

const REDUCED = 'without HTTPS, Web Locks, OPFS and the clipboard are unavailable';

const KEPT = 'the browser keeps it until you clear this site’s data';
const CLEARED =
  'the browser may clear it when space is short, and Safari after 7 days without a visit';
const TOGETHER = 'All tabs of this browser then lose their journals, so run a node elsewhere too';

/** How its promises are kept in this browser, and what of them is reduced. */
function lifeHere(real: RealView): TemplateResult {
  const storage =
    real.storage === 'opfs'
      ? 'a file in this browser (OPFS), flushed before each acknowledgement'
      : 'IndexedDB, because OPFS is unavailable; each write is a strict transaction';
  const identity =
    real.held === 'lock'
      ? `a Web Lock ensures that only one tab runs ${real.name}`
      : `a lease of a few seconds ensures that only one tab runs ${real.name}`;
  return html`<section><h3>Storage</h3><dl class="defs narrow">
    ${row('journal', `${storage}; ${kib(real.journalBytes)} now`)} ${row('identity', identity)}
    ${real.isSecure ? nothing : row('limits', REDUCED)}
    ${row('retention', `${real.isPersisted ? KEPT : CLEARED}. ${TOGETHER}`)}</dl></section>`;
}

const kib = (bytes: number): string =>
  bytes < 1024 ? `${bytes} bytes` : `${Math.round(bytes / 1024).toLocaleString('en')} KiB`;

const nameOf = (app: Deps, id: number): string =>
  app.run.snap?.ring.nodes.find((node) => node.id === id)?.name ?? 'a node';

const STATES = { open: 'ok', dialling: 'wait', 'no answer': 'bad' } as const;

const STATE_WORDS = { open: 'connected', dialling: 'connecting', 'no answer': 'unreachable' };

const LOCAL_HOST = /^wss?:\/\/(localhost|127\.|10\.|192\.168\.|172\.(1[6-9]|2\d|3[01])\.|\[::1\])/;

/** A public page needs the browser's permission to connect to the local network. */
function permissionHint({ links }: RealView): TemplateResult | typeof nothing {
  const isBlocked = links.some((one) => one.state === 'no answer' && LOCAL_HOST.test(one.address));
  if (!isBlocked || location.protocol !== 'https:') return nothing;
  return html`<p class="note">If the browser asks for access to your local network, allow it.</p>`;
}

function linksOf(app: Deps, real: RealView): TemplateResult | typeof nothing {
  const refused = real.refused > 0 || real.dropped > 0;
  if (real.links.length === 0 && !refused) return nothing;
  return html`<section><h3>Connections</h3>
    <ul aria-label="Connections">${real.links.map(
      ({ address, state, node, why }) => html`<li class="way">${sign(STATES[state])}
        <span>${node === null ? STATE_WORDS[state] : nameOf(app, node)}
          <code>${address}</code> ${why}</span></li>`,
    )}</ul> ${permissionHint(real)}
    ${
      refused
        ? html`<p class="note">Rejected: ${count(real.refused, 'handshake')}${
            real.refusal ? ` (${real.refusal})` : ''
          }, ${count(real.dropped, 'packet')}.</p>`
        : nothing
    }</section>`;
}
