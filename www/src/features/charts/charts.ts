/**
 * How long answers to loads took over time: the mean hides the customers who wait longest, so the
 * 99th and 99.9th percentile stand beside it (§2.2). The scale is logarithmic.
 */

import { html, nothing, svg, type TemplateResult } from 'lit';
import type { Latencies, LatencySeries } from '../../engine/types';
import type { App } from '../../state/app';
import type { Step } from '../../state/content/format';
import { count, duration, figure } from '../../state/text';
import type { MakeView, View } from '../../ui/view';
import styles from './charts.css?inline';
import { type Latency, replayLatency } from './earlier';

type Deps = Pick<App, 'run' | 'ui' | 'guide'>;

type Kind = 'reads' | 'writes';

/** From the slowest, as they lie on the chart. */
const LINES = [
  { name: '99.9th', of: ({ p999_ms }: Latencies) => p999_ms },
  { name: '99th', of: ({ p99_ms }: Latencies) => p99_ms },
  { name: 'mean', of: ({ mean_ms }: Latencies) => mean_ms },
] as const;

interface Scale {
  low: number;
  high: number;
}

/** In Learn the axis spans at least 1 ms to 1 s, so that steps can be compared. */
const LESSON_SPAN = [1, 1000];

/** The powers of ten between which all of these lie. */
export function scaleOf(values: readonly number[]): Scale {
  const exponent = (value: number) => Math.log10(Math.max(value, 0.01));
  const low = Math.floor(Math.min(0, ...values.map(exponent)));
  return { low, high: Math.max(low + 1, Math.ceil(Math.max(...values.map(exponent), 1))) };
}

/** A line across the slices, broken where nothing was answered. */
export function pathOf(values: readonly (number | null)[], { low, high } = scaleOf([])): string {
  let isOpen = false;
  return values
    .map((value, i) => {
      const isGap = value === null;
      const command = isOpen ? 'L' : 'M';
      isOpen = !isGap;
      if (isGap) return '';
      const y = 100 - ((Math.log10(Math.max(value, 0.01)) - low) / (high - low)) * 100;
      // A slice that stands alone is a short line.
      const x = (i / values.length) * 100;
      return `${command}${x.toFixed(2)} ${y.toFixed(2)}h${(100 / values.length).toFixed(2)}`;
    })
    .join('');
}

class Charts implements View {
  readonly styles = styles;
  #app: Deps;
  /** The step, if it changes the settings, and the latencies before that once they are known. */
  #rerun: Step | undefined;
  #earlier: Latency | null = null;
  #isLoading = false;

  constructor(app: Deps) {
    this.#app = app;
  }

  questions() {
    return { course: ['course'] as const };
  }

  rendered(): void {
    const { guide, ui } = this.#app;
    const step = guide.isLesson && guide.at > 0 && guide.step?.with ? guide.step : undefined;
    if (step === this.#rerun) return;
    this.#rerun = step;
    this.#earlier = null;
    this.#isLoading = step !== undefined;
    const replay = async () => {
      const earlier = await replayLatency(guide);
      if (step === this.#rerun) [this.#earlier, this.#isLoading] = [earlier, false];
      ui.changed();
    };
    if (step) ui.guard(replay());
  }

  template(): TemplateResult {
    const { snap } = this.#app.run;
    const series = snap?.answers?.course;
    const now = series?.slices.length ? { series, load: snap?.state.load } : null;
    const failed = (now?.load?.refused ?? 0) + (now?.load?.timed_out ?? 0);
    const failures = html`<p class="failures">✕ ${count(failed, 'request')} failed</p>`;
    return html`<section class="charts whole" aria-label="Charts" tabindex="0"
      aria-busy=${this.#isLoading}>${
        now || this.#earlier
          ? (['writes', 'reads'] as const).map((kind) => this.#chart(now, kind))
          : html`<p class="none">${this.#none()}</p>`
      }${failed ? failures : nothing}</section>`;
  }

  #none(): string {
    if (this.#isLoading) return 'Loading the previous run…';
    // A lesson brings its clients itself, once its reader has made a guess.
    if (this.#app.guide.isLesson) return 'The clients have not started yet.';
    return `No load has run yet. A load is many clients that read and write at once. On the
      whiteboard, add keys and send reads, or open a scenario that has one.`;
  }

  /** One scale for reads and writes, and for both runs. */
  #scale(now: Latency | null): Scale {
    const slices = [now, this.#earlier].flatMap((run) => run?.series.slices ?? []);
    const all = slices.flatMap(({ reads, writes }) => [reads, writes]);
    const values = all.flatMap((one) => LINES.flatMap(({ of }) => of(one) ?? []));
    return scaleOf(this.#app.ui.offers().detail ? values : [...LESSON_SPAN, ...values]);
  }

  #chart(now: Latency | null, kind: Kind): TemplateResult {
    const earlier = this.#earlier;
    const scale = this.#scale(now);
    const { low, high } = scale;
    const decades = Array.from({ length: high - low + 1 }, (_, i) => high - i);
    const spans = [now, earlier].flatMap((run) => (run ? spanOf(run.series) : []));
    const [first, last] = [Math.min(...spans), Math.max(...spans)];
    // Each run takes its own part of the common time axis.
    const lines = (run: Latency | null, look: string) => {
      if (!run) return nothing;
      const [from, to] = spanOf(run.series);
      const place = `translate(${(100 * (from - first)) / (last - first)})
        scale(${(to - from) / (last - first)} 1)`;
      const slices = run.series.slices.map((slice) => slice[kind]);
      return svg`<g class=${look} transform=${place}>${LINES.map(
        ({ of }, i) => svg`<path class="line-${i}" d=${pathOf(slices.map(of), scale)} />`,
      )}</g>`;
    };
    const total = (run: Latency | null, of: (typeof LINES)[number]['of']) => {
      const ms = run?.load ? of(run.load[kind]) : null;
      return ms === null ? '–' : duration(ms);
    };
    return html`<figure class=${kind}>
      <figcaption><b>${kind === 'writes' ? 'Write' : 'Read'} latency</b>
        ${now ? `${figure(now.load?.[kind].count ?? 0)} requests` : 'in the previous run'}
      </figcaption>
      <div class="plot"><ol class="decades" aria-hidden="true">${decades.map(
        (power) => html`<li>${duration(10 ** power)}</li>`,
      )}</ol>
        <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">${decades.map(
          (_, i) => svg`<path class="rule" d=${`M0 ${(i / (high - low)) * 100}H100`} />`,
        )}${lines(earlier, 'earlier')}${lines(now, 'now')}</svg></div>
      <p class="time-range" aria-hidden="true"><span>${duration(first)}</span>
        <span>${duration(last)}</span></p>
      <ul><li class="scope">${earlier ? 'Before (grey) → now' : 'Whole run so far'}</li
        >${LINES.map(
          ({ name, of }, i) => html`<li><svg viewBox="0 0 24 6" aria-hidden="true"
            ><path class="line-${i}" d="M0 3H24" /></svg>${name}
          ${earlier ? `${total(earlier, of)} →` : nothing} <b>${total(now, of)}</b></li>`,
        )}</ul></figure>`;
  }
}

function spanOf({ slices, width_ms }: LatencySeries): [from_ms: number, to_ms: number] {
  return [slices[0]?.at_ms ?? 0, (slices.at(-1)?.at_ms ?? 0) + width_ms];
}

export const view: MakeView = (app) => new Charts(app);
