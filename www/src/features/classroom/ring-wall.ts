/**
 * The wall of a class whose devices are one real ring. Who is here the room's sockets know; who
 * believes whom down the nodes say themselves; messages are drawn as they pass through the room.
 */

import { html, nothing, type TemplateResult } from 'lit';
import type { FromWall, Line, ToWall } from '../../../shared/room-texts';
import { BUILD } from '../../engine/report';
import type { App } from '../../state/app';
import type { Classroom } from '../../state/classroom';
import type { KeyPress } from '../../state/keys';
import { vanish } from '../../state/rings';
import { DIGEST_VERSION, pack } from '../../state/share';
import { count } from '../../state/text';
import { Roving } from '../../ui/roving';
import { spaced, WALL } from './link';
import { circle, type Seats, wayIn } from './picture';
import { type Act, recordOf, toldOf } from './record';
import { RoomSocket } from './socket';
import { openRoom, type Ticket } from './ticket';

type Deps = Pick<App, 'run' | 'ui' | 'session'>;

const ACTS_MAX = 5000;
/** Lines of what was asked last. */
const NEWEST = 4;
/** A message is drawn for so long after it has passed. */
const SHOWN_MS = 700;

export class RingWall implements Classroom {
  readonly title: string;
  readonly #app: Deps;
  readonly #ticket: Ticket;
  readonly #link: string;
  readonly #socket: RoomSocket;
  readonly #roving: Roving;
  #seats: Seats = [];
  /** Whom each node believes down. */
  readonly #down = new Map<string, readonly string[]>();
  #passed: ToWall['passed'] = [];
  #clear: ReturnType<typeof setTimeout> | undefined;
  readonly #acts: Act[] = [];
  /** Whom the sentence is about: who went last. */
  #about = '';
  #chosen = '';
  /** The way in would lie over the messages: it comes when it is asked for. */
  #isCodeShown = false;
  /** What nobody took from the shelf is written out. */
  #isOpen = false;
  #isOff = false;
  #isClosed = false;

