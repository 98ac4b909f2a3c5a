/** Takes detours in a lesson on the real engine. The test must hold the animations. */

import { vi } from 'vitest';
import type { Facts } from '../../account/facts';
import { accountFlaws } from '../../account/oracle-judge.test-support';
import { Replay } from '../../account/oracle-replay.test-support';
import { whatIfTitle } from '../../account/title';
import { detourFacts, detourText } from '../../account/what-if';
import { type Command, ROUNDING_MS } from '../../engine/actions';
import type { App } from '../../state/app';
import type { Step } from '../../state/content/format';
import type { OpenDetour } from '../../state/guide/state';
import { plainText } from '../../state/node-marks';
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
    return plainText(detourText(run, detour()));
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
    title: () => plainText(whatIfTitle(run, detour().moves)),
    async press(label: string): Promise<string> {
      const { taken } = await start(label);
      await settle();
      return taken.then(settle);
    },
  };
}

/** Whether a fault in this step is a detour on the ring, unless the step shows another view. */
export const showsRing = ({ look, quiz, recap, do: task }: Step): boolean =>
  !task && Boolean(look || !(quiz || recap));

/** Has the oracle judge the account of a detour that has come to rest. */
export function judgeDetour(
  { run, ui, guide }: Pick<App, 'run' | 'ui' | 'guide'>,
  moved_ms: number,
) {
  const detour = guide.detour as OpenDetour;
  const text = plainText(detourText(run, detour));
  const witness = new Replay({
    scenario: run.kept,
    began_ms: detour.moves[0]?.at_ms,
    moved_ms,
    now_ms: run.frame.now,
    key: ui.selection.key,
    request: detour.request,
  });
  const facts = detourFacts(run, detour) as Facts;
  return { text, facts, witness, flaws: accountFlaws(witness, facts) };
}
