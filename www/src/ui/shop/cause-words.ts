/** Puts the causes of an incident into clauses. */

import { nodeOf } from '../../engine/actions';
import type { RunAction } from '../../engine/types';
import { type Fault, faultOf, type Phrase } from '../../state/faults';

type Words = Pick<Fault, 'noun' | 'began' | 'impairs'>;

const JOIN: Words = { noun: 'join', began: ['joined'], impairs: null };
const REMOVAL: Words = { noun: 'removal', began: ['was removed', 'were removed'], impairs: null };

export const wordsOf = (cause: RunAction): Words =>
  faultOf(cause) ?? (cause.kind === 'join' ? JOIN : REMOVAL);

/** Returns one clause for the causes that share a phrase. `about` puts nodes before a phrase. */
export function clausesOf(
  causes: readonly RunAction[],
  tense: 'began' | 'impairs',
  about: (nodes: string[], phrase: Phrase) => string,
): string[] {
  return [...new Set(causes.map((cause) => wordsOf(cause)[tense]))].flatMap((phrase) => {
    if (!phrase) return [];
    const nodes = causes.flatMap((it) => (wordsOf(it)[tense] === phrase && nodeOf(it)) || []);
    return nodes.length > 0
      ? about([...new Set(nodes)].sort(), phrase)
      : `The network ${phrase[0]}`;
  });
}
