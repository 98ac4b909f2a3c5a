/** The client desk: a client's put, get and delete, and what it was told. */

import { html, nothing, type TemplateResult } from 'lit';
import { guard } from 'lit/directives/guard.js';
import type { OpView } from '../../engine/types';
import type { App } from '../../state/app';
import { CART } from '../../state/content/scenarios';
import { merged, valueText } from '../../state/text';
import { typedPosition } from '../../state/typed-position';
import { inlineGlyph } from '../../ui/glyph-svg';
import { GLYPHS } from '../../ui/glyphs';
import { outcome } from '../../ui/outcome';

type Deps = Pick<App, 'run' | 'ui' | 'actions' | 'guide' | 'session'>;

const PUT = 0;
const GET = 3;
/** In brackets, so that typing a node's letter finds the node and not this. */
const ANY = '(any)';
const WORDS = { put: 'Put', get: 'Get', delete: 'Delete' };

export class Desk {
  #app: Deps;
  #op: OpView['kind'] = 'put';
  #key = CART;
  /** On a ring with given numbers: a position that replaces the key. */
  #position = '';
  #value = 'milk';
  /** Empty: the engine picks a node that is up, as a load balancer does. */
  #via = '';
  /** A context that people chose; null while the desk offers one. */
  #chosen: string | null = null;
  /** The lesson's step whose key was last filled in. */
  #step: unknown;

  constructor(app: Deps) {
    this.#app = app;
  }

  /** Fills in the put that merges a get's siblings; people may change it before they send. */
  merge(op: OpView): void {
    this.#op = 'put';
    this.#key = op.key;
    this.#value = merged(op.versions);
    this.#chosen = op.id;
    this.#app.ui.changed();
  }

  template(): TemplateResult {
    this.#followLesson();
    const isNumbered = this.#app.run.snap?.ring.hash_space !== undefined;
    if (isNumbered) this.#key = this.#app.ui.selection.key || this.#key;
    else this.#position = '';
    const { off } = this.#app.ui.room ?? {};
    if (off) return html`<p class="desk" data-announce>${off}</p>`;
    return html`<form class="desk" aria-label="Request form" @submit=${this.#submit}>
      <div class="compose">
        ${this.#opField()}
        ${this.#text('key', this.#app.run.keyName(this.#key), (v) => {
          this.#key = v;
          this.#chosen = null;
          // The ring shows where it would lie, before anything is sent.
          this.#app.ui.select({ key: v });
        })}
        ${isNumbered ? this.#text('position', this.#position, (v) => (this.#position = v)) : nothing}
        ${this.#op === 'put' ? this.#text('value', this.#value, (v) => (this.#value = v)) : nothing}
        ${this.#viaField()}
        ${this.#op === 'get' || !this.#known().length ? nothing : this.#contextField()}
        <button class="go">Send</button>
      </div>
      ${this.#answers()}
    </form>`;
  }

  /** A task starts with its own key in the form. */
  #followLesson(): void {
    const { step, isLesson } = this.#app.guide;
    if (step === this.#step) return;
    this.#step = step;
    if (!isLesson || !step?.do) return;
    this.#key = step.look?.key ?? CART;
    this.#chosen = null;
  }

