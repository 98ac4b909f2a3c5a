/** The panels beside a live ring: where its nodes run, its health, and what else can be done. */

import { html, nothing, type TemplateResult } from 'lit';
import { areSame, DEFAULT_SETTINGS, settingsText } from '../../../shared/ring-settings';
import { writeLink } from '../../engine/link';
import { type Commands, FAULT_TIME } from '../../live/acting/commands';
import { EXPIRED, LIMIT_MINUTES } from '../../live/acting/shoppers';
import { HOSTS, type Host, type Member, partitionOf } from '../../live/observing/members';
import { transportsOf } from '../../live/observing/transports';
import type { LiveRing } from '../../live/ring';
import { needsDots } from '../../state/dots';
import { zoneNames } from '../../state/shop/scenario';
import { placeAddress } from '../../ui/header';
import { engineLink } from '../../ui/places';
import { tintsOf } from '../../ui/ring/turns';
import { panel } from '../../ui/shop/health-panel';
import { headline, reason } from '../../ui/shop/health-words';
import { modelSentence } from '../../ui/shop/outcomes-words';
import { tintOf } from '../../ui/tint';
import { countdowns } from './countdowns';
import { problems } from './problems';
import { healthOf } from './shop-widgets';

const LOCAL_HOST = /^wss?:\/\/(localhost|127\.|10\.|192\.168\.|172\.(1[6-9]|2\d|3[01])\.|\[::1\])/;

/** The table and an open node can fill the column above the fold. */
function scrollToOpened({ currentTarget }: Event): void {
  const fold = currentTarget as HTMLDetailsElement;
  if (fold.open) fold.querySelector('.live-tools > *')?.scrollIntoView({ block: 'center' });
}

export class Panel {
  /** The nodes chosen for one side of a network partition, while that form is open. */
  #side: Set<string> | null = null;

  /** `endLiveWrite` closes the shop's live write, if it is open. */
  constructor(
    private readonly ring: LiveRing,
    private readonly commands: Commands,
    private readonly stressLink: () => TemplateResult,
    private readonly host: HTMLElement,
    private readonly endLiveWrite: () => void,
  ) {}

  /** Shown above the whiteboard's table. */
  alerts(): TemplateResult {
    const { ring, commands } = this;
    if (ring.members.length === 0) return html`${this.#connectionHint()}`;
    return html`${problems(ring, commands)} ${countdowns(ring, commands)}`;
  }

  /** Shown below the table. A phone has a tab for it, so there it is not folded. */
  hosts(gossipButton: unknown): TemplateResult | typeof nothing {
    const { ring } = this;
    if (ring.members.length === 0) return nothing;
    const content = html`<div class="live-tools" role="group" aria-label="Hosts">${this.#invitation()}
      ${this.#shoppersButton()} ${this.stressLink()} ${gossipButton}
      <section class="hosts"><h2>Where the nodes run</h2>
        <ul>${this.#hosts()}</ul> ${this.#zones()} ${this.#settings()} ${this.#storage()}</section>
      ${this.#health()}</div>`;
    return ring.ui.isPhone
      ? content
      : html`${this.#dotsLink()}<details class="hosts-fold" @toggle=${scrollToOpened}
          ><summary class="quiet">Hosts and tools<i class="caret"></i></summary>
          ${content}</details>`;
  }

  /** The shop's screen folds these under "More actions". */
  tools(): TemplateResult {
    const { ring } = this;
    const model = modelSentence(ring.shoppers.action.shop, zoneNames(ring.members).length);
    return html`<div class="live-tools">${this.#shoppersButton()}
      <p class="note">They send ${ring.shoppers.rate} requests a second. ${model}</p>
      ${this.#partitionForm()}
      <details><summary>Invite another tab…</summary>${this.#invitation()} ${this.#storage()}</details></div>`;
  }

