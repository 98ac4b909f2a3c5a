/**
 * Leaves one place and enters another. Leaving stores a visit and closes everything that belongs to
 * the place, so no feature has to undo another's state.
 */

import type { App } from '../../state/app';
import { screensOf } from '../../state/content/screens';
import {
  isInCourse,
  isOnSixNodes,
  isSameSubject,
  lessonIdOf,
  type Subject,
} from '../../state/content/subject';
import { CommandQueue } from '../../state/guide/queue';
import type { Destination, Page } from '../../state/place';
import { isSame } from '../../state/same';
import type { Stories } from '../../state/shop/stories';
import type { Visit, Visits } from '../../state/visits';
import { subjectOfView } from './parameters';
import { type Start, startOf } from './subjects';

/** The parts of the page that a place opens. */
export interface Surface {
  closePanels(): void;
  closeView(): void;
  /** Loads a page's code, and returns the function that shows it. */
  loadPage(page: Page): Promise<() => void>;
  closePage(): void;
  /** Returns the id of the draft that it has opened. */
  openEditor(draft: string): Promise<string>;
  closeEditor(): void;
  loadStories(): Promise<Stories>;
}

const isFinished = ({ run: { reading } }: Visit): boolean =>
  reading?.phase === 'over' && reading.at + 1 === reading.scenario.guide?.length;

export class Router {
  /** Set when a destination is chosen while another is still opening. Back and Forward clear it. */
  wasInterrupted = false;
  readonly #queue = new CommandQueue();
  #latest: Destination = {};
  #pending = 0;
  /** Whether time stands only because a page covers the stage. */
  #isHeld = false;
  #checksum: string | undefined;
  /** The stage as it was before the latest change that may lead to another subject. */
  #before: Visit | null = null;

