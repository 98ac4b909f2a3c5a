/**
 * Membership: each row believes, each column is whom about. The truth stands in the head, and no
 * node can see it.
 */

import { html, nothing, svg, type TemplateResult } from 'lit';
import { MEMBERS_MAX, type Question } from '../../engine/protocol';
import type { App } from '../../state/app';
import { count } from '../../state/text';
import { belief, membershipTable, type Named, namedNodes } from '../../ui/membership-table';
import { nodeTag } from '../../ui/node-tag';
import { beliefSign } from '../../ui/ring/beliefs';
import { sign } from '../../ui/sign';
import type { MakeView, View } from '../../ui/view';
import { asksWho, heard } from './heard';
import styles from './membership.css?inline';
import { spread, spreadOf } from './spread';

type Deps = Pick<App, 'run' | 'ui' | 'session'>;

/** What stands in a cell, and whether it is wrong. */
export interface Cell {
  about: string;
  text: string;
  wrong: boolean;
}

export const rowOf = (row: Named, nodes: readonly Named[]): Cell[] =>
  nodes.map((about) => ({ about: about[0], ...belief(row, about) }));

/** The whole in one sentence, also when there is nothing to see. */
export function verdict(nodes: readonly Named[]): string {
  const rows = nodes.map((row) => ({ name: row[0], cells: rowOf(row, nodes) }));
  const wrong = rows.filter(({ cells }) => cells.some((cell) => cell.wrong));
  if (!wrong.length) return 'Every node’s view is up to date.';
  const about = new Set(
    wrong.flatMap(({ cells }) => cells.filter((c) => c.wrong)).map((c) => c.about),
  );
  const who = `${count(wrong.length, 'node')} ${wrong.length === 1 ? 'is' : 'are'} wrong`;
  const summary = `${who} about ${[...about].join(', ')}.`;
  const errors = new Set(
    wrong.flatMap(({ cells }) => cells.flatMap((c) => (c.wrong ? c.text : []))),
  );
  const [[name, truth] = []] = nodes.filter(([one]) => about.has(one));
  if (about.size > 1 || errors.size > 1 || errors.has('unknown')) return summary;
  const [only] = wrong.length === 1 ? wrong : [];
  const [subject, s] = only ? [only.name, 's'] : ['they', ''];
  const belief = errors.has('up') ? `still think${s} that it is up` : `suspect${s} it`;
  const state = truth?.state === 'crashed' ? 'down' : truth?.state;
  return `${summary} ${name} is ${state}, but ${subject} ${belief}.`;
}

const pip = (what: string): TemplateResult =>
  html`<svg viewBox="-8 -8 16 16" aria-hidden="true">${
    what === 'unknown' ? svg`<text y="5">–</text>` : beliefSign(what)
  }</svg>`;

class Membership implements View {
  readonly styles = styles;
  #app: Deps;

  constructor(app: Deps) {
    this.#app = app;
  }

  questions(): Record<string, Question> {
    if (this.#app.run.frame.nodes <= MEMBERS_MAX) return { ages: ['ages'] };
    // What is known of a large ring leaves out whom each node knows.
    return asksWho(this.#app) ? { state: ['state'] } : {};
  }

  /** For each node, how many milliseconds ago it heard of each other. */
  get #ages(): (number | null)[][] {
    return (this.#hasHeartbeats && this.#app.run.snap?.answers?.ages) || [];
  }

  /** Local failure detection uses only a node's own requests. */
  get #hasHeartbeats(): boolean {
    return this.#app.run.settings.failure_detection !== 'local';
  }

  template(): TemplateResult {
    const nodes = namedNodes(this.#app);
    return html`<section class="members whole" aria-label="Membership" tabindex="0">${
      nodes.length > MEMBERS_MAX
        ? html`${heard(this.#app)} <div class="foot">${this.#spread(nodes)}</div>
          <div class="tabled">${membershipTable(this.#app)}</div>`
        : this.#matrix(nodes)
    }</section>`;
  }

  #matrix(nodes: readonly Named[]): TemplateResult {
    return html`<table>
        <caption class="unseen">What each node (row) believes of each other (column)</caption>
        <thead><tr><td class="corner"><span>believes ↓</span> <span>about →</span></td>
            ${nodes.map(([name]) => html`<th scope="col">${nodeTag(this.#app.run, name)}</th>`)}
          </tr>
          <tr class="truth"><th scope="row">truth</th>${nodes.map(
            ([, { state }]) => html`<td class=${state === 'up' ? '' : 'down'}>
              ${state === 'up' ? pip('up') : sign(state === 'crashed' ? 'bad' : 'off')}
              <small>${state}</small></td>`,
          )}</tr></thead>
        <tbody>${nodes.map((row) => this.#row(row, nodes))}</tbody>
      </table>
      <div class="foot"><div><p class="verdict">${verdict(nodes)}</p>
      <ul class="key">
        <li>${pip('up')} up</li><li>${pip('suspect')} suspect</li><li>${pip('unknown')} unknown</li>
        <li><i></i> differs from the truth</li>
        ${this.#hasHeartbeats ? html`<li>seconds since the last heartbeat</li>` : nothing}
      </ul></div>${this.#spread(nodes)}</div>`;
  }

  #spread(nodes: readonly Named[]) {
    const app = this.#app;
    const round = app.run.settings.gossip_interval_ms;
    const news = spreadOf(app.run.marks, round, (node) => app.run.nodeName(node));
    const others = nodes.filter(
      ([name, { state }]) => state !== 'left' && app.run.nodeIndex(name) !== news?.about,
    );
    return spread(news, others.length);
  }

  #row(row: Named, nodes: readonly Named[]): TemplateResult {
    const [name, { state, phi }] = row;
    const runs = state !== 'crashed' && state !== 'left';
    return html`<tr class=${runs ? '' : 'still'}>
      <th scope="row">${nodeTag(this.#app.run, name)}</th>
      ${rowOf(row, nodes).map((cell) => this.#cell(name, cell, runs, phi?.[cell.about]))}</tr>`;
  }

  #cell(name: string, { about, text, wrong }: Cell, runs: boolean, phi?: number): TemplateResult {
    if (name === about || !runs) {
      return html`<td><span class="unseen">${runs ? 'itself' : 'not running'}</span></td>`;
    }
    const app = this.#app;
    const [node, whom] = [app.run.nodeIndex(name), app.run.nodeIndex(about)];
    const age = this.#ages[node]?.[whom];
    const heard = typeof age === 'number' ? `${(age / 1000).toFixed(1)} s` : '';
    const small = phi === undefined ? heard : `φ ${phi.toFixed(1)}`;
    const ask = () => {
      app.ui.select({ tab: 'node', node });
      void app.session.askWhy({ belief: { node, whom } }, `does ${name} believe ${about} ${text}`);
    };
    return html`<td class=${wrong ? 'off' : ''}><button type="button" @click=${ask}
      aria-label="${name} believes ${about} ${text}${wrong ? ', wrong' : ''}${
        heard && `, last heartbeat ${heard} ago`
      }. Why?">
      ${pip(text)}<small>${small || text}</small></button></td>`;
  }
}

export const view: MakeView = (app) => new Membership(app);
