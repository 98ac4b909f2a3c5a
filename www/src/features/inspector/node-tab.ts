/** A node: what it stores, believes and holds for others, and what can befall it. */

import { html, nothing, type TemplateResult } from 'lit';
import type { Command } from '../../engine/actions';
import type { Change, NodeView } from '../../engine/types';
import type { App } from '../../state/app';
import { count, seconds, valueText } from '../../state/text';
import { valued } from '../../ui/cards';
import { markIcon } from '../../ui/marks';
import { nodeTag } from '../../ui/node-tag';
import { row } from '../../ui/rows';
import { sign } from '../../ui/sign';
import type { Leaver } from './leave';
import { why } from './why';

type Deps = Pick<App, 'run' | 'ui' | 'session' | 'playback' | 'actions'>;

const KEYS_SHOWN = 12;
const PHIS_SHOWN = 12;

/** On the ring, the node's menu has the common actions. Other views have no such menu. */
function actions(app: Deps, view: NodeView, leaver: Leaver): TemplateResult {
  const { name, state } = view;
  const button = (text: string, command: Command) =>
    html`<button class="btn" @click=${() => app.actions.act(command)}>${text}</button>`;
  if (state === 'left') return html``;
  const hasMenu = ['', 'ring'].includes(app.ui.view);
  if (state === 'crashed') {
    const repair = button('Repair disk', { disk: { node: name, is: 'well' } });
    return html`<div class="acts2">
      ${hasMenu ? nothing : button(`Restart ${name}`, { restart: { node: name } })}
      ${view.disk === 'failing' ? repair : nothing}</div>`;
  }
  return html`<div class="acts2">
    ${hasMenu ? nothing : button(`Kill ${name}`, { crash: { node: name, disk: 'keep' } })}
    ${
      state === 'paused'
        ? button('Resume', { resume: { node: name } })
        : button('Pause', { pause: { node: name } })
    } ${leaver.button(name)}</div>${leaver.plan(name)} ${rarer(app, view)}`;
}

/** What befalls a node less often. */
function rarer(app: Deps, { name, disk }: NodeView): TemplateResult {
  const button = (text: string, command: Command) =>
    html`<button class="btn" @click=${() => app.actions.act(command)}>${text}</button>`;
  return html`<details class="rarer"><summary>More faults</summary><div class="acts2">
    ${button('Kill during a flush', { crash: { node: name, disk: 'torn' } })}
    ${
      disk === 'well'
        ? html`${button('Fill disk', { disk: { node: name, is: 'full' } })}
            ${button('Fail disk', { disk: { node: name, is: 'failing' } })}`
        : button('Repair disk', { disk: { node: name, is: 'well' } })
    }
    ${button('Back up disk', { backup: { node: name } })}
    ${button('Kill and restore backup', { crash: { node: name, disk: 'old' } })}</div></details>`;
}

function stateWords(view: NodeView): unknown {
  const kept = view.state === 'crashed' ? ', disk kept' : '';
  const ill = view.disk && view.disk !== 'well' ? `, disk ${view.disk}` : kept;
  const disk = view.disk_lost ? ', disk lost' : ill;
  const mark =
    view.state === 'crashed'
      ? markIcon(view.disk_lost ? 'diskLost' : 'down')
      : sign(view.state === 'up' ? 'ok' : 'off');
  return html`${mark}${view.state}${disk}`;
}

/** What a crash would take with it. */
function bufferRow(app: Deps, { buffered = 0 }: NodeView): TemplateResult | typeof nothing {
  const max = app.run.settings.write_buffer;
  if (!max) return nothing;
  const share = Math.min(100, (buffered / max) * 100);
  return row(
    'write buffer',
    html`<span>${buffered} of ${count(max, 'write')}</span><span class="gauge" role="meter"
      aria-label="Write buffer" aria-valuemin="0" aria-valuemax=${max} aria-valuenow=${buffered}
      ><i .style=${`width:${share.toFixed(1)}%`}></i></span>`,
  );
}

export function storedRows(app: Deps, view: NodeView): TemplateResult {
  const more = view.keys.length - KEYS_SHOWN;
  return html`<section><h3>Stores ${count(view.keys.length, 'key')}</h3>
    ${view.keys.slice(0, KEYS_SHOWN).map(
      (entry) => html`<div class="rr two"><button class="link"
        @click=${() => app.ui.select({ tab: 'key', key: valueText(entry.key) })}
        >${app.run.keyName(valueText(entry.key))}</button>
        <span class="what">${entry.versions.map(valued)}${
          entry.versions.length > 1 ? html`<span>${markIcon('siblings')} siblings</span>` : nothing
        }</span></div>`,
    )}
    ${more > 0 ? html`<p class="note">and ${more} more</p>` : nothing}</section>`;
}

export function hintWhy(app: Deps, holder: number, target: string, key: string) {
  const hint = { holder, target: app.run.nodeIndex(target), key };
  return why(app, { hint }, `is there a hint for ${target}`);
}

