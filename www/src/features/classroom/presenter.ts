/** What both presenter screens share: the connection, the participants and the class controls. */

import { html, nothing, type TemplateResult } from 'lit';
import {
  type FromWall,
  PARTICIPANTS_MAX,
  ROOM_CLOSE,
  type ToWall,
} from '../../../shared/room-texts';
import type { App } from '../../state/app';
import type { KeyPress } from '../../state/keys';
import type { Destination } from '../../state/place';
import { Roving } from '../../ui/roving';
import { storeVotes } from './earlier-votes';
import { joinUrl, spaced, typedForm } from './link';
import type { Seats } from './picture';
import { PointerActivity } from './pointer';
import { type PollHistory, Polls } from './polls';
import { BLOCKED, RoomSocket } from './socket';
import { load, loadShared, store, storeShared } from './storage';
import type { StoredQuestion } from './stored-question';
import { forgetClass, NeedsSecret, openRoom, type Ticket } from './ticket';
import { downloadVotes, hasVotes } from './votes-csv';

/** What survives a reload of the presenter screen, or the closing of its tab. */
export interface Stored {
  code: string;
  isCodeShown: boolean;
  areDevicesLocked: boolean;
  isJoiningClosed: boolean;
  /** The names of removed participants, for a server that has lost the class. */
  removed: string[];
  /** Which of the server's addresses is shown. */
  address: number;
  votes: PollHistory;
  /** Where a new tab resumes: in the ring of this link, or else at this step. */
  ring?: string;
  place?: Pick<Destination, 'subject' | 'step' | 'isShortLecture'>;
  /** The screen of that step. Absent on the step's own. */
  screen?: number;
  /** Set during the demonstration. */
  question?: StoredQuestion;
}

interface Handlers {
  /** The room has accepted a connection. It may have restarted, so send it the current state. */
  connected(): void;
  heard(message: Partial<ToWall>): void;
  /** This tab no longer presents. `reason` is empty if the presenter has ended the class. */
  ended(reason: string): void;
}

export const button = (label: string, click: () => void, isPressed?: boolean): TemplateResult =>
  html`<button class="btn" aria-pressed=${isPressed ?? nothing} @click=${(event: MouseEvent) => {
    // After a click, Space must advance the lesson instead of pressing this button again.
    if (event.detail) (event.currentTarget as HTMLElement).blur();
    click();
  }}>${label}</button>`;

export class Presenter {
  readonly ticket: Ticket;
  readonly state: Stored;
  readonly polls: Polls;
  participants: Seats = [];
  #connection: 'up' | 'down' | 'no class' = 'up';
  #isEnding = false;
  #refused = 0;
  #ping: ReturnType<typeof setTimeout> | undefined;
  readonly #handlers: Handlers;
  readonly #ui: App['ui'];
  readonly #socket: RoomSocket;
  readonly #roving: Roving;
  readonly #pointer: PointerActivity;
  #selected = '';
  #goodbye = '';

  constructor(ui: App['ui'], ticket: Ticket, handlers: Handlers) {
    const { code, key, pass } = ticket;
    const stored = loadShared<Stored>('presenter') ?? load<Stored>('class.presenter');
    this.#handlers = handlers;
    this.#ui = ui;
    this.ticket = ticket;
    this.state = {
      code,
      isCodeShown: true,
      areDevicesLocked: false,
      isJoiningClosed: false,
      address: 0,
      removed: [],
      votes: { polls: [], stage: 'done' },
      ...(stored?.code === code && stored),
    };
    this.polls = new Polls(this.state.votes, this.send);
    this.#roving = new Roving('data-seat', () => ui.changed());
    this.#pointer = new PointerActivity(() => ui.changed());
    this.#socket = new RoomSocket(code, {
      role: 'presenter',
      hello: () => ({ key, door: this.state.isJoiningClosed, out: this.state.removed }),
      pass: () => pass,
      connected: () => {
        [this.#connection, this.#goodbye] = ['up', ''];
        if (this.#isEnding) return this.say('end', true);
        this.#sendRules();
        this.polls.resend();
        handlers.connected();
        this.#refreshAddresses();
      },
      heard: (field, value) => {
        const message = { [field]: value } as Partial<ToWall>;
        if (message.here) this.participants = message.here;
        if (message.pong) return;
        if (message.refused) this.#refused = message.refused;
        if (message.bye) this.#goodbye = message.bye.why;
        if (message.votes && 'counts' in message.votes) {
          this.polls.setCounts(message.votes.id, message.votes.counts);
          this.update();
        }
        handlers.heard(message);
        ui.changed();
      },
      lost: (closeCode, isFinal) => this.#lost(closeCode, isFinal),
    });
    this.update();
  }

  stop(): void {
    this.#pointer.stop();
    this.#socket.end();
  }

  /** Ends the class for everybody, once the server has confirmed that. */
  endClass(): void {
    // A second press gives up on a server that cannot be reached.
    if (this.#isEnding || this.#connection === 'no class') this.#forget();
    this.#isEnding = true;
    this.say('end', true);
    this.#ui.changed();
  }

  #forget(): void {
    this.#handlers.ended('');
    forgetClass();
    storeVotes(this.state.code, []);
  }

