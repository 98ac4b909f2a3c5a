/** The presenter screen of a lesson or a simulated run: it holds votes and shares the run. */

import { html, nothing, type TemplateResult } from 'lit';
import { plural } from '../../../shared/prose.ts';
import type { Slide, ToWall } from '../../../shared/room-texts';
import type { App } from '../../state/app';
import type { Classroom } from '../../state/classroom';
import type { Clicker, KeyPress } from '../../state/keys';
import type { Destination } from '../../state/place';
import { goToRing } from '../../state/ring-address';
import { isSame } from '../../state/same';
import { PATH, toDemonstration } from '../../state/teaching';
import { count } from '../../state/text';
import { clickOn } from '../../state/ways';
import { dress } from './dress';
import { followLesson, isAsking, questionAt } from './lesson-votes';
import { linkAs, newRing, PRESENTER } from './link';
import { Mirror } from './mirror';
import { circle, wayIn } from './picture';
import { mostChosen, type Polls, type Question } from './polls';
import { button, Presenter, type Stored } from './presenter';
import { chooseClass, resumeOrOpen } from './start';
import { load, loadShared, loadText } from './storage';
import { isAtEnding, questionIdOf } from './stored-question';
import type { Ticket } from './ticket';
import { hasVotes } from './votes-csv';

type Deps = Pick<App, 'run' | 'ui' | 'session' | 'playback' | 'guide'>;

/** If nobody has joined after this long, the screen suggests what to check. */
const ALONE_MS = 30_000;
const CONFIRM_END = 'End the class for everybody?';
const VOTES_DELETED = ' Vote counts that you have not downloaded will be deleted.';

export async function openClass(
  app: Deps,
  root: ShadowRoot | null,
  isResumed = false,
): Promise<void> {
  // After a reload the lesson must be back at its step, or its open vote would be closed.
  const isNewTab = loadText('class') === '';
  const [ticket] = await Promise.all([
    isResumed || !isNewTab ? resumeOrOpen() : chooseClass(),
    app.session.settled(),
  ]);
  // Release 0.9.0 asked its questions in the visitor's own shop.
  const { question } = load<Stored>('class.presenter') ?? {};
  const id = !isNewTab && question && 'index' in question && questionIdOf(question);
  if (id && app.run.subject.kind === 'shop') await app.ui.go(toDemonstration(id));
  if (app.ui.room || !ticket) return;
  dress(root);
  app.ui.room = new LessonPresenter(app, ticket, { isNewTab, isResumed });
  if (app.guide.isLesson && isNewTab) app.guide.present(true);
  app.ui.changed();
}

/** Returns to where this browser's class was when its tab was closed. */
export async function resumeClass(app: Deps, root: ShadowRoot | null): Promise<void> {
  const { ring, place, screen = 0, question } = loadShared<Stored>('presenter') ?? {};
  if (ring) return goToRing(ring);
  await app.session.settled();
  const id = questionIdOf(question);
  await app.ui.go(id ? toDemonstration(id) : { ...place, isFresh: true, isPresented: true });
  if (app.guide.isLesson) await app.guide.jump(app.guide.at, () => [screen]);
  if (id && isAtEnding(question))
    app.ui.teaching = { question: { id, phase: 'ended', isResumed: true } };
  await openClass(app, root, true);
}

class LessonPresenter implements Classroom {
  readonly title = '';
  readonly #app: Deps;
  readonly #presenter: Presenter;
  readonly #mirror: Mirror;
  readonly #polls: Polls;
  /** Who has voted in the round with this id. */
  #voters = { id: '', by: [] as string[] };
  #outOfSync = 0;
  #isLate = false;
  /** Set from opening the whiteboard until the next place has opened. The votes wait meanwhile. */
  #isOnWhiteboard = false;

