/** A node more: its name and weight, and the member that is told (§4.8.1). */

import { html, nothing, type TemplateResult } from 'lit';
import { positionOf } from '../../../shared/position-labels.ts';
import { tokensOf } from '../../../shared/positions.ts';
import type { App } from '../../state/app';
import { obstacleTo } from '../../state/obstacles';
import { Planner } from '../../state/planner';
import { numberForEngine } from '../../state/typed-number';
import { typedPosition } from '../../state/typed-position';
import { planned } from '../../ui/moves';
import { freeName } from '../../ui/names';

type Deps = Pick<App, 'run' | 'ui' | 'session' | 'actions'>;

export class Joiner {
  #app: Deps;
  #isOpen = false;
  #planner: Planner;
  /** As typed; null where the panel offers one. */
  #name: string | null = null;
  #weight = '1';
  /** On a ring with given numbers. Empty: the middle of the widest range. */
  #position = '';
  #zone = '';
  /** Empty: the newcomer itself, which knows the seeds alone. */
  #via: string | null = null;

  constructor(app: Deps) {
    this.#app = app;
    this.#planner = new Planner(app);
  }

  get isOpen(): boolean {
    return this.#isOpen;
  }

  set isOpen(open: boolean) {
    if (this.#isOpen && !open) this.#planner.close();
    this.#isOpen = open;
  }

  panel(): TemplateResult | typeof nothing {
    return this.isOpen ? this.#form() : nothing;
  }

  #form(): TemplateResult {
    const { tokens, error } = this.#tokens();
    if (error) this.#planner.close();
    else this.#planner.look(this.#command(tokens));
    const refusal = html`<p class="note" id="join-plan" data-announce>${error}</p>`;
    return html`<form class="cutter" aria-label="Add a node" @submit=${this.#submit}>
      <h2>A node joins the ring</h2>
      <div class="row">
        <label class="f"><span>name</span><input .value=${this.#named()} required maxlength="64"
          autocomplete="off" spellcheck="false" @input=${this.#take((v) => (this.#name = v))} />
          </label>
        ${this.#isNumbered ? this.#positionField() : this.#weightField()}
      </div>
      ${this.#zones().length ? this.#zoneField() : nothing}
      ${this.#viaField()}
      <p class="note">The node you pick records the join, and gossip spreads the news.</p>
      ${error ? refusal : planned(this.#planner, 'join-plan')}
      <div class="acts2"><button class="go" aria-describedby="join-plan">Join</button>
        <button type="button" class="btn cancel">Cancel</button></div>
    </form>`;
  }

  get #isNumbered(): boolean {
    return this.#app.run.snap?.ring.hash_space !== undefined;
  }

  #weightField(): TemplateResult {
    return html`<label class="f"><span>weight</span><input .value=${this.#weight}
      inputmode="decimal" title="Its share of the tokens, relative to the other nodes"
      autocomplete="off" @input=${this.#take((v) => (this.#weight = v))} /></label>`;
  }

  #positionField(): TemplateResult {
    return html`<label class="f"><span>position</span><input .value=${this.#position}
      autocomplete="off" @input=${this.#take((v) => (this.#position = v))} /></label>`;
  }

  /** Returns the new node's token, if it is given, or why the node cannot join. */
  #tokens(): { tokens?: number[]; error?: string } {
    const { snap, labels } = this.#app.run;
    const text = this.#position.trim();
    const error = obstacleTo(this.#app, [this.#command()]);
    if (error) return { error };
    if (!snap || !this.#isNumbered) return {};
    // The middle of a range on a scaled ring has no number to show.
    if (!text) return labels ? { error: 'Enter the position of its token.' } : {};
    try {
      const position = positionOf(text, labels);
      const owner = tokensOf(snap.ring).find((token) => token.position === position)?.node;
      return owner ? { error: `${owner} already has a token there.` } : { tokens: [position] };
    } catch (error) {
      return { error: (error as Error).message };
    }
  }

  #viaField(): TemplateResult {
    const chosen = this.#told();
    const option = (value: string, words: string) =>
      html`<option value=${value} .selected=${value === chosen}>${words}</option>`;
    return html`<label class="f"><span>join through</span>
      <select @change=${this.#take((v) => (this.#via = v))}>
        ${this.#members().map((name) => option(name, name))}
        ${option('', 'the seed nodes')}
      </select></label>`;
  }

  /** In a ring that names its zones a newcomer is in one of them. */
  #zones(): string[] {
    const zones = this.#app.run.snap?.ring.nodes.map((node) => node.zone) ?? [];
    return [...new Set(zones.filter(Boolean))];
  }

  #zoned(): string {
    const zones = this.#zones();
    return zones.includes(this.#zone) ? this.#zone : (zones[0] ?? '');
  }

  #zoneField(): TemplateResult {
    return html`<label class="f"><span>zone</span>
      <select @change=${this.#take((v) => (this.#zone = v))}>${this.#zones().map(
        (zone) => html`<option value=${zone} .selected=${zone === this.#zoned()}>${zone}</option>`,
      )}</select></label>`;
  }

  #members(): string[] {
    const nodes = Object.entries(this.#app.run.snap?.state.nodes ?? {});
    return nodes.filter(([, node]) => node.state === 'up').map(([name]) => name);
  }

  #named(): string {
    return this.#name ?? freeName(this.#app.run.snap?.ring.nodes.map((node) => node.name) ?? []);
  }

  #told(): string {
    const members = this.#members();
    if (this.#via !== null && (!this.#via || members.includes(this.#via))) return this.#via;
    return members[0] ?? '';
  }

  #take(set: (value: string) => void) {
    return (event: Event) => {
      set((event.target as HTMLInputElement | HTMLSelectElement).value);
      this.#app.ui.changed();
    };
  }

  #command(tokens?: number[]) {
    const via = this.#told();
    const zone = this.#zoned();
    const weight = this.#isNumbered ? 1 : numberForEngine(this.#weight);
    return {
      join: {
        name: this.#named(),
        ...(via && { via }),
        ...(zone && { zone }),
        ...(tokens && { tokens }),
        ...(weight !== 1 && { weight }),
      },
    };
  }

  #submit = (event: Event): void => {
    event.preventDefault();
    void this.#join();
  };

  async #join(): Promise<void> {
    const app = this.#app;
    const { tokens, error } = this.#tokens();
    if (error) return app.ui.say(error);
    if (tokens) await typedPosition(app, this.#position);
    const command = this.#command(tokens);
    await app.actions.act(command);
    if (app.ui.notice) return;
    this.isOpen = false;
    this.#name = null;
    this.#weight = '1';
    this.#position = '';
    app.ui.select({ tab: 'node', node: app.run.nodeIndex(command.join.name) });
  }
}