  #lost(code: number, isFinal: boolean): void {
    if (this.#isEnding && (code === ROOM_CLOSE.over || code === ROOM_CLOSE.nowhere)) this.#forget();
    else if (isFinal && code === ROOM_CLOSE.superseded) {
      store('class', null);
      this.#handlers.ended('Another tab is now presenting.');
    } else if (isFinal) this.#connection = 'no class';
    else if (code === ROOM_CLOSE.nowhere) void this.#reopen(false).catch(() => {});
    else this.#connection = 'down';
    this.#ui.changed();
  }

  async #reopen(canAsk: boolean): Promise<void> {
    try {
      await openRoom(this.ticket, canAsk);
      if (canAsk) this.#socket.start();
    } catch (error) {
      if (!(error instanceof NeedsSecret)) throw error;
      this.#connection = 'no class';
      this.#ui.changed();
    }
  }

  /** The laptop may be on another network than when the class was opened. */
  #refreshAddresses(): void {
    const update = ({ at }: Ticket) => {
      this.ticket.at = at;
      this.#ui.changed();
    };
    openRoom(this.ticket, false).then(update, () => {});
  }

  say = <K extends keyof FromWall>(field: K, value: FromWall[K]): void =>
    this.send({ [field]: value });

  /** One ping follows each burst of messages. Without its reply, `connected` sends them again. */
  send = (message: Partial<FromWall>): void => {
    this.#socket.say(message);
    clearTimeout(this.#ping);
    this.#ping = setTimeout(() => this.#socket.request());
  };

  /** Applies a change to the state, stores it and renders. */
  update(change: Partial<Stored> = {}): void {
    store('class.presenter', Object.assign(this.state, change));
    // A tab that another has replaced may not know it yet.
    if (this.#socket.hasRole) {
      const { code, votes } = this.state;
      storeShared('presenter', this.state);
      if (hasVotes(votes.polls)) storeVotes(code, votes.polls);
    }
    this.#ui.changed();
  }

  toggleCode = (): void => this.update({ isCodeShown: !this.state.isCodeShown });

  #setRule(rule: Partial<Stored>): void {
    this.update(rule);
    this.#sendRules();
  }

  #sendRules(): void {
    this.say('hands', this.state.areDevicesLocked);
    this.say('door', this.state.isJoiningClosed);
  }

  #toggleJoining = (): void => this.#setRule({ isJoiningClosed: !this.state.isJoiningClosed });

  shortcut({ key, typing }: KeyPress): (() => void) | null {
    if (typing) return null;
    if (key.toLowerCase() === 'q') return this.toggleCode;
    return key.toLowerCase() === 'l' ? this.#toggleJoining : null;
  }

  get joinUrl(): string {
    const { at, code } = this.ticket;
    return joinUrl(at[this.state.address % Math.max(1, at.length)] ?? location.origin, code);
  }

  get title(): string {
    return `Class ${spaced(this.ticket.code)}`;
  }

  /** The properties of `circle` that let the presenter select a participant. */
  get selection() {
    return { roving: this.#roving, chosen: this.#selected, choose: this.#select };
  }

  #select = (name: string): void => {
    const isParticipant = this.participants.some(({ seat }) => seat === name);
    this.#selected = isParticipant && name !== this.#selected ? name : '';
    this.#ui.changed();
  };

  remove(seat: string): void {
    this.update({ removed: [...new Set([...this.state.removed, seat])] });
    this.say('out', { seat });
    this.#select('');
  }

  joinLine(): TemplateResult {
    const problem = this.#problem();
    return html`<p class="small">Join at <a class="join-link" href="/${this.ticket.code}" target="_blank" rel="noopener"
        title="Rehearse: open a participant in a new tab"><b>${typedForm(this.joinUrl)}</b></a></p>
      ${problem ? html`<p class="small" role="alert">${problem}</p>` : nothing}`;
  }

  #problem(): TemplateResult | string {
    if (this.#connection === 'no class') {
      return html`${this.#goodbye || 'The server no longer has this class.'}
        ${button('Reopen it', () => this.#ui.guard(this.#reopen(true)))}`;
    }
    if (this.#connection === 'down') {
      if (this.#isEnding)
        return 'The server has not confirmed the end. Press End class again to leave anyway.';
      return this.#socket.isBlocked ? BLOCKED : 'The server does not respond. Reconnecting…';
    }
    if (this.participants.length < PARTICIPANTS_MAX) return '';
    const refused = this.#refused ? `, and ${this.#refused} more could not join` : '';
    return `The class is full: it has ${PARTICIPANTS_MAX} participants${refused}.`;
  }

  /** The class controls, between the buttons that a screen adds before and after them. */
  toolbar(before: unknown, after: unknown): TemplateResult {
    const { isCodeShown, areDevicesLocked, isJoiningClosed, votes } = this.state;
    const seat = this.#selected;
    const remove = () => this.remove(seat);
    const lock = () => this.#setRule({ areDevicesLocked: !areDevicesLocked });
    const code = button(isCodeShown ? 'Hide code' : 'Show code', this.toggleCode);
    const isActive = this.#pointer.isActive || seat !== '';
    return html`<div class="order ${isActive ? 'active' : ''}" role="toolbar" aria-label="Class">
      ${before} ${seat ? button(`Remove ${seat}`, remove) : nothing}
      ${code}
      ${button('Lock devices', lock, areDevicesLocked)}
      ${button('Close joining', this.#toggleJoining, isJoiningClosed)}
      ${hasVotes(votes.polls) ? button('Download votes', () => downloadVotes(this.state.code, votes.polls)) : nothing}
      ${after}</div>`;
  }
}
