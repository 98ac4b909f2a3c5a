/** Compares two runs of single requests: the first event that differs, and what it has led to. */

import { html, nothing, type TemplateResult } from 'lit';
import { Pool } from '../../engine/pool';
import type { Comparison, UniqueEvent } from '../../engine/types';
import { keyOf } from '../../state/key-press';
import { count, seconds, valueText } from '../../state/text';
import { alone } from './against';
import { axis } from './axis';
import { alike, differs, ending, type Row, rowsOf, seenAt } from './ends';
import { holdings } from './holdings';
import type { Deps, Rings } from './rings';

/** After the last act there is time for what it leads to. */
const AFTER_MS = 3000;
/** What is nearer to each other than this is one moment. */
const SOON_MS = 1;
/** A moment is in sight for about so long. */
const SEEN_S = 1.2;
/** While time runs, each comparison reaches this much further, so that few are needed. */
const HEADROOM = 1.5;
const ROWS_MAX = 5;

export class Divergence {
  #app: Deps;
  #rings: Rings;
  #pool = new Pool<number>();
  /** The latest comparison that was started: both scenarios, and up to when. */
  #request = { runs: '', to_ms: 0, isPending: false };
  /** The latest result, and the request that it answers. */
  #found: Comparison | null = null;
  #answered = this.#request;
  #trouble = '';

  constructor(app: Deps, rings: Rings) {
    this.#app = app;
    this.#rings = rings;
    // A phone shows what differs below, unless a guide leads there.
    if (!app.guide.isOpen) app.ui.emit('inspect');
  }

  stop(): void {
    this.#pool.cancel();
  }

  onFrame(): void {
    if (this.#app.run.frame.now > this.#request.to_ms) this.update();
  }

  /** Whether an action or another choice has made the result obsolete. */
  get #isStale(): boolean {
    return this.#answered.runs !== this.#rings.otherText() + this.#app.run.kept;
  }