  /** Whether the shop can open on these nodes. The browser's own whiteboard and shop have a ring each. */
  get #hasShop(): boolean {
    const { kind, isShop = false } = this.ring.visit;
    return kind !== 'own' || isShop;
  }

  #shoppersButton(): TemplateResult {
    const { ring } = this;
    const { shoppers, ui } = ring;
    if (!this.#hasShop) return engineLink(this.host, 'shop', 'real', 'Start the shoppers', 'btn');
    const toggle = (): void => {
      if (shoppers.areRunning) shoppers.stop();
      else {
        this.endLiveWrite();
        ui.guard(ring.startShoppers());
      }
      ui.changed();
    };
    const limit = shoppers.hasExpired
      ? EXPIRED
      : `The shoppers stop after ${LIMIT_MINUTES} minutes.`;
    return html`<button class="btn" @click=${toggle}
      >${shoppers.areRunning ? 'Stop' : 'Start'} the shoppers</button>
      ${ring.reports?.isMetered ? html`<p class="note" data-announce>${limit}</p>` : nothing}`;
  }

  #dotsLink(): TemplateResult | typeof nothing {
    const { run } = this.ring;
    if (!run.snap?.key || !needsDots(run, run.snap.key)) return nothing;
    return html`<a class="quiet dots-link" href=${placeAddress('lesson=13', this.host)} target="_blank"
      >What is a dot? Lesson 13</a>`;
  }

  #health(): TemplateResult | typeof nothing {
    const { ring } = this;
    const { situation, ui } = ring;
    if (!situation) return nothing;
    const act = (): void => {
      this.endLiveWrite();
      ui.guard(ring.follow({ kind: 'shop' }));
    };
    const offers = this.#hasShop ? [{ label: 'Show all keys', act }] : [];
    const { title, loss } = headline(situation);
    return html`${panel(healthOf(ring, situation, offers))}
      <p class="unseen" data-announce="running">${title}${loss && ', with a loss'}. ${reason(situation)}</p>`;
  }

  #zones(): TemplateResult | typeof nothing {
    const { members } = this.ring;
    const names = [...new Set(members.flatMap(({ zone }) => zone || []))];
    const inZone = (zone: string) => members.flatMap((one) => (one.zone === zone ? one.name : []));
    const zones = names.map((zone) => `${zone} (${inZone(zone).join(', ')})`).join(', ');
    return zones ? html`<p class="note" data-testid="zones">Zones: ${zones}</p>` : nothing;
  }

  /** A public page needs the browser's permission to connect to the local network. */
  #connectionHint(): TemplateResult | typeof nothing {
    const via = this.ring.link?.via ?? '';
    const nodes = [...(this.ring.reports?.nodes.values() ?? [])];
    if (!via || nodes.some(({ report }) => report?.needsFounding)) return nothing;
    const needsPermission = LOCAL_HOST.test(via) && location.protocol === 'https:';
    return html`<p class="note">If this lasts, check that the node is running, and that it allows
      pages from ${location.origin}.
      ${needsPermission ? 'If the browser asks for local network access, allow it.' : ''}</p>`;
  }

  #settings(): TemplateResult | typeof nothing {
    const { settings = DEFAULT_SETTINGS } = this.ring.reports?.view ?? {};
    if (areSame(settings, DEFAULT_SETTINGS)) return nothing;
    return html`<p class="note">${settingsText(settings)}</p>`;
  }

  #tag(member: Member): TemplateResult {
    const tint = tintOf(this.ring.members.indexOf(member), tintsOf(this.ring.run.snap));
    return html`<span translate="no" class="node-tag ${tint}">${member.name}</span> `;
  }

  #hosts(): TemplateResult[] {
    const hosts = [...(Object.keys(HOSTS) as Host[]), null];
    return hosts.flatMap((host) => {
      const members = this.ring.members.filter((member) => member.host === host);
      if (members.length === 0) return [];
      const { one, many } = host ? HOSTS[host] : SILENT;
      return html`<li><p class="tags">${members.map((member) => this.#tag(member))}</p>
        <p>${members.length > 1 ? many : one}</p><p class="note">${transportsOf(members)}</p></li>`;
    });
  }

  #partitionForm(): TemplateResult {
    const { commands } = this;
    const { members, ui } = this.ring;
    if (partitionOf(members)) {
      const heal = () => ui.guard(commands.heal());
      return html`<button class="btn" @click=${heal}>Heal now</button>`;
    }
    const names = members.map(({ name }) => name);
    const side = this.#side ?? new Set(names.slice(0, Math.floor(names.length / 3) || 1));
    const [one = [], other = []] = [true, false].map((is) =>
      names.filter((n) => side.has(n) === is),
    );
    const limit = commands.hasTimeLimit(members) ? ` for ${FAULT_TIME}` : '';
    const toggle = (name: string) => () => {
      if (!side.delete(name)) side.add(name);
      this.#side = side;
      ui.changed();
    };
    const submit = (event: Event) => {
      event.preventDefault();
      ui.guard(commands.partition(one, other));
    };
    return html`<details><summary>Partition the network…</summary><form @submit=${submit}>
      <fieldset><legend>Separate these nodes from the others${limit}:</legend>
        ${names.map(
          (name) => html`<label class="check"><input type="checkbox" .checked=${side.has(name)}
            @change=${toggle(name)} />${name}</label>`,
        )}</fieldset>
      <button class="btn" ?disabled=${one.length === 0 || other.length === 0}>Partition</button>
    </form></details>`;
  }

  #invitation(): TemplateResult | typeof nothing {
    const { link } = this.ring;
    if (!link) return nothing;
    const address = `${location.href.replace(/[?#].*/s, '')}${writeLink(link)}`;
    const select = ({ target }: Event) => (target as HTMLInputElement).select();
    return html`<a class="btn" href=${address} target="_blank" rel="noopener">Add a node in another tab</a>
      <label class="field"><span>Link to this ring</span>
        <input readonly .value=${address} @focus=${select} /></label>
      <p class="note">A tab that opens it becomes a node${link.via ? '' : ', in this browser only'}.
        It holds the ring’s secret.</p>`;
  }

  #storage(): TemplateResult | typeof nothing {
    const { local } = this.ring;
    const started = local?.supervisor(local.names[0] ?? '')?.started;
    if (!started) return nothing;
    const store = started.storage === 'opfs' ? 'files in this browser (OPFS)' : 'IndexedDB';
    const lock = started.lock === 'lock' ? 'a Web Lock' : 'a lease';
    return html`<p class="note">Journals are in ${store}, and ${lock} keeps each node from running
      twice. The browser may delete them when space is short.</p>`;
  }
}

const SILENT = { one: 'does not report', many: 'do not report' };
