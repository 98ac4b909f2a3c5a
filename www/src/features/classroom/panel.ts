/** What a participant sees: the vote, and the presenter's run or a private copy of it. */

import { html, nothing, type TemplateResult } from 'lit';
import { NODES_MAX, type Slide, type ToSeat } from '../../../shared/room-texts';
import type { App } from '../../state/app';
import type { Classroom } from '../../state/classroom';
import { tied } from '../../state/content/format';
import type { KeyPress } from '../../state/keys';
import { goToRing } from '../../state/ring-address';
import { updateButton } from '../../ui/notice';
import { quorumCards } from '../../ui/ring/quorum-cards';
import { sign } from '../../ui/sign';
import { dress } from './dress';
import { askForCode } from './entry';
import { Follower } from './follower';
import { linkAs, spaced } from './link';
import { type Result, resultOf, TOO_LATE } from './own-vote';
import { type Participant, participantIn } from './participant';
import { Voter } from './voter';

type Deps = Pick<App, 'run' | 'ui' | 'session' | 'playback' | 'actions'>;

const RING_IS_FULL = `the class as a ring, whose ${NODES_MAX} places are taken`;
const TOO_NEW = 'a run that needs an update of this page';

/** Makes the page follow the class in its URL. */
export async function follow(app: Deps, root: ShadowRoot | null): Promise<void> {
  const panel = new ParticipantPanel(app, participantIn());
  app.ui.room = panel;
  dress(root);
  await panel.begin();
}

function verdict(question: string, result: Result, rebuttal = ''): TemplateResult {
  const { kind, headline, own, correct } = result;
  return html`<div class="vote-result ${kind}">
    <h2>${kind === 'off' ? nothing : sign(kind)} ${headline}</h2>
    <p>${question}</p>
    ${own === undefined ? nothing : html`<p>Your answer: <b>${own}</b></p>`}
    ${own !== undefined && rebuttal ? html`<p>${tied(rebuttal)}</p>` : nothing}
    <p>Correct answer: <b>${correct}</b></p></div>`;
}

class ParticipantPanel implements Classroom {
  readonly #app: Deps;
  readonly #me: Participant;
  readonly #follower: Follower;
  #loaded: Promise<void> = Promise.resolve();
  readonly #voter: Voter;
  /** Whether the class is a ring that has no room for this device. */
  #isWatching = false;
  #isFollowOnly = false;

  constructor(app: Deps, me: Participant) {
    this.#app = app;
    this.#me = me;
    this.#voter = new Voter(me);
    this.#follower = new Follower(app, (at) => me.say('at', at));
    app.ui.on('change', this.#changed);
    app.ui.on('opened', this.#showPanel);
  }

  get title(): string {
    return `Class ${spaced(this.#me.code)}`;
  }

  get step(): Slide['step'] {
    return this.#isWatching ? undefined : this.#follower.slide?.step;
  }

  async begin(): Promise<void> {
    // Shows the default ring until the presenter sends a run.
    this.#loaded = this.#app.actions.load(this.#app.run.source);
    this.#me.listen((message) => this.#heard(message));
    this.#app.ui.emit('step');
    await this.#loaded;
    this.#follower.begin();
  }

  end(): void {
    this.#app.ui.off('change', this.#changed);
    this.#app.ui.off('opened', this.#showPanel);
    this.#follower.stop();
    this.#me.leave();
  }

  /** On a phone, the shop opens on another tab than this panel's. */
  #showPanel = (): void => {
    const hasNews = this.#isVoteOpen || this.#follower.question || this.#me.error;
    if (hasNews) this.#app.ui.emit('step');
  };

  #comeBack = async (): Promise<void> => {
    await this.#app.ui.stories?.leave();
    this.#follower.comeBack();
  };

