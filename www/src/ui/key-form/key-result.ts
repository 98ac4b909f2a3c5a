/** The line of a card that says what came back, and the short form of a version. */

import { html, nothing, type TemplateResult } from 'lit';
import type { OpKind, OpView, Version } from '../../engine/types';
import { clockText, shortened, valueText } from '../../state/text';
import type { Receipt } from '../../state/whiteboard';
import { visible } from '../invisible';
import { type Mark, markIcon } from '../marks';
import { sign } from '../sign';
import { hasSiblings } from './key-merge';

const VERSIONS_MAX = 4;
const PENDING: Record<OpKind, string> = { put: 'Saving…', get: 'Reading…', delete: 'Deleting…' };
const NOUNS: Record<OpKind, string> = { put: 'write', get: 'read', delete: 'delete' };

export interface Result {
  is: 'pending' | 'saved' | 'lost' | 'failed' | 'read' | 'stale' | 'siblings';
  text: string;
}

export type ClockLabel = (version: Version, siblings: readonly Version[]) => string;

const MARKS: Record<Exclude<Result['is'], 'pending'>, Mark> = {
  saved: 'succeeded',
  lost: 'lost',
  failed: 'failed',
  read: 'succeeded',
  stale: 'stale',
  siblings: 'siblings',
};

export const counters = ({ clock }: Version): string => `[${clockText(clock)}]`;

export const valueLabel = ({ value }: Version): string =>
  visible(shortened(valueText(value))) || '(empty)';

function contentLabel(response: Pick<Receipt, 'versions'>): string {
  const value = response.versions.find(({ deleted }) => !deleted);
  if (hasSiblings(response)) return `${response.versions.length} siblings`;
  return value ? valueLabel(value) : 'nothing';
}

export const contextLabel = (receipt: Receipt): string =>
  shortened(
    `${receipt.client ? `${receipt.client}’s` : 'The'} ${NOUNS[receipt.kind]}: ${contentLabel(receipt)}`,
  );

export function resultOf(request: OpView, isLost: boolean): Result {
  const { kind, outcome, stale } = request;
  if (outcome === 'pending') return { is: 'pending', text: PENDING[kind] };
  if (outcome !== 'ok')
    return { is: 'failed', text: `Failed: ${outcome === 'timeout' ? 'timed out' : 'rejected'}` };
  if (isLost) return { is: 'lost', text: 'Saved, but lost' };
  if (kind !== 'get') return { is: 'saved', text: kind === 'delete' ? 'Deleted' : 'Saved' };
  const content = contentLabel(request);
  if (stale) return { is: 'stale', text: `Stale read: ${content}` };
  return { is: hasSiblings(request) ? 'siblings' : 'read', text: `Read: ${content}` };
}

export const resultLine = ({ is, text }: Result): TemplateResult =>
  html`<p class="key-result is-${is}">${is === 'pending' ? sign('wait') : markIcon(MARKS[is])}
    <span>${text}</span></p>`;

/** Lists versions with one line for each. */
export function briefVersions(versions: readonly Version[], clockOf: ClockLabel): TemplateResult {
  const item = (version: Version) => html`<li translate="no"><b>${valueLabel(version)}</b>
    <span>${clockOf(version, versions)}</span></li>`;
  const others = versions.length - VERSIONS_MAX;
  return html`<ul class="key-clocks">${versions.slice(0, VERSIONS_MAX).map(item)}
    ${others > 0 ? html`<li>and ${others} more</li>` : nothing}</ul>`;
}
