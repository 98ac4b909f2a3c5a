/** Finds the predictions of a lesson whose run does not match exactly one choice. */

import type { ScenarioError } from '../../engine/types';
import type { App } from '../../state/app';
import { settingsAt, under } from '../../state/content/format';
import type { ScenarioJson } from '../../state/content/scenarios';
import { demonstrationOf, rehearsalOf } from '../../state/guide/solution';
import { nodeAt } from './jsonc';

function errorAt(written: string, at: number, holding: readonly number[]): ScenarioError {
  const { offset = 0 } = nodeAt(written, ['guide', at, 'ask', 'choices']) ?? {};
  const found =
    holding.length > 0 ? `that choices ${holding.join(' and ')} hold` : 'that no choice holds';
  return {
    path: `guide[${at}].ask.choices`,
    found,
    allowed: 'exactly one that holds at the end of the step',
    place: [offset, offset + 1],
  };
}

/**
 * Rehearses each prediction with the tasks' solutions. It stops at the first step that needs a
 * reader's own commands, because the run after it is unknown, or once `isOutdated` returns true.
 */
export async function undecidedPredictions(
  session: App['session'],
  source: ScenarioJson,
  written: string,
  isOutdated: () => boolean = () => false,
): Promise<ScenarioError[]> {
  const steps = source.guide ?? [];
  const last = steps.findLastIndex(({ ask }) => ask);
  const errors: ScenarioError[] = [];
  for (const [at, { ask, until, at_ms, do: task }] of steps.slice(0, last + 1).entries()) {
    if (isOutdated() || (task && !task.solution)) break;
    const mayNeedReader = !ask && !task && until !== undefined && at_ms === undefined;
    if (!ask && !mayNeedReader) continue;
    const { before } = demonstrationOf(under(source, settingsAt(steps, at)), steps, at, 0);
    const questions = rehearsalOf(steps, at);
    // A step that cannot run shows its own error when it is opened.
    const answers = await session.ask('trial', { scenario: before, questions }).catch(() => null);
    if (!answers || (mayNeedReader && answers.at(-1) !== 'goal')) break;
    if (!ask) continue;
    const holding = answers.slice(-ask.choices.length).flatMap((holds, i) => (holds ? i + 1 : []));
    if (holding.length !== 1) errors.push(errorAt(written, at, holding));
  }
  return errors;
}