  /** A participant who acts on the run or a figure, or opens a story, gets a private copy. */
  #changed = (): void => {
    const isTouched = this.#follower.isTouched || this.#app.ui.stories?.isOpen;
    if (!isTouched || this.#follower.isPrivate) return;
    this.#follower.leave();
    if (this.#isFollowOnly) this.#app.ui.guard(this.#comeBack());
  };

  #heard(message: Partial<ToSeat>): void {
    const { ask, watch, hands, ring, run, line, go, slide } = message;
    const follower = this.#follower;
    this.#voter.heard(message);
    if (ask || message.bye) this.#app.ui.emit('step');
    if (watch || run) this.#isWatching = Boolean(watch);
    if (hands !== undefined) this.#isFollowOnly = hands;
    if (hands && follower.isPrivate) this.#app.ui.guard(this.#comeBack());
    if (ring) void this.#becomeNode(ring);
    else if (run) follower.run(run).catch(this.#app.ui.say);
    else if (line) follower.line(line);
    else if (go) follower.go(go);
    else if (slide) follower.show(slide);
    if (!go) this.#app.ui.changed();
  }

  async #becomeNode({ link }: ToSeat['ring']): Promise<void> {
    await this.#loaded;
    goToRing(linkAs(link, this.#me.code, this.#me.name, this.#me.pass));
  }

  get #isVoteOpen(): boolean {
    return this.#voter.isOpen && !this.#me.isOver && !this.#me.isReplaced;
  }

  #choose(choice: number): void {
    this.#voter.choose(choice);
    this.#app.ui.changed();
  }

  shortcut({ key, typing }: KeyPress): (() => void) | null {
    const most = this.#voter.vote?.ask.choices.length ?? -1;
    if (typing || !this.#isVoteOpen || this.#follower.isInWhatIf) return null;
    if (!/^\d$/.test(key) || Number(key) > most) return null;
    return () => this.#choose(Number(key));
  }

  guide(): TemplateResult {
    const { name, error, isOver, isReplaced } = this.#me;
    const isIn = name !== '' && !isOver && !isReplaced;
    const { isPrivate, slide } = this.#follower;
    const { step } = this;
    const looks = [
      (!isPrivate || slide) && 'follows',
      step && 'in-lesson',
      step && !step.hasPicture && 'no-picture',
      step?.question && !step.explanation && 'unanswered',
      slide?.figure && 'with-figure',
      this.#isFollowOnly && 'follow-only',
    ];
    const note = step?.heading ?? 'Your votes are anonymous.';
    return html`<section class="lesson seatpanel ${looks.filter(Boolean).join(' ')}" aria-label="Class">
      ${isIn ? html`<p><b>You are ${name}.</b> ${note}</p>` : nothing}
      ${error ? html`<p class="trouble" role="alert">${error}</p>` : nothing}
      ${isIn ? this.#updateOffer() : nothing}
      ${isIn ? this.#content() : this.#outside()}</section>`;
  }

  #updateOffer(): TemplateResult | typeof nothing {
    const { needsUpdate } = this.#follower;
    if (!needsUpdate) return nothing;
    return html`<p class="trouble" role="alert">${needsUpdate.message} An update keeps your name and
      your vote. ${updateButton(this.#app.ui, needsUpdate)}</p>`;
  }

