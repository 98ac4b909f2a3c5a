/**
 * The presenter screen of a class whose devices are the nodes of a real ring. It shows the packets
 * that pass through the room and which nodes suspect a missing one, and records the requests.
 */

import { html, nothing, type TemplateResult } from 'lit';
import type { State, ToWall } from '../../../shared/room-texts';
import { type RingLink, writeLink } from '../../engine/link';
import { BUILD } from '../../engine/report';
import type { App } from '../../state/app';
import type { Classroom } from '../../state/classroom';
import { CART } from '../../state/content/scenarios';
import type { KeyPress } from '../../state/keys';
import { vanish } from '../../state/rings';
import { DIGEST_VERSION, pack } from '../../state/share';
import { count } from '../../state/text';
import { GOODS } from './goods';
import { PRESENTER } from './link';
import { circle, type Seats, wayIn } from './picture';
import { button, Presenter } from './presenter';
import { emptyRecord, Recorder, type Request, type RingRecord } from './recorder';
import { replayOf } from './replay';
import { load, store } from './storage';
import type { Ticket } from './ticket';

type Deps = Pick<App, 'run' | 'ui' | 'session'>;

const REQUESTS_SHOWN = 4;
const PACKET_SHOWN_MS = 700;
const SAVE_EVERY_MS = 5000;

export class RingPresenter implements Classroom {
  readonly #app: Deps;
  readonly #presenter: Presenter;
  readonly #recorder: Recorder;
  readonly #saving = setInterval(() => this.#save(), SAVE_EVERY_MS);
  /** Each node's suspects. */
  readonly #suspects = new Map<string, readonly string[]>();
  #states = new Map<string, State>();
  #packets: ToWall['passed'] = [];
  #clearPackets: ReturnType<typeof setTimeout> | undefined;
  /** The participant who went missing last. */
  #missing = '';
  #isTextShown = false;

