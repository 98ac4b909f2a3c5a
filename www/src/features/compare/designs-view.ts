/** Compares the outcomes of a run's workload under several designs: all in a table, or two rings. */

import { html, nothing, type TemplateResult } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import { isCrash } from '../../engine/actions';
import type { RunView } from '../../state/run-store';
import { failedChanges, failedRequests, staleReads } from '../../state/shop/outcomes';
import { isShop } from '../../state/shop/scenario';
import { type Zone, zonesOf } from '../../state/shop/zones';
import { compareUnderPartition } from '../../state/shop-runs';
import { count } from '../../state/text';
import { elapsed } from '../../ui/shop/health-words';
import { alone, ask, isAnswerTable, otherOf, tableOf, wordsOf } from './against';
import { assumptions } from './assumptions';
import { type Design, featuredOf } from './designs';
import { BRIEF, columnsOf, type Metric, SERVED } from './metrics';
import { type Disturbances, incidentAt } from './plan';
import type { Trial } from './replay';
import type { Deps, Rings } from './rings';
import { type Contender, causesText, costsOf, planText, time, tradeOff } from './sentences';
import { designTable, type TableRow } from './table';
import { SEEDS, Trials } from './trials';

type Row = Omit<TableRow, 'result'> & { scenario: string };

/** The clock may run on a little while it is being stopped. */
const GROWTH_MS = 500;
const LAG_MAX_MS = 5000;
/** The designs that a question of the demonstration compares. */
const ANSWER_DESIGNS = ['dynamo', 'majority'];

/** A partition decides the outcome even during a rush. */
const isRush = (incident?: Disturbances): boolean =>
  Boolean(incident?.rushes.length) && !incident?.causes.some(({ kind }) => kind === 'cut');

/** An outage shows what replicas are for, and a rush what they cost. */
const isAboutReplicas = (incident?: Disturbances): boolean =>
  isRush(incident) || Boolean(incident?.causes.every(isCrash));

/** What the clients of one ring have seen up to the playhead. */
function runningCounts(run: RunView, now: number): TemplateResult {
  const { snap } = run;
  const outcomes = snap?.health?.outcomes;
  // After a long run, the other ring needs seconds to reach the present.
  if (!outcomes || snap.now < now - LAG_MAX_MS) return html`<p class="so-far">Catching up…</p>`;
  // A shop's ring has the counts in its centre.
  if (isShop(run)) return html`<p class="so-far">${elapsed(outcomes.from_ms)} to now</p>`;
  const changes = failedChanges(outcomes);
  const failures =
    changes.whole > 0
      ? count(changes.part, 'failed change')
      : count(failedRequests(outcomes).part, 'failed request');
  return html`<p class="so-far">${elapsed(outcomes.from_ms)} to now:
    ${failures},
    ${count(staleReads(outcomes).part, 'stale read')}</p>`;
}

export class DesignsView {
  #trials: Trials | null = null;
  /** The run that was playing when the table opened. */
  #held: RunView['source'] | null = null;

  constructor(private readonly app: Deps) {}

  /** Stops the clock while the user reads the table, so that a lasting fault does not grow. */
  holdTime(): void {
    const { run, ui, playback } = this.app;
    if (!playback.player.playing) return;
    this.#held = run.source;
    ui.guard(playback.hold());
  }

