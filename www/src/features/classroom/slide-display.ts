/** Puts the presenter's slide on a participant's stage, and notices when the participant changes it. */

import type { Slide } from '../../../shared/room-texts';
import type { App } from '../../state/app';
import { isSame } from '../../state/same';
import type { Framing } from '../../state/teaching';

export class SlideDisplay {
  slide: Slide | null = null;
  /** The presenter's state of the figure, if the slide has one. */
  #figure: unknown;

  constructor(private readonly app: Pick<App, 'run' | 'ui'>) {}

  get isFigureChanged(): boolean {
    const own = this.slide?.figure && this.app.ui.asked[this.slide.view];
    return Boolean(own) && !isSame(own, this.#figure);
  }

  get isViewChanged(): boolean {
    return this.slide !== null && (this.slide.view || 'ring') !== (this.app.ui.view || 'ring');
  }

  show(slide: Slide): void {
    const { run, ui } = this.app;
    const { view, figure, selection, step, story } = slide;
    const { heading, paragraphs } = this.slide?.step ?? {};
    const isNewStep = step && (step.heading !== heading || step.paragraphs[0] !== paragraphs?.[0]);
    this.#figure = figure && JSON.parse(figure);
    this.slide = slide;
    if (figure) ui.asked = { ...ui.asked, [view]: this.#figure };
    ui.spotlight = story?.spotlight ?? null;
    ui.presentersPlayback = slide.playback;
    ui.presentersFraming = slide.framing as Framing | undefined;
    ui.showView(view);
    ui.select({ ...selection, node: run.snap?.ring.nodes[selection.node] ? selection.node : -1 });
    if (isNewStep || (figure && !step)) ui.emit('step');
  }

  /** Leaves the run to the participant, without what only the presenter can move on. */
  clear(): void {
    const { ui } = this.app;
    const { slide } = this;
    this.slide = null;
    ui.presentersPlayback = undefined;
    ui.presentersFraming = undefined;
    if (ui.spotlight === slide?.story?.spotlight) ui.spotlight = null;
    if (slide?.step?.table) ui.showView('');
  }
}