  /** Compares the runs again if either has changed, or time has passed the result's end. */
  update(): void {
    const { run, past, playback } = this.#app;
    const { kept, frame } = run;
    if (!kept) return;
    const other = this.#rings.otherText();
    const reached = Math.min(frame.until, Math.max(frame.now, past.later?.end_ms ?? 0));
    const last = this.#request;
    if (last.runs === other + kept && (last.isPending || reached <= last.to_ms)) return;
    const { script = [] } = JSON.parse(kept) as { script?: { at_ms: number }[] };
    const lastAction = script.reduce((latest, { at_ms }) => Math.max(latest, at_ms), 0);
    const ahead = playback.player.playing ? Math.ceil((frame.now * HEADROOM) / 1000) * 1000 : 0;
    const to_ms = Math.min(frame.until, Math.max(lastAction + AFTER_MS, reached, ahead));
    const request = { runs: other + kept, to_ms, isPending: true };
    const id = this.#rings.choice;
    this.#request = request;
    void this.#pool
      .run([0], async (engine) => {
        const found = await engine.call('compareRuns', { one: alone(kept), other, to_ms });
        if (request !== this.#request) return;
        const isNew = id !== this.#shown;
        [this.#found, this.#answered, this.#shown] = [found, request, id];
        // A new comparison opens at the first difference. A lesson chooses the time itself.
        const at = this.#seenAt;
        if (isNew && at !== undefined && !this.#app.guide.isLesson) await playback.seek(at);
      })
      .then((error) => {
        if (request !== this.#request) return;
        request.isPending = false;
        this.#trouble = error;
        if (error) this.#found = null;
        this.#app.ui.changed();
      });
  }

  /** What has been shown its first difference. */
  #shown = '';

  // ── drawing ─────────────────────────────────────────────────────────────────────────────────

  template(): TemplateResult {
    const { names } = this.#rings.against;
    return html`<section class="compare" aria-label="Compare" aria-busy=${this.#isStale}
      @keydown=${this.#keys}>
      ${this.#rings.header()}
      ${this.#rings.template((side, run) => ({ head: this.#verdict(side), body: holdings(run) }))}
      <p class="apart" data-announce>${this.#sentence(names)}</p>
      ${
        this.#found
          ? axis({
              found: this.#found,
              names,
              to_ms: this.#answered.to_ms,
              now_ms: this.#app.run.frame.now,
              seek: (ms) => this.#seek(ms),
            })
          : nothing
      }</section>`;
  }

  /** The event that one of them alone has, and which of them: the earlier, where each has one. */
  get #only(): { side: 0 | 1; event: UniqueEvent } | null {
    const [one, other] = this.#found?.parted?.only ?? [];
    if (one && (!other || one.at_ms <= other.at_ms)) return { side: 0, event: one };
    return other ? { side: 1, event: other } : null;
  }

  #sentence(names: readonly [string, string]): string {
    if (this.#trouble) return this.#trouble;
    if (!this.#found || this.#isStale) return 'Comparing the runs…';
    const { parted } = this.#found;
    const end = seconds(this.#answered.to_ms);
    if (!parted) return `The runs are identical up to ${end} s. Your actions apply to both.`;
    const at = seconds(parted.at_ms);
    const only = this.#only;
    if (!only) return `The runs diverge at ${at} s, but their logs do not differ yet.`;
    const { side, event } = only;
    const isLater = event.at_ms > parted.at_ms + SOON_MS;
    const then = isLater ? `At ${seconds(event.at_ms)} s, only` : 'Only';
    return `The runs diverge at ${at} s. ${then} in “${names[side]}”: ${event.text}`;
  }

  /** The moment at which the difference is there to be seen. */
  get #seenAt(): number | undefined {
    return this.#only?.event.at_ms ?? this.#found?.parted?.at_ms;
  }

  /** Beside the run's name, while the moment is in sight. */
  #verdict(side: number): TemplateResult | typeof nothing {
    const at = this.#seenAt;
    const { now } = this.#app.run.frame;
    const seen = Math.max(SOON_MS, this.#app.playback.player.rate * SEEN_S);
    if (at === undefined || this.#isStale || now < at - 1e-6 || now > at + seen) return nothing;
    const only = this.#found?.parted?.only[side];
    const isHere = only && only.at_ms <= at + SOON_MS;
    return html`<p class="verdict"><b aria-hidden="true">≠</b><span>${
      isHere ? short(only.text) : 'not in this run'
    }</span></p>`;
  }

  // ── what differs in the end ─────────────────────────────────────────────────────────────────

  aside(): TemplateResult | typeof nothing {
    if (!this.#found) return nothing;
    const { names } = this.#rings.against;
    const rows = rowsOf(this.#found.ends);
    const other = rows.filter(differs);
    const same = alike(this.#found.ends);
    const heads = names.map((name) => html`<th scope="col">${name}</th>`);
    const answered = (side: 0 | 1) => {
      const ops = rows.flatMap((row) => row.ops[side] ?? []);
      return `${ops.filter((op) => op.outcome === 'ok').length} of ${ops.length}`;
    };
    return html`<section class="ends" aria-busy=${this.#isStale}><h2>Differences</h2>
      <p class="isub">${this.#isStale ? 'Updating…' : `at ${seconds(this.#answered.to_ms)} s`}</p>
      ${
        other.length
          ? html`<table><thead><tr><td></td>${heads}
            </tr></thead><tbody>${other.slice(0, ROWS_MAX).map(
              (row) => html`<tr><th scope="row">${row.id} <span>${row.kind}</span></th>
                ${row.ops.map((op) => html`<td>${ending(op)}</td>`)}</tr>`,
            )}<tr><th scope="row">succeeded</th><td>${answered(0)}</td><td>${answered(1)}</td></tr>
            </tbody></table>`
          : html`<p>${rows.length ? 'Clients get the same responses in both runs.' : 'No client has sent a request yet.'}</p>`
      }
      ${other.length > ROWS_MAX ? html`<p>and ${other.length - ROWS_MAX} more</p>` : nothing}
      <h3>The same in both</h3>
      <ul>${same.map(
        ({ key, alive = [] }) => html`<li>Both store
          <code>${this.#app.run.keyName(key)}</code>:
          ${alive.map((one) => valueText(one.value)).join(' | ') || 'nothing'}</li>`,
      )}
        <li>${rows.length - other.length} of ${count(rows.length, 'request')} got the same response
        </li>
      </ul>
      <div class="acts2"><button class="btn" @click=${() => this.#next(false)}>First difference
        </button><button class="btn" @click=${() => this.#next(true)}>Next difference</button>
        <button class="btn" @click=${this.#rings.switchRuns}>Switch to the other run</button></div></section>`;
  }

  // ── moving ──────────────────────────────────────────────────────────────────────────────────

  #seek(ms: number): void {
    void this.#app.playback.seek(ms).catch(this.#app.ui.say);
  }

  /** The moments at which something differs, the first first. */
  #next(isOn: boolean): void {
    const first = this.#seenAt;
    if (first === undefined || !this.#found) return;
    const rows = rowsOf(this.#found.ends).filter(differs);
    const moments = [first, ...rows.map((row: Row) => seenAt(row))].sort((a, b) => a - b);
    const { now } = this.#app.run.frame;
    const next = isOn ? moments.find((ms) => ms > now + 1e-3) : undefined;
    this.#seek(next ?? first);
  }

  #keys = (event: KeyboardEvent): void => {
    const isTyping = (event.target as Element).matches('select');
    if (isTyping || event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey)
      return;
    const key = keyOf(event).toLowerCase();
    if (key === 'd') this.#next(event.shiftKey);
    else if (key === 's') this.#rings.turn();
    else return;
    event.preventDefault();
  };
}

/** What an event is, without what explains it. */
const short = (text: string): string => text.replace(/([.:;] |, having seen ).*$|\.$/, '');
