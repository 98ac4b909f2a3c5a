/** How a figure asks the engine: it runs a scenario to its end, apart from the page's own run. */

import type { Sim } from '../../../pkg/dynamo_playground.js';
import type { TrialQuestion as Question } from '../../engine/protocol';
import type { App } from '../../state/app';
import type { ScenarioJson } from '../../state/content/scenarios';

export type Script = { at_ms: number; [command: string]: unknown }[];

type Answers<Questions extends readonly Question[]> = {
  -readonly [I in keyof Questions]: Questions[I] extends Question
    ? ReturnType<Sim[Questions[I][0]]>
    : never;
};

/** Returns the answer to each question, in order. */
export type RunTrial = <const Questions extends readonly Question[]>(
  scenario: ScenarioJson,
  questions: Questions,
  /** A replay is faster, but has no log. */
  options?: { isReplay: boolean },
) => Promise<Answers<Questions>>;

/** With this seed and one token each, the nodes stand where the lessons show them. */
const SEED = 'teal-15941';

export const trialsOn =
  (session: App['session']): RunTrial =>
  (scenario, questions, options) => {
    const text = JSON.stringify({ version: 1, seed: SEED, ...scenario });
    return session.ask('trial', { scenario: text, questions, ...options }) as Promise<never>;
  };
