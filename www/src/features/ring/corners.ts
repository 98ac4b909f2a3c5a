/** The stage's corners: the key's list, the legend of signs seen so far, what beliefs mean. */

import { html, nothing, svg, type TemplateResult } from 'lit';
import { LOST_KIND } from '../../engine/frame';
import type { Belief, Holder, KeyView, Walk } from '../../engine/types';
import type { App } from '../../state/app';
import { clockText, figure } from '../../state/text';
import { inlineDiamond, inlineGlyph } from '../../ui/glyph-svg';
import { glyphOf, KINDS } from '../../ui/glyphs';
import { stateWord } from '../../ui/names';
import { nodeTag } from '../../ui/node-tag';
import { beliefSign, isCrowd } from '../../ui/ring/beliefs';
import { type Crowd, RANKS } from '../../ui/ring/crowd';
import { WRITTEN_FROM } from '../../ui/ring/flows';
import { cellOf, type Geometry, hasWords, middleOf, polar } from '../../ui/ring/geometry';

type Deps = Pick<App, 'run' | 'ui'>;

function holds(holder: Holder | undefined): string {
  const [one] = holder?.versions ?? [];
  if (!holder || !one) return 'nothing yet';
  return holder.versions.length > 1
    ? `${holder.versions.length} siblings`
    : one.deleted
      ? 'deleted'
      : clockText(one.clock);
}

const LIST = { width: 190, head: 42, row: 21 };

/** The list stands at the left unless the walk's own numbers would run into it. */
export function listSide(g: Geometry, view: KeyView): 'left' | 'right' {
  const bottom = LIST.head + view.walk.length * LIST.row;
  const meets = view.walk.some((step) => {
    const at = polar(middleOf(cellOf(g, step.partition)), g.badge);
    return at.x + g.width / 2 < LIST.width && at.y + g.height / 2 < bottom;
  });
  return meets ? 'right' : 'left';
}

type Run = [Walk, ...Walk[]];

/** A walk in lines: more than two positions that are skipped in a row are one. */
export function runsOf(walk: readonly Walk[]): Run[] {
  const runs: Run[] = [];
  for (const step of walk) {
    const last = runs.at(-1);
    if (last && step.skipped !== undefined && last[0].skipped !== undefined) last.push(step);
    else runs.push([step]);
  }
  return runs.flatMap((run) => (run.length > 2 ? [run] : run.map((step): Run => [step])));
}

/** Each reason once, with how often. */
function skipped(app: Deps, run: Run): TemplateResult {
  const names = [...new Set(run.map((step) => app.run.nodeName(step.node)))];
  const reasons = new Map<string, number>();
  for (const step of run) {
    const reason = step.skip_reason === 'same-zone' ? 'zone listed' : 'already listed';
    reasons.set(reason, (reasons.get(reason) ?? 0) + 1);
  }
  return html`<div class="pr skip many"><span class="n"></span><b></b>
    <span class="w">skipped: ${names.join(', ')} ${[...reasons].map(
      ([why, times]) => html`<br />${times} × ${why}`,
    )}</span></div>`;
}

export function keyList(
  app: Deps,
  view: KeyView,
  side: 'left' | 'right',
  isShort: boolean,
): TemplateResult {
  const n = app.run.snap?.ring.n ?? 0;
  return html`<div class="plist ${side}">
    <div class="ph">${inlineDiamond()}<code>${view.key}</code></div>
    ${runsOf(view.walk).map((run) => {
      const [step] = run;
      if (run.length > 1) return skipped(app, run);
      const name = app.run.nodeName(step.node);
      if (step.skipped !== undefined) {
        return html`<div class="pr skip"><span class="n"></span><b>${name}</b>
          <span class="w">skipped: ${step.skipped}</span></div>`;
      }
      const words = wordsFor(app, view, step.node, (step.place ?? 0) > n);
      return html`<div class="pr ${words.told ? 'told' : ''}"><span class="n">${step.place}</span>
        <b>${nodeTag(app.run, step.node)}</b><span class="w">${
          isShort ? words.text.replace('fallback for', 'for') : words.text
        }</span></div>`;
    })}
  </div>`;
}

