/** The panel beside a live ring: where its nodes run, its faults, and what else can be done. */

import { html, nothing, type TemplateResult } from 'lit';
import { FAULT_MS } from '../../../shared/observer/protocol';
import { areSame, DEFAULT_SETTINGS, settingsText } from '../../../shared/ring-settings';
import { writeLink } from '../../engine/link';
import { CART } from '../../state/content/scenarios';
import { count, shortened } from '../../state/text';
import { tintOf } from '../../ui/tint';
import type { Commands } from './commands';
import { countdown, HOSTS, type Host, type Member, partitionOf, restartsAt } from './members';
import { healthPanel, shoppersButton, shoppersPanel } from './overview';
import { problems } from './problems';
import { RequestForm } from './request-form';
import type { LiveRing } from './ring';

/** How long a kill or a network partition with a time limit lasts, for people. */
export const FAULT_TIME = count(FAULT_MS / 60_000, 'minute');

const LOCAL_HOST = /^wss?:\/\/(localhost|127\.|10\.|192\.168\.|172\.(1[6-9]|2\d|3[01])\.|\[::1\])/;

export class Panel {
  readonly form: RequestForm;
  /** The nodes chosen for one side of a network partition, while that form is open. */
  #side: Set<string> | null = null;

  constructor(
    private readonly ring: LiveRing,
    private readonly commands: Commands,
    private readonly stressLink: () => TemplateResult,
  ) {
    this.form = new RequestForm(ring, commands);
  }

  template(): TemplateResult {
    const { ring, commands } = this;
    if (ring.members.length === 0) return html`${this.#connectionHint()}`;
    const add = () => ring.ui.guard(commands.addNode());
    return html`${problems(ring, commands)} ${healthPanel(ring)} ${shoppersPanel(ring, 'panel')}
      ${shoppersButton(ring)} ${this.#faults()}
      <section class="hosts"><h2>Where the nodes run</h2>
        <ul>${this.#hosts()}</ul> ${this.#zones()} ${this.#settings()}
        <button class="btn" ?disabled=${commands.isFull} @click=${add}
          >${commands.isFull ? 'The ring is full' : 'Add a worker'}</button></section>
      ${this.#partitionForm()}
      <details><summary>Send a request…</summary>${this.form.template()}</details>
      ${this.stressLink()}
      <details><summary>More…</summary>${this.#subject()} ${this.#invitation()} ${this.#storage()}
      </details>`;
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
    if (!via) return nothing;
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
    const tint = tintOf(this.ring.members.indexOf(member), this.ring.run.snap?.live?.tints);
    return html`<span translate="no" class="node-tag ${tint}">${member.name}</span> `;
  }

  #hosts(): TemplateResult[] {
    const hosts = [...(Object.keys(HOSTS) as Host[]), null];
    return hosts.flatMap((host) => {
      const members = this.ring.members.filter((member) => member.host === host);
      if (members.length === 0) return [];
      const { one, many, transport } = host ? HOSTS[host] : SILENT;
      return html`<li><p class="tags">${members.map((member) => this.#tag(member))}</p>
        <p>${members.length > 1 ? many : one}</p><p class="note">${transport}</p></li>`;
    });
  }

  /** The faults that end by themselves, each with the time that it has left. */
  #faults(): TemplateResult | typeof nothing {
    const { commands } = this;
    const { members, ui } = this.ring;
    const row = (what: unknown, endsAt: number, label: string, extend: () => Promise<void>) =>
      endsAt === Infinity
        ? []
        : html`<li><span>${what} in ${countdown(endsAt)}</span>
            <button class="btn" aria-label="Add ${FAULT_TIME} to ${label}"
              @click=${() => ui.guard(extend())}>Add ${FAULT_TIME}</button></li>`;
    const kills = members.flatMap((one) =>
      row(html`${this.#tag(one)} restarts`, restartsAt(one), `the kill of ${one.name}`, () =>
        commands.extendKill(one.name),
      ),
    );
    const healsAt = partitionOf(members)?.endsAt ?? Infinity;
    const rows = kills.concat(
      row('The network heals', healsAt, 'the network partition', () => commands.extendPartition()),
    );
    if (rows.length === 0) return nothing;
    return html`<ul class="faults" aria-label="Faults in effect">${rows}</ul>`;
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

  #subject(): TemplateResult {
    const { ring } = this;
    const { subject } = ring;
    const recent = ring.replay.requests.map(({ key }) => key);
    const keys = [...new Set([CART, ring.key, ...recent])].filter(Boolean).slice(0, 8);
    const chosen = subject.kind === 'key' ? `key:${subject.key}` : subject.kind;
    const choose = ({ target }: Event) => {
      const { value } = target as HTMLSelectElement;
      const kind = value as 'latest' | 'all' | 'gossip';
      ring.ui.guard(
        ring.follow(value.startsWith('key:') ? { kind: 'key', key: value.slice(4) } : { kind }),
      );
    };
    const option = (value: string, text: string) =>
      html`<option value=${value} .selected=${value === chosen}>${text}</option>`;
    return html`<label class="field"><span>The picture follows</span><select @change=${choose}>
      ${option('latest', 'the latest request')} ${option('all', 'all keys')}
      ${option('gossip', 'gossip')}
      ${keys.map((key) => option(`key:${key}`, shortened(key)))}</select></label>`;
  }

  #invitation(): TemplateResult | typeof nothing {
    const { link } = this.ring;
    if (!link) return nothing;
    const address = `${location.href.replace(/[?#].*/s, '')}${writeLink(link)}`;
    const select = ({ target }: Event) => (target as HTMLInputElement).select();
    return html`<label class="field"><span>Link to this ring</span>
        <input readonly .value=${address} @focus=${select} /></label>
      <p class="note">A tab that opens it becomes a node${link.via ? '' : ', in this browser only'}.
        It holds the ring’s secret.</p>
      <a class="btn" href=${address} target="_blank" rel="noopener">Add a node in another tab</a>`;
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

const SILENT = { one: 'does not report', many: 'do not report', transport: '' };
