/** One time for two runs: one line up to where they part, then one for each. */

import { html, nothing, type TemplateResult } from 'lit';
import type { Comparison, OpView } from '../../engine/types';
import { seconds } from '../../state/text';
import { sign } from '../../ui/sign';
import { ticksOf } from '../../ui/ticks';

export interface Axis {
  found: Comparison;
  names: readonly [string, string];
  /** The end of both, and now. */
  to_ms: number;
  now_ms: number;
  seek(ms: number): void;
}

/** Requests are drawn for as long as they waited, on one scale; what is told of them, in words. */
export function axis({ found, names, to_ms, now_ms, seek }: Axis): TemplateResult {
  const percent = (ms: number) => `${((ms / to_ms) * 100).toFixed(2)}%`;
  const parted = found.parted?.at_ms ?? to_ms;
  const go = (event: MouseEvent) => {
    const box = (event.currentTarget as HTMLElement).getBoundingClientRect();
    seek(((event.clientX - box.left) / box.width) * to_ms);
  };
  const bar = (op: OpView) => {
    const long = op.latency_ms ?? to_ms - op.started_ms;
    const isOk = op.outcome === 'ok';
    return html`<span class="req ${op.kind} ${isOk ? '' : 'not'}"
      .style=${`left:${percent(op.started_ms)};width:${percent(long)}`}
      ><small>${sign(isOk ? 'ok' : op.outcome === 'pending' ? 'wait' : 'bad')}${op.id}</small
      ></span>`;
  };
  /** What had its answer before they parted is one request. */
  const isOne = (op: OpView) => op.started_ms + (op.latency_ms ?? to_ms) < parted;
  const [left, right] = found.ends;
  const lane = (ops: readonly OpView[], look: string, from: number, to: number) => {
    const line = `left:${percent(from)};width:${percent(to - from)}`;
    return html`<div class="run ${look}"><i .style=${line}></i>${ops.map(bar)}</div>`;
  };
  const after = ({ ops }: { ops: readonly OpView[] }) => ops.filter((op) => !isOne(op));
  const first = `First difference, ${seconds(parted)} s`;
  return html`<div class="forked"><div class="sides" aria-hidden="true"
      ><span>${names[0]}</span><span>${names[1]}</span></div>
    <div class="both" aria-hidden="true" @click=${go}>
      ${ticksOf(to_ms).map((ms) => html`<b class="tick" .style=${`left:${percent(ms)}`}></b>`)}
      ${lane(left.ops.filter(isOne), 'one', 0, parted)}
      ${
        found.parted
          ? html`${lane(after(left), 'upper', parted, to_ms)}
            ${lane(after(right), 'lower', parted, to_ms)}
            <span class="part" .style=${`left:${percent(parted)}`} title=${first}>≠</span>`
          : nothing
      }
      <span class="at" .style=${`left:${percent(Math.min(now_ms, to_ms))}`}></span></div></div>`;
}
