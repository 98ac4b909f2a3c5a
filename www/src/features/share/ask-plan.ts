/** Divides a board's actions among the steps of a lesson. */

import { answeredAt, type BoardAction, type BoardRequest, isBoardRequest } from './board-actions';

export interface PlannedStep {
  from_ms: number;
  at_ms: number;
  /** What happens in it. A question's request comes first. */
  actions: BoardAction[];
  /** The request to predict, in this step or else in the next question. */
  asked: BoardRequest;
  isQuestion: boolean;
}

export const QUESTIONS_MAX = 5;
/** The format allows 30, and the first introduces the ring. */
const STEPS_MAX = 29;

/** A step begins this long before its action. */
const LEAD_MS = 1;

/** The engine counts whole nanoseconds, and a step would never reach an end between two. */
const exact = (ms: number): number => Math.round(ms * 1e6) / 1e6;

/** Returns how many steps each list gets. The most crowded list gets each further one. */
function stepCounts(lists: readonly BoardAction[][], total: number): number[] {
  const counts: number[] = lists.map(({ length }) => Math.min(1, length));
  for (let left = total - counts.reduce((sum, count) => sum + count, 0); left > 0; left--) {
    const crowding = lists.map(({ length }, i) => length / (counts[i] || 1));
    const most = Math.max(...crowding);
    if (most <= 1) break;
    const i = crowding.indexOf(most);
    counts[i] = (counts[i] ?? 0) + 1;
  }
  return counts;
}

/** The latest actions matter most to a question, so the earliest ones share a step. */
function grouped(actions: readonly BoardAction[], count: number): BoardAction[][] {
  if (count === 0) return [];
  const shared = actions.length - count + 1;
  return [actions.slice(0, shared), ...actions.slice(shared).map((action) => [action])];
}

/** Throws a sentence for the teacher if the ticked requests make no lesson. */
export function planOf(
  actions: readonly BoardAction[],
  ticked: ReadonlySet<string>,
): PlannedStep[] {
  const isTicked = (action: BoardAction): action is BoardRequest =>
    isBoardRequest(action) && ticked.has(action.request.id);
  const requests = actions.filter(isTicked);
  if (requests.length === 0) throw new Error('Tick a request to ask about.');
  if (requests.length > QUESTIONS_MAX)
    throw new Error(`A lesson can ask about ${QUESTIONS_MAX} requests. Untick one.`);

  /** A step begins once the earlier instants have run, and the last question has its answer. */
  const startOf = (action: BoardAction, floor_ms: number): number => {
    const previous = actions.findLast(({ at_ms }) => at_ms < action.at_ms);
    return exact(Math.max(floor_ms, previous?.at_ms ?? 0, action.at_ms - LEAD_MS));
  };
  /** It ends where the next one would begin, at the latest. */
  const endOf = (last: BoardAction, settled_ms: number, floor_ms: number): number => {
    const next = actions[actions.indexOf(last) + 1];
    return Math.min(exact(settled_ms), next ? startOf(next, floor_ms) : Infinity);
  };

  const earlier: BoardAction[][] = [];
  const questions: PlannedStep[] = [];
  let shown = 0;
  let answered_ms = 0;
  for (const asked of requests) {
    if (asked.request.outcome === 'pending')
      throw new Error(`This request never ends, so untick it: ${asked.text}`);
    const index = actions.indexOf(asked);
    const from_ms = startOf(asked, answered_ms);
    answered_ms = exact(answeredAt(asked.request));
    const during = actions.slice(index).filter(({ at_ms }) => exact(at_ms) <= answered_ms);
    const rival = during.slice(1).find(isTicked);
    if (rival) {
      throw new Error(
        `Two ticked requests overlap, so the first would give the second away. Untick one: ${asked.text} ${rival.text}`,
      );
    }
    const at_ms = endOf(during.at(-1) ?? asked, asked.settled_ms, answered_ms);
    earlier.push(actions.slice(shown, index));
    questions.push({ from_ms, at_ms, actions: during, asked, isQuestion: true });
    shown = index + during.length;
  }

  const counts = stepCounts(earlier, STEPS_MAX - questions.length);
  return questions.flatMap((question, i) => {
    const floor_ms = questions[i - 1]?.at_ms ?? 0;
    const steps = grouped(earlier[i] ?? [], counts[i] ?? 0).map((group): PlannedStep => {
      // A shared step jumps over all but its last action.
      const last = group.at(-1) as BoardAction;
      const at_ms = endOf(last, last.settled_ms, floor_ms);
      const from_ms = startOf(last, floor_ms);
      return { ...question, from_ms, at_ms, actions: group, isQuestion: false };
    });
    return [...steps, question];
  });
}