  #opField(): TemplateResult {
    const choose = (e: Event) => {
      this.#op = (e.target as HTMLSelectElement).value as OpView['kind'];
      this.#app.ui.changed();
    };
    return html`<label class="f op"><span>operation</span><select @change=${choose}
      >${Object.entries(WORDS).map(
        ([op, word]) => html`<option value=${op} .selected=${op === this.#op}>${word}</option>`,
      )}</select></label>`;
  }

  #text(
    name: 'key' | 'position' | 'value',
    value: string,
    set: (value: string) => void,
  ): TemplateResult {
    const input = (e: Event) => {
      set((e.target as HTMLInputElement).value);
      this.#app.ui.changed();
    };
    return html`<label class="f ${name}"><span>${name === 'position' ? 'or ring position' : name}</span>
      <input .value=${value} autocomplete="off" spellcheck="false" ?required=${name === 'key'}
        @input=${input} /></label>`;
  }

  #viaField(): TemplateResult {
    const nodes = this.#app.run.snap?.ring.nodes ?? [];
    if (!nodes.some((n) => n.name === this.#via)) this.#via = '';
    const choose = (e: Event) => {
      this.#via = (e.target as HTMLSelectElement).value;
      this.#app.ui.changed();
    };
    return html`<label class="f via"><span>via</span>
      <select title="The node that receives the request. By default, any node that is up"
        @change=${choose}>
      <option value="" .selected=${!this.#via}>${ANY}</option>
      ${guard([nodes, this.#via], () =>
        nodes.map(
          ({ name }) =>
            html`<option value=${name} .selected=${name === this.#via}>${name}</option>`,
        ),
      )}
      </select></label>`;
  }

  #contextField(): TemplateResult {
    const known = this.#known();
    const context = this.#context();
    return html`<label class="f ctx"><span>context</span>
      <select title="The versions that the client has seen. The write supersedes only those"
        @change=${(e: Event) => {
          this.#chosen = (e.target as HTMLSelectElement).value;
          this.#app.ui.changed();
        }}>
      <option value="" .selected=${!context}>none</option>
      ${known.map(({ id }) => html`<option value=${id} .selected=${id === context}>${id}</option>`)}
      </select></label>`;
  }

  /** Answered operations on this key, newest first: their answers carried a context. */
  #known(): OpView[] {
    const ops = this.#app.run.snap?.ops ?? [];
    return this.#position ? [] : ops.filter((op) => op.key === this.#key && op.outcome === 'ok');
  }

  /** The chosen context, or the newest that a client at this node can have been told. */
  #context(): string {
    const known = this.#known();
    if (this.#chosen !== null && (!this.#chosen || known.some((op) => op.id === this.#chosen))) {
      return this.#chosen;
    }
    return known.find((op) => !this.#beyondCut(op))?.id ?? '';
  }

  /** Was it told to a client on the other side, after the network was cut? */
  #beyondCut(op: OpView): boolean {
    const app = this.#app;
    const here = app.run.nodeIndex(this.#via);
    const there = app.run.nodeIndex(op.via ?? '');
    const apart = (app.run.snap?.ring.cuts ?? []).some(
      (cut) =>
        (cut.from.includes(here) && cut.to.includes(there)) ||
        (cut.to.includes(here) && cut.from.includes(there)),
    );
    return apart && op.started_ms >= app.run.cutSince();
  }

  #submit = (event: Event): void => {
    event.preventDefault();
    if (!this.#key) return;
    const context = this.#op === 'get' ? '' : this.#context();
    const value = this.#op === 'put' ? { value: this.#value } : {};
    const via = this.#via;
    const request = { ...value, ...(via && { via }), ...(context && { context }) };
    this.#send(request).catch(this.#app.ui.say);
    this.#chosen = null;
  };

  async #send(rest: object): Promise<void> {
    const app = this.#app;
    const [before, verb] = [app.ui.selection, this.#op];
    const request: { key?: string; key_at?: number } = this.#position
      ? { key_at: await typedPosition(app, this.#position) }
      : { key: this.#key };
    const op = await app.actions.act({ [verb]: { ...request, ...rest } });
    // Whoever has chosen something else meanwhile goes on looking at that.
    if (!op || app.ui.selection !== before) return;
    const key = request.key ?? app.run.snap?.ops.find(({ id }) => id === op)?.key;
    this.#position = '';
    app.ui.select({ tab: 'key', key, op });
  }

  #answers(): TemplateResult {
    const ops = this.#app.run.snap?.ops.slice(0, 2) ?? [];
    if (!ops.length) {
      return html`<ol class="answers" aria-label="Responses">
        <li class="none">No responses yet</li></ol>`;
    }
    return html`<ol class="answers" aria-label="Responses">
      ${ops.map((op) => this.#answer(op))}</ol>`;
  }

  #answer(op: OpView): TemplateResult {
    const glyph = GLYPHS[op.kind === 'get' ? GET : PUT];
    const show = () => this.#app.ui.select({ tab: 'op', op: op.id, key: op.key });
    const siblings = op.kind === 'get' && op.outcome === 'ok' && op.versions.length > 1;
    const values = op.kind === 'get' ? op.versions.map(({ value }) => valueText(value)) : [];
    const detail = op.error ?? values.join(' | ');
    const why = detail && `: ${detail}`;
    return html`<li class=${op.outcome === 'pending' ? 'now' : ''}>
      ${glyph ? inlineGlyph(glyph) : nothing}
      <button type="button" class="id link" @click=${show}><span class="unseen">Operation </span
        >${op.id}</button>
      <span title=${detail}>${op.kind} via ${op.via ?? 'no node'}${why}</span>
      <em>${outcome(op)}</em>
      ${siblings ? this.#mergeButton(op) : nothing}
    </li>`;
  }

  #mergeButton(op: OpView): TemplateResult {
    return html`<button type="button" class="btn" @click=${() => this.merge(op)}>Merge</button>`;
  }
}
