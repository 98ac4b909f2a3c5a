/**
 * Throughput against the number of machines, 3 to 30, each ring played by the engine. A size is
 * played once: it comes out the same each time.
 */

import { html, nothing, type TemplateResult } from 'lit';
import type { Growth } from '../../engine/types';
import type { App } from '../../state/app';
import { milliseconds } from '../../state/text';
import { table } from '../../ui/table';
import { chart, lineThrough } from './chart';
import type { Experiment } from './experiment';
import { Runs } from './runs';
import { pictures } from './saved';

type Deps = Pick<App, 'ui'>;

const SIZES: readonly number[] = Array.from({ length: 10 }, (_, i) => 3 * (i + 1));
/** From here on nearly all requests pay for the way through a node that is no home of the key. */
const BEND = 12;
/** Fewer points say little of a line. */
const STRAIGHT_MIN = 4;

const HEADS = [
  ...['Machines', 'Requests per second', 'Per machine', 'Messages per request'],
  ...['Busy', 'Mean, ms', '99.9th, ms'],
];

const whole = (n: number): string => Math.round(n).toLocaleString('en');

const found = new Map<number, Growth>();

export class GrowthExperiment implements Experiment {
  readonly title = 'Throughput against machines';
  #app: Deps;
  #runs: Runs<number>;

  constructor(app: Deps, changed: () => void) {
    this.#app = app;
    this.#runs = new Runs(changed);
    this.#play();
  }

  stop(): void {
    this.#runs.stop();
  }

  #play = (): void => {
    const missing = SIZES.filter((size) => !found.has(size));
    void this.#runs.play(missing, async (engine, machines) => {
      found.set(machines, await engine.call('throughput', { machines }));
    });
  };

  body(): TemplateResult {
    const rows = SIZES.flatMap((size) => found.get(size) ?? []);
    return html`<p class="note">Rings of 3 to 30 machines with N 3, R 2, W 2. Each message or
        request costs a machine 0.2 ms. There are 16 clients per machine, each with one request
        outstanding.</p>
      ${this.#runs.progress(rows.length, SIZES.length, 'rings', this.#play)}
      <figure>${this.#chart(rows)}<figcaption class="note">${told(rows)}</figcaption></figure>
      ${pictures('throughput')}
      ${rows.length ? this.#table(rows) : nothing}`;
  }

  /** The chart and one sentence, for a lesson. */
  summary(): TemplateResult {
    const rows = SIZES.flatMap((size) => found.get(size) ?? []);
    const [few, many] = [rows.find(({ machines }) => machines >= BEND), rows.at(-1)].map(
      (one) => one && `${one.machines} machines serve ${whole(one.ops_per_second)}`,
    );
    return html`${this.#chart(rows, 'Throughput against the number of machines')}${
      rows.length < SIZES.length
        ? this.#runs.progress(rows.length, SIZES.length, 'rings', this.#play)
        : html`<p>${few} requests per second; ${many}.</p>`
    }`;
  }

  #chart(
    rows: readonly Growth[],
    label = 'Requests per second against machines; the table below has the figures',
  ) {
    const points = rows.map((one) => ({ x: one.machines, y: one.ops_per_second }));
    const straight = points.filter((point) => point.x >= BEND);
    const of = straight.length < STRAIGHT_MIN ? null : lineThrough(straight);
    const [three] = rows;
    const isNarrow = this.#app.ui.isPhone;
    return chart({
      label,
      points,
      line: of && {
        of,
        from: BEND,
        text: `nearly linear: ${whole(of.slope)} ${isNarrow ? 'each' : 'per machine'}`,
      },
      pace:
        three?.machines === 3
          ? { slope: three.per_machine, text: isNarrow ? 'ideal' : 'ideal scaling from 3' }
          : null,
      xs: [0, ...SIZES],
      // Known before the last ring is played, so that no point moves.
      yMax: Math.max(20_000, ...points.map((point) => point.y)),
      xName: 'machines',
      yName: 'requests per second',
      mark: { x: BEND, text: 'knee' },
      narrow: isNarrow,
    });
  }

  #table(rows: readonly Growth[]): TemplateResult {
    const cells = (one: Growth) => [
      String(one.machines),
      whole(one.ops_per_second),
      whole(one.per_machine),
      one.inputs_per_op.toFixed(2),
      `${(one.busy * 100).toFixed(0)}%`,
      milliseconds(one.mean_ms),
      milliseconds(one.p999_ms),
    ];
    const served = table('Throughput by ring size', HEADS, rows.map(cells));
    return html`<div class="tabled">${served}</div>`;
  }
}

/** The knee, with the figures that show it. */
function told(rows: readonly Growth[]): string {
  const [first, last] = [rows[0], rows.at(-1)];
  if (!first || !last || first.machines > 3 || last.machines < BEND) return '';
  const [few, many] = [first.inputs_per_op.toFixed(1), last.inputs_per_op.toFixed(1)];
  return `With three machines, each is a replica of every key, and a request costs ${few} messages.
    In a larger ring, the node that receives a request is less often a replica: it forwards a write,
    and has no copy of its own to read. With ${last.machines} machines a request costs ${many}. From about
    ${BEND} machines on, most requests pay that price, so the line is straight but less steep.`;
}
