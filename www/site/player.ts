/**
 * The article's script. It puts a `<dynamo-playground>` into each figure that comes into sight, and
 * plays the figure's steps through the element's public API.
 */

import type { DynamoPlaygroundElement, Playground } from '../src/shell/public.ts';

/** A step of a figure starts at `from_ms` of its scenario and stops at `to_ms`. */
export interface Step {
  scenario: string;
  view?: string;
  from_ms: number;
  to_ms: number;
  /** How many requests or faults to animate on the way, as Next does. Default: 1. */
  animate?: number;
  /** Instead of `animate`: passes from start to stop at an even pace, in this many seconds. */
  sweep_s?: number;
}

const ELEMENT = '../dynamo-playground.js';
/** After a step, autoplay waits this long for each character of its caption. */
const READING_MS = 35;

const dark = matchMedia('(prefers-color-scheme: dark)');
const reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');

class Player {
  readonly #figure: HTMLElement;
  readonly #steps: Step[];
  readonly #captions: HTMLElement[];
  readonly #numbers: HTMLButtonElement[];
  readonly #toggle = button('Play', () => this.#playOrPause());
  #ring: Promise<DynamoPlaygroundElement> | undefined;
  #current = 0;
  #isPlaying = false;
  #isFinished = false;
  /** Identifies the latest request. Work for an earlier one stops at its next check. */
  #request = 0;
  #isVisible = false;
  #onVisible = () => {};

  constructor(figure: HTMLElement) {
    this.#figure = figure;
    this.#steps = JSON.parse(figure.dataset.steps ?? '[]');
    this.#captions = [...figure.querySelectorAll('li')];
    this.#numbers = this.#steps.map((_, index) => {
      const number = button(`${index + 1}`, () => this.#play(index, index));
      number.setAttribute('aria-label', `Step ${index + 1}`);
      return number;
    });
    this.#toggle.className = 'toggle';
    figure.querySelector('.figure-controls')?.prepend(this.#toggle, ...this.#numbers);
    this.#render();
    const observer = new IntersectionObserver(
      (entries) => this.#see((entries.at(-1)?.intersectionRatio ?? 0) >= 0.4),
      { threshold: 0.4 },
    );
    observer.observe(this.#screen);
  }

  get #screen(): Element {
    return this.#figure.querySelector('.screen')!;
  }

  #see(isVisible: boolean): void {
    this.#isVisible = isVisible;
    if (!isVisible) return;
    this.#onVisible();
    if (this.#request > 0) return;
    if (reducedMotion.matches) this.#play(0, 0, false);
    else this.#play(0, this.#steps.length - 1);
  }

  #playOrPause(): void {
    if (this.#isPlaying) this.#pause();
    else this.#play(this.#isFinished ? 0 : this.#current, this.#steps.length - 1);
  }

  #pause(): void {
    this.#request += 1;
    this.#isPlaying = false;
    this.#render();
    // #play reports a ring that fails to load.
    this.#ring?.then(({ playground }) => playground.pause()).catch(() => {});
  }

  async #play(first: number, last: number, isAnimated = true): Promise<void> {
    const request = ++this.#request;
    const isLatest = () => request === this.#request;
    this.#isPlaying = true;
    this.#isFinished = false;
    try {
      for (let index = first; index <= last && isLatest(); index++) {
        this.#current = index;
        this.#render();
        await this.#show(this.#steps[index]!, isAnimated, isLatest);
        if (index < last) await this.#waitForReader(this.#captions[index]!);
      }
    } catch (error) {
      if (isLatest()) this.#fail(error);
    }
    if (!isLatest()) return;
    this.#isPlaying = false;
    this.#isFinished = this.#current === this.#steps.length - 1;
    this.#render();
  }

  async #show(step: Step, isAnimated: boolean, isLatest: () => boolean): Promise<void> {
    this.#ring ??= this.#createRing(step);
    const ring = await this.#ring;
    const { playground } = ring;
    const actions = [
      () => playground.pause(),
      // The reader may have killed a node, and a step may have settings of its own.
      async () => {
        if (!isSameRun(await playground.scenario(), step.scenario)) {
          await playground.load(step.scenario);
        }
        ring.view = step.view ?? 'ring';
      },
      () => playground.seek(step.from_ms),
      async () => {
        if (isAnimated) await animate(playground, step, isLatest);
      },
      () => playground.seek(step.to_ms),
    ];
    for (const action of actions) if (isLatest()) await action();
  }

  async #createRing({ scenario, view = 'ring' }: Step): Promise<DynamoPlaygroundElement> {
    await import(/* @vite-ignore */ ELEMENT);
    const ring = document.createElement('dynamo-playground');
    const followTheme = () => ring.setAttribute('theme', dark.matches ? 'dark' : 'light');
    followTheme();
    dark.addEventListener('change', followTheme);
    Object.assign(ring, { scenario, view }).toggleAttribute('bare');
    ring.addEventListener('click', () => this.#pause());
    this.#screen.replaceChildren(ring);
    await ring.playground.ready;
    return ring;
  }

  async #waitForReader({ textContent }: HTMLElement): Promise<void> {
    await new Promise((resolve) => setTimeout(resolve, (textContent?.length ?? 0) * READING_MS));
    if (this.#isVisible) return;
    await new Promise<void>((resolve) => {
      this.#onVisible = resolve;
    });
  }

  /** Falls back to the list of steps. */
  #fail(error: unknown): void {
    console.error(error);
    this.#figure.classList.add('failed');
    this.#screen.textContent = 'The simulation could not be loaded. Reload the page to try again.';
  }

  #render(): void {
    const idle = this.#isFinished ? 'Replay' : 'Play';
    this.#toggle.textContent = this.#isPlaying ? 'Pause' : idle;
    for (const list of [this.#captions, this.#numbers]) {
      list.forEach((item, index) => {
        item.setAttribute('aria-current', index === this.#current ? 'step' : 'false');
      });
    }
  }
}

async function animate(playground: Playground, step: Step, isLatest: () => boolean): Promise<void> {
  const { from_ms, to_ms, sweep_s, animate: count = 1 } = step;
  if (!sweep_s) {
    for (let done = 0; done < count && isLatest(); done++) await playground.next();
    return;
  }
  const start = performance.now();
  while (!reducedMotion.matches) {
    await new Promise(requestAnimationFrame);
    const part = (performance.now() - start) / (sweep_s * 1000);
    if (part >= 1 || !isLatest()) return;
    await playground.seek(from_ms + part * (to_ms - from_ms));
  }
}

function button(text: string, onClick: () => void): HTMLButtonElement {
  const element = document.createElement('button');
  element.textContent = text;
  element.addEventListener('click', onClick);
  return element;
}

/** The engine may reformat a scenario, and appends the reader's commands to its script. */
function isSameRun(...texts: [string, string]): boolean {
  const [one, other] = texts.map((text) => {
    const { config, script } = JSON.parse(text);
    return JSON.stringify([config, script.length]);
  });
  return one === other;
}

for (const figure of document.querySelectorAll<HTMLElement>('figure.live')) new Player(figure);
