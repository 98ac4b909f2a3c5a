/** Turns a lesson's steps into passages for the search. */

import { type Passage, rowText } from '../../../shared/passage.ts';
import { plain, type Step, withoutExamLabel } from './format.ts';
import { screenOf, screensOf } from './screens.ts';
import { settingsNote } from './settings-note.ts';

/** Wrong choices are left out, because a hit would show them as statements. */
function textsOf({ say, ask, quiz, do: task, recap, table }: Step): string[] {
  if (recap) return recap;
  const right = quiz?.choices.find((choice) => choice.right);
  const parts = [
    withoutExamLabel(say),
    (quiz ?? ask)?.question,
    // The right choice of a negated question is a false statement.
    !quiz?.question.includes('NOT') && right?.text.replace(/\.?$/, '.'),
    right?.why,
    ask?.right.replace(/^Correct\. /, ''),
    task?.task,
    task?.done,
  ];
  const rows = quiz ? [] : (table?.rows ?? []);
  return [
    parts.filter(Boolean).join(' '),
    ...rows.map(({ cells }) => rowText(table?.columns ?? [], cells)),
  ];
}

/** What a step says of its run may hold only under the settings that the lesson has changed. */
function settingsOf(guide: readonly Step[], at: number): string {
  const note = !guide[at]?.quiz && !guide[at]?.recap && settingsNote(guide, at);
  return note ? ` (this run: ${note})` : '';
}

export function stepPassages(
  number: number,
  { title = '', guide = [] }: { title?: string; guide?: readonly Step[] },
): Passage[] {
  return guide.flatMap((step, at) =>
    screensOf(step).flatMap((screen, index) => {
      const { say } = screenOf(step, screen);
      return (screen === 0 ? textsOf(step) : [say]).map((text) => ({
        source: 'Course',
        title: `Step ${number}.${at + 1}: ${title.split(': ')[0]}${settingsOf(guide, at)}`,
        href: `../?lesson=${number}&step=${at + 1}${index > 0 ? `&screen=${index + 1}` : ''}`,
        text: plain(text),
      }));
    }),
  );
}
