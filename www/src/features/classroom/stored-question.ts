/**
 * Reads the question of the demonstration that a class has stored. The class continues at that
 * question, or at the next if it was over or no longer exists. An open vote keeps its counts, and
 * is held again.
 */

import { type AskedQuestion, PATH, type QuestionId } from '../../state/teaching';

/** Release 0.9.0 stored a position in its own list. `dismissed` means that it was over. */
interface ByPosition {
  index: number;
  phase: 'voting' | 'running' | 'answered' | 'dismissed';
}

export type StoredQuestion = Pick<AskedQuestion, 'id' | 'phase'> | ByPosition;

/** The list of release 0.9.0. Its fourth and sixth questions no longer exist, and lead to the ones after them. */
const POSITIONS: readonly QuestionId[] = [
  'kill',
  'recovery',
  'partition',
  'majority',
  'majority',
  'conflict',
  'join',
];

/** An ending follows these, instead of the next question. */
const LAST_QUESTIONS: readonly QuestionId[] = ['conflict', 'join'];

const isOver = ({ phase }: StoredQuestion): boolean =>
  ['answered', 'dismissed', 'ended'].includes(phase);

/** Whether the class continues at the ending that follows its question. */
export const isAtEnding = (stored?: StoredQuestion): boolean =>
  stored !== undefined && 'id' in stored && isOver(stored) && LAST_QUESTIONS.includes(stored.id);

/** Returns the question at which the class continues, if any. */
export function questionIdOf(stored?: StoredQuestion): QuestionId | undefined {
  if (!stored) return undefined;
  if (!('id' in stored)) return POSITIONS[stored.index + Number(isOver(stored))];
  return isOver(stored) && !isAtEnding(stored) ? PATH[PATH.indexOf(stored.id) + 1] : stored.id;
}
