/** Reads the question of the demonstration that a class has stored. */

import type { AskedQuestion, QuestionId } from '../../state/teaching';

/** Release 0.9.0 stored a position in its own list. `dismissed` means that it was over. */
interface ByPosition {
  index: number;
  phase: 'voting' | 'running' | 'answered' | 'dismissed';
}

export type StoredQuestion = Pick<AskedQuestion, 'id'> | ByPosition;

/** Its fourth and sixth questions no longer exist, and lead to the ones after them. */
const POSITIONS: readonly QuestionId[] = [
  'kill',
  'recovery',
  'partition',
  'majority',
  'majority',
  'join',
  'join',
];

/** Returns the question at which the class continues, if any. */
export function questionIdOf(stored?: StoredQuestion): QuestionId | undefined {
  if (!stored || 'id' in stored) return stored?.id;
  const isOver = stored.phase === 'answered' || stored.phase === 'dismissed';
  return POSITIONS[stored.index + Number(isOver)];
}