  releaseTime(): void {
    if (this.#held === this.app.run.source && !this.app.run.fatal) this.app.playback.play();
    this.#held = null;
  }

  stop(): void {
    this.#trials?.cancel('');
    this.#trials = null;
    this.app.ui.outcomesOfDesign = null;
  }

  template(rings: Rings | null): TemplateResult {
    const content = rings ? keyed(rings, this.#sideBySide(rings)) : this.#table();
    return html`<section class="designs ${rings ? 'compare' : this.#isAnswer ? 'answer' : ''}" aria-label="Compare" tabindex="-1"
      aria-busy=${this.#trials?.progress !== null}>${content}</section>`;
  }

  #table(): TemplateResult {
    const { app } = this;
    const { kept } = app.run;
    const rowOf = (design: Design): Row => ({
      ...design,
      scenario: design.isThisRun ? alone(kept) : otherOf(kept, kept, design),
      actions: this.#isBrief ? undefined : this.#actions(design),
    });
    const isAnswer = this.#isAnswer;
    const shown = isAnswer ? ANSWER_DESIGNS : app.ui.excerpt && BRIEF.designs;
    const designs = tableOf(app).filter(({ id }) => !shown || shown.includes(id));
    const { plan, table, verdict, results } = this.#compare(
      designs.map(rowOf),
      // The answer names no difference, so it needs no other seeds.
      isAnswer
        ? []
        : featuredOf(designs, isAboutReplicas(app.run.incidents[this.#incident])).map(rowOf),
    );
    app.ui.outcomesOfDesign = (id) => {
      const design = designs.find((one) => one.id === id);
      const trial = design && this.#trials?.resultOf({ scenario: rowOf(design).scenario, seed: 0 });
      if (this.#incident < app.run.incidents.length - 1) return 'The table shows another incident.';
      return typeof trial === 'object' ? trial.during : (trial ?? this.#trials?.error);
    };
    if (isAnswer) return table;
    if (app.ui.excerpt) return html`${table} ${verdict}`;
    return html`<div class="designs-head"><h2>One incident, ${designs.length} designs</h2> ${this.#incidentChoice()}
        <button class="btn" aria-haspopup="dialog" @click=${() => app.ui.emit('settings')}
          >Add your own design…</button>
        <button class="btn" @click=${() => app.ui.showView('')}>Back to the ring</button></div>
      ${plan} ${table}
      ${verdict} ${assumptions(app.run, results, isRush(app.run.incidents[this.#incident]))}`;
  }

  /** The article and the demonstration show only failed changes and stale reads. */
  get #isBrief(): boolean {
    return Boolean(this.app.ui.excerpt) || this.#isAnswer;
  }

  get #isAnswer(): boolean {
    return isAnswerTable(this.app);
  }

  get #zones(): Zone[] {
    const ring = this.app.run.snap?.ring;
    return ring ? zonesOf(ring) : [];
  }

  get #reached_ms(): number {
    return Math.max(this.app.run.frame.now, this.app.past.later?.end_ms ?? 0);
  }

  /** The index of the incident that is compared. */
  get #incident(): number {
    return incidentAt(this.app.run.incidents, wordsOf(this.app).incident_ms ?? this.#reached_ms);
  }

  #incidentChoice(): TemplateResult | typeof nothing {
    const { app } = this;
    const [{ incidents }, chosen, zones] = [app.run, this.#incident, this.#zones];
    if (incidents.length < 2) return nothing;
    const choose = ({ target }: Event) =>
      ask(app, '', undefined, Number((target as HTMLSelectElement).value));
    return html`<select aria-label="Incident" @change=${choose}>${incidents.map(
      (incident, i) => html`<option value=${incident.from_ms} .selected=${i === chosen}
        >${time(incident.from_ms)}: ${causesText(incident, zones)}</option>`,
    )}</select>`;
  }

  #actions({ id, name, isThisRun, added }: Design): TemplateResult | undefined {
    const { app } = this;
    if (isThisRun) return undefined;
    const remove = (event: Event) => {
      keepFocus(event);
      ask(
        app,
        '',
        wordsOf(app).added.filter((_, i) => i !== added),
      );
    };
    return html`${added === undefined ? nothing : html`<button class="icon" aria-label="Remove ${name}" @click=${remove}>✕</button>`}
      <button class="btn" aria-label="Side by side with ${name}" @click=${() => ask(app, id)}
        >Side by side</button>`;
  }

