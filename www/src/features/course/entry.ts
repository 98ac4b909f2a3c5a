/** Something that the course map or the gallery opens, and the search through such entries. */

import { html, nothing, type TemplateResult } from 'lit';
import { sign } from '../../ui/sign';

export interface Entry {
  name: string;
  about: string;
  /** Further words that a search finds it by. */
  keywords?: string;
  /** A short text at its end, such as a lesson's length. */
  status?: string;
  isDone?: boolean;
  /** Whether the status stays beside the tick of an entry that is done. */
  keepsStatus?: boolean;
  isCurrent?: boolean;
  open(event: Event): void;
}

export interface Group {
  name: string;
  note?: string;
  entries: readonly Entry[];
}

const textOf = ({ name, about, keywords = '' }: Entry): string =>
  `${name} ${about} ${keywords}`.toLowerCase();

/** Keeps the entries that have all these words. An abbreviation counts only as a whole word. */
export function search(groups: readonly Group[], query: string): Group[] {
  const words = query.toLowerCase().split(/\s+/).filter(Boolean);
  const having = (fits: (text: string, word: string) => boolean) =>
    groups.flatMap((group) => {
      const entries = group.entries.filter((entry) =>
        words.every((word) => fits(`${group.name.toLowerCase()} ${textOf(entry)}`, word)),
      );
      return entries.length > 0 ? { ...group, entries } : [];
    });
  const exact = having((text, word) => text.split(/[^\w-]+/).includes(word));
  const isAbbreviation = exact.length > 0 && words.every((word) => word.length <= 3);
  return isAbbreviation ? exact : having((text, word) => text.includes(word.replace(/s$/, '')));
}

/** A compact entry shows its description only as a tooltip, which screen readers read too. */
export function entryButton(entry: Entry, isCompact = false): TemplateResult {
  const { name, about, status, isDone, keepsStatus, isCurrent, open } = entry;
  const done = html`${keepsStatus ? `${status} ` : nothing}${sign('ok')}<span class="unseen">done</span>`;
  return html`<button class="offer" aria-current=${isCurrent ? 'true' : nothing}
    title=${isCompact && about ? about : nothing} @click=${open}><b>${name}</b>
    ${about && !isCompact ? html`<span>${about}</span>` : nothing}
    ${isDone || status ? html`<small>${isDone ? done : status}</small>` : nothing}</button>`;
}

/** `picture` stands above the heading. */
export function card(
  { name, note, entries }: Group,
  { isCompact = false, picture = nothing as unknown } = {},
): TemplateResult {
  return html`<section class="group ${isCompact ? 'compact' : ''}">${picture}
    <h3>${name}${note ? html` <small>${note}</small>` : nothing}</h3>
    <ul>${entries.map((entry) => html`<li>${entryButton(entry, isCompact)}</li>`)}</ul></section>`;
}
