/** A whiteboard as a value: its run, its moment, and what the visitor has chosen. */

import type { BoardForm } from '../../shared/generated/scenario';
import type { ScenarioJson } from './content/scenarios';
import type { UiState } from './ui-state';

/** What a visitor has entered in a card. `via` is empty until she has chosen a node. */
export interface Draft {
  key: string;
  value: string;
  via: string;
}

export interface Choices {
  /** By client. */
  drafts: Partial<Record<string, Draft>>;
  /** Absent while the ring's own applies. */
  r?: number;
  w?: number;
  /** The quorums that a smaller N has lowered: `r` and `w` of the ring, and those of requests by id. */
  lowered?: Record<string, number>;
}

/** A board that comes from elsewhere opens paused, until its first action or Play. */
export interface OpeningPause {
  /** Replaces the caption. */
  note?: string;
  /** Whether the keys are hidden, because they would answer a lesson's question. */
  hidesKeys?: boolean;
}

export const pauseOf = ({ ui }: { ui: Pick<UiState, 'asked'> }): OpeningPause | undefined =>
  ui.asked.pause as OpeningPause | undefined;

/** A scenario that was saved from a whiteboard. */
export type BoardFile = ScenarioJson & { board: BoardForm };

/** They are stored with the place, so that they survive a reload. */
export function choicesOf({ asked }: Pick<UiState, 'asked'>): Choices {
  asked.whiteboard ??= { drafts: {} } satisfies Choices;
  return asked.whiteboard as Choices;
}

export function choicesIn({ r, w, cards }: BoardForm): Choices {
  const drafts = (cards ?? []).map(({ client, key, value, via }) => [client, { key, value, via }]);
  return { drafts: Object.fromEntries(drafts), r: r ?? undefined, w: w ?? undefined };
}

export const cardsOf = ({ drafts }: Choices): NonNullable<BoardForm['cards']> =>
  Object.entries(drafts).flatMap(([client, draft]) => (draft ? { client, ...draft } : []));