/** What is worth saying of a place: that it is down, for whom it stands in, or what it holds. */
function wordsFor(app: Deps, view: KeyView, node: number, stands: boolean) {
  const mine = view.holders.filter((h) => h.node === node);
  const hint = mine.find((h) => h.kind === 'hint');
  const state = stateWord(app.run.frame.nodeState(node));
  if (state !== 'up') return { text: state, told: true };
  if (stands) {
    const owner = hint?.hint_for === undefined ? '' : ` for ${app.run.nodeName(hint.hint_for)}`;
    return { text: `fallback${owner}`, told: true };
  }
  const replica = mine.find((h) => h.kind === 'replica');
  return { text: holds(replica), told: false };
}

/** A line for each kind and its answers: a click hides them together. */
export function legend(app: Deps): TemplateResult | typeof nothing {
  const rows = [...KINDS, [LOST_KIND]].filter((kinds) =>
    kinds.some((kind) => app.run.seen.has(kind)),
  );
  if (!rows.length) return nothing;
  const letter = app.run.nodeName(0);
  return html`<ul class="legend" aria-label="Message types">
    ${rows.map((kinds) => {
      const isShown = kinds.some((kind) => !app.ui.hidden.has(kind));
      const toggle = () => {
        for (const kind of kinds) isShown ? app.ui.hidden.add(kind) : app.ui.hidden.delete(kind);
        app.ui.changed();
      };
      const signs = kinds.filter((kind) => app.run.seen.has(kind));
      return html`<li><button aria-pressed=${isShown} title="Show or hide" @click=${toggle}
        ><span class="signs">${signs.map((kind) => inlineGlyph(glyphOf(kind), { letter }))}</span
        ><span>${glyphOf(kinds[0] ?? LOST_KIND).name}</span></button></li>`;
    })}
  </ul>`;
}

/** More than these nobody counts. */
const MANY = 12;

export function beliefKey(app: Deps): TemplateResult | typeof nothing {
  const wrong = app.run.snap?.beliefs ?? [];
  const about = wrong[0];
  if (!about) return nothing;
  const many = wrong.length > MANY ? `${figure(wrong.length)} nodes` : 'a node';
  const who = wrong.length === 1 ? app.run.nodeName(about.about) : many;
  const row = (words: string, inner: unknown) => html`<li><span>${words}</span>
    <svg class="gl" viewBox="-11 -11 22 22" aria-hidden="true">${inner}</svg></li>`;
  const ringed = (belief: string) => svg`<circle class="wrong" r="8.6" />${beliefSign(belief, 5)}`;
  const right = ({ truth }: Belief) => (truth === 'crashed' ? 'suspect' : 'up');
  // Of a crowd only some of the wrong ones are told.
  const isRight = (one: Belief, belief: string) =>
    isCrowd(one) && one.others > one.wrong && right(one) === belief;
  const any = (belief: 'up' | 'suspect', isWrong: boolean) =>
    wrong.some(
      (one) =>
        one.by.some((by) => by.belief === belief && by.wrong === isWrong) ||
        (!isWrong && isRight(one, belief)),
    );
  return html`<ul class="lens" aria-label="Beliefs">
    <li class="bt">How others see ${who}</li>
    ${any('up', false) ? row('thinks it is up', beliefSign('up', 5)) : nothing}
    ${any('suspect', false) ? row('suspects it', beliefSign('suspect', 5)) : nothing}
    ${any('up', true) ? row('still thinks it is up', ringed('up')) : nothing}
    ${any('suspect', true) ? row('wrongly suspects it', ringed('suspect')) : nothing}
  </ul>`;
}

/** Says that what is drawn is no longer one sign a message. */
export function flowsNote(
  { from, merged, inFlight }: Crowd,
  g: Geometry,
): TemplateResult | typeof nothing {
  if (from === RANKS) return nothing;
  const how = merged < inFlight ? figure(merged) : 'drawn';
  const written = hasWords(g) ? `; the widest are labelled from ${WRITTEN_FROM} up` : '';
  return html`<p class="flows"><b>${figure(inFlight)} messages<span class="long"> in
      flight</span></b> ${how} as flows<span class="long">: width shows the
        count${written}</span></p>`;
}