  constructor(
    private readonly app: App,
    private readonly surface: Surface,
    readonly visits: Visits,
  ) {
    const { ui, past, guide } = app;
    ui.go = this.go;
    past.onLeave = this.#remember;
    ui.on('replacing', () => guide.isLesson && this.#remember());
    for (const event of ['reset', 'view'] as const) {
      ui.on(event, () => this.#queue.isBusy || this.#adoptSubject());
    }
  }

  get isBusy(): boolean {
    return this.#pending > 0;
  }

  /** If the destination cannot be opened, this throws, and the stage keeps its run. */
  go = async (to: Destination): Promise<void> => {
    const { ui } = this.app;
    const { page, keepsPage, ...stage } = to;
    if (!keepsPage) this.#latest = to;
    this.wasInterrupted ||= this.isBusy;
    this.#pending += 1;
    this.surface.closePanels();
    if (to.run !== undefined) this.#queue.clear();
    ui.dismissNotice();
    // A page does not wait for the stage, which may still be loading the engine.
    const changesStage = Object.values(stage).some((value) => value !== undefined);
    const results = await Promise.allSettled([
      changesStage && this.#queue.push(() => this.#visitStage(to)),
      page && this.surface.loadPage(page).then((show) => to === this.#latest && show()),
    ]);
    const hasPage = page && results[1].status === 'fulfilled';
    if (!hasPage && to === this.#latest) this.surface.closePage();
    this.#pending -= 1;
    if (!this.isBusy) this.#holdTimeBehindPage();
    ui.changed();
    for (const result of results) if (result.status === 'rejected') throw result.reason;
  };

  /** Stores all places for a reload. */
  save = (): void => {
    this.visits.save(this.#queue.isBusy ? this.#before : this.#visit());
    this.app.past.runs.save();
  };

  get #isPlaying(): boolean {
    const { player, beats } = this.app.playback;
    return this.#isHeld || (player.playing && !beats.isGoing);
  }

  #holdTimeBehindPage(): void {
    const { ui, playback, going } = this.app;
    const { player, beats } = playback;
    if (!ui.place.page) {
      if (this.#isHeld) playback.play();
      this.#isHeld = false;
    } else if (player.playing || beats.isGoing || going.isOn) {
      this.#isHeld = this.#isPlaying;
      ui.guard(playback.pause());
    }
  }

  #visit(): Visit | null {
    const { ui, past, excursions } = this.app;
    const { page, ...stage } = ui.place;
    const run = past.here;
    if (!run) return null;
    return {
      ...stage,
      run,
      asked: { ...ui.asked },
      isPlaying: excursions.present?.isPlaying ?? this.#isPlaying,
      key: ui.isKeyChosen ? ui.selection.key : undefined,
      story: ui.stories?.bookmark(),
      teaching: ui.teaching,
      checksum: this.#checksum,
    };
  }

  /** Notes which steps only pass by, or come from the history, for the lecture's bookmark. */
  async #visitStage(to: Destination): Promise<void> {
    const { ui, guide } = this.app;
    ui.revisitedStep = 'opening';
    try {
      await this.#enterStage(to);
    } finally {
      ui.revisitedStep =
        to.run === undefined ? '' : `${guide.lesson}.${guide.at + 1}.${guide.screen}`;
    }
  }

  async #enterStage(to: Destination): Promise<void> {
    const { ui, guide } = this.app;
    const wasPresented = guide.isPresented;
    this.#before = this.#visit();
    const isSameStory = isSame(to.story, ui.stories?.bookmark());
    if (to.story !== undefined && !isSameStory) await ui.stories?.leave();
    const {
      resumed,
      story: own,
      layout,
    } = to.subject ? await this.#enterSubject(to, to.subject) : {};
    if (to.forgetsCourse) this.visits.all = this.visits.all.filter((it) => !isInCourse(it.subject));
    // The user may have pressed Present while the lesson's first step was still opening.
    const isWanted = wasPresented || (!resumed && guide.isPresented);
    const isPresented = to.isPresented ?? (to.run === undefined ? isWanted : guide.isPresented);
    guide.present(isPresented && guide.isLesson);
    ui.adjust({ layout: to.layout ?? ui.layout, view: to.view ?? ui.view });
    const open = resumed?.draft ?? ui.place.draft;
    await this.#showDraft(to.draft === null ? null : to.draft || (open ?? to.draft ?? null));
    // The editor or a tool may have moved a lesson to the whiteboard. Choosing it brings it back.
    const isChosen = to.run === undefined && !to.layout && ui.place.draft === null;
    if (isChosen && layout && layout !== ui.layout)
      ui.adjust({ layout, view: guide.isLesson ? ui.view : (to.view ?? '') });
    this.#adoptSubject();
    const story = to.story === undefined ? own : to.story;
    if (!story || ui.stories?.isOpen) return;
    const { view } = ui;
    await (await this.surface.loadStories()).reopen(story);
    ui.showView(view);
  }

  async #showDraft(draft: string | null): Promise<void> {
    const { ui, guide } = this.app;
    if (draft === ui.place.draft) return;
    this.surface.closeEditor();
    if (draft === null) return;
    // The editor is a panel of the whiteboard or the shop.
    guide.present(false);
    await guide.detour?.end();
    const view = subjectOfView(ui.view) && !guide.isLesson ? '' : ui.view;
    ui.adjust({ draft: await this.surface.openEditor(draft), layout: 'explore', view });
  }

