/** Proposes the choices of a prediction about one request. */

import { Rng } from '../../../shared/rng.ts';
import type { OpView, Value } from '../../engine/types';
import type { Choice, Predicate } from '../../state/content/format';
import { valueText } from '../../state/text';
import { answeredAt } from './board-actions';
import { quoted } from './lesson-text';

export interface Choices {
  choices: Choice[];
  /** The index of what happened. */
  truth: number;
}

interface Outcomes {
  happened: Choice;
  /** It is always offered, because it is what most students will expect. */
  expected?: Choice;
  all: Choice[];
}

const CHOICES_MAX = 4;
/** Even a value of single letters then stays within a choice's words. */
const VALUE_CHARS_MAX = 54;

const ending = (op: string, is: OpView['outcome']): Predicate => ({ outcome: { op, is } });

function outcomesOfWrite({ id, outcome }: OpView): Outcomes {
  const saved = { text: 'It is saved.', when: ending(id, 'ok') };
  const rejected = { text: 'It is rejected.', when: ending(id, 'refused') };
  const timedOut = { text: 'It times out.', when: ending(id, 'timeout') };
  const failure = outcome === 'refused' ? rejected : timedOut;
  return { happened: outcome === 'ok' ? saved : failure, all: [saved, rejected, timedOut] };
}

function outcomesOfRead(read: OpView, requests: readonly OpView[]): Outcomes {
  const { id: op, key, outcome, versions } = read;
  const writes = requests.filter(
    (one) => one.key === key && one.kind !== 'get' && one.started_ms <= answeredAt(read),
  );
  const values = writes.flatMap(({ kind, value }) => (kind === 'put' ? (value ?? []) : []));

  const success = (text: string, ...conditions: Predicate[]): Choice => ({
    text,
    when: { all: [ending(op, 'ok'), ...conditions] },
  });
  const count = (count: number): Predicate => ({ siblings: { op, count } });
  const returns = (value: Value): Choice =>
    success(`It returns ${quoted(valueText(value), VALUE_CHARS_MAX)}.`, {
      value: { op, equals: value },
    });

  // A read that finds only tombstones returns no version.
  const nothing = success('It returns nothing.', count(0));
  const siblings = success('It returns siblings.', { not: { any: [count(0), count(1)] } });
  const fails = { text: 'It fails.', when: { not: ending(op, 'ok') } };

  let happened = versions.length === 0 ? nothing : siblings;
  if (outcome !== 'ok') happened = fails;
  else if (versions.length === 1) happened = returns(versions[0]?.value ?? '');
  const latest = writes.at(-1);
  const mayConflict = writes.slice(1).some(({ context }, i) => context !== writes[i]?.id);
  return {
    happened,
    expected: latest?.kind === 'put' ? returns(latest.value ?? '') : nothing,
    all: [...[...new Set(values)].map(returns), ...(mayConflict ? [siblings] : []), nothing, fails],
  };
}

/** `requests` are all those of the board, in the order of time. The same board gets the same choices. */
export function choicesFor(request: OpView, requests: readonly OpView[]): Choices {
  const { happened, expected, all } =
    request.kind === 'get' ? outcomesOfRead(request, requests) : outcomesOfWrite(request);
  const rng = new Rng(JSON.stringify(request));
  // Two values that look alike when shortened would be the same choice to a student.
  const offered = [happened, expected ?? happened, ...rng.shuffled(all)]
    .filter((one, i, list) => list.findIndex(({ text }) => text === one.text) === i)
    .slice(0, CHOICES_MAX);
  const choices = rng.shuffled(offered);
  return { choices, truth: choices.indexOf(happened) };
}
