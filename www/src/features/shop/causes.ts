/** The shop's left column: its data centres, its model of shoppers, its capacity, and the rarer actions. */

import { html, nothing, type TemplateResult } from 'lit';
import type { Command } from '../../engine/actions';
import { FAULTS } from '../../state/faults';
import type { RingPort } from '../../state/ring-port';
import type { Offer, ShopSituation } from '../../state/shop/situation';
import { shoppersOf } from '../../state/shop/traffic';
import { asZones, cutOff, reconnections, type Zone } from '../../state/shop/zones';
import { close, closeOnBlur, keys } from '../../ui/dropdown';
import { markIcon } from '../../ui/marks';
import { modelSentence } from '../../ui/shop/outcomes-words';
import type { Card, ShopPage, ShopWidgets } from '../../ui/shop/shop-page';
import { shapeClass, tintOf } from '../../ui/tint';

/** The page's own parts of "More actions". */
export type Tools = Pick<ShopWidgets, 'tools' | 'checks' | 'closeToolForm'>;

/** A card counts its nodes if it has more than these. */
const DISCS_MAX = 8;

/** Returns the entries of a card's menu: one for its network, and one for its power. */
export function zoneActions(
  { ring, crashed }: ShopSituation,
  { name, nodes }: Zone,
): [string, Command[]][] {
  const running = nodes.filter((node) => !crashed.includes(node));
  // A host's card is no zone of the ring.
  const own = new Set(nodes);
  const all = ring.nodes.map((node) => (own.has(node.name) ? { ...node, zone: name } : node));
  const reconnect = reconnections({ ...ring, nodes: all }, name);
  const network: [string, Command[]] =
    reconnect.length > 0 ? ['Reconnect', reconnect] : ['Cut off', [cutOff(all, name)]];
  return [
    ...(nodes.length < all.length ? [network] : []),
    running.length > 0
      ? ['Switch off', FAULTS.kill.begin.commands(running)]
      : ['Switch on', FAULTS.kill.undo.commands(nodes)],
  ];
}

function card(ring: RingPort, situation: ShopSituation, zone: Card): TemplateResult {
  const { name, nodes, place, absence, offers = [] } = zone;
  const down = new Set(situation.report.health.outstanding.down);
  const up = nodes.filter((node) => !down.has(node)).length;
  const sides = situation.sides.length > 1 ? situation.sides : [];
  const isCutOff = sides.some((side) => asZones([zone], side).length > 0);
  const members = new Set(nodes);
  const isSplit = sides.filter((side) => side.some((node) => members.has(node))).length > 1;
  const trouble =
    absence || (up === 0 && 'down') || (isCutOff && 'cut off') || (isSplit && 'split') || '';
  const indexOf = (node: string) => situation.ring.nodes.findIndex((one) => one.name === node);
  const tint = (node: string) => tintOf(indexOf(node), situation.tints);
  const downDisc = (node: string) => `down-disc${shapeClass(situation.tints?.[indexOf(node)])}`;
  // Nobody knows whether a real node that does not respond is down.
  const { silent = [], closed = [] } = situation.gaps ?? {};
  const isSilent = (node: string) => silent.includes(node) && !closed.includes(node);
  const disc = (node: string) =>
    html`<span translate="no" class="zone-node ${down.has(node) ? downDisc(node) : tint(node)}">${node}${down.has(node) ? markIcon(isSilent(node) ? 'suspected' : 'down') : nothing}</span> `;
  // The nodes of a host share no tint.
  const dot = situation.zones?.length
    ? html`<i class="zone-dot ${tint(nodes[0] ?? '')}"></i>`
    : nothing;
  const entry = ([label, commands]: [string, Command[]]) =>
    html`<button class="btn" aria-label="${label} ${name}" @click=${() => ring.act(commands)}
      >${label}</button>`;
  const other = ({ label, act }: Offer) =>
    html`<button class="btn" @click=${act}>${label}</button>`;
  const offerKill = ({ target }: Event) => {
    const victim = nodes.find((node) => !down.has(node));
    if (victim && (target as HTMLDetailsElement).open) ring.expectKill?.(victim);
  };
  return html`<li class=${isCutOff ? 'is-cut-off' : ''}>
    <details class="zone-card ${trouble ? 'has-fault' : ''}" @toggle=${offerKill} @focusout=${closeOnBlur} @keydown=${keys}>
      <summary><b>${name}</b><i class="caret"></i> <em>${trouble}</em>
        ${place && !absence ? html`<span class="zone-place">${place}</span>` : nothing}
        <span class="zone-nodes">${nodes.length > DISCS_MAX ? [dot, `${up} of ${nodes.length} up`] : nodes.map(disc)}</span></summary>
      <div class="zone-menu" tabindex="-1" @click=${close}>${zoneActions(situation, zone).map(entry)}
        ${offers.map(other)}</div>
    </details></li>`;
}

function rareActions(
  ring: RingPort,
  page: ShopPage,
  widgets: Tools,
  model: string,
): TemplateResult {
  const { startOver } = ring;
  const placement = ring.can.switchPlacement?.();
  const title = 'Replay this run with the other placement (§4.2)';
  const closeForm = ({ target }: Event) =>
    (target as HTMLDetailsElement).open || widgets.closeToolForm?.();
  return html`<details class="rare-actions" @toggle=${closeForm}><summary>More actions</summary>
    ${widgets.tools(['cut', 'add', 'heal'])}
    <div class="button-row">
      ${placement && html`<button class="btn" title=${title} @click=${placement.act}>${placement.label}</button>`}
      ${startOver && html`<button class="btn" @click=${() => startOver().catch(page.say)}>Start over</button>`}</div>
    ${model && html`<p class="shop-model">${model}</p>`} ${widgets.checks?.()}</details>`;
}

export function causes(
  ring: RingPort,
  page: ShopPage,
  situation: ShopSituation,
  widgets: Tools,
  capacity: TemplateResult,
): TemplateResult {
  const { zones = [], actions } = situation;
  const { hosts } = page;
  const cards = hosts?.cards() ?? zones;
  const model = modelSentence(shoppersOf(actions), zones.length);
  return html`<section class="causes" aria-label="Causes">
    <h2 class=${zones.length > 0 ? 'unseen' : ''}>${zones.length > 0 ? 'Data centres' : hosts ? 'Hosts' : 'One data centre'}</h2>
    ${cards.length > 0 ? html`<ul class="zone-list">${cards.map((zone) => card(ring, situation, zone))}</ul>` : nothing}
    ${hosts?.activity()}
    ${capacity} ${rareActions(ring, page, widgets, hosts ? '' : model)}</section>`;
}
