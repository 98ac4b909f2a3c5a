/** The wall of a class: it opens the room, asks, counts, and tells the devices what it plays. */

import { html, nothing, type TemplateResult } from 'lit';
import type { FromWall, ToWall } from '../../../shared/room-texts';
import type { App } from '../../state/app';
import type { Classroom } from '../../state/classroom';
import type { Trace } from '../../state/guide/reading';
import type { KeyPress } from '../../state/keys';
import { count } from '../../state/text';
import { Roving } from '../../ui/roving';
import { dress } from './dress';
import { linkAs, newRing, spaced, WALL } from './link';
import { Mirror } from './mirror';
import { circle, type Seats, wayIn } from './picture';
import { RoomSocket } from './socket';
import { keep, openRoom, type Ticket } from './ticket';

type Deps = Pick<App, 'run' | 'ui' | 'session' | 'playback' | 'guide'>;

export async function openClass(
  app: Deps,
  root: ShadowRoot | null,
  isCodeShown: boolean,
): Promise<void> {
  if (app.ui.room) return;
  const ticket = await openRoom();
  dress(root);
  const left = () => {
    app.ui.room?.end();
    app.ui.room = null;
    keep(null);
    app.ui.changed();
  };
  app.ui.room = new Wall(app, ticket, left, isCodeShown);
  if (app.guide.isLesson) app.guide.present(true);
  else app.ui.changed();
}

/** Whoever is to come in has done so by then, or something is in the way. */
const ALONE_MS = 30_000;

interface Vote {
  trace: Trace;
  id: string;
  isOpen: boolean;
  answered: number;
  by: ReadonlySet<string>;
  /** What was counted, vote after vote; first who was not sure. */
  rounds: number[][];
}

export class Wall implements Classroom {
  readonly title = '';
  readonly #app: Deps;
  readonly #ticket: Ticket;
  readonly #socket: RoomSocket;
  readonly #mirror: Mirror;
  readonly #roving: Roving;
  readonly #left: () => void;
  #seats: Seats = [];
  #agree: ToWall['agree'] | null = null;
  #vote: Vote | null = null;
  #votes = 0;
  /** The way in stands over the ring. */
  #isShown: boolean;
  #isLate = false;
  #isLost = false;
  #at = 0;
  #chosen = '';
  #bye = '';
  #hands = false;
  #door = false;

