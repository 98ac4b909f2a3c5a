/** A participant whose device is a node of the class's ring. It reports to the presenter. */

import type { ToSeat } from '../../../shared/room-texts';
import type { App } from '../../state/app';
import type { Classroom } from '../../state/classroom';
import { FORMING, isForming } from '../../state/prompt';
import { vanish } from '../../state/rings';
import { GOODS } from './goods';
import { spaced } from './link';
import { type Participant, participantIn } from './participant';
import { type Report, Reporter } from './reporter';
import { load, store } from './storage';

type Deps = Pick<App, 'run' | 'ui' | 'session' | 'guide'>;

const REPEAT_MS = 2000;

export class RingParticipant implements Classroom {
  readonly title: string;
  readonly shelf = GOODS;
  readonly #app: Deps;
  readonly #me: Participant;
  readonly #ring: string;
  readonly #reporter: Reporter;
  readonly #timer = setInterval(() => this.#report(), REPEAT_MS);
  #isLocked = false;
  /** The suspects that the presenter knows of, as JSON. */
  #suspects = '';

  constructor(app: Deps, code: string, ring: string) {
    const stored = load<{ ring: string; reports: Report[] }>('class.outbox');
    this.#app = app;
    this.title = `Class ${spaced(code)}`;
    this.#ring = ring;
    this.#reporter = new Reporter(stored?.ring === ring ? stored.reports : []);
    this.#me = participantIn(code);
    this.#me.listen(this.#heard);
    app.ui.on('change', this.#changed);
  }

  get off(): string {
    if (this.#isLocked) return 'The presenter has locked all devices.';
    return isForming(this.#app) ? FORMING : '';
  }

  end(): void {
    clearInterval(this.#timer);
    this.#app.ui.off('change', this.#changed);
    this.#me.leave();
  }

  #heard = ({ you, ring, bye, hands, run, recorded }: Partial<ToSeat>): void => {
    // This device or the presenter has reconnected.
    if (you || ring) this.#suspects = '';
    if (bye) this.#app.ui.say(bye.why);
    if (hands !== undefined) this.#isLocked = hands;
    if (recorded) {
      this.#reporter.acknowledge(recorded.id);
      this.#outboxChanged();
    }
    // The presenter has ended the ring, and perhaps already formed another.
    const isReplaced = ring && !ring.link.startsWith(`#ring=${this.#ring}.`);
    if (run || isReplaced) void vanish(this.#app, `#room=${this.#me.code}`);
    if (this.#me.isOver) void vanish(this.#app, '');
    this.#app.ui.changed();
  };

  #changed = (): void => {
    const { snap, real } = this.#app.run;
    if (!snap || !real) return;
    const suspects = snap.state.nodes[real.name]?.suspects ?? [];
    if (JSON.stringify(suspects) !== this.#suspects) this.#me.say('down', [...suspects]);
    this.#suspects = JSON.stringify(suspects);
    if (this.#reporter.observe(snap.ops, Date.now())) this.#outboxChanged();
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
