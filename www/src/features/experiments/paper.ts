/** The paper's own figures, made anew: what is measured here, beside what the paper has. */

import { html, nothing, type TemplateResult } from 'lit';
import type { PaperPoint } from '../../engine/types';
import { table } from '../../ui/table';
import type { Experiment } from './experiment';
import { comparedPlot } from './paper-plot';
import { Runs } from './runs';
import { pictures } from './saved';
import { more } from './shares';

/** `parts` are played one by one; each has some of the points. */
const FIGURES = [
  {
    name: 'partitioning',
    parts: 10,
    title: 'Figure 8: how evenly the strategies spread the load',
    text: `30 nodes, N 3. The mean load divided by the maximum load, for the same size of
      metadata under each strategy (§6.2).`,
    x: 'metadata: tokens or partitions in all',
  },
  {
    name: 'coordination',
    parts: 1,
    title: 'Table 2: client-driven coordination',
    text: `30 nodes. Latency with server-driven coordination, divided by latency with
      client-driven coordination (§6.4).`,
    x: 'latency',
  },
  {
    name: 'write-buffer',
    parts: 1,
    title: 'Figure 5: a write buffer',
    text: `Six nodes at peak traffic. The factor by which a write buffer lowers the 99.9th
      percentile of write latency (§6.1). The paper gives the factor for one size.`,
    x: 'objects in the buffer',
  },
  {
    name: 'divergence',
    parts: 5,
    title: '§6.3: how many reads return one version',
    text: `The percentage of reads of a shopping cart that return exactly one version. The paper
      measured one day at Amazon, where most carts have one writer.`,
    x: 'writers and faults',
  },
] as const;

type Shown = (typeof FIGURES)[number];

const found = new Map<string, readonly PaperPoint[]>();

export class PaperExperiment implements Experiment {
  readonly title = 'Reproduce the paper’s figures';
  #runs: Runs<number>;
  #shown: Shown = FIGURES[0];

  constructor(changed: () => void) {
    this.#runs = new Runs(changed);
    this.#play();
  }

  stop(): void {
    this.#runs.stop();
  }

  #parts(): (readonly PaperPoint[] | undefined)[] {
    const { name, parts } = this.#shown;
    return Array.from({ length: parts }, (_, part) => found.get(`${name} ${part}`));
  }

  #play = (): void => {
    const { name } = this.#shown;
    const missing = this.#parts().flatMap((known, part) => (known ? [] : [part]));
    void this.#runs.play(missing, async (engine, part) => {
      found.set(`${name} ${part}`, await engine.call('compared', { name, part }));
    });
  };

  body(): TemplateResult {
    const { name, title, text, parts, x } = this.#shown;
    const known = this.#parts().filter((part) => part !== undefined);
    const points = known.flat();
    const cells = (one: PaperPoint) => [
      `${one.series}, ${one.at}`,
      written(one.measured),
      one.published === undefined ? '–' : written(one.published),
      more(one.measured, one.published),
    ];
    const choose = (event: Event) => {
      const name = (event.target as HTMLSelectElement).value;
      this.#runs.stop();
      this.#shown = FIGURES.find((one) => one.name === name) ?? FIGURES[0];
      this.#play();
    };
    return html`<label class="pick"><span>figure</span><select @change=${choose}>${FIGURES.map(
      (one) =>
        html`<option value=${one.name} ?selected=${one === this.#shown}>${one.title}</option>`,
    )}</select></label>
      <p class="note">${text}</p>
      ${this.#runs.progress(known.length, parts, 'parts', this.#play)}
      <figure>${comparedPlot(title, x, points)}</figure>
      ${pictures(name)}
      ${
        points.length
          ? html`<div class="tabled">${table(
              title,
              ['', 'Measured', 'In the paper', 'Difference'],
              points.map(cells),
            )}</div>`
          : nothing
      }`;
  }
}

const written = (value: number): string => String(Number(value.toPrecision(value > 10 ? 4 : 3)));