  /** `left` is told when the class is over. */
  constructor(app: Deps, ticket: Ticket, left: () => void, isCodeShown: boolean) {
    this.#app = app;
    this.#isShown = isCodeShown;
    this.#ticket = ticket;
    this.#left = left;
    this.#roving = new Roving('data-seat', () => app.ui.changed());
    this.#mirror = new Mirror(app, this.#say);
    this.#socket = new RoomSocket(ticket.code, {
      hello: () => ({ key: ticket.key }),
      heard: this.#heard,
      lost: this.#lost,
      before: async () => void (await openRoom(ticket)),
    });
    app.ui.on('change', this.#changed);
    setTimeout(() => {
      this.#isLate = true;
      app.ui.changed();
    }, ALONE_MS);
  }

  end(): void {
    this.#app.ui.off('change', this.#changed);
    this.#mirror.stop();
    this.#socket.end();
  }

  #say = <K extends keyof FromWall>(field: K, value: FromWall[K]): void =>
    this.#socket.say({ [field]: value });

  #heard = (field: string, value: unknown): void => {
    const told = { [field]: value } as Partial<ToWall>;
    if (told.here) {
      // The first word of a room that may have forgotten all.
      if (this.#isLost || !this.#seats.length) this.#tellAll();
      this.#isLost = false;
      this.#seats = told.here;
    }
    if (told.agree) this.#agree = told.agree;
    if (told.votes) this.#counted(told.votes);
    if (told.bye) this.#bye = told.bye.why;
    this.#app.ui.changed();
  };

  #lost = (_: number, isOver: boolean): void => {
    this.#isLost = true;
    if (isOver) {
      this.#left();
      this.#app.ui.say(this.#bye);
    } else this.#app.ui.changed();
  };

  #tellAll(): void {
    this.#mirror.again();
    if (this.#hands) this.#say('hands', true);
    if (this.#door) this.#say('door', true);
    if (this.#vote?.isOpen) this.#ask(this.#vote);
  }

  // ── votes ───────────────────────────────────────────────────────────────────────────────────

  /** A question of the lesson is a vote for as long as it is open. */
  #changed = (): void => {
    const { phase, trace } = this.#app.guide;
    const isAsked = phase === 'asked' && trace !== undefined;
    if (this.#vote?.isOpen && !(isAsked && this.#vote.trace === trace)) this.#close(this.#vote);
    if (!isAsked || this.#vote?.trace === trace) return;
    this.#vote = { trace, id: '', isOpen: true, answered: 0, by: new Set(), rounds: [] };
    this.#isShown = true;
    this.#ask(this.#vote);
  };

  #ask(vote: Vote): void {
    const { ask } = this.#app.guide.step ?? {};
    if (!ask) return;
    const id = `${Date.now().toString(36)}-${++this.#votes}`;
    Object.assign(vote, { id, isOpen: true, answered: 0, by: new Set() });
    this.#say('ask', { id, question: ask.question, choices: ask.choices.map(({ text }) => text) });
  }

  #close(vote: Vote): void {
    vote.isOpen = false;
    this.#say('close', { id: vote.id });
    this.#isShown = false;
  }

  #counted(votes: ToWall['votes']): void {
    const vote = this.#vote;
    if (!vote || vote.id !== votes.id) return;
    if ('counts' in votes) vote.rounds.push(votes.counts);
    else [vote.answered, vote.by] = [votes.answered, new Set(votes.by)];
  }

  next(): boolean {
    const { guide } = this.#app;
    const vote = this.#vote;
    if (guide.phase !== 'asked' || !vote) {
      this.#isShown = false;
      return false;
    }
    if (vote.isOpen) this.#close(vote);
    else guide.choose(mostChosen(vote.rounds.at(-1) ?? []));
    this.#app.ui.changed();
    return true;
  }

  deed({ key, typing }: KeyPress): (() => void) | null {
    if (typing) return null;
    const act = (deed: () => void) => () => {
      deed();
      this.#app.ui.changed();
    };
    const vote = this.#vote;
    const canAgain = vote && !vote.isOpen && this.#app.guide.phase === 'asked';
    if (key.toLowerCase() === 'q') return act(this.#turnCode);
    if (key.toLowerCase() === 'v' && canAgain) return act(() => this.#ask(vote));
    if (key.toLowerCase() === 'l') return act(this.#turnDoor);
    return null;
  }

  // ── what is seen ────────────────────────────────────────────────────────────────────────────

  counts(choice: number): TemplateResult | typeof nothing {
    const rounds = this.#vote?.trace === this.#app.guide.trace ? (this.#vote?.rounds ?? []) : [];
    if (!rounds.length) return nothing;
    const most = Math.max(1, ...rounds.flat());
    const n = (round: number[]) => round[choice + 1] ?? 0;
    const height = 10 * rounds.length;
    return html`<b class="hands">${rounds.map(n).join(' → ')}<span class="unseen"> votes</span></b>
      <svg class="share" height=${height} aria-hidden="true">${rounds.map(
        (round, i) => html`<svg y=${i * 10} height="8"><rect height="8"
          width="${(100 * n(round)) / most}%" /></svg>`,
      )}</svg>`;
  }

  votes(): TemplateResult {
    const vote = this.#vote;
    const here = this.#seats.filter(({ state }) => state !== 'gone').length;
    const way = html`<p class="small">${this.#address} <b>${spaced(this.#ticket.code)}</b></p>`;
    if (!vote || vote.trace !== this.#app.guide.trace) return way;
    if (vote.isOpen) {
      return html`<p class="answered" role="status"><i class="dot"></i><b>${vote.answered}</b> of
        ${here} have answered</p>`;
    }
    const all = vote.rounds.at(-1)?.reduce((sum, n) => sum + n, 0) ?? 0;
    const talk = this.#app.guide.phase === 'asked';
    return html`<p class="answered" role="status">${count(all, 'answer')}.${
      talk ? ' Talk to your neighbour, then vote again (V).' : ''
    }</p>${way}`;
  }

  stage(): TemplateResult | typeof nothing {
    const { code } = this.#ticket;
    if (!this.#isShown) return nothing;
    const isOpen = this.#vote?.isOpen ?? false;
    const all = {
      seats: this.#seats,
      full: isOpen ? (this.#vote?.by ?? new Set<string>()) : new Set<string>(),
      word: 'has answered',
      roving: this.#roving,
      chosen: this.#chosen,
      choose: this.#choose,
    };
    return html`<section class="room" aria-label="Class"><h1 class="unseen">Class</h1>
      <div class="dial">${circle(all, wayIn(this.#address, code))}</div>
      ${this.#trouble()}${this.#controls()}</section>`;
  }

  get #address(): string {
    const { at } = this.#ticket;
    return at[this.#at % Math.max(1, at.length)] ?? location.host;
  }

  #trouble(): TemplateResult | typeof nothing {
    const { at } = this.#ticket;
    if (this.#isLost) {
      return html`<p class="trouble" role="alert">The room does not answer. The wall opens it again;
        the lesson goes on.</p>`;
    }
    if (!this.#isLate || this.#seats.length) return this.#outOfStep();
    const other = () => {
      this.#at += 1;
      this.#app.ui.changed();
    };
    return html`<p class="trouble" role="alert">Nobody has come in yet. ${
      at.length > 1
        ? html`<button class="link" @click=${other}>Try this machine’s other address</button>, or
          let`
        : 'Let'
    } its firewall pass port ${this.#address.split(':')[1] ?? ''}. Some Wi-Fi keeps devices apart:
      then use a phone’s hotspot, or a deployment. Hands can be counted too.</p>`;
  }

  #outOfStep(): TemplateResult | typeof nothing {
    const { other = 0 } = this.#agree ?? {};
    if (!other) return nothing;
    return html`<p class="trouble" role="status">${count(other, 'device')} out of step: load the
      page there again.</p>`;
  }

  #controls(): TemplateResult {
    const seat = this.#chosen;
    const out = () => {
      this.#say('out', { seat });
      this.#choose('');
    };
    const hands = () => {
      this.#hands = !this.#hands;
      this.#say('hands', this.#hands);
      this.#app.ui.changed();
    };
    return html`<div class="order" role="toolbar" aria-label="Class">
      ${
        seat
          ? html`<button class="btn" @click=${out}>Send ${seat} out</button>
            <button class="btn" @click=${() => this.#choose('')}>Let ${seat} stay</button>`
          : nothing
      }
      <button class="btn" aria-pressed=${this.#hands} @click=${hands}>Hands off</button>
      <button class="btn" aria-pressed=${this.#door} @click=${this.#turnDoor}
        >Close the door</button>
      <button class="btn" @click=${this.#lessons}>Lessons</button>
      <button class="btn" title="Each device becomes a node" @click=${this.#found}
        >Be one ring</button>
      <button class="btn" @click=${this.#left}>End the class</button></div>`;
  }

  #lessons = (): void => this.#app.ui.emit('lessons');

  /** This page becomes the first node of a real ring, and takes the others in. */
  #found = (): void => {
    const { code } = this.#ticket;
    location.hash = linkAs(newRing(code), code, WALL);
  };

  #choose = (seat: string): void => {
    this.#chosen = seat;
    this.#app.ui.changed();
  };

  #turnCode = (): void => {
    this.#isShown = !this.#isShown;
  };

  #turnDoor = (): void => {
    this.#door = !this.#door;
    this.#say('door', this.#door);
    this.#app.ui.changed();
  };
}

/** The answer of the class; −1 where most are not sure. */
const mostChosen = (counts: readonly number[]): number =>
  counts.indexOf(Math.max(0, ...counts)) - 1;