  constructor(
    app: Deps,
    ticket: Ticket,
    { isNewTab, isResumed }: { isNewTab: boolean; isResumed: boolean },
  ) {
    this.#app = app;
    this.#presenter = new Presenter(app.ui, ticket, {
      connected: () => this.#mirror.again(),
      heard: this.#heard,
      ended: this.#leave,
    });
    this.#mirror = new Mirror(app, this.#presenter.say);
    this.#polls = this.#presenter.polls;
    if (isResumed) this.#polls.resume();
    const showsCode = isNewTab && !isResumed;
    this.#presenter.update({ ring: undefined, ...(showsCode && { isCodeShown: true }) });
    app.ui.on('change', this.#followLesson);
    app.ui.on('story', this.#hideCode);
    setTimeout(() => {
      this.#isLate = true;
      app.ui.changed();
    }, ALONE_MS);
  }

  end(): void {
    this.#app.ui.off('change', this.#followLesson);
    this.#app.ui.off('story', this.#hideCode);
    this.#mirror.stop();
    this.#presenter.stop();
  }

  #heard = ({ agree, votes }: Partial<ToWall>): void => {
    if (agree) this.#outOfSync = agree.other;
    if (votes && 'by' in votes) this.#voters = votes;
  };

  #leave = (reason: string): void => {
    this.end();
    this.#app.ui.room = null;
    this.#app.ui.say(reason);
  };

  #endClass = (): void => {
    const warning = hasVotes(this.#presenter.state.votes.polls) ? VOTES_DELETED : '';
    if (confirm(CONFIRM_END + warning)) this.#presenter.endClass();
  };

  /** Makes this page the first node of a real ring, which the participants then join. */
  #formRing = (): void => {
    const { code, pass } = this.#presenter.ticket;
    this.#closeVote();
    const ring = linkAs(newRing(code), code, PRESENTER, pass);
    this.#presenter.update({ ring, question: undefined });
    goToRing(ring);
  };

  // ── votes ───────────────────────────────────────────────────────────────────────────────────

  /** The question of the current step, whether or not it has been answered, or the one that waits behind the whiteboard. */
  get #question(): Question | null {
    const { guide, ui } = this.#app;
    if (this.#isOnWhiteboard) return this.#polls.held ?? null;
    return questionAt(guide, guide.at) ?? ui.demonstration?.asked?.ballot ?? null;
  }

  /** The stage of the vote on the screen. One that waits for the lesson to return has none here. */
  get #stage(): Polls['stage'] {
    const { isLesson, isIntro } = this.#app.guide;
    const isElsewhere = isLesson && (isIntro || !this.#polls.isHolding(this.#question));
    return isElsewhere ? 'done' : this.#polls.stage;
  }

  /** Opens a vote when the lesson asks a question, and shares the answer once it is known. */
  #followLesson = (): void => {
    const { isLesson, isBetweenSteps, at } = this.#app.guide;
    const [{ subject }, { teaching, demonstration }] = [this.#app.run, this.#app.ui];
    const { place: shown, revisitedStep } = this.#app.ui;
    this.#isOnWhiteboard =
      shown.subject.kind === 'whiteboard' || (this.#isOnWhiteboard && revisitedStep === 'opening');
    const isOpening = revisitedStep === 'opening' && shown.subject.kind === 'lesson';
    if (this.#isOnWhiteboard || isOpening) return;
    // Until its code has loaded, the demonstration's open vote must not be closed.
    if (isBetweenSteps || (subject.kind === 'demonstration' && !demonstration)) return;
    const [question, asked, { state }] = [this.#question, demonstration?.asked, this.#presenter];
    const current = subject.kind === 'demonstration' ? teaching.question : undefined;
    const stored = current && { id: current.id, phase: current.phase };
    const place = { subject, step: at, isShortLecture: teaching.isShortLecture };
    const screen = this.#app.guide.screen || undefined;
    if (!isSame([place, screen, stored], [state.place, state.screen, state.question]))
      this.#presenter.update({ place, screen, question: stored });
    if (isLesson) {
      if (followLesson(this.#polls, this.#app)) this.#presenter.update();
      return;
    }
    if (this.#polls.follow(this.#awaitsVote ? question : null)) this.#presenter.update();
    if (this.#polls.reveal(question, asked?.answer?.choice ?? -1)) this.#presenter.update();
  };

  /** Whether the demonstration's question has a vote. Going back to one, or past its answer, opens none. */
  get #awaitsVote(): boolean {
    const { phase, ballot = null, isRevisited } = this.#app.ui.demonstration?.asked ?? {};
    if (phase !== 'asked') return false;
    const isNew = !isRevisited && this.#polls.about(ballot)?.correct === undefined;
    return isNew || this.#polls.isHolding(ballot);
  }

  /** Whether the class can vote once more on the question that is asked. */
  get #canVoteAgain(): boolean {
    const { guide, ui } = this.#app;
    const stage = this.#stage;
    const isAsked = isAsking(guide) || ui.demonstration?.asked?.phase === 'asked';
    return stage === 'closed' || (stage === 'done' && isAsked);
  }

  get ownStep(): Slide['step'] {
    const { demonstration, stories } = this.#app.ui;
    const { id, ballot, answer } = demonstration?.asked ?? {};
    if (!id || !ballot || (stories?.isOpen && !demonstration?.hasPicture)) return undefined;
    const { question } = ballot;
    return {
      heading: PATH.includes(id) ? `Question ${PATH.indexOf(id) + 1}` : 'One more question',
      paragraphs: [],
      question,
      explanation: answer?.reason,
      hasPicture: true,
    };
  }

  #closeVote(): void {
    this.#polls.close();
    this.#hideCode();
  }

  #hideCode = (): void => this.#presenter.update({ isCodeShown: false });

  #voteAgain = (): void => {
    this.#polls.voteAgain(this.#question);
    this.#presenter.update();
  };

  /** A first step that only introduces the ring serves as the title slide, beside the code. */
  get #isTitleSlide(): boolean {
    const { at, screen, phase, step } = this.#app.guide;
    const isRing = step?.look?.view === 'ring' && !step.ask && !step.do;
    return at === 0 && screen === 0 && phase === 'over' && isRing;
  }

  get closeVote(): (() => void) | undefined {
    return this.#stage === 'open' ? () => this.#closeVote() : undefined;
  }

  get #hasDemonstrated(): boolean {
    return this.#presenter.state.votes.polls.at(-1)?.lesson === 'Demonstration';
  }

  /** In the visitor's own shop, it leads to the questions, or back to where the class left them. */
  get #startDemonstration(): (() => void) | undefined {
    const { run, ui } = this.#app;
    const to: Destination = this.#hasDemonstrated
      ? { subject: { kind: 'demonstration' } }
      : toDemonstration();
    return run.subject.kind === 'shop' && !ui.stories?.isOpen ? ui.link(to) : undefined;
  }

  /** One press each hides the code, closes the vote, and gives the lesson the class's answer. */
  next(): boolean {
    if (this.#presenter.state.isCodeShown) {
      this.#hideCode();
      return !this.#isTitleSlide;
    }
    const { guide } = this.#app;
    const stage = this.#stage;
    if (stage === 'done' && !isAsking(guide)) return false;
    const isCounted = stage === 'done' || this.#polls.round?.counts !== undefined;
    if (stage === 'open') this.#closeVote();
    else guide.choose(mostChosen(isCounted ? this.#rounds.at(-1) : undefined));
    return true;
  }

  /** Reopens a vote that has been closed, unless its answer was revealed. */
  back(): boolean {
    const question = this.#question;
    if (this.#stage !== 'closed' || this.#polls.about(question)?.correct !== undefined)
      return false;
    if (!this.#polls.round?.counts) return true;
    const hasReopened = this.#polls.reopen(question);
    this.#presenter.update();
    return hasReopened;
  }

  clicker(): Clicker | null {
    if (!this.#presenter.state.isCodeShown) return { next: this.#startDemonstration };
    // A lesson calls `next` itself.
    const next = this.#app.guide.isLesson ? undefined : this.#hideCode;
    return { next, back: this.#hideCode, worksInFields: true };
  }

  shortcut(press: KeyPress): (() => void) | null {
    const isAgain = !press.typing && press.key.toLowerCase() === 'v';
    if (isAgain && this.#canVoteAgain) return this.#voteAgain;
    return this.#presenter.shortcut(press);
  }

  get #voted(): string[] {
    const { stage, round } = this.#polls;
    return stage === 'open' && round?.id === this.#voters.id ? this.#voters.by : [];
  }

  /** The counts of each closed round on the current question. */
  get #rounds(): number[][] {
    return this.#polls.countsOf(this.#question);
  }

  // ── rendering ───────────────────────────────────────────────────────────────────────────────

  counts(choice: number): TemplateResult | typeof nothing {
    const rounds = this.#rounds;
    if (!rounds.length) return nothing;
    const most = Math.max(1, ...rounds.flat());
    const n = (round: number[]) => round[choice + 1] ?? 0;
    const height = 10 * rounds.length;
    const votes = plural(n(rounds.at(-1) ?? []), 'vote', 'votes');
    return html`<b class="hands">${rounds.map(n).join(' → ')}<span class="unseen"> ${votes}</span></b>
      <svg class="vote-bars" height=${height} aria-hidden="true">${rounds.map(
        (round, i) => html`<svg y=${i * 10} height="8"><rect height="8"
          width="${(100 * n(round)) / most}%" /></svg>`,
      )}</svg>`;
  }

  votes(): TemplateResult | typeof nothing {
    const { participants } = this.#presenter;
    if (this.#stage === 'open') {
      const voted = this.#voted;
      const all = participants.filter(
        ({ seat, state }) => state !== 'gone' || voted.includes(seat),
      );
      return html`<p class="answered"><i class="dot"></i><b>${voted.length}</b> of
        ${all.length} voted</p>`;
    }
    if (this.#stage === 'closed' && !this.#polls.round?.counts) {
      return html`<p class="answered" data-announce>Waiting for the server to close the vote…</p>`;
    }
    const total = this.#rounds.at(-1)?.reduce((sum, n) => sum + n, 0);
    if (total === undefined) return nothing;
    const advice = this.#stage === 'closed' ? 'Discuss, then vote again (V) or go on.' : '';
    return html`<p class="answered" data-announce>${count(total, 'vote')}. ${advice}</p>`;
  }

  stage(): TemplateResult | typeof nothing {
    const presenter = this.#presenter;
    if (!presenter.state.isCodeShown) return nothing;
    const all = {
      seats: presenter.participants,
      full: new Set(this.#voted),
      word: 'has voted',
      ...presenter.selection,
    };
    return html`<section class="room" aria-label="Class code">
      <div class="dial">${circle(all, wayIn(presenter.joinUrl, presenter.ticket.code))}</div>
      ${this.#problem()}</section>`;
  }

  bar(): TemplateResult {
    const app = this.#app;
    const stage = this.#stage;
    const next = () => (stage === 'open' ? this.#closeVote() : app.ui.guard(clickOn(app)));
    const demonstrate = this.#startDemonstration;
    const hasNext = app.guide.isPresented || (this.#isOnWhiteboard && stage === 'open');
    const before = [
      demonstrate ? button('Run the demonstration', demonstrate) : nothing,
      hasNext ? button(stage === 'open' ? 'Close vote' : 'Next', next) : nothing,
      this.#canVoteAgain ? button('Vote again', this.#voteAgain) : nothing,
    ];
    const toolbar = this.#presenter.toolbar(before, [
      button('Lessons', app.ui.link({ page: { kind: 'course' } })),
      button('Form a ring', this.#formRing),
      button('End class', this.#endClass),
    ]);
    return html`<section class="class-bar" aria-label="Class controls">${toolbar}
      ${this.#presenter.joinLine()}</section>`;
  }

  #problem(): TemplateResult | typeof nothing {
    const presenter = this.#presenter;
    if (this.#outOfSync) {
      return html`<p class="trouble" data-announce>${count(this.#outOfSync, 'device')} out of
        sync. Reload the page there.</p>`;
    }
    if (!this.#isLate || presenter.participants.length) return nothing;
    const { protocol, port } = new URL(presenter.joinUrl);
    const another = () => presenter.update({ address: presenter.state.address + 1 });
    const advice =
      protocol === 'https:'
        ? 'Check that the address opens on a phone.'
        : `Check that the firewall allows port ${port || 80}. Some Wi-Fi networks isolate
          devices from each other; then use a phone’s hotspot.`;
    return html`<p class="trouble" data-announce>Nobody has joined yet. ${advice} ${
      presenter.ticket.at.length > 1
        ? html`<button class="link" @click=${another}>Try another address</button>`
        : nothing
    }</p>`;
  }
}