  #content(): TemplateResult {
    const { paragraphs = [], explanation } = this.step ?? {};
    const paragraph = (text: string) => html`<p class="slide-text">${tied(text)}</p>`;
    const hasVote = this.#isVoteOpen || this.#follower.question === this.#voter.vote?.ask.question;
    return html`${explanation ? nothing : paragraphs.map(paragraph)}
      ${hasVote ? this.#question() : nothing} ${explanation ? paragraph(explanation) : nothing}`;
  }

  stage(): TemplateResult | typeof nothing {
    const { isTooOld, isCatchingUp, slide } = this.#follower;
    const unshared = this.#isWatching ? RING_IS_FULL : isTooOld ? TOO_NEW : slide?.unshared;
    if (!unshared && isCatchingUp) {
      return html`<p class="room unshared">Catching up with the presenter’s run…</p>`;
    }
    if (!unshared) return nothing;
    return html`<p class="room unshared" data-announce>Look at the presenter screen. It shows
      ${unshared}.</p>`;
  }

  /** The run's own caption would contradict a story, a lesson or a figure. */
  caption(): TemplateResult | typeof nothing | null {
    const { story, step, figure, unshared } = this.#follower.slide ?? {};
    if (this.#isWatching || this.#follower.isTooOld) return nothing;
    if (story)
      return html`${quorumCards(this.#app.run, story.spotlight)}
        <p class="story-text" data-announce data-testid="sentence">${story.text}</p>`;
    return step || figure || unshared ? nothing : null;
  }

  #outside(): TemplateResult {
    if (!this.#me.error) return html`<p data-announce>Joining the class…</p>`;
    if (this.#me.isReplaced) {
      return html`<p><button class="go" @click=${this.#me.takeOver}>Continue here</button></p>`;
    }
    const leave = () => {
      location.hash = '';
    };
    return html`<p><button class="btn" @click=${askForCode(this.#app)}>Enter another code</button>
      <button class="btn" @click=${leave}>Open the playground</button></p>`;
  }

  #question(): TemplateResult | typeof nothing {
    const { vote } = this.#voter;
    if (!vote) return nothing;
    const { ask, choice: chosen, isPending, isLate } = vote;
    if (!this.#isVoteOpen) {
      const result = resultOf(vote);
      const answer = chosen === null ? 'none' : ['Not sure', ...ask.choices][chosen];
      const closed = html`<p>The vote is closed. ${ask.question} Your answer: <b>${answer}</b></p>`;
      const late =
        chosen === null
          ? !result && TOO_LATE
          : 'Your change came too late, so your earlier vote counts.';
      return html`<div data-announce>${isLate && late ? html`<p class="trouble">${late}</p>` : nothing}
        ${result ? verdict(ask.question, result, this.step?.rebuttals?.[(chosen ?? 0) - 1]) : closed}</div>`;
    }
    // The picture of a what-if can make a wrong choice look right.
    if (this.#follower.isInWhatIf) {
      return html`<p data-announce>The vote continues after this what-if.
        ${chosen === null ? '' : 'Your choice is kept.'}</p>`;
    }
    const row = (text: string, choice: number) => html`<li><button
        class="choice ${chosen === choice ? 'bet' : ''}"
        aria-pressed=${chosen === choice} @click=${() => this.#choose(choice)}
        ><kbd>${choice}</kbd><span>${text}</span></button></li>`;
    const delivery = isPending
      ? 'Sending your vote. The server has not confirmed it yet.'
      : 'Your vote was counted. You can still change it.';
    return html`<h2 class="question" data-announce>${tied(ask.question)}</h2>
      <ol class="choices" aria-label="Answers to choose from">
        ${ask.choices.map((text, i) => row(text, i + 1))} ${row('Not sure', 0)}</ol>
      <p data-announce>${
        chosen === null ? 'Choose an answer. Your vote is anonymous.' : delivery
      }</p>`;
  }

  bar(): TemplateResult | typeof nothing {
    // A private copy of the run would give the answer away.
    const isVoting = this.#isVoteOpen && !this.#follower.isPrivate;
    if (!this.#me.name || this.#me.isOver || this.#me.isReplaced || this.#isWatching || isVoting)
      return nothing;
    if (this.#follower.isTooOld) return nothing;
    const look = this.#follower.isPrivate ? '' : 'following';
    return html`<section class="class-bar own-bar ${look}" aria-label="Class controls"
      >${this.#controls()}</section>`;
  }

  #controls(): TemplateResult {
    const follower = this.#follower;
    if (!follower.hasRun) return html`<p>Waiting for the presenter to start.</p>`;
    if (this.#isFollowOnly) return html`<p>The presenter has locked all devices.</p>`;
    const [status, label, click] = follower.isPrivate
      ? [
          follower.isBehind ? 'The presenter has moved on.' : 'Only you see this copy.',
          'Back to the class',
          this.#comeBack,
        ]
      : ['Following the presenter.', 'Try it myself', () => follower.leave()];
    return html`<p data-announce>${status}</p>
      <button class=${follower.isPrivate ? 'go' : 'btn'} @click=${click}
        >${label}</button>`;
  }
}
