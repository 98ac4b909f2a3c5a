/**
 * How stale are reads? Three settings of R and W on one scale, measured on the engine, with the
 * model WARS beside it. The chosen one is large; the others change places with it.
 */

import { html, nothing, type TemplateResult } from 'lit';
import { experimentsEngine } from '../../engine/pool';
import type { StaleModel, StalePlayed } from '../../engine/types';
import type { App } from '../../state/app';
import { OWN } from '../../state/content/subject';
import { keyOf } from '../../state/key-press';
import { figure, milliseconds } from '../../state/text';
import { sign } from '../../ui/sign';
import { table } from '../../ui/table';
import type { Experiment } from './experiment';
import { Runs } from './runs';
import { pictures } from './saved';
import { type Counted, interval, more, type Times, times } from './shares';
import { stalePlot } from './stale-plot';

type Deps = Pick<App, 'run' | 'ui' | 'playback' | 'actions'>;

const N = 3;
const SETTINGS = [
  { r: 1, w: 1, text: 'both wait for one replica' },
  { r: 1, w: 2, text: 'writes wait for two' },
  { r: 2, w: 2, text: 'both wait for two' },
] as const;
const NETWORKS = [
  ['LNKD-DISK', 'spinning disks, at LinkedIn'],
  ['LNKD-SSD', 'solid-state disks, at LinkedIn'],
  ['YMMR', 'a store at Yammer'],
  ['WAN', 'disks in three zones, 75 ms apart'],
  ['RING', '1 to 10 ms, the default network'],
] as const;
const POINTS = 9;
const PUTS = 500 * POINTS;
/** Of each setting, before somebody asks for more. */
const RUNS = 8;
const TRIALS = 100_000;

type Setting = (typeof SETTINGS)[number];

/** What is known of a setting in a network so far. */
interface Found {
  model: StaleModel | null;
  gets: Counted[];
  getMs: number[];
  putMs: number[];
  prices: { get: Times; put: Times } | null;
  runs: number;
}

/** A run of so many puts; without a seed, the model. */
interface Task {
  setting: Setting;
  seed: number | null;
}

const found = new Map<string, Found>();

export class StalenessExperiment implements Experiment {
  readonly title = 'How stale are reads?';
  #app: Deps;
  #changed: () => void;
  #runs: Runs<Task>;
  #network: string = NETWORKS[0][0];
  #wanted = RUNS;
  #setting: Setting = SETTINGS[0];
  #point = 1;
  #trouble = '';

  constructor(app: Deps, changed: () => void) {
    this.#app = app;
    this.#changed = changed;
    this.#runs = new Runs(changed);
    this.#play();
  }

  stop(): void {
    this.#runs.stop();
  }

