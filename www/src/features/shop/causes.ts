/** The shop's left column: its data centres, its model of shoppers, its capacity, and the rarer actions. */

import { html, nothing, type TemplateResult } from 'lit';
import type { Command } from '../../engine/actions';
import { shoppersOf } from '../../state/shop/traffic';
import { asZones, cutOff, reconnections, type Zone } from '../../state/zones';
import { close, closeOnBlur, keys } from '../../ui/dropdown';
import type { Widgets } from '../../ui/mode';
import { modelSentence } from '../../ui/outcomes-words';
import type { ShopRing, ShopSituation } from '../../ui/shop-ring';
import { tintOf } from '../../ui/tint';

/** The page's own parts of "More actions". */
export type Tools = Pick<Widgets, 'tools' | 'checks' | 'closeToolForm'>;

/** A card counts its nodes if it has more than these. */
const DISCS_MAX = 8;

/** Returns the two entries of a data centre's menu: one for its network, and one for its power. */
export function zoneActions(
  { ring, crashed }: ShopSituation,
  { name, nodes }: Zone,
): [string, Command[]][] {
  const running = nodes.filter((node) => !crashed.includes(node));
  const reconnect = reconnections(ring, name);
  return [
    reconnect.length > 0 ? ['Reconnect', reconnect] : ['Cut off', [cutOff(ring.nodes, name)]],
    running.length > 0
      ? ['Switch off', running.map((node) => ({ crash: { node } }))]
      : ['Switch on', nodes.map((node) => ({ restart: { node } }))],
  ];
}

function card(ring: ShopRing, situation: ShopSituation, zone: Zone): TemplateResult {
  const { name, nodes } = zone;
  const down = new Set(situation.report.health.outstanding.down);
  const up = nodes.filter((node) => !down.has(node)).length;
  const sides = situation.sides.length > 1 ? situation.sides : [];
  const isCutOff = sides.some((side) => asZones([zone], side).length > 0);
  const members = new Set(nodes);
  const isSplit = sides.filter((side) => side.some((node) => members.has(node))).length > 1;
  const trouble = (up === 0 && 'down') || (isCutOff && 'cut off') || (isSplit && 'split') || '';
  const disc = (node: string) =>
    html`<span translate="no" class="zone-node ${down.has(node) ? 'is-dead' : ''}">${node}</span> `;
  const entry = ([label, commands]: [string, Command[]]) =>
    html`<button class="btn" aria-label="${label} ${name}" @click=${() => ring.act(commands)}
      >${label}</button>`;
  const first = situation.ring.nodes.findIndex((node) => node.name === nodes[0]);
  return html`<li class="${tintOf(first, situation.tints)} ${isCutOff ? 'is-cut-off' : ''}">
    <details class="zone-card ${trouble ? 'has-fault' : ''}" @focusout=${closeOnBlur} @keydown=${keys}>
      <summary><b>${name}</b><i class="caret"></i> <em>${trouble}</em>
        <span class="zone-nodes">${nodes.length > DISCS_MAX ? `${up} of ${nodes.length} up` : nodes.map(disc)}</span></summary>
      <div class="zone-menu" tabindex="-1" @click=${close}>${zoneActions(situation, zone).map(entry)}</div>
    </details></li>`;
}

function rareActions(ring: ShopRing, widgets: Tools): TemplateResult {
  const placement = ring.can.switchPlacement?.();
  const title = 'Replay this run with the other placement (§4.2)';
  const closeForm = ({ target }: Event) =>
    (target as HTMLDetailsElement).open || widgets.closeToolForm();
  return html`<details class="rare-actions" @toggle=${closeForm}><summary>More actions</summary>
    ${widgets.tools(['cut', 'add', 'request', 'heal'])}
    <div class="button-row">
      ${placement && html`<button class="btn" title=${title} @click=${placement.act}>${placement.label}</button>`}
      <button class="btn" @click=${() => ring.startOver()}>Start over</button></div>
    ${widgets.checks()}</details>`;
}

export function causes(
  ring: ShopRing,
  situation: ShopSituation,
  widgets: Tools,
  capacity: TemplateResult,
): TemplateResult {
  const { zones = [], actions } = situation;
  return html`<section class="causes" aria-label="Causes">
    <h2>${zones.length > 0 ? 'Data centres' : 'One data centre'}</h2>
    ${zones.length > 0 ? html`<ul class="zone-list">${zones.map((zone) => card(ring, situation, zone))}</ul>` : nothing}
    <p class="shop-model">${modelSentence(shoppersOf(actions), zones.length)}</p>
    ${capacity} ${rareActions(ring, widgets)}</section>`;
}