  #sideBySide(rings: Rings): TemplateResult {
    const { app } = this;
    const { id, names, run } = rings.against;
    const isDesign = tableOf(app).some((design) => design.id === id);
    const rows = [alone(app.run.kept), rings.otherText()].map((scenario, i): Row => {
      const own = isDesign ? `${names[i]}` : `“${names[i]}”`;
      const name = run ? `the ${i ? 'other' : 'current'} branch` : own;
      return { name, detail: '', isThisRun: i === 0, scenario };
    });
    const { plan, table, verdict } = this.#compare(rows, rows, run ? [rings.otherText()] : []);
    const buttons = html`<button class="btn" @click=${rings.switchRuns}>Switch to the other run</button>
      <button class="btn" @click=${() => ask(app, '')}>All designs</button>`;
    return html`${rings.header(app.guide.isLesson ? nothing : buttons)}
      ${rings.template((_, one) => ({ head: runningCounts(one, app.run.snap?.now ?? 0), body: nothing }))}
      <div>${plan} ${table}</div> ${verdict}`;
  }

  /** Starts the replays that some rows need, and returns what is known of them so far. */
  #compare(rows: readonly Row[], featured: readonly Row[], otherScripts: string[] = []) {
    const trials = this.#trialsOf([alone(this.app.run.kept), ...otherScripts]);
    const jobsOf = (some: readonly Row[], seed: number) =>
      some.map(({ scenario }) => ({ scenario, seed }));
    void trials.request([...jobsOf(rows, 0), ...SEEDS.flatMap((seed) => jobsOf(featured, seed))]);
    const resultOf = (scenario: string) => trials.resultOf({ scenario, seed: 0 });
    const own = resultOf(trials.scripts[0]) as Trial;
    const { run } = this.app;
    const isCustom = rows === featured || wordsOf(this.app).added.length > 0;
    const results = featured
      .map(({ scenario }) => resultOf(scenario))
      .filter((it) => typeof it === 'object');
    const hasCarts = isShop(run) || results.some(({ during }) => failedChanges(during).whole > 0);
    const columns = this.#isBrief
      ? BRIEF.columns
      : columnsOf(hasCarts, isCustom ? results : [], isRush(run.incidents[this.#incident]));
    return {
      results: rows
        .map(({ scenario }) => resultOf(scenario))
        .filter((it) => typeof it === 'object'),
      plan: html`<p class="replayed">${trials.plan && planText(trials.plan, own, this.#zones)}</p>`,
      table: designTable(
        rows.map((row) => ({ ...row, result: resultOf(row.scenario) })),
        columns,
      ),
      verdict: this.#verdict(trials, featured, columns),
    };
  }

  /** Keeps the results, unless the faults have changed or have lasted longer by a pause. */
  #trialsOf(scripts: Trials['scripts']): Trials {
    const { ui, playback } = this.app;
    const reached_ms = this.#reached_ms;
    const incident = scripts.length === 1 ? this.#incident : undefined;
    const old = this.#trials;
    const hasGrown =
      old?.plan &&
      (old.plan.heals || old.plan.calmTraffic !== null) &&
      reached_ms > Math.max(old.scope.reached_ms, old.plan.end_ms) + GROWTH_MS;
    const isSame = old?.scripts.join() === scripts.join() && old.scope.incident === incident;
    if (isSame && (!hasGrown || playback.player.playing)) return old;
    this.stop();
    this.#trials = new Trials(scripts, { reached_ms, incident }, () => ui.changed());
    return this.#trials;
  }

  #verdict(trials: Trials, featured: readonly Row[], columns: readonly Metric[]): TemplateResult {
    const [text, label, act] = this.#verdictWords(trials, featured, columns);
    const click = (event: Event) => {
      keepFocus(event);
      act?.();
      this.app.ui.changed();
    };
    const { progress } = trials;
    return html`<div class="trade-off"><h3 class="unseen">Differences</h3><p data-announce>${text}</p>
      ${progress === null ? nothing : html`<progress aria-label="Replays" value=${progress}></progress>`}
      ${label ? html`<button class="btn" @click=${click}>${label}</button>` : nothing}</div>`;
  }

  #verdictWords(
    trials: Trials,
    featured: readonly Row[],
    columns: readonly Metric[],
  ): [string, string?, (() => void)?] {
    const { app } = this;
    if (trials.error) return [trials.error, 'Compare again', () => this.stop()];
    if (trials.progress !== null) {
      const cancel = () => trials.cancel('The comparison was cancelled.');
      return ['Replaying, and checking with two other seeds…', 'Cancel', cancel];
    }
    const [one, other] = featured.flatMap(({ name, scenario }): Contender[] => {
      const results = SEEDS.map((seed) => trials.resultOf({ scenario, seed }));
      return results.every((it) => typeof it === 'object') ? [{ name, trials: results }] : [];
    });
    if (!one || !other)
      return [`${featured.map(({ name }) => name).join(' and ')} cannot both run here.`];
    if (other.name === 'One copy' && costsOf(one, other, columns).includes(SERVED)) {
      return [
        `${tradeOff(one, other, columns)} One copy sends fewer messages, but survives no failure.`,
      ];
    }
    const isTie = costsOf(one, other, columns).length + costsOf(other, one, columns).length === 0;
    const hasPartition = trials.plan?.causes.some(({ kind }) => kind === 'cut');
    if (!isTie || hasPartition || !isShop(app.run) || app.ui.room)
      return [tradeOff(one, other, columns)];
    const split = () => app.ui.guard(compareUnderPartition(app));
    return [tradeOff(one, other, columns), 'Try a partition in a new shop', split];
  }
}

/** Moves the focus from a button that is about to disappear. */
function keepFocus({ currentTarget }: Event): void {
  (currentTarget as Element).closest<HTMLElement>('.designs')?.focus({ preventScroll: true });
}
