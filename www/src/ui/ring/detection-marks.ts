/**
 * What the ring claims about failure detection. A test can check these marks against the nodes.
 * `detection.ts` draws them. Nodes are given by their names.
 */

import type { Means } from '../../engine/types';
import { CART } from '../../state/content/scenarios';
import { type Detection, type Ends, type Exchange, suspectersOf } from '../../state/detection';
import type { RunView } from '../../state/run-store';
import { focusOf } from './focus';

/** The mark beside one running node. `share` is the part of the limit that the age has reached. */
export type Badge =
  | { is: 'suspicion'; node: string; suspects: string[] }
  | { is: 'age'; node: string; about: string; seconds: number; share: number };

/** A call that has timed out, or the message that has told a node of another's return. */
export interface WordedArrow extends Ends {
  word: 'timeout' | 'gossip' | 'probe' | 'greeting' | 'message';
  /** The node that has returned. */
  about?: string;
  /** Whether its receiver has, or had, a hint for that node. */
  isForHint?: boolean;
}

export interface DetectionMarks {
  badges: Badge[];
  /** For the centre: how many of the running nodes suspect one. */
  count?: { about: string; suspecters: number; running: number };
  exchanges: (Exchange & { isLost: boolean })[];
  arrows: WordedArrow[];
  /** The hints that have gone home, except the latest, which the ring draws by itself. */
  deliveries: Ends[];
}

function badgesOf(run: RunView, { followed, silent, limit_ms = 1 }: Detection): Badge[] {
  return (run.snap?.ring.nodes ?? []).flatMap(({ name: node }): Badge[] => {
    const suspects = followed.flatMap((one) => (suspectersOf(one).includes(node) ? one.name : []));
    if (suspects.length > 0) return [{ is: 'suspicion', node, suspects: suspects.sort() }];
    const age_ms = silent?.opinions.find((one) => one.node === node)?.age_ms;
    if (!silent || age_ms === undefined) return [];
    const share = Math.min(1, age_ms / limit_ms);
    return [{ is: 'age', node, about: silent.name, seconds: Math.floor(age_ms / 1000), share }];
  });
}

const wordOf = (means: Means): WordedArrow['word'] =>
  means === 'gossip' || means === 'probe' || means === 'greeting' ? means : 'message';

/** Returns the news of a return that has just arrived, or else that which lets a hint leave. */
function tellingsOf(run: RunView, { followed, recent_ms }: Detection): WordedArrow[] {
  const fresh: WordedArrow[] = [];
  const forHints: WordedArrow[] = [];
  for (const { name: about, isDown, opinions } of followed) {
    for (const { node: to, trust } of opinions) {
      if (!trust || isDown) continue;
      const hints = run.snap?.state.nodes[to]?.hints ?? [];
      const isForHint = hints.some((hint) => hint.for === about);
      const arrow = { from: trust.from, to, word: wordOf(trust.means), about, isForHint };
      if (trust.at_ms >= recent_ms) fresh.push(arrow);
      if (isForHint) forHints.push(arrow);
    }
  }
  return fresh.length > 0 ? fresh : forHints;
}

export function marksOf(run: RunView, detection: Detection): DetectionMarks {
  const { followed, silent, timeouts = [] } = detection;
  const { op, handoff } = focusOf(run, CART, true);
  const badges = badgesOf(run, detection);
  const none = { badges, exchanges: [], arrows: [], deliveries: [] };
  if (op) return { ...none, arrows: timeouts.map((ends) => ({ ...ends, word: 'timeout' })) };
  const arrows = tellingsOf(run, detection);
  if (handoff) {
    const isLatest = ({ from, to }: Ends): boolean =>
      run.nodeIndex(from) === handoff.node && run.nodeIndex(to) === handoff.peer;
    const deliveries = followed
      .flatMap(({ name: to, deliveredBy }) => deliveredBy.map((from) => ({ from, to })))
      .filter((delivery) => !isLatest(delivery));
    return { ...none, arrows, deliveries };
  }
  const [first, other] = followed;
  // With two nodes down and no age to watch, one count would leave the other node out.
  const isCounted = first?.isDown && badges.length > 0 && (silent || !other);
  const count = isCounted
    ? { about: first.name, suspecters: suspectersOf(first).length, running: first.opinions.length }
    : undefined;
  // Once all suspect the node, arrows would suggest that gossip had told them to.
  const exchanges = (silent ? detection.exchanges : []).map((exchange) => ({
    ...exchange,
    isLost: run.snap?.state.nodes[exchange.to]?.state === 'crashed',
  }));
  return { ...none, arrows, count, exchanges };
}
