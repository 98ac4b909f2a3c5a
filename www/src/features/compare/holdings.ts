/** What the clients saw and the replicas store in one run, listed below its ring. */

import { html, nothing, type TemplateResult } from 'lit';
import type { RunView } from '../../state/run-store';
import { markIcon } from '../../ui/marks';
import { nodeTag } from '../../ui/node-tag';
import type { Label } from '../../ui/ring/label';
import { clientLabels, replicaLabels } from '../../ui/ring/labels';

const DETAIL = { hasClocks: false, isNumbered: false, hasPlaces: false };

export function holdings(run: RunView): TemplateResult | typeof nothing {
  const { key: view, ops = [] } = run.snap ?? {};
  if (!view) return nothing;
  const requests = ops.filter((op) => op.key === view.key);
  return html`<ul class="holdings" aria-label="Values of ${run.keyName(view.key)}"
    tabindex="0">
    ${clientLabels(requests, false).map((label) => row(label.of, label, 'result'))}
    ${replicaLabels(run, view, DETAIL).map((label) => row(nodeTag(run, label.node), label, 'role'))}
  </ul>`;
}

function row(who: unknown, { of, look, lines, mark }: Label, noteKind: string): TemplateResult {
  const textOf = (kind: string) => lines.flatMap((line) => (line.kind === kind ? line.text : []));
  return html`<li class=${look} data-of=${of}><span>${who}</span>
    <b>${textOf('datum').join(' | ')}</b> <small>${mark && markIcon(mark)} ${textOf(noteKind)}</small></li>`;
}
