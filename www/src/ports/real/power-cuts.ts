/** Leads to the two faults that happen outside the page: a window closes, and a server stops. */

import { html } from 'lit';
import { listed, plural } from '../../../shared/prose.ts';
import { isOnLoopback, writeLink } from '../../engine/link';
import type { RunAction } from '../../engine/types';
import type { Commands } from '../../live/acting/commands';
import { WINDOW_PARAMETER } from '../../live/hosting/window-marks';
import type { Member } from '../../live/observing/members';
import type { LiveRing } from '../../live/ring';
import type { Offer, PowerCut, Prompt, Situation } from '../../state/shop/situation';

/** What the page can do about further windows. */
export interface Desktop {
  /** False where a window would hide the shop, or could not open its journals. */
  hasWindows(): boolean;
  /** Returns the address of this page with another query. */
  addressOf(query: string): string;
  /** Returns null if the browser has blocked the window. */
  open(address: string, zone: string): Pick<Window, 'close' | 'closed'> | null;
}

/** The tab's data centre takes the first of these names that the server does not use. */
const TAB_ZONES = ['East', 'North', 'South', 'West', 'Central', 'Browser'];
const OPENING_MS_MAX = 15_000;

const zonesOf = (members: readonly Member[]): string[] => [
  ...new Set(members.flatMap(({ zone }) => zone || [])),
];

export class PowerCuts {
  readonly #opened = new Map<string, ReturnType<Desktop['open']>>();
  /** The data centre whose window has been asked for, until that has taken the nodes. */
  #opening: { zone: string; at: number } | null = null;
  #addedZone = '';
  /** The members when the tab's data centre was last found to hold every key. */
  #completeWith = '';

  constructor(
    private readonly ring: LiveRing,
    private readonly commands: Commands,
    private readonly desktop: Desktop,
  ) {}

