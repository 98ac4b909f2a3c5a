/** The outcome of a request, in a few words. */

import { html, type TemplateResult } from 'lit';
import type { OpView } from '../engine/types';
import { count, duration } from '../state/text';
import { markIcon } from './marks';

export function outcome(op: OpView): TemplateResult {
  const living = op.versions.filter((version) => !version.deleted).length;
  const time = op.latency_ms === undefined ? '' : `, ${duration(op.latency_ms)}`;
  switch (op.outcome) {
    case 'pending':
      return html`${tallyWords(op)}`;
    case 'ok':
      if (op.kind !== 'get') return html`${markIcon('succeeded')}accepted${time}`;
      if (op.stale)
        return html`${markIcon('stale')}${living ? 'stale' : 'stale, not found'}${time}`;
      return html`${markIcon(living > 1 ? 'siblings' : 'succeeded')}${count(living, 'version')}${living > 1 ? '' : time}`;
    case 'refused':
      return html`${markIcon('failed')}refused${time}`;
    case 'timeout':
      return html`${markIcon('failed')}timed out${time}`;
  }
}

export const tallyWords = (op: OpView): string =>
  `${op.got} of ${op.kind === 'get' ? 'R' : 'W'} = ${op.need}`;