export function hintRows(app: Deps, view: NodeView): TemplateResult | typeof nothing {
  if (!view.hints.length) return nothing;
  return html`<section><h3>Holds ${count(view.hints.length, 'hint')}</h3>
    ${view.hints.map(
      (hint) => html`<div class="rr two"><span class="what"
          >${markIcon('hint')} for ${hint.for}</span>
        <span class="what"><code>${app.run.keyName(valueText(hint.key))}</code
          >${hint.versions.map(valued)}
          ${hintWhy(app, view.index, hint.for, valueText(hint.key))}</span></div>`,
    )}</section>`;
}

/** How late each other's heartbeat is, for how regular it was; the greatest first. */
function phiRow(view: NodeView): TemplateResult | typeof nothing {
  const phis = Object.entries(view.phi ?? {}).sort((a, b) => b[1] - a[1]);
  if (!phis.length) return nothing;
  const one = ([name, phi]: [string, number]) =>
    html`<span class="fig"><b>${name}</b> ${phi.toFixed(2)}</span>`;
  const more = phis.length - PHIS_SHOWN;
  return row(
    'phi per node',
    html`${phis.slice(0, PHIS_SHOWN).map(one)}${more > 0 ? `and ${more} more` : nothing}`,
  );
}

/** While clients wait too long, handoff, anti-entropy and transfers take fewer slices (§6.5). */
function yieldsRow({ yields }: NodeView): TemplateResult | typeof nothing {
  if (!yields) return nothing;
  const { slices, of, late, requests } = yields;
  const words = `${slices} of ${of} time slices; ${late} of ${requests} recent requests were slow`;
  return row('background', words);
}

/** Where tokens are not partitions (strategy 2), tokens are what is counted. */
function owned(app: Deps, view: NodeView): string {
  const ring = app.run.snap?.ring;
  const zone = ring?.nodes[view.index]?.zone;
  const tokens = count(view.partitions, ring?.strategy === 2 ? 'token' : 'partition');
  return zone ? `${tokens}, in zone ${zone}` : tokens;
}

/** Two nodes with the same root hold the same records (§4.7). */
function merkleRow(app: Deps, view: NodeView): TemplateResult | typeof nothing {
  const root = app.run.snap?.state.nodes[view.name]?.merkle_root;
  if (!root || !view.keys.length) return nothing;
  return html`<section><h3>Anti-entropy</h3>${row('Merkle root', html`<code>${root}</code>`)}
    </section>`;
}

/** Who was told, and when by that one's clock. Those who founded the ring were told by nobody. */
export const changeWords = ({ node, change, at_ms, by }: Change): string => {
  if (at_ms === 0 && by === node) return 'founding member';
  return `${change} at ${seconds(at_ms)} s, recorded by ${by}`;
};

function historyRows(view: NodeView): TemplateResult | typeof nothing {
  const history = view.history ?? [];
  if (!history.length) return nothing;
  return html`<section><h3>Membership</h3>${history.map((one) =>
    row(one.change === 'joined' ? 'join' : 'leave', changeWords(one)),
  )}</section>`;
}

function believes(app: Deps, who: string, whom: string, short?: string) {
  const belief = { node: app.run.nodeIndex(who), whom: app.run.nodeIndex(whom) };
  return why(app, { belief }, `does ${who} suspect ${whom}`, short);
}

/** Who suspects it, as one list to read, and then why each does. */
function suspectors(app: Deps, { name, suspected_by: by }: NodeView) {
  if (!by.length) return 'nobody';
  const asks = by.map((who) => believes(app, who, name, by.length > 1 ? `Why ${who}?` : 'Why?'));
  return html`<span>${by.join(', ')}</span> <span class="asks">${asks}</span>`;
}

export function nodeTab(app: Deps, leaver: Leaver): TemplateResult {
  const view = app.run.snap?.node;
  if (!view) return html`<p class="note">Click a node on the ring to inspect it.</p>`;
  const suspects = view.suspects.map(
    (s) => html`<span>${s.node}: ${s.why}, since ${seconds(s.since_ms)} s
      ${believes(app, view.name, s.node)}</span>`,
  );
  const life = view.incarnation === null ? '' : `, incarnation ${view.incarnation}`;
  return html`<div><div class="ih"><h2>Node ${nodeTag(app.run, view.index)}</h2></div>
      <p class="isub">${owned(app, view)}${life}</p></div>
    ${actions(app, view, leaver)}
    <section><h3>State and failure detection</h3>
      ${row('state', stateWords(view))} ${bufferRow(app, view)}
      ${row('suspected by', suspectors(app, view))}
      ${row('suspects', suspects.length ? suspects : 'nobody')}
      ${phiRow(view)}
      ${yieldsRow(view)}
      ${view.coordinating.length ? row('coordinates', view.coordinating.join(', ')) : nothing}
    </section>
    ${hintRows(app, view)} ${storedRows(app, view)} ${merkleRow(app, view)}
    ${historyRows(view)}`;
}
