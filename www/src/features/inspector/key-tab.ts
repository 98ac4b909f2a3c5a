/** A key: where it lies, who holds what, and its versions side by side. */

import { html, nothing, type TemplateResult } from 'lit';
import type { KeyState, KeyView, OpView, Version } from '../../engine/types';
import type { App } from '../../state/app';
import { isShop } from '../../state/shop/scenario';
import { clockText, count } from '../../state/text';
import { history, type Versioning } from '../../state/versions';
import { cards, covered, disagreement, marked } from '../../ui/cards';
import { markIcon } from '../../ui/marks';
import { stateWord } from '../../ui/names';
import { nodeTag } from '../../ui/node-tag';
import { hintWhy } from './node-tab';
import { why } from './why';
import { outside } from './whynot';

type Deps = Pick<App, 'run' | 'ui' | 'session' | 'playback' | 'actions'>;

/** Siblings under one clock of the record are one chip. */
const distinct = (versions: readonly Version[]): Version[] =>
  versions.filter(
    (one, i) =>
      i === versions.findIndex((other) => clockText(other.clock) === clockText(one.clock)),
  );

/** One line for a node: its replica, its hints for others, and whether it is there to be asked. */
function row(app: Deps, view: KeyView, node: number): TemplateResult {
  const n = app.run.snap?.ring.n ?? 0;
  const place = view.walk.find((step) => step.node === node && step.place)?.place;
  const mine = view.holders.filter((holder) => holder.node === node);
  const replica = mine.find((holder) => holder.kind === 'replica');
  const hints = mine.filter((holder) => holder.kind === 'hint');
  const state = stateWord(app.run.frame.nodeState(node));
  const number =
    place === undefined
      ? html`<span></span>`
      : html`<span class="num ${place > n ? 'stand' : ''}">${place}</span>`;
  const onDisk = mine.length ? 'on disk,' : '';
  return html`<div class="rr">${number}<b>${nodeTag(app.run, node)}</b><span class="what">
    ${distinct(replica?.versions ?? []).map(marked)}
    ${replica && replica.versions.length > 1 ? html`<span>${markIcon('siblings')} ${count(replica.versions.length, 'sibling')}</span>` : nothing}
    ${hints.map((hint) => {
      const owner = hint.hint_for === undefined ? '' : app.run.nodeName(hint.hint_for);
      return html`${markIcon('hint')}
        ${hint.versions.map(marked)} hint for ${owner} ${hintWhy(app, node, owner, view.key)}`;
    })}
    ${mine.length ? nothing : 'nothing'}
    ${state === 'up' ? nothing : html`${onDisk} ${state === 'crashed' ? markIcon('down') : nothing} ${state}`}
  </span></div>`;
}

/** The places of the list, then whoever else holds something of the key. */
function nodesOf(view: KeyView): number[] {
  const places = view.walk.filter((step) => step.place !== undefined).map((step) => step.node);
  return [...new Set([...places, ...view.holders.map((holder) => holder.node)])];
}

/** What the clocks on the cards are, where they are not the paper's. */
const WHAT: Record<Versioning, string> = {
  'vector-clock': '',
  'record-clock': 'The record has one vector clock, which all its siblings share.',
  dotted: 'Each version also has a dot, a unique write id that tells siblings apart.',
  'last-write-wins': 'The version with the latest coordinator timestamp wins.',
};

const TOMBSTONE =
  ' A delete writes a tombstone, which supersedes only the versions in its context.';

/** More than these few nobody reads; the log has the rest. */
const PAST_MAX = 4;

/** Prepares a put that reconciles the siblings returned by a get. */
export type Merge = (get: OpView) => void;

export function keyTab(app: Deps, merge: Merge): TemplateResult {
  const view = app.run.snap?.key;
  const ring = app.run.snap?.ring;
  if (!view || !ring)
    return html`<p class="note">Write a key, or click its diamond, to inspect it.</p>`;
  return html`<div><div class="ih">${markIcon('key')}
      <h2><code>${app.run.keyName(view.key)}</code></h2></div>
      <p class="isub">partition ${view.partition} of ${ring.partitions}, MD5 hash
        <code>${view.position.slice(0, 8)}…</code></p></div>
    ${stateOf(app, view)} ${isShop(app.run) ? app.ui.stories?.history(view.key) : nothing}
    <section><h3>What each node stores</h3>
      ${nodesOf(view).map((node) => row(app, view, node))}</section>
    ${versionsOf(app, view)} ${mergeOf(app, view, merge)}
    ${outside(view, ring)}`;
}

/** What is wrong with a key, as a statement and as the rest of a question. */
const STATES: Partial<Record<KeyState, [string, string]>> = {
  hinted: ['A copy is in a hint.', 'is a copy in a hint'],
  under_replicated: ['It has too few copies.', 'does it have too few copies'],
  offline: ['It is only on nodes that are down.', 'is it offline'],
  lost: ['It has lost a write.', 'has it lost a write'],
};

function problemOf({ run, ui }: Deps, { key }: KeyView): [string, string] | undefined {
  // A lesson explains its own run.
  const { keys = [], lost = [] } = (ui.stories && !run.source.guide && run.snap?.health) || {};
  const state = keys.find((one) => one.key === key)?.state ?? 'replicated';
  return STATES[state] ?? (lost.some((one) => one.key === key) ? STATES.lost : undefined);
}

function stateOf(app: Deps, view: KeyView): TemplateResult | typeof nothing {
  const [statement, question] = problemOf(app, view) ?? [];
  return question
    ? html`<p>${statement} ${why(app, { key: view.key, isState: true }, question)}</p>`
    : nothing;
}

function versionsOf(app: Deps, view: KeyView): TemplateResult | typeof nothing {
  const versions = view.alive;
  const ops = app.run.snap?.ops ?? [];
  if (!versions.length) return nothing;
  const { versioning } = app.run;
  const compares = versioning === 'vector-clock';
  const past = history(view, ops, PAST_MAX);
  const title = versions.length > 1 ? count(versions.length, 'sibling') : 'Newest version';
  return html`<section><h3>${title}</h3>
    <div class="asks">${isShop(app.run) && problemOf(app, view) ? nothing : why(app, { key: view.key }, 'does it have these versions')}</div>
    ${past.length ? covered(past, versions.length, versioning) : nothing}
    ${cards(versions, ops, compares)}
    <p class="note">${compares ? disagreement(versions) : WHAT[versioning]}${
      versions.some((version) => version.deleted) ? TOMBSTONE : nothing
    }</p></section>`;
}

function mergeOf(app: Deps, view: KeyView, merge: Merge): TemplateResult | typeof nothing {
  const get = app.run.snap?.ops.find(
    (op) => op.key === view.key && op.kind === 'get' && op.outcome === 'ok',
  );
  if (!get || get.versions.length < 2 || view.alive.length < 2) return nothing;
  return html`<div class="acts2"><button class="btn"
    @click=${() => merge(get)}>Merge…</button></div>`;
}
