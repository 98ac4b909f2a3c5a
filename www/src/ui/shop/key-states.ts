/** The mark of each state of a key, and the entries that count those marks. */

import { plural } from '../../../shared/prose.ts';
import type { HealthReport, KeyState } from '../../engine/types';
import { count } from '../../state/text';
import type { KeyEntry } from '../mark-key';
import { MARKS } from '../marks';

/** From the best to the worst. */
export const KEY_STATES: readonly KeyState[] = [
  'replicated',
  'hinted',
  'under_replicated',
  'offline',
  'lost',
];

export const STATE_MARKS = ['whole', 'short', 'unreachable', 'lost'] as const;
type StateMark = (typeof STATE_MARKS)[number];

export const MARK_OF_STATE: Record<KeyState, StateMark> = {
  replicated: 'whole',
  hinted: 'short',
  under_replicated: 'short',
  offline: 'unreachable',
  lost: 'lost',
};

export interface KeyChoice {
  selectedKey: string;
  showKey(key: string): void;
}

/** Returns an entry for each mark that some key has. With `choice`, a click shows the next such key. */
export function stateEntries(
  { report, n, noun }: { report: HealthReport; n: number; noun: string },
  choice?: KeyChoice,
): KeyEntry[] {
  const { keys } = report.health;
  const statesOf = (mark: StateMark) => KEY_STATES.filter((state) => MARK_OF_STATE[state] === mark);
  const totalOf = (mark: StateMark) => statesOf(mark).reduce((sum, state) => sum + keys[state], 0);
  const words: Partial<Record<StateMark, string>> = {
    whole: `with ${count(n, 'replica')}`,
    ...(keys.replicated > 0 && { short: 'with fewer' }),
  };
  return STATE_MARKS.filter(totalOf).map((mark, i) => {
    const such = statesOf(mark).flatMap((state) => report.keys.filter((it) => it.state === state));
    const next = such[(such.findIndex(({ key }) => key === choice?.selectedKey) + 1) % such.length];
    const text = words[mark] ?? MARKS[mark].name;
    return {
      marks: [mark],
      count: totalOf(mark),
      text: i === 0 ? `${plural(totalOf(mark), noun)} ${text}` : text,
      action: choice &&
        next && { title: `Show such a ${noun}`, act: () => choice.showKey(next.key) },
    };
  });
}
