/** One operation: who answered, when, and what the client was told. */

import { html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import type { OpView } from '../../engine/types';
import type { App } from '../../state/app';
import { isOfWorkload } from '../../state/request-names';
import { duration, seconds, shortened, valueText } from '../../state/text';
import { cards } from '../../ui/cards';
import { inlineGlyph } from '../../ui/glyph-svg';
import { GLYPHS } from '../../ui/glyphs';
import { markIcon } from '../../ui/marks';
import { nodeTag } from '../../ui/node-tag';
import { outcome } from '../../ui/outcome';
import { row } from '../../ui/rows';
import { why } from './why';

type Deps = Pick<App, 'run' | 'ui' | 'session' | 'playback' | 'actions'>;

function details(app: Deps, op: OpView): TemplateResult {
  const kind = op.definite ? 'It never took effect.' : 'It may have taken effect.';
  return html`<section>
    ${op.value === undefined ? nothing : row('value', html`<code>${valueText(op.value)}</code>`)}
    ${row('sent to', op.via ?? 'no node: all were down')}
    ${row('coordinator', op.coordinator ?? 'none yet')}
    ${isOfWorkload(op.id) ? nothing : row('context', op.context || 'none')} ${row('sent', `${seconds(op.started_ms)} s`)}
    ${row('outcome', html`${outcome(op)} ${why(app, { op: op.id }, `did ${isOfWorkload(op.id) ? 'it' : op.id} end this way`)}`)}
    ${op.error ? row('because', `${op.error}. ${kind}`) : nothing}
  </section>`;
}

function chooser(
  app: Deps,
  ops: readonly OpView[],
  shown: OpView,
): TemplateResult | typeof nothing {
  const own = ops.filter(({ id }) => !isOfWorkload(id));
  if (own.length < 2 || !own.includes(shown)) return nothing;
  const choose = ({ target }: Event): void => {
    const op = own[(target as HTMLSelectElement).selectedIndex];
    if (op) app.ui.select({ op: op.id, key: op.key });
  };
  const option = (op: OpView) => html`<option value=${op.id} .selected=${live(op === shown)}
    >${op.id}: ${op.kind} of ${shortened(app.run.keyName(op.key))}</option>`;
  return html`<label class="f"><span>request</span><select @change=${choose}>${own.map(option)}</select></label>`;
}

export function opTab(app: Deps): TemplateResult {
  const ops = app.run.snap?.ops ?? [];
  const known = [...ops, ...(app.run.snap?.failed ?? [])];
  const op = known.find((o) => o.id === app.ui.selection.op) ?? ops[0] ?? known[0];
  if (!op) return html`<p class="note">No requests yet. Put or get a key first.</p>`;
  const glyph = GLYPHS[op.kind === 'get' ? 3 : 0];
  const compares = app.run.versioning === 'vector-clock';
  return html`<div><div class="ih">${glyph ? inlineGlyph(glyph) : nothing}
        <h2>${isOfWorkload(op.id) ? `A failed ${op.kind}` : `${op.id}, ${op.kind}`}</h2></div>
      <p class="isub"><button class="link"
        @click=${() => app.ui.select({ tab: 'key', key: op.key })}>
        <code>${app.run.keyName(op.key)}</code></button></p></div>
    ${chooser(app, ops, op)} ${details(app, op)}
    <section><h3>Replies</h3>
      ${op.answers.map(
        (a) => html`<div class="rr two"><b>${nodeTag(app.run, a.node)}</b> <span class="what">
          after ${duration(a.at_ms - op.started_ms)}${
            a.stands_in_for ? `, as a fallback for ${a.stands_in_for}` : ''
          }</span></div>`,
      )}
      ${op.answers.length ? nothing : html`<p class="note">None yet.</p>`}</section>
    ${
      op.versions.length
        ? html`<section class=${op.stale ? 'stale' : ''}><h3>Result</h3>${
            op.stale
              ? html`<p class="note">${markIcon('stale')} Stale: this read missed an acknowledged
                write.</p>`
              : nothing
          }${cards(op.versions, ops, compares)}</section>`
        : nothing
    }
    <section><h3>Other requests</h3><div class="acts2">
      ${ops.slice(0, 12).map(
        (o) => html`<button class="btn" aria-pressed=${o.id === op.id}
          @click=${() => app.ui.select({ op: o.id })}>${o.id}</button>`,
      )}</div></section>`;
}
