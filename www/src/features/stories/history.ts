/** Shows the history of a key. A replay collects it, and follows the run while it is shown. */

import { html, nothing, type TemplateResult } from 'lit';
import type { KeyTrace, TracedChange } from '../../engine/types';
import type { App } from '../../state/app';
import { plainText } from '../../state/node-marks';
import type { UiState } from '../../state/ui-state';
import { nodeTag, withDiscs } from '../../ui/node-tag';
import { elapsed } from '../../ui/shop/health-words';
import { distinct, Facts } from './facts';
import { Cancelled, Replayer } from './replayer';
import { type Moment, momentOf } from './story';
import {
  type CopyState,
  changeText,
  entriesOf,
  historyOf,
  type KeyHistory,
  REASONS,
  type Span,
  type Strip,
} from './strips';

type Deps = Pick<App, 'run' | 'ui' | 'session'>;

/** The time axis moves in steps of this length, so that the strips hold still in between. */
const AXIS_STEP_MS = 20_000;
const AXIS_STEPS = 4;
/** How far the strips may lag behind a running shop. */
const REFRESH_MS = 250;
const ENTRIES_MAX = 50;
/** With more changes than this, a strip omits its writes, and then its oldest marks. */
const MARKS_MAX = 60;

const STATES: Record<CopyState, string> = {
  current: 'replica',
  stale: 'stale',
  siblings: 'siblings',
  hint: 'hint',
};

export class HistoryView {
  readonly #replayer: Replayer;
  /** Identifies the replay in the engine: its key, its start and its scenario. */
  #source = '';
  #reached_ms = 0;
  #isBusy = false;
  #isWhole = false;
  #progress: UiState['replay'] = null;
  #shown: { facts: Facts; history: KeyHistory } | null = null;

