/** A device whose node is in the class's real ring: it tells the wall what it did and believes. */

import type { ToSeat } from '../../../shared/room-texts';
import type { OpView } from '../../engine/types';
import type { App } from '../../state/app';
import type { Classroom } from '../../state/classroom';
import { FORMING, isForming } from '../../state/prompt';
import { vanish } from '../../state/rings';
import { GOODS } from './goods';
import { spaced } from './link';
import { type Seat, seatIn } from './seat';

type Deps = Pick<App, 'run' | 'ui' | 'session' | 'guide'>;

export class RingSeat implements Classroom {
  readonly title: string;
  readonly shelf = GOODS;
  #isOff = false;
  readonly #app: Deps;
  readonly #seat: Seat;
  /** Answered requests that the wall knows of. */
  readonly #told = new Set<string>();
  #down = '[]';

  constructor(app: Deps, code: string) {
    this.#app = app;
    this.title = `Room ${spaced(code)}`;
    this.#seat = seatIn(code);
    this.#seat.attend(this.#heard);
    app.ui.on('change', this.#changed);
  }

  get off(): string {
    if (this.#isOff) return 'Hands off: the wall alone acts now.';
    return isForming(this.#app) ? FORMING : '';
  }

  end(): void {
    this.#app.ui.off('change', this.#changed);
    this.#seat.leave();
  }

  #heard = (told: Partial<ToSeat>): void => {
    if (told.you) this.#down = '[]';
    if (told.bye) this.#app.ui.say(told.bye.why);
    if (told.hands !== undefined) this.#isOff = told.hands;
    // The wall plays a run again: the ring is over.
    if (told.run) void vanish(this.#app, `#room=${this.#seat.code}`);
    if (this.#seat.isOver) void vanish(this.#app, '');
    this.#app.ui.changed();
  };

  #changed = (): void => {
    const { snap, real } = this.#app.run;
    if (!snap || !real) return;
    const down = JSON.stringify(snap.state.nodes[real.name]?.suspects ?? []);
    if (down !== this.#down) this.#seat.say({ down: JSON.parse(down) });
    this.#down = down;
    for (const op of snap.ops) if (op.outcome !== 'pending') this.#tell(op);
  };

  #tell({ id, kind, key, value, outcome }: OpView): void {
    if (this.#told.has(id)) return;
    this.#told.add(id);
    const asked = kind === 'put' && typeof value === 'string' ? { key, value } : { key };
    this.#seat.say({ did: { line: { [kind]: asked }, outcome } });
  }
}
