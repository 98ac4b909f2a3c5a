/** A participant whose device is a node of the class's ring. It reports to the presenter. */

import { html, type TemplateResult } from 'lit';
import type { ToSeat } from '../../../shared/room-texts';
import type { ClassRing, RingClass } from '../../state/classroom';
import { CART } from '../../state/content/scenarios';
import type { ClassFacts } from '../../state/narrator-live';
import { GOODS } from './goods';
import { spaced } from './link';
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
  readonly #timer = setInterval(() => this.#report(), REPEAT_MS);
  #isLocked = false;

  constructor(app: ClassRing, code: string, ring: string) {
    const stored = load<{ ring: string; reports: Report[] }>('class.outbox');
    this.#app = app;
    this.title = `Class ${spaced(code)}`;
    this.#ring = ring;
    this.#reporter = new Reporter(stored?.ring === ring ? stored.reports : []);
    this.#me = participantIn(code);
    this.#me.listen(this.#heard);
    app.ui.on('change', this.#changed);
  }

  facts(): ClassFacts {
    return { role: 'participant', isLocked: this.#isLocked };
  }

  panel(): TemplateResult {
    const app = this.#app;
    const { r = 1, w = 1, homes_min = 0 } = app.run.snap?.ring ?? {};
    const isMember = app.run.nodeIndex(this.#me.name) >= 0;
    const isOff = this.#isLocked || !isMember || homes_min < Math.max(r, w);
    const button = (item: string) => html`<button class="btn"
      @click=${() => app.ui.guard(app.put(CART, item))}>${item}</button>`;
    return html`<fieldset ?disabled=${isOff}><legend>Put one of these into ${CART}:</legend>
      <div class="shelf">${GOODS.map(button)}</div>
      <details><summary>Send a request…</summary>${app.requestForm()}</details></fieldset>`;
  }

  end(): void {
    clearInterval(this.#timer);
    this.#app.ui.off('change', this.#changed);
    this.#me.leave();
  }

  #heard = ({ ring, bye, hands, run, recorded }: Partial<ToSeat>): void => {
    if (bye) this.#app.ui.say(bye.why);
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
