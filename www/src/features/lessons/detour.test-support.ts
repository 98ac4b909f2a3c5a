/** Takes detours in a lesson on the real engine. The test must hold the animations. */

import { vi } from 'vitest';
import { whatIfTitle } from '../../account/title';
import { detourText } from '../../account/what-if';
import { type Command, ROUNDING_MS } from '../../engine/actions';
import type { OpenDetour } from '../../state/guide/state';
import { detourOffers, takeOffer } from './detour';
import { openLesson } from './lesson.test-support';

export const kill = (node: string): Command => ({ crash: { node } });
export const slow = (node: string, factor: number): Command => ({ slow: { node, factor } });
export const isolate = (node: string): Command => ({
  cut: { from: [node], to: [...'ABCDEF'.replace(node, '')] },
});
export const HALVES: Command = { cut: { from: [...'ABC'], to: [...'DEF'] } };

/** Opens a step, answers its question, and plays it up to `at_ms`. */
export async function playing(number: number, step: number, at_ms?: number) {
  const app = await openLesson(number, step - 1);
  const { run, guide, actions, playback, session } = app;
  if (at_ms) await guide.choose(1);
  while (at_ms && run.frame.now < at_ms - ROUNDING_MS && !(await playback.advance(at_ms)));
  await session.pull();
  const detour = () => guide.detour as OpenDetour;
  const settle = async (): Promise<string> => {
    if (detour().isRunning) await detour().next();
    return detourText(run, detour());
  };
  const offers = () => detourOffers(app, detour());
  /** Clicks a button, and returns once its first commands are in the run. */
  const start = async (label: string) => {
    const offer = offers().find((one) => one.label === label);
    if (!offer) throw new Error(`No button says "${label}".`);
    const issue = vi.spyOn(actions, 'act');
    const taken = takeOffer(app, offer);
    await issue.mock.results[0]?.value;
    issue.mockRestore();
    return { taken };
  };
  return {
    ...app,
    offers,
    start,
    act: (command: Command) => actions.act(command).then(settle),
    labels: () => offers().map(({ label }) => label),
    title: () => whatIfTitle(run, detour().moves),
    async press(label: string): Promise<string> {
      const { taken } = await start(label);
      await settle();
      return taken.then(settle);
    },
  };
}
