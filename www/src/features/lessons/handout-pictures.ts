/** Draws a handout's pictures: an invisible playground presents the lesson, and each screen is copied. */

import type { LitElement } from 'lit';
import type { App } from '../../state/app';
import type { Screen } from '../../state/content/format';
import type { ScenarioJson } from '../../state/content/scenarios';
import { screenOf, screensOf } from '../../state/content/screens';
import { isSame } from '../../state/same';
import { pictureOf } from '../../ui/picture';
import type { StepPictures } from './handout';

type Playground = LitElement & { app?: App; playground: { ready: Promise<void> } };

/** It begins only once it is within the viewport. Its size gives legible text on paper. */
const HIDDEN = 'position:fixed;top:0;left:0;width:900px;height:484px;opacity:0;pointer-events:none';
const CONTROLS =
  '.btn, .knobs, .controls, .task-controls, .toolbar, .notice, .lag-note, .skipped-time';
/** A picture is finished once it has stayed the same for this many frames. */
const STILL_FRAMES = 2;
/** One that never stands still is taken as it is after this many. */
const FRAMES_MAX = 60;

const nextFrame = (): Promise<number> => new Promise(requestAnimationFrame);

/** Returns the stage as SVG, and the table of clocks if the panel has one. */
async function copyOf({ renderRoot }: Playground, app: App): Promise<string[]> {
  const root = renderRoot as ShadowRoot;
  let pictures: string[] = [];
  await app.session.pull();
  for (let frames = 0, still = 0; still < STILL_FRAMES && frames < FRAMES_MAX;) {
    await nextFrame();
    if (app.run.fatal || app.ui.notice) throw new Error(`The handout has failed. ${app.ui.notice}`);
    if (root.querySelector('[aria-busy=true]')) continue;
    for (const animation of root.getAnimations()) {
      if (animation.effect?.getComputedTiming().endTime !== Infinity) animation.finish();
    }
    const boxes = root.querySelectorAll<HTMLElement>('#stage, .guide .clock-table');
    const latest = [...boxes].reverse().map((box) => pictureOf(box, CONTROLS));
    still = latest.join() === pictures.join() ? still + 1 : 0;
    pictures = latest;
    frames += 1;
  }
  return pictures;
}

const viewOf = ({ look, table }: Screen) => ({ look, table });

/** Takes the open step from its first screen to its last. */
async function picturesOfStep(element: Playground, app: App): Promise<StepPictures> {
  const { guide, ui } = app;
  const { step, at } = guide;
  const pictures: StepPictures = { screens: {} };
  if (!step) return pictures;
  const copy = async (): Promise<string[]> => {
    const { look, table } = guide.shown ?? {};
    const isText = table || (!look && (step.quiz ?? step.recap));
    return isText ? [] : copyOf(element, app);
  };
  for (const screen of screensOf(step)) {
    await guide.jump(at, () => [screen]);
    // The run has moved on only since a question or a task.
    const isRepeated =
      screen > (step.ask || step.do ? 1 : 0) &&
      isSame(viewOf(screenOf(step, screen)), viewOf(screenOf(step, screen - 1)));
    if (isRepeated) {
      pictures.screens[screen] = pictures.screens[screen - 1] ?? [];
      continue;
    }
    if (screen === 0) await guide.toEnd();
    pictures.screens[screen] = await copy();
    if (screen !== 0 || step.quiz) continue;
    if (step.ask || step.do) {
      await (step.ask ? guide.choose(-1) : guide.showSolution());
      await guide.toEnd();
      if (guide.phase === 'over') pictures.answer = await copy();
    } else if (ui.figure?.demonstrate()) {
      while (ui.figure?.demonstrate());
      pictures.screens[screen] = await copy();
    }
  }
  return pictures;
}

/** `lesson` is the id of a built-in lesson, whose pictures have labels for their new marks. */
export async function picturesOf(scenario: ScenarioJson, lesson?: string): Promise<StepPictures[]> {
  const element = document.createElement('dynamo-playground') as unknown as Playground;
  element.setAttribute('theme', 'light');
  element.setAttribute(lesson ? 'lesson' : 'scenario', lesson ?? JSON.stringify(scenario));
  element.style.cssText = HIDDEN;
  element.inert = true;
  document.body.append(element);
  try {
    await element.playground.ready;
    const { app } = element;
    if (!app?.guide.isLesson) throw new Error('The handout has failed: its lesson did not open.');
    app.guide.present(true);
    const pictures: StepPictures[] = [];
    for (const at of app.guide.steps.keys()) {
      await app.guide.jump(at, screensOf);
      pictures.push(await picturesOfStep(element, app));
    }
    return pictures;
  } finally {
    element.remove();
  }
}
