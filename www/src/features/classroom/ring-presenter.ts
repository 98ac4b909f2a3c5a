/**
 * The presenter screen of a class whose devices are the nodes of a real ring. Beside the ring's
 * picture it lists the requests and records them. It masks what participants typed.
 */

import { html, nothing, type TemplateResult } from 'lit';
import { NODES_MAX, type State, type ToWall } from '../../../shared/room-texts';
import { type RingLink, writeLink } from '../../engine/link';
import { Cart } from '../../narrator/cart';
import { Attendance, eventOf, restOf } from '../../narrator/class';
import { markedSentenceOf } from '../../narrator/sentences';
import type { ClassNode, ClassRing, RingClass } from '../../state/classroom';
import type { Clicker, KeyPress } from '../../state/keys';
import { THIS_PAGE } from '../../state/release';
import { DIGEST_VERSION, pack } from '../../state/share';
import { masked } from './cart';
import { CartPanel } from './cart-panel';
import { PRESENTER } from './link';
import { type Seats, wayIn } from './picture';
import { button, Presenter } from './presenter';
import { emptyRecord, Recorder, type Request, type RingRecord } from './recorder';
import { replayOf } from './replay';
import { load, loadShared, storeShared } from './storage';
import type { Ticket } from './ticket';

const REQUESTS_SHOWN = 4;
const LOCKED = 'All devices are locked, so nobody can add an item.';
const SAVE_EVERY_MS = 5000;

export class RingPresenter implements RingClass {
  readonly #app: ClassRing;
  readonly #presenter: Presenter;
  readonly #recorder: Recorder;
  readonly #saving = setInterval(() => this.#save(), SAVE_EVERY_MS);
  #states = new Map<string, State>();
  readonly #attendance = new Attendance();
  readonly #cart: CartPanel;
  #isTextShown = false;

  constructor(app: ClassRing, ticket: Ticket, link: RingLink) {
    const stored = loadShared<RingRecord>('record') ?? load<RingRecord>('class.record');
    this.#app = app;
    this.#cart = new CartPanel(app);
    this.#recorder = new Recorder(stored?.ring === link.ring ? stored : emptyRecord(link.ring));
    this.#presenter = new Presenter(app.ui, ticket, {
      connected: () => this.#presenter.say('ring', { link: writeLink(link), via: PRESENTER }),
      heard: this.#heard,
      ended: (reason) => app.fail(reason),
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
    this.#presenter.stop();
  }

  #save = (): void => storeShared('record', this.#recorder.record);

  #heard = ({ here, did, passed }: Partial<ToWall>): void => {
    if (here) this.#statesChanged(here.filter(({ isWatching }) => !isWatching));
    if (did) this.#recorder.addRequest(did, Date.now());
    // The caption tells of a recovery until the next write.
    if (did?.line.put) this.#attendance.returned.clear();
    if (did?.id) this.#presenter.say('recorded', { seat: did.seat, id: did.id });
    if (passed) this.#recorder.sawPackets(new Set(passed.map(([from]) => from)), Date.now());
  };

  #statesChanged(participants: Seats): void {
    const before = this.#states;
    this.#states = new Map(participants.map(({ seat, state }) => [seat, state]));
    for (const [seat, state] of this.#states) {
      if (before.get(seat) !== state) this.#recorder.sawState(seat, state, Date.now());
    }
  }

  /** Ends the ring and opens its record as a simulated run, which the participants follow. */
  async #replay(): Promise<void> {
    const settings = this.#app.run.snap?.ring;
    const scenario = settings && replayOf(this.#recorder, settings, this.#presenter.ticket.code);
    if (!scenario) return;
    const made = { digest: '', digest_version: DIGEST_VERSION, ...THIS_PAGE };
    const run = { scenario, at_ms: 0, ...made, selection: { tab: 'ring', node: -1 } };
    this.#presenter.update({ isCodeShown: false });
    await this.#app.vanish(`#run=1.${await pack(JSON.stringify(run))}`);
  }

  clicker(): Clicker | null {
    return this.#presenter.state.isCodeShown ? { next: this.#presenter.toggleCode } : null;
  }

  shortcut(press: KeyPress): (() => void) | null {
    return this.#presenter.shortcut(press);
  }

  mask(text: string): string {
    const isName = text === PRESENTER || this.#states.has(text);
    return isName || this.#isTextShown ? text : masked(text);
  }

  nodeActions(node: string): { label: string; act(): unknown }[] {
    if (!this.#states.has(node)) return [];
    return [{ label: `Remove ${node} from the class`, act: () => this.#presenter.remove(node) }];
  }

  caption(nodes: readonly ClassNode[]): string {
    const { run } = this.#app;
    if (!run.snap || nodes.length === 0) return '';
    this.#attendance.update(nodes, ({ name, isSilent }) => {
      const state = this.#states.get(name);
      if (state === 'asleep') return state;
      // A phone may be locked before its page can tell the room.
      return isSilent ? (state === 'gone' ? state : 'silent') : undefined;
    });
    const cart = new Cart(run, run.snap);
    const event = eventOf(nodes, cart, this.#attendance);
    if (this.#presenter.state.areDevicesLocked)
      return `${LOCKED} ${event ? markedSentenceOf(event) : ''}`;
    return markedSentenceOf(event ?? restOf(nodes.length, cart, PRESENTER));
  }

  panel(): TemplateResult {
    const { participants, state, joinUrl, ticket } = this.#presenter;
    const isCodeShown = state.isCodeShown || participants.length === 0;
    const watchers = participants.filter(
      ({ isWatching, state }) => isWatching && state !== 'gone',
    ).length;
    const limit = html`<p class="small">The ring has ${NODES_MAX} places. Only watching: ${watchers}.</p>`;
    return html`<section class="story" aria-label="Class">
      ${isCodeShown ? html`<div class="invitation">${wayIn(joinUrl, ticket.code)}</div>` : [this.#cart.template(), this.#requests()]}
      ${watchers > 0 ? limit : nothing} ${this.#presenter.joinLine()} ${this.#toolbar()}</section>`;
  }

  #requests(): TemplateResult {
    const { requests } = this.#recorder.record;
    // An addition is listed once: by its write, or by its read if that failed.
    const listed = requests.filter(
      ({ kind, item, outcome }) => !item || kind === 'put' || outcome !== 'ok',
    );
    const latest = listed.slice(-REQUESTS_SHOWN);
    // Typed text stays in the cart after its request has left the list.
    const hasOwnText = listed.some(
      (one) => !one.item && describe(one, true) !== describe(one, false),
    );
    const toggle = () => {
      this.#isTextShown = !this.#isTextShown;
      this.#app.update();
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
      button('Back to lessons', () => void app.vanish('')),
    ]);
  }
}

/** "K4 added bread to cart:ann". Text that a participant typed is masked unless `isShown`. */
export function describe(
  { node, kind, key, value = '', item, outcome }: Request,
  isShown: boolean,
) {
  const shown = (text: string) => (isShown ? text : masked(text));
  const action = { put: `put ${shown(value)} into`, get: 'read', delete: 'deleted' }[kind];
  const failure = outcome === 'ok' ? '' : outcome === 'refused' ? ': refused' : ': timed out';
  const addition = item && `${failure ? 'tried to add' : 'added'} ${shown(item)} to`;
  return `${node} ${addition || action} ${shown(key)}${failure}`;
}
