/** The outcome of a request, in a few words. */

import { html, type TemplateResult } from 'lit';
import type { OpView } from '../engine/types';
import { count, duration } from '../state/text';
import { sign } from './sign';

export function outcome(op: OpView): TemplateResult {
  const living = op.versions.filter((version) => !version.deleted).length;
  const time = op.latency_ms === undefined ? '' : `, ${duration(op.latency_ms)}`;
  switch (op.outcome) {
    case 'pending':
      return html`${tallyWords(op)}`;
    case 'ok':
      if (op.kind !== 'get') return html`${sign('ok')}accepted${time}`;
      if (op.stale) return html`${sign('old')}${living ? 'stale' : 'stale, not found'}${time}`;
      return html`${sign('ok')}${count(living, 'version')}${living > 1 ? '' : time}`;
    case 'refused':
      return html`${sign('bad')}refused${time}`;
    case 'timeout':
      return html`${sign('bad')}timed out${time}`;
  }
}

export const tallyWords = (op: OpView): string =>
  `${op.got} of ${op.kind === 'get' ? 'R' : 'W'} = ${op.need}`;
