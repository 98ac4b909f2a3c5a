/** A participant whose device is a node of the class's ring. It reports to the presenter. */

import { html, type TemplateResult } from 'lit';
import type { ToSeat } from '../../../shared/room-texts';
import { Cart } from '../../narrator/cart';
import { Attendance, eventOf, restOf } from '../../narrator/class';
import { markedSentenceOf } from '../../narrator/sentences';
import type { ClassNode, ClassRing, RingClass } from '../../state/classroom';
import { CART } from '../../state/content/scenarios';
import { GOODS, Shopper } from './cart';
import { CartPanel } from './cart-panel';
import { PRESENTER, spaced } from './link';
import { type Participant, participantIn } from './participant';
import { type Report, Reporter } from './reporter';
import { load, store } from './storage';

const REPEAT_MS = 2000;

export class RingParticipant implements RingClass {
  readonly title: string;
  readonly pollsReplicasOnly = true;
  readonly #app: ClassRing;
  readonly #me: Participant;
  readonly #ring: string;
  readonly #reporter: Reporter;
  readonly #shopper: Shopper;
  readonly #cart: CartPanel;
  readonly #attendance = new Attendance();
  readonly #timer = setInterval(() => this.#report(), REPEAT_MS);
  #isLocked = false;

  constructor(app: ClassRing, code: string, ring: string) {
    const stored = load<{ ring: string; reports: Report[] }>('class.outbox');
    this.#app = app;
    this.title = `Class ${spaced(code)}`;
    this.#ring = ring;
    this.#shopper = new Shopper(app.request);
    this.#cart = new CartPanel(app);
    this.#reporter = new Reporter(stored?.ring === ring ? stored.reports : []);
    this.#me = participantIn(code);
    this.#me.listen(this.#heard);
    app.ui.on('change', this.#changed);
  }

  get #isFormed(): boolean {
    const { run } = this.#app;
    const { r = 1, w = 1, homes_min = 0 } = run.snap?.ring ?? {};
    return run.nodeIndex(this.#me.name) >= 0 && homes_min >= Math.max(r, w);
  }

  caption(nodes: readonly ClassNode[]): string {
    const { run } = this.#app;
    if (this.#isLocked) return 'The presenter has locked all devices.';
    if (!this.#isFormed || run.snap?.key?.key !== CART) return '';
    this.#attendance.update(nodes, ({ isSilent }) => (isSilent ? 'silent' : undefined));
    // To a phone that wakes up, it is the other nodes that seem to return.
    const attendance = { absent: this.#attendance.absent, returned: new Set<string>() };
    const cart = new Cart(run, run.snap);
    return markedSentenceOf(
      eventOf(nodes, cart, attendance) ?? restOf(nodes.length, cart, PRESENTER),
    );
  }

  #add(item: string): void {
    const { ui } = this.#app;
    if (this.#shopper.pending.has(item)) return;
    ui.guard(this.#shopper.add(item).finally(() => ui.changed()));
    ui.dismissNotice();
  }

  panel(): TemplateResult {
    const app = this.#app;
    const button = (item: string) => html`<button class="btn"
      aria-disabled=${this.#shopper.pending.has(item)} @click=${() => this.#add(item)}
      >${item}</button>`;
    return html`<fieldset ?disabled=${this.#isLocked || !this.#isFormed}>
      <legend>Add an item to ${CART}:</legend>
      <div class="shelf">${GOODS.map(button)}</div>
      ${this.#cart.template()}
      <details><summary>Send a request…</summary>${app.requestForm()}</details></fieldset>`;
  }

  end(): void {
    clearInterval(this.#timer);
    this.#app.ui.off('change', this.#changed);
    this.#me.leave();
  }

  #heard = ({ ring, bye, hands, run, recorded }: Partial<ToSeat>): void => {
    // The other tab needs this one's node.
    if (this.#me.isReplaced) this.#app.fail(this.#me.error);
    else if (bye) this.#app.ui.say(bye.why);
    if (hands !== undefined) this.#isLocked = hands;
    if (recorded) {
      this.#reporter.acknowledge(recorded.id);
      this.#outboxChanged();
    }
    // The presenter has ended the ring, and perhaps already formed another.
    const isReplaced = ring && !ring.link.startsWith(`#ring=${this.#ring}.`);
    if (run || isReplaced) void this.#app.vanish(`#room=${this.#me.code}`);
    if (this.#me.isOver) void this.#app.vanish('');
    this.#app.ui.changed();
  };

  #changed = (): void => {
    if (this.#reporter.observe(this.#app.requests(), Date.now())) this.#outboxChanged();
  };

  #outboxChanged(): void {
    const reports = this.#reporter.outbox;
    store('class.outbox', reports.length ? { ring: this.#ring, reports } : null);
    this.#report();
  }

  #report(): void {
    const did = this.#reporter.next(Date.now());
    if (did) this.#me.say('did', did);
  }
}
