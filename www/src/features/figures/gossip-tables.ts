/** The first stage of the gossip figure: three membership tables, and what an exchange changed. */

import { html, nothing, type TemplateResult } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import { type Exchange, JOINER, LEAVER, NODES, PEERS } from './gossip-trial';
import { listed, tag } from './parts';

type Table = Exchange['tables'][number];

/** A row's revision counts its node's joins and leaves. */
const REVISIONS = { member: 1, joined: 1, left: 2 };

function entryOf(members: readonly string[], node: string): keyof typeof REVISIONS | 'unknown' {
  if (members.includes(node)) return node === JOINER ? 'joined' : 'member';
  return node === LEAVER ? 'left' : 'unknown';
}

const newsIn = (members: readonly string[]): string[] =>
  NODES.filter((node) => ['joined', 'left'].includes(entryOf(members, node)));

const learnedBy = ({ before, after }: Table): string[] =>
  newsIn(after).filter((node) => !newsIn(before).includes(node));

const newsFor = (one: Table): string[] =>
  learnedBy(one).map((node) => `${node} ${entryOf(one.after, node)}`);

export const isAgreed = ({ tables }: Exchange): boolean =>
  tables.every(({ after }) => newsIn(after).length === 2);

function table(one: Table, pair = ''): TemplateResult {
  const row = (node: string) => {
    const [entry, isLearned] = [entryOf(one.after, node), learnedBy(one).includes(node)];
    return html`<li class="is-${entry} ${isLearned ? 'learned' : ''}">${tag(node)}<span>${entry}
      ${entry === 'unknown' ? nothing : html`<small>rev.&nbsp;${REVISIONS[entry]}</small>`}</span></li>`;
  };
  return html`<div class=${pair.includes(one.node) ? 'met' : ''}><h2>${one.node}’s table</h2>
    <ul>${NODES.map(row)}</ul></div>`;
}

/** One arrow in each direction, with what its receiver learns. */
function messages({ tables, pair }: Exchange): TemplateResult[] {
  const [left = 0, right = 0] = [...(pair ?? '')].map((node) => PEERS.indexOf(node));
  const receivers = tables.filter(({ node }) => pair?.includes(node)).reverse();
  return receivers.map(
    (
      one,
      i,
    ) => html`<p class=${i ? 'leftwards' : ''} .style=${`grid-column:${2 * left + 2}/${2 * right + 2}`}
      ><span>${newsFor(one).join(', ') || 'no news'}</span></p>`,
  );
}

/** The messages travel again whenever `count`, the number of exchanges, changes. */
export const tablesPicture = (exchange: Exchange, count: number): TemplateResult =>
  html`<div class="member-tables"><section class="swapped" aria-hidden="true"
    >${keyed(count, messages(exchange))}</section>
    ${exchange.tables.map((one) => table(one, exchange.pair))}</div>`;

export function tablesCaption({ tables, pair }: Exchange, isPresented = false): TemplateResult {
  if (!pair) {
    return html`Only A knows that ${JOINER} joined. Only B knows that ${LEAVER} left.
      ${isPresented ? '' : html`<b>Choose two nodes, and let them gossip.</b>`}`;
  }
  const sentences = tables.flatMap((one) => {
    const news = newsFor(one);
    return news.length > 0 ? `${one.node} learns that ${listed(news)}.` : [];
  });
  return html`${listed([...pair])} swap tables, and both keep the higher revision of each row.
    <b>${sentences.join(' ') || 'They already agree, so nothing changes.'}</b>`;
}
