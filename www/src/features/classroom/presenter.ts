/** What both presenter screens share: the connection, the participants and the class controls. */

import { html, nothing, type TemplateResult } from 'lit';
import type { FromWall, ToWall } from '../../../shared/room-texts';
import type { App } from '../../state/app';
import type { KeyPress } from '../../state/keys';
import { Roving } from '../../ui/roving';
import { save } from '../../ui/save';
import { joinUrl, spaced, typedForm } from './link';
import type { Seats } from './picture';
import { PointerActivity } from './pointer';
import type { PollHistory } from './polls';
import { RoomSocket } from './socket';
import { load, store } from './storage';
import { openRoom, type Ticket } from './ticket';
import { hasVotes, votesCsv } from './votes-csv';

/** What survives a reload of the presenter screen. */
interface Stored {
  code: string;
  isCodeShown: boolean;
  areDevicesLocked: boolean;
  isJoiningClosed: boolean;
  /** The names of removed participants, which a server forgets when it restarts. */
  removed: string[];
  /** Which of the server's addresses is shown. */
  address: number;
  votes: PollHistory;
}

interface Handlers {
  /** The room has accepted a connection. It may have restarted, so send it the current state. */
  connected(): void;
  heard(message: Partial<ToWall>): void;
  /** The room has closed the connection for good. */
  ended(): void;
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
  /** Whether this tab presented the same class before. */
  readonly isResumed: boolean;
  participants: Seats = [];
  isReconnecting = false;
  readonly #ui: App['ui'];
  readonly #socket: RoomSocket;
  readonly #roving: Roving;
  readonly #pointer: PointerActivity;
  #selected = '';
  #goodbye = '';

  constructor(ui: App['ui'], ticket: Ticket, handlers: Handlers) {
    const { code, key, pass } = ticket;
    const stored = load<Stored>('class.presenter');
    this.#ui = ui;
    this.ticket = ticket;
    this.isResumed = stored?.code === code;
    this.state = {
      code,
      isCodeShown: true,
      areDevicesLocked: false,
      isJoiningClosed: false,
      address: 0,
      removed: [],
      votes: { polls: [], stage: 'done' },
      ...(this.isResumed && stored),
    };
    this.#roving = new Roving('data-seat', () => ui.changed());
    this.#pointer = new PointerActivity(() => ui.changed());
    this.#socket = new RoomSocket(code, {
      hello: () => ({ key, door: this.state.isJoiningClosed, out: this.state.removed }),
      pass: () => pass,
      connected: () => {
        this.isReconnecting = false;
        this.#sendRules();
        handlers.connected();
      },
      heard: (field, value) => {
        const message = { [field]: value } as Partial<ToWall>;
        if (message.here) this.participants = message.here;
        if (message.bye) this.#goodbye = message.bye.why;
        handlers.heard(message);
        ui.changed();
      },
      lost: (_, isFinal) => {
        this.isReconnecting = !isFinal;
        if (!isFinal) return ui.changed();
        handlers.ended();
        ui.say(this.#goodbye);
      },
      before: () => openRoom(ticket, false),
    });
    store('class.presenter', this.state);
  }

  stop(): void {
    this.#pointer.stop();
    this.#socket.end();
  }

  say = <K extends keyof FromWall>(field: K, value: FromWall[K]): void =>
    this.#socket.say({ [field]: value });

  send = (message: Partial<FromWall>): void => this.#socket.say(message);

  /** Applies a change to the state, stores it and renders. */
  update(change: Partial<Stored> = {}): void {
    store('class.presenter', Object.assign(this.state, change));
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
    return html`<p class="small">Join at <b>${typedForm(this.joinUrl)}</b></p>
      ${
        this.isReconnecting
          ? html`<p class="small" role="alert">The server does not respond. Reconnecting…</p>`
          : nothing
      }`;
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
      ${hasVotes(votes.polls) ? button('Download votes', this.#download) : nothing}
      ${after}</div>`;
  }

  #download = (): void => {
    const { code, votes } = this.state;
    save(`votes-${code}.csv`, new Blob([votesCsv(votes.polls)], { type: 'text/csv' }));
  };
}
