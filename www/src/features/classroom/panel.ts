/** What a device in a class shows: its seat, the vote, and the wall's run or one of its own. */

import { html, nothing, type TemplateResult } from 'lit';
import type { ToSeat, Vote } from '../../../shared/room-texts';
import type { App } from '../../state/app';
import type { Classroom } from '../../state/classroom';
import type { KeyPress } from '../../state/keys';
import { dress } from './dress';
import { Follower } from './follower';
import { linkAs, spaced } from './link';
import { type Seat, takeSeat } from './seat';

type Deps = Pick<App, 'run' | 'ui' | 'session' | 'playback' | 'actions'>;

/** Gives the page to the class that its address names. */
export async function follow(app: Deps, root: ShadowRoot | null): Promise<void> {
  const panel = new SeatPanel(app, takeSeat());
  app.ui.room = panel;
  dress(root);
  await panel.begin();
}

class SeatPanel implements Classroom {
  readonly #app: Deps;
  readonly #seat: Seat;
  readonly #follower: Follower;
  #drawn: Promise<void> = Promise.resolve();
  #ask: Vote | null = null;
  #isClosed = false;
  #choice: number | null = null;
  #hands = false;

  constructor(app: Deps, seat: Seat) {
    this.#app = app;
    this.#seat = seat;
    this.#follower = new Follower(app, (at) => seat.say({ at }));
    app.ui.on('change', this.#touched);
  }

  get title(): string {
    return `Room ${spaced(this.#seat.code)}`;
  }

  async begin(): Promise<void> {
    // Something is to be seen until the wall begins.
    this.#drawn = this.#app.actions.load(this.#app.run.source);
    this.#seat.attend((told) => this.#heard(told));
    this.#app.ui.emit('step');
    await this.#drawn;
    this.#follower.begin();
  }

  /** The page shows something else: the seat waits for it to come back. */
  end(): void {
    this.#app.ui.off('change', this.#touched);
    this.#follower.stop();
    this.#seat.leave();
  }

  /** Who acts has a branch of one's own. */
  #touched = (): void => {
    if (this.#follower.isTouched && !this.#follower.isPrivate) this.#follower.leave();
  };

  #heard(told: Partial<ToSeat>): void {
    if (told.ask) this.#asked(told.ask);
    if (told.close && told.close.id === this.#ask?.id) this.#isClosed = true;
    if (told.hands !== undefined) this.#handsOff(told.hands);
    const follower = this.#follower;
    if (told.ring) void this.#enter(told.ring);
    else if (told.run) follower.run(told.run).catch(this.#app.ui.say);
    else if (told.line) follower.line(told.line);
    else if (told.go) follower.go(told.go);
    if (!told.go) this.#app.ui.changed();
  }

  /** From now on this page is a node of the class's ring. */
  async #enter({ link }: ToSeat['ring']): Promise<void> {
    await this.#drawn;
    location.hash = linkAs(link, this.#seat.code, this.#seat.name);
  }

  // ── votes ───────────────────────────────────────────────────────────────────────────────────

  #asked(ask: Vote): void {
    const isKnown = this.#ask?.id === ask.id;
    this.#ask = ask;
    this.#isClosed = false;
    if (!isKnown) this.#choice = null;
    // A room that has begun anew has no votes.
    else if (this.#choice !== null) this.#vote(this.#choice);
    this.#app.ui.emit('step');
  }

  #vote(choice: number): void {
    if (!this.#ask || this.#isClosed) return;
    this.#choice = choice;
    this.#seat.say({ vote: { ask: this.#ask.id, choice } });
    this.#app.ui.changed();
  }

  #handsOff(isOff: boolean): void {
    this.#hands = isOff;
    if (isOff && this.#follower.isPrivate) this.#follower.comeBack();
  }

  // ── what is seen ────────────────────────────────────────────────────────────────────────────

  guide(): TemplateResult {
    const { name, trouble } = this.#seat;
    const look = this.#follower.isPrivate ? '' : 'follows';
    return html`<section class="lesson seatpanel ${look}" aria-label="Class">
      <p>${
        name
          ? html`<b>You are ${name}.</b> The wall counts votes, not names.`
          : 'This page looks for its seat.'
      }</p>
      ${trouble ? html`<p class="trouble" role="alert">${trouble}</p>` : nothing}
      ${this.#question()} ${this.#ways()}</section>`;
  }

  #question(): TemplateResult | typeof nothing {
    const ask = this.#ask;
    if (!ask) return nothing;
    const mine = this.#choice === null ? 'nothing' : ['Not sure', ...ask.choices][this.#choice];
    if (this.#isClosed) {
      return html`<p role="status">The vote is closed. Asked “${ask.question}” you said:
        <b>${mine}</b>. Look what the run does.</p>`;
    }
    const row = (text: string, choice: number) => html`<li><button
        class="choice ${this.#choice === choice ? 'bet' : ''}"
        aria-pressed=${this.#choice === choice} @click=${() => this.#vote(choice)}
        ><kbd>${choice}</kbd><span>${text}</span></button></li>`;
    const told =
      this.#choice === null
        ? 'Time stands still until the vote is closed.'
        : 'Sent. You can still change it.';
    return html`<h2 class="question">${ask.question}</h2>
      <ol class="choices" aria-label="Answers to choose from">
        ${ask.choices.map((text, i) => row(text, i + 1))} ${row('Not sure', 0)}</ol>
      <p role="status">${told}</p>`;
  }

  #ways(): TemplateResult | typeof nothing {
    const follower = this.#follower;
    if (!follower.hasRun) {
      return html`<p class="note">What the wall plays is played here too, once it begins.</p>`;
    }
    if (follower.isPrivate) {
      return html`<p>This run is yours: do with it what you like.</p>
        <p><button class="btn" @click=${() => follower.comeBack()}>Back to the class</button></p>`;
    }
    if (this.#hands) return html`<p class="note">Hands off: the wall alone acts just now.</p>`;
    if (this.#ask && !this.#isClosed) return nothing;
    return html`<p><button class="btn" @click=${() => follower.leave()}>Try it myself</button></p>`;
  }

  deed({ key, typing }: KeyPress): (() => void) | null {
    const most = this.#ask?.choices.length ?? -1;
    if (typing || this.#isClosed || !/^\d$/.test(key) || Number(key) > most) return null;
    return () => this.#vote(Number(key));
  }
}