  /** `onAppear` is called when the history of a newly selected key is first drawn. */
  constructor(
    private readonly app: Deps,
    private readonly onAppear: () => void,
  ) {
    this.#replayer = new Replayer(app.session, 'history', (progress) => {
      this.#progress = progress;
      if (progress) app.ui.changed();
    });
    const forget = () => {
      this.#replayer.cancel();
      [this.#source, this.#shown, this.#isWhole] = ['', null, false];
    };
    app.ui.on('reset', forget);
    app.ui.on('select', () => app.ui.selection.key !== this.#shown?.facts.trace.key && forget());
  }

  /** Draws the history up to the present. */
  recent(key: string): TemplateResult {
    const { run, ui } = this.app;
    const now = run.snap?.now ?? 0;
    const step = now < AXIS_STEP_MS ? AXIS_STEP_MS / 4 : AXIS_STEP_MS;
    const to_ms = (Math.floor(now / step) + 1) * step;
    const recent_ms = Math.max(0, to_ms - AXIS_STEPS * AXIS_STEP_MS);
    const toggle = () => {
      this.#isWhole = !this.#isWhole;
      ui.changed();
    };
    const zoom = html`<button class="link" @click=${toggle}>${this.#isWhole ? 'Last minute' : 'Whole run'}</button>`;
    const axis = { from_ms: this.#isWhole ? 0 : recent_ms, to_ms };
    return html`<section class="key-history" aria-label="History of ${run.keyName(key)}">
      <h3>History ${recent_ms > 0 ? zoom : nothing}</h3>${this.#chart(key, axis, now)}${this.#list(now)}</section>`;
  }

  /** Draws the history during a story, which knows the run up to `moment`. */
  during(key: string, axis: Span, moment: Moment): TemplateResult {
    return html`<div class="key-history">${this.#chart(key, axis, axis.to_ms, moment)}${this.#list(axis.to_ms)}</div>`;
  }

  #request(key: string, from_ms: number, to_ms: number, known?: Moment): void {
    const { run, ui } = this.app;
    const source = `${from_ms} ${key} ${run.kept}`;
    const isNew = source !== this.#source;
    if (!isNew && (this.#isBusy || to_ms <= this.#reached_ms)) return;
    [this.#source, this.#reached_ms, this.#isBusy] = [source, to_ms, true];
    const load = async () => {
      const trace = await this.#replayer.run<KeyTrace | null>(
        isNew ? ['traceKey', key, from_ms] : undefined,
        to_ms,
      );
      const moment = known ?? momentOf(this.app);
      if (!trace || source !== this.#source) return;
      const facts = new Facts(trace, moment);
      const isFirst = !this.#shown;
      this.#shown = { facts, history: historyOf(facts) };
      ui.changed();
      if (isFirst) this.onAppear();
      await new Promise((resolve) => setTimeout(resolve, REFRESH_MS + trace.changes.length));
      if (source === this.#source) this.#isBusy = false;
      ui.changed();
    };
    load().catch((error: unknown) => error instanceof Cancelled || ui.say(error));
  }

  #chart(key: string, axis: Span, until_ms: number, moment?: Moment): TemplateResult {
    this.#request(key, axis.from_ms, until_ms, moment);
    const { run } = this.app;
    if (this.#progress || this.#shown?.facts.trace.key !== key) {
      const { from_ms = 0, at_ms = 0, to_ms = 1 } = this.#progress ?? {};
      return html`<label class="note" aria-busy="true">Replaying… <progress max=${to_ms - from_ms} value=${at_ms - from_ms}></progress></label>`;
    }
    const { facts, history } = this.#shown;
    const end = Math.min(until_ms, facts.trace.to_ms);
    const length = axis.to_ms - axis.from_ms;
    const x = (ms: number) =>
      (100 * (Math.min(Math.max(ms, axis.from_ms), end) - axis.from_ms)) / length;
    const visible = <T extends Span>(spans: readonly T[]) =>
      spans.filter((it) => x(it.to_ms) - x(it.from_ms) > 0.1);
    const bar = ({ from_ms, to_ms }: Span, look: string, text: unknown = nothing) =>
      html`<i class="strip-span strip-span-${look}" .style=${`left:${x(from_ms)}%;width:${x(to_ms) - x(from_ms)}%`}>${text}</i>`;
    const marksOf = ({ changes }: Strip) => {
      const all = changes.filter(({ at_ms }) => at_ms >= axis.from_ms && at_ms <= end);
      return all
        .filter(({ reason }) => all.length <= MARKS_MAX || reason !== 'write')
        .slice(-MARKS_MAX);
    };
    const mark = (change: TracedChange) =>
      html`<span class="copy-change copy-change-${change.reason}" .style=${`left:${x(change.at_ms)}%`}
        title="${elapsed(change.at_ms)}: ${plainText(changeText(facts, [change]))}">${REASONS[change.reason][0]}</span>`;
    const row = (name: unknown, ...parts: unknown[]) =>
      html`<span>${name}</span><div class="strip-track">${parts}<u .style=${`left:${x(run.frame.now)}%`}></u></div>`;
    const { strips } = history;
    const [partitions, conflicts] = [visible(history.partitions), visible(history.conflicts)];
    const time = (ms: number) => (length < 2000 ? `${(ms / 1000).toFixed(3)} s` : elapsed(ms));
    return html`<div class="strips" role="img" aria-label="What each node stored over time">
        ${
          partitions.length
            ? row(
                '',
                partitions.map((it) => bar(it, 'partition', 'partition')),
              )
            : nothing
        }
        ${strips.map((strip) =>
          row(
            nodeTag(run, facts.moment.names[strip.node] ?? ''),
            visible(strip.copies).map((it) => bar(it, it.state)),
            visible(strip.outages).map((it) => bar(it, 'down')),
            marksOf(strip).map(mark),
          ),
        )}
        ${
          conflicts.length
            ? row(
                '',
                conflicts.map((it) => bar(it, 'conflict', `${it.state} versions`)),
              )
            : nothing
        }
        <p class="strip-axis"><span>${time(axis.from_ms)}</span><span>${time(axis.to_ms)}</span></p></div>
      ${legend(
        distinct(strips.flatMap(({ copies }) => visible(copies).map(({ state }) => state))),
        strips.some(({ outages }) => visible(outages).length > 0),
        distinct(strips.flatMap(marksOf).map(({ reason }) => reason)),
      )}
      ${facts.trace.is_truncated ? html`<p class="note">There are too many changes to show the rest.</p>` : nothing}`;
  }

  #list(now: number): TemplateResult | typeof nothing {
    const { facts } = this.#shown ?? {};
    const entries = facts ? entriesOf(facts, now).slice(0, ENTRIES_MAX) : [];
    if (!facts || entries.length === 0) return nothing;
    return html`<details><summary>Latest changes</summary><ol>${entries.map(
      (group) =>
        html`<li><time>${elapsed(group[0]?.at_ms ?? 0)}</time> ${withDiscs(this.app.run, changeText(facts, group))}</li>`,
    )}</ol></details>`;
  }
}

function legend(
  states: CopyState[],
  hasOutage: boolean,
  reasons: TracedChange['reason'][],
): TemplateResult {
  const swatch = (look: string, name: string) =>
    html`<li><i class="strip-span strip-span-${look}"></i>${name}</li>`;
  return html`<ul class="strip-legend" aria-hidden="true">
    ${states.map((state) => swatch(state, STATES[state]))} ${hasOutage ? swatch('down', 'down') : nothing}
    ${reasons.map((it) => html`<li><span class="copy-change copy-change-${it}">${REASONS[it][0]}</span>${REASONS[it][1]}</li>`)}</ul>`;
}