  /** Returns the entry of a data centre's menu that moves it, if it can move. */
  moveOffer(zone: string): Offer | undefined {
    const { windows, members, ui } = this.ring;
    if (windows?.of(zone) === 'open') {
      return { label: 'Move back to this tab', act: () => ui.guard(windows.recall(zone)) };
    }
    const isHere = members.every((one) => one.zone !== zone || one.host === 'this tab');
    if (!isHere || !this.desktop.hasWindows()) return undefined;
    return { label: 'Move to its own window', act: () => this.#open(zone) };
  }

  /** Describes a move in progress, or offers a link in place of a blocked window. */
  move(): Prompt | undefined {
    const { windows, members, ui } = this.ring;
    const [moving] = zonesOf(members.filter(({ absence }) => absence === 'moving'));
    if (this.#opening && windows?.of(this.#opening.zone)) this.#opening = null;
    if (moving) {
      return {
        text: `${moving}’s nodes are starting from their journals.`,
        waiting: 'Starting…',
      };
    }
    if (!this.#opening) return undefined;
    const { zone, at } = this.#opening;
    const opened = this.#opened.get(zone);
    if (opened?.closed || (opened && performance.now() > at + OPENING_MS_MAX)) return undefined;
    if (opened) return { text: `${zone}’s window is opening…`, waiting: 'Starting…' };
    const cancel = () => {
      this.#opening = null;
      ui.changed();
    };
    return {
      text: 'The browser blocked the window. Use this link, and then return to the shop.',
      aside: html`<a class="btn" href=${this.#addressOf(zone)} target="_blank">Open ${zone}</a>`,
      offer: { label: 'Cancel', act: cancel },
    };
  }

  window({ incident }: Situation): PowerCut | undefined {
    const { windows, members } = this.ring;
    const zones = this.ring.zones.names.filter((zone) => zonesOf(members).includes(zone));
    const away = zones.findLast((zone) => windows?.of(zone) === 'open');
    if (windows && away) {
      const opened = this.#opened.get(away);
      const close = { label: `Close ${away}’s window`, act: () => opened?.close() };
      return {
        text: `${away} runs in its own window. Close that to cut the power: will shoppers notice?`,
        offer: opened?.closed === false ? close : undefined,
        waiting: 'Waiting…',
        isUnderway: !incident || (incident.to_ms ?? Infinity) < windows.movedAt,
      };
    }
    const zone = zones.findLast((one) => this.moveOffer(one));
    // After a window that never took its nodes, the main button switches the data centre off.
    if (!zone || this.#opening) return undefined;
    return {
      text: `Give ${zone} a window of its own, so that you can really cut its power.`,
      offer: { label: `Move ${zone} to a window`, act: () => this.#open(zone) },
      isUnderway: false,
    };
  }

  /** This needs a server that the user can stop, and room for one more zone among the replicas. */
  server({ report, incident, n, noun }: Situation): PowerCut | undefined {
    const { link, members, local, shoppers } = this.ring;
    const served = members.filter(({ observed }) => observed?.runtime === 'durable-object');
    const theirs = zonesOf(served);
    const [own] = zonesOf(
      members.filter((it) => !theirs.includes(it.zone) && local?.isStored(it.name)),
    );
    const zones = zonesOf(members).length + Number(!own);
    if (!link || !isOnLoopback(link) || theirs.length === 0 || zones > n) return undefined;
    const isTaken = (name: string) =>
      members.some(({ zone }) => zone.toLowerCase() === name.toLowerCase());
    const zone = own ?? TAB_ZONES.find((name) => !isTaken(name)) ?? '';
    const isOwnJoin = ({ kind, nodes: [node = ''] }: RunAction) =>
      kind === 'join' && this.ring.member(node)?.zone === zone;
    const isUnderway =
      served.every(({ state }) => state === 'up') && (incident?.causes ?? []).every(isOwnJoin);
    if (!own && !(this.#addedZone === zone && this.commands.isAdding)) {
      const size = Math.max(n, Math.round(served.length / theirs.length));
      const where = `${listed(theirs)} ${plural(theirs.length, 'runs', 'run')} on the edge server.`;
      return {
        text: `${where} Add a data centre in this tab${shoppers.areRunning ? '' : ', and start the shoppers'}.`,
        offer: { label: `Add ${zone} in this tab`, act: () => this.#addZone(zone, size) },
        isUnderway,
      };
    }
    // With at most N zones, each zone of a healthy ring has a replica of every key.
    const names = members.map(({ name }) => name).join();
    if (own && report.health.status === 'healthy') this.#completeWith = names;
    const holdsAll = this.#completeWith === names && !this.commands.isAdding;
    const text = holdsAll
      ? `${zone} holds every ${noun}. Stop the server with Ctrl+C in its terminal: can ${zone} serve alone?`
      : `${zone} runs in this tab, and is receiving its replicas.`;
    return { text, waiting: holdsAll ? 'Waiting for Ctrl+C…' : 'Copying…', isUnderway };
  }

  #addZone(zone: string, size: number): void {
    const { ring, commands } = this;
    if (!ring.shoppers.areRunning) ring.ui.guard(ring.startShoppers());
    this.#addedZone = zone;
    // An earlier data centre of this name may have left the mark of its window.
    ring.ui.guard(
      Promise.all([ring.windows?.recall(zone), commands.addNodes(Array(size).fill(zone))]),
    );
  }

  #open(zone: string): void {
    this.#opened.set(zone, this.desktop.open(this.#addressOf(zone), zone));
    this.#opening = { zone, at: performance.now() };
    this.ring.ui.changed();
  }

  #addressOf(zone: string): string {
    const { link } = this.ring;
    const address = this.desktop.addressOf(`live&${WINDOW_PARAMETER}=${encodeURIComponent(zone)}`);
    // Both windows must use the same kind of lock and of store.
    const without = link?.without.length ? `&without=${link.without.join()}` : '';
    return link ? address + writeLink(link) + without : address;
  }
}