  /** Returns the visit that it has resumed, the story to open, and the subject's usual layout. */
  async #enterSubject(
    to: Destination,
    subject: Subject,
  ): Promise<Pick<Start, 'story' | 'layout'> & { resumed?: Visit }> {
    const { past } = this.app;
    const start: Start = to.load
      ? { subject, isFresh: true, load: to.load }
      : await startOf(this.app, subject, to.step);
    const here = this.#visit();
    const visit = this.#visitFor(to, start, here);
    if (!visit || visit !== here) await this.#replaceStage(start, visit, to, here);
    // Back also returns to an earlier branch or seed of a subject.
    if (to.run && to.run !== past.id) await past.stepTo(to.run);
    const resumed = visit === here ? undefined : visit;
    return { resumed, story: resumed?.story ?? start.story, layout: start.layout };
  }

  #visitFor(to: Destination, start: Start, here: Visit | null): Visit | undefined {
    const { subject, checksum } = start;
    if (start.isFresh || to.isFresh) return undefined;
    const stored = this.visits.find(subject, to.run);
    const isNamed = stored && stored.run.id === to.run && here?.run.id !== to.run;
    const visit = here && isSameSubject(here.subject, subject) && !isNamed ? here : stored;
    if (!visit || visit.checksum !== checksum) return undefined;
    // Choosing a finished guide starts it again, whereas Back returns to its end.
    return to.run === undefined && isFinished(visit) ? undefined : visit;
  }

  async #replaceStage(start: Start, visit: Visit | undefined, to: Destination, here: Visit | null) {
    const { ui, past, guide } = this.app;
    const { isShortLecture = guide.isPresented ? ui.teaching.isShortLecture : undefined } = to;
    await this.#leaveStage(here);
    const layout = to.layout ?? visit?.layout ?? start.layout ?? ui.layout;
    ui.teaching = {
      isShortLecture,
      ...(to.slide && { slide: { name: to.slide, step: to.step ?? 0 } }),
    };
    ui.adjust({ subject: start.subject, layout });
    this.#checksum = start.checksum ?? this.visits.find(start.subject)?.checksum;
    // Back and a reload return to the lecture, but a lesson that is chosen is no part of it.
    const wasShortLecture = to.run === undefined ? undefined : visit?.teaching?.isShortLecture;
    try {
      if (visit) return await this.#resume(visit, isShortLecture ?? wasShortLecture);
      // A presenter's first step must not count as progress either.
      guide.isPresented = to.isPresented ?? guide.isPresented;
      await start.load();
      const screen = guide.step && screensOf(guide.step)[to.screen ?? 0];
      if (to.screen && screen !== undefined) await guide.jump(guide.at, () => [screen]);
      past.identify();
      if (start.view) ui.showView(start.view);
    } catch (error) {
      if (here) await this.#resume(here, here.teaching?.isShortLecture);
      throw error;
    }
  }

  async #leaveStage(here: Visit | null): Promise<void> {
    const { ui, playback, going } = this.app;
    if (!here) return;
    this.visits.add(here);
    this.surface.closeEditor();
    ui.showView('');
    this.surface.closeView();
    [ui.asked, ui.areControlsOpen, this.#isHeld] = [{}, false, false];
    going.stop();
    await playback.hold();
  }

  async #resume(visit: Visit, isShortLecture?: boolean): Promise<void> {
    const { ui, run, actions, past, playback, guide } = this.app;
    const { subject, layout, view, key } = visit;
    ui.asked = { ...visit.asked };
    ui.adjust({ subject });
    try {
      await actions.restore({ ...visit.run, subject }, run.acted);
    } finally {
      // A visit that cannot be restored must not block its subject.
      if (!run.fatal) this.visits.remove(visit);
    }
    past.identify(visit.run);
    this.#checksum = visit.checksum;
    ui.teaching = { ...visit.teaching, isShortLecture };
    ui.adjust({ layout, view });
    if (key && key !== ui.selection.key) ui.select({ tab: 'key', key });
    if (visit.isPlaying && (!guide.isLesson || guide.phase === 'task')) playback.play();
  }

  // ── runs that open without `go`: by a script, the settings, the editor or the timeline ──────

  #remember = (): void => {
    if (!this.#queue.isBusy) this.#before = this.#visit();
  };

  /** Makes the place that of the open run, and stores a visit to the place that it has replaced. */
  #adoptSubject(): void {
    const { ui, run, past } = this.app;
    const subject: Subject = isOnSixNodes(run.subject)
      ? (subjectOfView(ui.view) ?? { kind: 'six-nodes' })
      : run.subject;
    const [before, left] = [this.#before, ui.place.subject];
    if (isSameSubject(subject, left)) {
      if (lessonIdOf(subject) !== lessonIdOf(left)) ui.adjust({ subject });
      return;
    }
    if (before && isSameSubject(before.subject, left)) {
      // The editor stays with the text that it has run.
      this.visits.add({ ...before, draft: null });
      if (before.run.id === past.id) past.identify();
    }
    [this.#before, this.#checksum] = [null, this.visits.find(subject)?.checksum];
    ui.adjust({ subject, view: left.kind === 'lesson' ? '' : ui.view });
  }
}