  constructor(app: Deps, ticket: Ticket, link: RingLink) {
    const stored = load<RingRecord>('class.record');
    this.#app = app;
    this.#recorder = new Recorder(stored?.ring === link.ring ? stored : emptyRecord(link.ring));
    this.#presenter = new Presenter(app.ui, ticket, {
      connected: () => this.#presenter.say('ring', { link: writeLink(link), via: PRESENTER }),
      heard: this.#heard,
      ended: () => {},
    });
    addEventListener('pagehide', this.#save);
  }

  get title(): string {
    return this.#presenter.title;
  }

  end(): void {
    this.#save();
    removeEventListener('pagehide', this.#save);
    clearInterval(this.#saving);
    clearTimeout(this.#clearPackets);
    this.#presenter.stop();
  }

  #save = (): void => store('class.record', this.#recorder.record);

  #heard = ({ here, down, did, passed }: Partial<ToWall>): void => {
    if (here) this.#statesChanged(here);
    if (down) this.#suspects.set(down.seat, down.seats);
    if (did) this.#recorder.addRequest(did, Date.now());
    if (did?.id) this.#presenter.say('recorded', { seat: did.seat, id: did.id });
    if (passed) this.#packetsPassed(passed);
  };

  #statesChanged(participants: Seats): void {
    const before = this.#states;
    this.#states = new Map(participants.map(({ seat, state }) => [seat, state]));
    for (const [seat, state] of this.#states) {
      if (before.get(seat) === state) continue;
      this.#recorder.sawState(seat, state, Date.now());
      const isNode = this.#recorder.record.nodes.some(({ name }) => name === seat);
      if (state !== 'here' && isNode) this.#missing = seat;
    }
    if ((this.#states.get(this.#missing) ?? 'here') === 'here') this.#missing = '';
  }

  #packetsPassed(packets: ToWall['passed']): void {
    this.#recorder.sawPackets(new Set(packets.map(([from]) => from)), Date.now());
    this.#packets = packets;
    clearTimeout(this.#clearPackets);
    this.#clearPackets = setTimeout(() => {
      this.#packets = [];
      this.#app.ui.changed();
    }, PACKET_SHOWN_MS);
  }

  /** Ends the ring and opens its record as a simulated run, which the participants follow. */
  async #replay(): Promise<void> {
    const settings = this.#app.run.snap?.ring;
    const scenario = settings && replayOf(this.#recorder, settings, this.#presenter.ticket.code);
    if (!scenario) return;
    const made = { digest: '', digest_version: DIGEST_VERSION, build: BUILD };
    const run = { scenario, at_ms: 0, ...made, selection: { tab: 'ring', node: -1 } };
    this.#presenter.update({ isCodeShown: false });
    await vanish(this.#app, `#run=1.${await pack(JSON.stringify(run))}`);
  }

  deed(press: KeyPress): (() => void) | null {
    return this.#presenter.shortcut(press);
  }

  stage(): TemplateResult {
    const presenter = this.#presenter;
    const { participants } = presenter;
    const own = this.#app.run.snap?.state.nodes[PRESENTER]?.suspects ?? [];
    const suspects = new Map(this.#suspects).set(PRESENTER, own);
    const nodes: Seats = [{ seat: PRESENTER, state: 'here' }, ...participants];
    const running = nodes.filter(({ state }) => state === 'here').map(({ seat }) => seat);
    const missing = this.#missing;
    const suspecting = running.filter((seat) => suspects.get(seat)?.includes(missing));
    const all = {
      seats: nodes,
      full: new Set(suspecting),
      word: `suspects ${missing}`,
      passed: this.#packets,
      ...presenter.selection,
    };
    const isCodeShown = presenter.state.isCodeShown || participants.length === 0;
    const code = isCodeShown ? wayIn(presenter.joinUrl, presenter.ticket.code) : nothing;
    const legend = html`<p class="answered"><i class="dot"></i>suspects ${missing}</p>
      <p class="answered"><i class="dot hollow"></i>still thinks ${missing} is up</p>`;
    return html`<section class="room ring" aria-label="Class">
      <div class="story">
        <div role="status"><h1>${this.#headline(running.length, suspecting.length)}</h1></div>
        ${missing ? legend : nothing} ${this.#requests()} ${presenter.joinLine()}
        ${this.#toolbar()}</div>
      <div class="dial">${circle(all, code)}</div></section>`;
  }

  #headline(running: number, suspecting: number): string {
    if (!this.#missing) {
      return `A ring of ${count(running, 'device')}. Lock a phone, and see who notices.`;
    }
    const what = this.#states.get(this.#missing) === 'asleep' ? 'is asleep' : 'has disconnected';
    const verb = suspecting === 1 ? 'suspects' : 'suspect';
    return `${this.#missing} ${what}. ${suspecting} of ${count(running, 'node')} ${verb} it.`;
  }

  #requests(): TemplateResult {
    const latest = this.#recorder.record.requests.slice(-REQUESTS_SHOWN);
    const hasOwnText = latest.some((one) => describe(one, true) !== describe(one, false));
    const toggle = () => {
      this.#isTextShown = !this.#isTextShown;
      this.#app.ui.changed();
    };
    return html`<ol aria-label="Latest requests">${latest.map(
      (request) => html`<li>${describe(request, this.#isTextShown)}</li>`,
    )}</ol>${
      hasOwnText
        ? html`<p><button class="link" aria-pressed=${this.#isTextShown} @click=${toggle}
            >Show typed text</button></p>`
        : nothing
    }${this.#recorder.isFull ? html`<p>The record is full. The replay ends here.</p>` : nothing}`;
  }

  #toolbar(): TemplateResult {
    const app = this.#app;
    const canReplay = this.#recorder.record.requests.some(({ outcome }) => outcome !== 'refused');
    return this.#presenter.toolbar(nothing, [
      canReplay ? button('Replay in the simulator', () => app.ui.guard(this.#replay())) : nothing,
      button('Back to lessons', () => void vanish(app, '')),
    ]);
  }
}

/** "K4 put bread into cart:ann". Text that a participant typed is masked unless `isShown`. */
export function describe({ node, kind, key, value = '', outcome }: Request, isShown: boolean) {
  const masked = (text: string) =>
    isShown || [CART, ...GOODS].includes(text) ? text : `(${count([...text].length, 'character')})`;
  const action = { put: `put ${masked(value)} into`, get: 'read', delete: 'deleted' }[kind];
  const failure = outcome === 'ok' ? '' : outcome === 'refused' ? ': refused' : ': timed out';
  return `${node} ${action} ${masked(key)}${failure}`;
}
