/** Moves the run to each step of a story. */

import type { App } from '../../state/app';
import { animationMode } from '../../state/guide/animations';
import { NOTHING } from '../../state/selection';
import type { Step, Story } from './story';

type Deps = Pick<App, 'run' | 'ui' | 'playback' | 'excursions'>;

/** The move to a step takes this long on the screen. */
const MOVE_MS = 600;
const FRAME_MS = 16;
/** The run jumps to a step that is further ahead than this. */
const GLIDE_MAX_MS = 1500;

export class StoryPlayer {
  story: Story | null = null;
  /** The index of the step on the ring. */
  at = 0;
  #wanted = 0;
  /** The moves so far, one after the other. */
  #moves: Promise<void> = Promise.resolve();

  constructor(private readonly app: Deps) {
    app.ui.on('select', () => this.#onSelect());
  }

  get step(): Step | undefined {
    return this.story?.steps[this.at];
  }

  /** Shows a story, in place of any other. */
  open(story: Story, first: number): Promise<void> {
    return this.#enqueue(async () => {
      const { ui } = this.app;
      this.story = story;
      this.at = first;
      this.#wanted = first;
      ui.spotlight = { op: -1, edges: [] };
      ui.emit('story');
      ui.showView('');
      this.#selectKey();
      await this.#show(first);
    });
  }

  /** Past the last step it leaves, but only once that step has been shown. */
  move(by: number): Promise<void> {
    const [index, last] = [this.#wanted + by, (this.story?.steps.length ?? 0) - 1];
    return index > last && this.at === last
      ? this.app.excursions.end()
      : this.approach(Math.max(0, Math.min(last, index)));
  }

  /**
   * Replaces the story with a what-if that `make` returns for the pictured step, and shows its first
   * new step. Any fork that has not become part of the story is discarded.
   */
  branch(make: (story: Story, at: number) => Promise<Story | null>): Promise<void> {
    return this.#enqueue(async () => {
      const { story, at } = this;
      if (!story) return;
      // A move may have been given up half way.
      if (this.app.run.frame.now !== this.step?.at_ms) await this.#show(at);
      const whatIf = await make(story, at).catch(async (error: unknown) => {
        if (story === this.story) await this.app.excursions.unfork(story.branch?.depth);
        throw error;
      });
      if (!whatIf || story !== this.story) return;
      this.story = whatIf;
      this.#wanted = at + 1;
      await this.#show(at + 1);
    });
  }

  close(): void {
    if (!this.story) return;
    this.story = null;
    this.app.ui.spotlight = null;
    this.app.ui.emit('story');
  }

  /** Whether the user has selected another key than the story's, or a node. */
  get hasOtherSelection(): boolean {
    const { key, tab } = this.app.ui.selection;
    return this.story !== null && (key !== this.story.key || tab === 'node');
  }

  get #hasClock(): boolean {
    return this.app.excursions.kind === 'story';
  }

  approach(index: number): Promise<void> {
    this.#wanted = index;
    return this.#enqueue(async () => {
      if (index === this.#wanted) await this.#undoFaultsAfter(index);
      if (index === this.#wanted) await this.#glide(index);
      if (index === this.#wanted) await this.#show(index);
    });
  }

  /** A what-if ends when the user goes back to a step before its fault. */
  async #undoFaultsAfter(index: number): Promise<void> {
    while (this.story?.branch && index <= this.story.branch.at) {
      this.at = this.story.branch.at;
      this.story = this.story.branch.origin;
    }
    await this.app.excursions.unfork(this.story?.branch?.depth);
  }

  /** Lets a short stretch of time pass slowly, so that its messages are seen in flight. */
  async #glide(index: number): Promise<void> {
    const { run, playback } = this.app;
    const [from, to = from] = [run.frame.now, this.story?.steps[index]?.at_ms];
    const isAnimated =
      animationMode() === 'play' &&
      globalThis.matchMedia?.('(prefers-reduced-motion: no-preference)').matches;
    if (!isAnimated || to <= from || to - from > GLIDE_MAX_MS) return;
    const began = performance.now();
    for (
      let part = 0;
      part < 1 && index === this.#wanted && this.#hasClock;
      part = (performance.now() - began) / MOVE_MS
    ) {
      await playback.advance(from + (to - from) * part);
      playback.player.wake();
      await new Promise((resolve) => setTimeout(resolve, FRAME_MS));
    }
  }

  async #show(index: number): Promise<void> {
    const [{ ui, playback }, { story }] = [this.app, this];
    const step = story?.steps[index];
    if (!story || !step || !this.#hasClock) return;
    await playback.goTo(step.at_ms);
    if (story !== this.story) return;
    const edges = story.steps.flatMap(({ spotlight }) => spotlight.edges);
    const paths = [...new Map(edges.map((edge) => [`${edge.from} ${edge.to}`, edge])).values()];
    [this.at, ui.spotlight] = [index, { ...step.spotlight, paths }];
    ui.changed();
  }

  #enqueue(move: () => Promise<void>): Promise<void> {
    const done = this.#moves.then(() => (this.#hasClock ? move() : undefined));
    this.#moves = done.catch(() => {});
    return done;
  }

  #selectKey(): void {
    this.app.ui.select(this.story?.key ? { ...NOTHING, tab: 'key', key: this.story.key } : NOTHING);
  }

  /** Choosing another key or a node ends the story, but a stray click on the ring does not. */
  #onSelect(): void {
    const { selection, guard } = this.app.ui;
    if (!this.hasOtherSelection) return;
    if (selection.tab === 'ring') this.#selectKey();
    else guard(this.app.excursions.end());
  }
}
