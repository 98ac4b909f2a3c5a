/** The line of a card that says what came back, and the short form of a version. */

import { html, nothing, type TemplateResult } from 'lit';
import type { OpKind, OpView, Version } from '../../engine/types';
import { dotOf, looksOrdered } from '../../state/dots';
import { isLostWrite } from '../../state/losses';
import { REQUEST_NOUNS } from '../../state/request-names';
import type { Receipt, RingPort } from '../../state/ring-port';
import type { RunView } from '../../state/run-store';
import { clockText, shortened, valueText } from '../../state/text';
import { timeOfDay } from '../../state/timestamps';
import { visible } from '../invisible';
import { type Mark, markIcon } from '../marks';
import { sign } from '../sign';
import { hasSiblings } from './key-merge';

const VERSIONS_MAX = 4;
const PENDING: Record<OpKind, string> = { put: 'Saving…', get: 'Reading…', delete: 'Deleting…' };

export interface Result {
  is: 'pending' | 'saved' | 'lost' | 'survived' | 'failed' | 'read' | 'stale' | 'siblings';
  text: string;
}

const MARKS: Record<Exclude<Result['is'], 'pending'>, Mark> = {
  saved: 'succeeded',
  lost: 'lost',
  survived: 'siblings',
  failed: 'failed',
  read: 'succeeded',
  stale: 'stale',
  siblings: 'siblings',
};

/** Counters alone would make some dotted siblings look ordered. Those are named by their dots. */
export function clockLabel(run: RunView, version: Version, siblings: readonly Version[]): string {
  if (version.timestamp_ms !== undefined) return timeOfDay(version.timestamp_ms);
  const dot = run.versioning === 'dotted' && looksOrdered(siblings) && dotOf(run, version);
  return dot ? `dot ${dot}` : `[${clockText(version.clock)}]`;
}

export const valueLabel = ({ value }: Version): string =>
  visible(shortened(valueText(value))) || '(empty)';

function contentLabel(response: Pick<Receipt, 'versions'>): string {
  const value = response.versions.find(({ deleted }) => !deleted);
  if (hasSiblings(response)) return `${response.versions.length} siblings`;
  return value ? valueLabel(value) : 'nothing';
}

export const contextLabel = (receipt: Receipt): string =>
  shortened(
    `${receipt.client ? `${receipt.client}’s` : 'The'} ${REQUEST_NOUNS[receipt.kind]}: ${contentLabel(receipt)}`,
  );

export function resultOf(ring: RingPort, request: OpView): Result {
  const { kind, outcome, stale } = request;
  if (outcome === 'pending') return { is: 'pending', text: PENDING[kind] };
  if (outcome !== 'ok')
    return { is: 'failed', text: `Failed: ${outcome === 'timeout' ? 'timed out' : 'rejected'}` };
  const view = ring.viewOf(request.key);
  if (view && isLostWrite(ring.run, view, request)) return { is: 'lost', text: 'Saved, but lost' };
  if (kind === 'delete' && view?.alive.some(({ deleted }) => !deleted))
    return { is: 'survived', text: 'Deleted, but a value remains' };
  if (kind !== 'get') return { is: 'saved', text: kind === 'delete' ? 'Deleted' : 'Saved' };
  const content = contentLabel(request);
  if (stale) return { is: 'stale', text: `Stale read: ${content}` };
  return { is: hasSiblings(request) ? 'siblings' : 'read', text: `Read: ${content}` };
}

export const resultLine = ({ is, text }: Result): TemplateResult =>
  html`<p class="key-result is-${is}">${is === 'pending' ? sign('wait') : markIcon(MARKS[is])}
    <span>${text}</span></p>`;

/** Lists versions with one line for each. */
export function briefVersions(run: RunView, versions: readonly Version[]): TemplateResult {
  const item = (version: Version) => html`<li translate="no"><b>${valueLabel(version)}</b>
    <span>${clockLabel(run, version, versions)}</span></li>`;
  const others = versions.length - VERSIONS_MAX;
  return html`<ul class="key-clocks">${versions.slice(0, VERSIONS_MAX).map(item)}
    ${others > 0 ? html`<li>and ${others} more</li>` : nothing}</ul>`;
}