  #of(setting: Setting): Found {
    const key = `${this.#network} ${setting.r} ${setting.w}`;
    const known = found.get(key);
    if (known) return known;
    const gets: Counted[] = Array.from({ length: POINTS }, () => [0, 0]);
    const none = { model: null, gets, getMs: [], putMs: [], prices: null, runs: 0 };
    found.set(key, none);
    return none;
  }

  #play = (): void => {
    const models = SETTINGS.filter((setting) => !this.#of(setting).model);
    const tasks: Task[] = models.map((setting) => ({ setting, seed: null }));
    for (let seed = 0; seed < this.#wanted; seed++) {
      const missing = SETTINGS.filter((setting) => this.#of(setting).runs <= seed);
      tasks.push(...missing.map((setting) => ({ setting, seed })));
    }
    const network = this.#network;
    void this.#runs.play(tasks, async (engine, { setting, seed }) => {
      const { r, w } = setting;
      const of = this.#of(setting);
      const asked = { network, n: N, r, w };
      if (seed === null) {
        of.model = await engine.call('stalenessModel', { ...asked, trials: TRIALS });
      } else {
        add(of, await engine.call('staleness', { ...asked, puts: PUTS, seed }));
      }
    });
  };

  body(): TemplateResult {
    const done = SETTINGS.reduce((sum, s) => sum + Math.min(this.#wanted, this.#of(s).runs), 0);
    const all = this.#wanted * SETTINGS.length;
    const others = SETTINGS.filter((setting) => setting !== this.#setting);
    return html`<p class="note">Each trial writes a key, waits, and reads it. The read is stale if
        it misses the write. There are three replicas, none coordinates, and repair is off.</p>
      ${this.#choice()}
      ${this.#runs.progress(done, all, 'runs', this.#play)}
      <p class="told" data-announce>${this.#told()}</p>
      <figure class="stales" tabindex="0" role="group" @keydown=${this.#keys}
        aria-label="Stale reads. 1, 2 and 3 choose a setting, the arrow keys choose a point, and
        Enter opens a stale read on the ring">
        ${this.#plot(this.#setting, true)}${others.map((setting) => this.#plot(setting, false))}
      </figure>
      ${
        this.#trouble
          ? html`<p class="why" role="alert">${sign('bad')}${this.#trouble}</p>`
          : nothing
      }
      ${pictures(
        'staleness',
        html`<button class="btn" @click=${this.#open}>Open a stale read</button>
          <button class="btn" ?disabled=${this.#runs.isRunning || done < all} @click=${this.#more}>
            Run ${figure(RUNS * PUTS * SETTINGS.length)} more trials</button>`,
      )}
      ${this.#tables()}`;
  }

  #choice(): TemplateResult {
    return html`<label class="pick"><span>latencies</span><select @change=${(event: Event) => {
      this.#runs.stop();
      this.#network = (event.target as HTMLSelectElement).value;
      this.#wanted = RUNS;
      this.#trouble = '';
      this.#play();
    }}>${NETWORKS.map(
      ([name, text]) =>
        html`<option value=${name} ?selected=${name === this.#network}>${
          name === 'RING' ? text : `${name}: ${text}`
        }</option>`,
    )}</select></label>`;
  }

  #plot(setting: Setting, isLarge: boolean): TemplateResult {
    const of = this.#of(setting);
    const max = Math.max(
      ...SETTINGS.map((one) => this.#of(one)).flatMap(({ gets, model }) => [
        model?.stale[0] ?? 0,
        ...gets.map(([all, stale]) => (all ? stale / all : 0)),
      ]),
    );
    const { gets, stale } = sums(of.gets);
    const choose = () => {
      this.#setting = setting;
      this.#changed();
    };
    return html`<section class=${isLarge ? 'large' : ''}>
      <h3><button class="link" aria-pressed=${isLarge} @click=${choose}>R ${setting.r}, W ${
        setting.w
      }</button> <span>${setting.text}${this.#isOwn(setting) ? ': this ring' : ''}</span></h3>
      ${
        isLarge
          ? nothing
          : html`<p class="sum">${gets ? `${figure(stale)} of ${figure(gets)} stale` : '…'}</p>`
      }
      ${stalePlot({
        label: `Stale reads with R ${setting.r}, W ${setting.w}; the table below has the figures`,
        points: of.gets,
        model: of.model?.stale ?? [],
        stepMs: of.model?.step_ms ?? 1,
        max,
        chosen: isLarge ? this.#point : null,
        choose: (point) => {
          this.#point = point;
          choose();
        },
      })}
      ${prices(of)}</section>`;
  }

  #isOwn({ r, w }: Setting): boolean {
    const { settings } = this.#app.run;
    return settings.n === N && settings.r === r && settings.w === w;
  }

  /** The chosen point in words. */
  #told(): string {
    const { gets, model } = this.#of(this.#setting);
    const counted = gets[this.#point];
    if (!counted?.[0] || !model) return '';
    const [all, stale] = counted;
    const [low, high] = interval(counted).map((end) => (100 * end).toFixed(1));
    const { r, w } = this.#setting;
    const after = Number((this.#point * model.step_ms).toPrecision(4));
    const share = ((100 * stale) / all).toFixed(1);
    const known = (100 * (model.stale[4 * this.#point] ?? 0)).toFixed(1);
    return `R ${r}, W ${w}, ${after} ms after the write: ${figure(stale)} of ${figure(all)} reads
      were stale, ${share}% (95% confidence interval: ${low} to ${high}%). The model predicts
      ${known}%.`;
  }

  #tables(): TemplateResult {
    const all = SETTINGS.map((setting) => ({ setting, of: this.#of(setting) }));
    const step = all[0]?.of.model?.step_ms ?? 0;
    const heads = all.map(({ setting: { r, w } }) => `R ${r}, W ${w}`);
    const rows = Array.from({ length: POINTS }, (_, i) => [
      Number((i * step).toPrecision(4)),
      ...all.map(({ of }) => {
        const [gets, stale] = of.gets[i] ?? [0, 0];
        const model = (100 * (of.model?.stale[4 * i] ?? 0)).toFixed(1);
        return `${figure(stale)} of ${figure(gets)}, model ${model}%`;
      }),
    ]);
    return html`<div class="tabled">${table(
      'Stale reads by time since the write',
      ['Delay, ms', ...heads],
      rows,
    )}</div><div class="tabled">${table(
      '99.9th percentile latency in ms',
      ['', 'Measured', 'Model', 'Published', 'Difference'],
      all.flatMap(({ setting: { r, w }, of }) => {
        const published = of.model?.published;
        const row = (what: string, own?: number, model?: number, known?: number) => [
          `R ${r}, W ${w}: ${what}`,
          milliseconds(own ?? null),
          milliseconds(model ?? null),
          milliseconds(known ?? null),
          own ? more(own, known) : '–',
        ];
        return [
          row('get', of.prices?.get.p999, of.model?.get_p999_ms, published?.get_p999_ms),
          row('put', of.prices?.put.p999, of.model?.put_p999_ms, published?.put_p999_ms),
        ];
      }),
    )}</div>
    <p class="note">Model and published figures: Bailis and others, “Probabilistically bounded
      staleness”, PVLDB 5(8), 2012. The model has no ring, only four latencies per replica.</p>`;
  }

  #more = (): void => {
    this.#wanted += RUNS;
    this.#play();
  };

  #keys = (event: KeyboardEvent): void => {
    const setting = SETTINGS[Number(keyOf(event)) - 1];
    const move = event.key === 'ArrowRight' ? 1 : event.key === 'ArrowLeft' ? -1 : 0;
    const isOwn = event.target === event.currentTarget;
    if (setting) this.#setting = setting;
    else if (move) this.#point = (this.#point + move + POINTS) % POINTS;
    else if (event.key === 'Enter' && isOwn) void this.#open();
    else return;
    event.preventDefault();
    this.#changed();
  };

  /** On the ring, with the same latencies and the same time since the put. */
  #open = async (): Promise<void> => {
    const { r, w } = this.#setting;
    const { gets, model } = this.#of(this.#setting);
    const after_ms = this.#point * (model?.step_ms ?? 0);
    const isStale = (gets[this.#point]?.[1] ?? 0) > 0;
    this.#trouble = isStale ? '' : `With R ${r}, W ${w} no read was stale at this delay.`;
    if (!isStale) return this.#changed();
    const engine = experimentsEngine(() => {});
    try {
      const asked = { network: this.#network, n: N, r, w, after_ms };
      const scenario = await engine.call('staleRun', asked);
      if (!scenario) throw new Error('No stale read was found at this delay. Try a shorter one.');
      await this.#app.ui.go({ subject: OWN, load: () => this.#app.actions.load(scenario) });
      await this.#app.playback.seek(JSON.parse(scenario).script.at(-1).at_ms);
      this.#app.ui.select({ tab: 'op', op: 'stale' });
    } catch (error) {
      this.#app.ui.say(error);
    } finally {
      engine.stop();
    }
  };
}

function add(of: Found, played: StalePlayed): void {
  of.gets = of.gets.map(([all, stale], i) => {
    const [moreAll, moreStale] = played.gets[i] ?? [0, 0];
    return [all + moreAll, stale + moreStale];
  });
  of.getMs.push(...played.get_ms);
  of.putMs.push(...played.put_ms);
  of.prices = { get: times(of.getMs), put: times(of.putMs) };
  of.runs += 1;
}

const sums = (gets: readonly Counted[]) => ({
  gets: gets.reduce((sum, [all]) => sum + all, 0),
  stale: gets.reduce((sum, [, stale]) => sum + stale, 0),
});

/** What waiting for so many answers costs. */
function prices({ prices }: Found): TemplateResult {
  const row = (what: string, of: Times | undefined) => html`<tr><th scope="row">${what}</th>
    ${[of?.mean, of?.p99, of?.p999].map((ms) => html`<td>${milliseconds(ms ?? null)}</td>`)}</tr>`;
  return html`<table class="prices"><thead><tr><th scope="col">ms</th><th scope="col">mean</th>
      <th scope="col">99th</th><th scope="col">99.9th</th></tr></thead>
    <tbody>${row('get', prices?.get)}${row('put', prices?.put)}</tbody></table>`;
}
