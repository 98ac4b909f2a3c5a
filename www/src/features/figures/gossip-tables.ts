/** The first stage of the gossip figure: three membership tables, and what an exchange changed. */

import { html, nothing, type TemplateResult } from 'lit';
import { type Exchange, JOINER, LEAVER, NODES } from './gossip-trial';
import { listed, tag } from './parts';

type Table = Exchange['tables'][number];

function entryOf(members: readonly string[], node: string): string {
  if (members.includes(node)) return node === JOINER ? 'joined' : 'member';
  return node === LEAVER ? 'left' : 'unknown';
}

const newsIn = (members: readonly string[]): string[] =>
  NODES.filter((node) => ['joined', 'left'].includes(entryOf(members, node)));

const learnedBy = ({ before, after }: Table): string[] =>
  newsIn(after).filter((node) => !newsIn(before).includes(node));

export const isAgreed = ({ tables }: Exchange): boolean =>
  tables.every(({ after }) => newsIn(after).length === 2);

function table(one: Table, pair = ''): TemplateResult {
  const row = (node: string) => {
    const [entry, isLearned] = [entryOf(one.after, node), learnedBy(one).includes(node)];
    return html`<li class="is-${entry} ${isLearned ? 'learned' : ''}">${tag(node)}<span>${entry}
      ${isLearned ? html`<small>from&nbsp;${pair.replace(one.node, '')}</small>` : nothing}</span></li>`;
  };
  return html`<div class=${pair.includes(one.node) ? 'met' : ''}><h2>${one.node}’s table</h2>
    <ul>${NODES.map(row)}</ul></div>`;
}

export const tablesPicture = ({ tables, pair }: Exchange): TemplateResult =>
  html`<div class="member-tables">${tables.map((one) => table(one, pair))}</div>`;

export function tablesCaption({ tables, pair }: Exchange): TemplateResult {
  if (!pair) {
    return html`Only A knows that ${JOINER} joined. Only B knows that ${LEAVER} left.
      <b>Choose two nodes, and let them gossip.</b>`;
  }
  const sentences = tables.flatMap((one) => {
    const news = learnedBy(one).map((node) => `${node} ${entryOf(one.after, node)}`);
    return news.length > 0 ? `${one.node} learns that ${listed(news)}.` : [];
  });
  return html`${listed([...pair])} compare tables, and both keep the newer entry of each row.
    <b>${sentences.join(' ') || 'They already agree, so nothing changes.'}</b>`;
}