  constructor(app: Deps, ticket: Ticket, link: string) {
    this.#app = app;
    this.#ticket = ticket;
    this.title = `Room ${spaced(ticket.code)}`;
    this.#roving = new Roving('data-seat', () => app.ui.changed());
    this.#socket = new RoomSocket(ticket.code, {
      hello: () => ({ key: ticket.key }),
      heard: this.#heard,
      lost: () => app.ui.changed(),
      before: async () => void (await openRoom(ticket)),
    });
    this.#link = link;
  }

  end(): void {
    clearTimeout(this.#clear);
    this.#socket.end();
  }

  #say = <K extends keyof FromWall>(field: K, value: FromWall[K]): void =>
    this.#socket.say({ [field]: value });

  #heard = (field: string, value: unknown): void => {
    const told = { [field]: value } as Partial<ToWall>;
    if (told.here) this.#come(told.here);
    if (told.down) this.#down.set(told.down.seat, told.down.seats);
    if (told.did) {
      const { seat, line, outcome } = told.did;
      this.#note(seat, { line: line as Line, outcome });
    }
    if (told.passed) this.#pass(told.passed);
    if (told.bye) this.#app.ui.say(told.bye.why);
    this.#app.ui.changed();
  };

  #come(here: Seats): void {
    // The first word of a room, which may have begun anew: it is told which ring it is.
    if (!this.#seats.length) this.#say('ring', { link: this.#link, via: WALL });
    const before = new Map(this.#seats.map(({ seat, state }) => [seat, state]));
    for (const { seat, state } of here) {
      if (before.get(seat) === state) continue;
      this.#note(seat, { state });
      if (state !== 'here') this.#about = seat;
      else if (this.#about === seat) this.#about = '';
    }
    this.#seats = here;
  }

  #note(seat: string, what: Act['what']): void {
    if (this.#acts.length < ACTS_MAX) this.#acts.push({ ms: Math.round(Date.now()), seat, what });
  }

  #pass(passed: ToWall['passed']): void {
    this.#passed = passed;
    clearTimeout(this.#clear);
    this.#clear = setTimeout(() => {
      this.#passed = [];
      this.#app.ui.changed();
    }, SHOWN_MS);
  }

  // ── what is seen ────────────────────────────────────────────────────────────────────────────

  deed({ key, typing }: KeyPress): (() => void) | null {
    if (typing || key.toLowerCase() !== 'q') return null;
    return () => {
      this.#isCodeShown = !this.#isCodeShown;
      this.#app.ui.changed();
    };
  }

  stage(): TemplateResult {
    const { snap } = this.#app.run;
    const own = snap?.state.nodes[WALL]?.suspects ?? [];
    const down = new Map(this.#down).set(WALL, own);
    const nodes: Seats = [{ seat: WALL, state: 'here' }, ...this.#seats];
    const about = this.#about;
    const knows = nodes.filter(
      ({ seat, state }) => state === 'here' && down.get(seat)?.includes(about),
    );
    const all = {
      seats: nodes,
      full: new Set(knows.map(({ seat }) => seat)),
      word: `believes ${about} down`,
      roving: this.#roving,
      chosen: this.#chosen,
      choose: this.#choose,
      passed: this.#passed,
    };
    const { code, at } = this.#ticket;
    const isAlone = this.#seats.length === 0;
    const asleep = this.#seats.filter(({ state }) => state === 'asleep').length;
    const sleepers = asleep
      ? html`<p class="answered"><i class="dot asleep"></i>${asleep} asleep</p>`
      : nothing;
    const way = this.#isCodeShown || isAlone ? wayIn(at[0] ?? location.host, code) : '';
    return html`<section class="room ring" aria-label="Class">
      <div class="story"><div role="status"><h1>${this.#sentence(nodes, knows.length)}</h1></div>
        ${
          about
            ? html`<p class="answered"><i class="dot"></i>believes ${about} down</p>
              <p class="answered"><i class="dot hollow"></i>believes ${about} up</p>`
            : this.#newest()
        }
        ${sleepers} <p class="small">${at[0] ?? location.host} <b>${spaced(code)}</b></p>
        ${this.#controls()}</div>
      <div class="dial">${circle(all, way || nothing)}</div></section>`;
  }

  #sentence(nodes: Seats, knowing: number): string {
    const here = nodes.filter(({ state }) => state === 'here').length;
    const about = this.#seats.find(({ seat }) => seat === this.#about);
    if (!about) return `${count(here, 'device')}, one ring. Close a lid, and see who notices.`;
    const went = about.state === 'asleep' ? 'fell asleep' : 'closed its lid';
    const told = knowing ? ', and nobody told them' : '';
    return `${about.seat} ${went}. ${knowing} of ${here} nodes know${told}.`;
  }

  /** What people wrote themselves is its length until the teacher asks for it. */
  #newest(): TemplateResult {
    const asked = this.#acts.filter(({ what }) => 'line' in what).slice(-NEWEST);
    const told = asked.map((act) => toldOf(act, this.#isOpen));
    const isHidden = asked.some((act) => toldOf(act, true) !== toldOf(act, false));
    const open = () => {
      this.#isOpen = !this.#isOpen;
      this.#app.ui.changed();
    };
    return html`<ol aria-label="What was asked last">${told.map(
      (text) => html`<li>${text}</li>`,
    )}</ol>${
      isHidden
        ? html`<p><button class="link" aria-pressed=${this.#isOpen} @click=${open}
            >Show what was written</button></p>`
        : nothing
    }`;
  }

  #controls(): TemplateResult {
    const seat = this.#chosen;
    const out = () => {
      this.#say('out', { seat });
      this.#choose('');
    };
    const turn = (field: 'hands' | 'door', is: boolean) => {
      this.#say(field, is);
      this.#app.ui.changed();
      return is;
    };
    return html`<div class="order" role="toolbar" aria-label="Class">
      <button class="btn" aria-pressed=${this.#isOff} @click=${() => {
        this.#isOff = turn('hands', !this.#isOff);
      }}>Hands off</button>
      <button class="btn" aria-pressed=${this.#isClosed} @click=${() => {
        this.#isClosed = turn('door', !this.#isClosed);
      }}>Close the door</button>
      ${seat ? html`<button class="btn" @click=${out}>Send ${seat} out</button>` : nothing}
      <button class="btn" @click=${() => this.#open()}>Open what was done</button>
      <button class="btn" @click=${() => this.#leave('')}>Back to lessons</button></div>`;
  }

  #choose = (seat: string): void => {
    this.#chosen = seat === WALL ? '' : seat;
    this.#app.ui.changed();
  };

  /** The acts of the class, on a simulated network: the devices follow it as any run. */
  async #open(): Promise<void> {
    const scenario = recordOf(this.#acts, this.#ticket.code);
    if (!scenario) {
      this.#app.ui.say('Nobody has put or got anything yet.');
      return;
    }
    const made = { digest: '', digest_version: DIGEST_VERSION, build: BUILD };
    const run = { scenario, at_ms: 0, ...made, selection: { tab: 'ring', node: -1 } };
    await this.#leave(`#run=1.${await pack(JSON.stringify(run))}`);
  }

  /** The class goes on as it began: with hands on, and an open door. */
  async #leave(fragment: string): Promise<void> {
    if (this.#isOff) this.#say('hands', false);
    if (this.#isClosed) this.#say('door', false);
    await vanish(this.#app, fragment);
  }
}
