/** Rounds of gossip until everybody knows, in rings of 10 to 3,000 nodes, beside the theory. */

import { html, type TemplateResult } from 'lit';
import { figure } from '../../state/text';
import { table } from '../../ui/table';
import type { Experiment } from './experiment';
import { gossipPlot, type Spread, theory } from './gossip-plot';
import { Runs } from './runs';
import { pictures } from './saved';
import { more } from './shares';

/** How many heartbeats are watched in each; in a large ring one takes as long as another. */
const SIZES = [
  { nodes: 10, news: 10_000 },
  { nodes: 30, news: 6_000 },
  { nodes: 100, news: 4_000 },
  { nodes: 300, news: 1_500 },
  { nodes: 1_000, news: 300 },
  { nodes: 3_000, news: 60 },
] as const;
/** What others computed for nodes that call one after another. */
const KNOWN = new Map([
  [10, 2.27],
  [100, 4.5],
]);

type Size = (typeof SIZES)[number];

const found = new Map<number, Spread>();

export class GossipExperiment implements Experiment {
  readonly title = 'How fast does gossip spread?';
  #runs: Runs<Size>;

  constructor(changed: () => void) {
    this.#runs = new Runs(changed);
    this.#play();
  }

  stop(): void {
    this.#runs.stop();
  }

  #play = (): void => {
    const missing = SIZES.filter(({ nodes }) => !found.has(nodes));
    void this.#runs.play(missing, async (engine, { nodes, news }) => {
      const rounds = await engine.call('gossip', { nodes, news, seed: 1 });
      const model = await engine.call('gossipModel', { nodes });
      const mean = rounds.reduce((sum, one) => sum + one, 0) / rounds.length;
      found.set(nodes, { nodes, news: rounds.length, mean, slowest: Math.max(...rounds), model });
    });
  };

  body(): TemplateResult {
    const rows = SIZES.flatMap(({ nodes }) => found.get(nodes) ?? []);
    const cells = (one: Spread) => [
      figure(one.nodes),
      figure(one.news),
      one.mean.toFixed(2),
      one.slowest,
      one.model.toFixed(2),
      more(one.mean, one.model),
      KNOWN.get(one.nodes)?.toFixed(2) ?? '–',
      theory(one.nodes).toFixed(2),
    ];
    const heads = ['Nodes', 'Heartbeats', 'Rounds, mean', 'Slowest', 'Model', 'Difference'];
    return html`<p class="note">Once a second, each node exchanges its state with one random peer
        (§4.8.1). How many rounds does a heartbeat need to reach every node? A hundred times as
        many nodes need only four or five more rounds.</p>
      ${this.#runs.progress(rows.length, SIZES.length, 'rings', this.#play)}
      <figure>${gossipPlot(rows)}</figure>
      ${pictures('gossip')}
      <div class="tabled">${table(
        'Rounds until every node is informed',
        [...heads, 'Published', 'log₃ n'],
        rows.map(cells),
      )}</div>
      <p class="note">In the model, the nodes call in turn and messages take no time. If all
        call at the same moment, theory predicts log₃ n + O(log log n) rounds.
        <code>experiment gossip</code> on the command line goes up to 10,000 nodes.</p>`;
  }
}
