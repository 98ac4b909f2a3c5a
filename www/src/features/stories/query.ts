/** Which story the user has asked for. With a moment of a run, it determines the story. */

import type { About } from '../../engine/types';
import type { Position, Topic } from '../../state/shop/gossip';
import type { ExampleKind } from '../../state/shop/stories';
import type { Hint } from './key-stories';

export type Query =
  /** One of the latest `count`. Without `ordinal`, it is the plainest of the last few. */
  | {
      is: 'example';
      kind: ExampleKind;
      count?: number;
      ordinal?: number;
      newest?: number;
      /** The ordinals of the examples on one side of a partition. They replace the latest `count`. */
      among?: number[];
      /** Absent in the links of release 0.8, whose ordinals count reads as the versioning judges them. */
      byHistory?: true;
    }
  /** The links of releases up to 0.9 lack `after_ms`, and mean the next write that a fault affects. */
  | { is: 'write'; after_ms?: number; via?: readonly number[] }
  | { is: 'merge' }
  | { is: 'handoff'; hint: Hint }
  | { is: 'why'; about: About };

/** Release 0.8 has written `news`, for the latest join, removal or fault. */
type GossipQuery = ({ is: 'gossip'; position?: Position } & Topic) | { is: 'news' };

/** What a link or a stored place holds of a story. Its steps are found again from the run. */
export interface Bookmark {
  /** Releases up to 0.9 have written `recovery`, which now opens the recovery's replay. */
  query: Query | GossipQuery | { is: 'recovery' };
  at_ms: number;
  step: number;
}

const isCount = (value: unknown): boolean => Number.isSafeInteger(value) && Number(value) >= 0;

const isHint = (hint?: Hint): boolean =>
  typeof hint?.key === 'string' && isCount(hint.holder) && isCount(hint.target);

const isPosition = (position: Position | null): boolean =>
  [position?.from_ms, position?.at_ms].every((ms) => typeof ms === 'number' && ms >= 0) &&
  isCount(position?.heard);

function isQuery(query: Bookmark['query'] | undefined): boolean {
  switch (query?.is) {
    case 'example': {
      const { among = [] } = query;
      if (!Array.isArray(among)) return false;
      const numbers = [query.count, query.ordinal, query.newest, ...among];
      return (
        typeof query.kind === 'string' && numbers.every((it) => it === undefined || isCount(it))
      );
    }
    case 'write':
      if (query.via !== undefined) return Array.isArray(query.via) && query.via.every(isCount);
      return query.after_ms === undefined || Number.isFinite(query.after_ms);
    case 'handoff':
      return isHint(query.hint);
    case 'why': {
      const { key, hint, op } = Object(query.about);
      if (key !== undefined) return typeof key === 'string';
      return hint === undefined ? typeof op === 'string' : isHint(hint);
    }
    case 'gossip': {
      const { about = '', replay = { kind: 'fault', from_ms: 0 } } = query;
      const hasKind = ['join', 'leave', 'fault', 'failure'].includes(replay?.kind);
      return (
        typeof about === 'string' &&
        hasKind &&
        (query.position === undefined || isPosition(query.position)) &&
        typeof replay.from_ms === 'number' &&
        replay.from_ms >= 0
      );
    }
    default:
      return ['merge', 'recovery', 'news'].includes(query?.is ?? '');
  }
}

export function isBookmark(value: object): value is Bookmark {
  const { query, at_ms, step } = value as Partial<Bookmark>;
  return isQuery(query) && typeof at_ms === 'number' && at_ms >= 0 && isCount(step);
}
