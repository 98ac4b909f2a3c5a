/** How the whiteboard writes a version: its value, and its clock. */

import { html, type TemplateResult } from 'lit';
import type { Version } from '../../engine/types';
import type { RunView } from '../../state/run-store';
import { clockText, shortened, valueText } from '../../state/text';
import { descendsFrom } from '../../state/versions';
import { visible } from '../../ui/invisible';
import { dotOf } from '../../ui/ring/label-statements';

const VERSIONS_MAX = 4;

export const valueLabel = ({ value }: Version): string =>
  visible(shortened(valueText(value))) || '(empty)';

export const keyNameOf = (run: RunView, key: string): string =>
  visible(shortened(run.keyName(key)));

/** Counters alone would make some dotted siblings look ordered. Those are named by their dots. */
export function clockOf(run: RunView, version: Version, siblings: readonly Version[] = []): string {
  const looksOrdered = siblings.some((one) =>
    siblings.some((other) => other !== one && descendsFrom(other.clock, one.clock)),
  );
  const dot = looksOrdered && run.versioning === 'dotted' && dotOf(run, version);
  return dot ? `dot ${dot}` : `[${clockText(version.clock)}]`;
}

export function versionList(run: RunView, versions: readonly Version[]): TemplateResult {
  const item = (version: Version) => html`<li translate="no"><b>${valueLabel(version)}</b>
    <span>${clockOf(run, version, versions)}</span></li>`;
  const others = versions.length - VERSIONS_MAX;
  return html`<ul class="board-versions">${versions.slice(0, VERSIONS_MAX).map(item)}
    ${others > 0 ? html`<li>and ${others} more</li>` : ''}</ul>`;
}
