/** The run that each question of the demonstration is about, so that it can open at any of them. */

import type { App } from '../../state/app';
import type { ScenarioJson } from '../../state/content/scenarios';
import { isSame } from '../../state/same';
import { SHOP } from '../../state/shop/scenario';
import { OPENING_MS } from '../../state/shop-runs';
import { QUESTION_IDS } from '../../state/teaching';
import { type Move, QUESTIONS, type Question, questionOf } from './questions';

export interface Scene {
  script: { at_ms: number }[];
  at_ms: number;
}

const OPENING: Scene = { script: SHOP.script as Scene['script'], at_ms: OPENING_MS };

const after = ({ script, at_ms }: Scene, { commands = [], duration_ms }: Move): Scene => ({
  script: [...script, ...commands.map((command) => ({ at_ms, ...command }))],
  at_ms: at_ms + duration_ms,
});

export const questionBeside = ({ id }: Question, by: -1 | 1): Question | undefined =>
  QUESTIONS[QUESTIONS.findIndex((one) => one.id === id) + by];

/** Returns the run when a question is asked. */
export function sceneBefore(question: Question): Scene {
  const previous = questionBeside(question, -1);
  return (question.setup ?? []).reduce(after, previous ? sceneAfter(previous) : OPENING);
}

/** Returns the run when it is answered. */
export const sceneAfter = (question: Question): Scene => after(sceneBefore(question), question);

/**
 * Returns when a run reaches a scene, or undefined if it has other settings or commands, or has been
 * rewound past one. A command may have been issued by hand, and so at another time.
 */
export function timeOf(scene: Scene, { kept, frame }: App['run']): number | undefined {
  const { seed, config, script = [] } = JSON.parse(kept) as ScenarioJson & Partial<Scene>;
  const untimed = (entries: Scene['script']) => entries.map(({ at_ms, ...command }) => command);
  const [actual = 0, planned = 0] = [script, scene.script].map((all) => all.at(-1)?.at_ms);
  const isScene = isSame(
    [seed, config, untimed(script)],
    [SHOP.seed, SHOP.config, untimed(scene.script)],
  );
  return isScene && frame.now >= Math.floor(actual)
    ? Math.round(scene.at_ms + actual - planned)
    : undefined;
}

/** `step` is that of an address, counted from 0. */
export function questionAt(step: number): Question {
  const id = QUESTION_IDS[step];
  if (!id) throw new Error(`step: found ${step + 1}, allowed 1 to ${QUESTION_IDS.length}`);
  return questionOf(id);
}

type Deps = Pick<App, 'ui' | 'actions' | 'playback'>;

/** Replaces the run with that of a scene. */
export async function openScene({ actions, playback }: Deps, { script, at_ms }: Scene) {
  const [scenario, given] = [JSON.stringify({ ...SHOP, script }), OPENING.script.length];
  await playback.player.pause();
  await actions.restore({ subject: { kind: 'demonstration' }, name: '', scenario, given, at_ms });
}

/** Replaces the run with the question's own, and asks it. */
export async function openQuestion(app: Deps, question: Question): Promise<void> {
  await openScene(app, sceneBefore(question));
  app.ui.teaching = { question: { id: question.id, phase: 'asked' } };
}
