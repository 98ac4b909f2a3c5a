/**
 * Tracks the nodes that cannot connect to this one because their settings or releases differ. They
 * look like nodes that are down, but they may stay so for long, and hold keys that others lack.
 */

import type { RingStatus } from '../generated/api.ts';
import { REDIAL_MS_MAX } from '../links/dialler.ts';

export interface Conflict {
  id: number;
  name: string;
  reason: string;
}

/** A node that runs is refused again within this time. */
export const REFUSAL_MS = 3 * REDIAL_MS_MAX;
const CONFLICTS_MAX = 256;
/** How the rejections of all releases begin. */
const REASONS = /^(the settings differ|the partitioning differs|incompatible release)/;

export const isConflict = (rejection: string): boolean => REASONS.test(rejection);

export class Conflicts {
  readonly #byNode = new Map<number, { conflict: Conflict; until: number; isOver: boolean }>();

  get all(): Conflict[] {
    return this.#recent().flatMap(({ conflict, isOver }) => (isOver ? [] : conflict));
  }

  /** This node's own wording of the reason is preferred, because an older release says less. */
  add(conflict: Conflict, { isOwnWording }: { isOwnWording: boolean }): void {
    const known = this.all.find(({ id }) => id === conflict.id);
    if (!known && this.#byNode.size >= CONFLICTS_MAX) return;
    const kept = isOwnWording ? conflict : (known ?? conflict);
    this.#byNode.set(conflict.id, {
      conflict: kept,
      until: Date.now() + REFUSAL_MS,
      isOver: false,
    });
  }

  onLinked(node: number): void {
    const known = this.#byNode.get(node);
    if (known) known.isOver = true;
  }

  get isRecent(): boolean {
    return this.#recent().length > 0;
  }

  /**
   * Returns why a read that found nothing proves nothing, if conflicts have put so many of the
   * key's replicas out of reach that fallback nodes make up R, or that those replicas make up W.
   * A node is still suspected for a moment after its conflict has ended.
   */
  doubtOfAbsence({ members, r, w }: RingStatus, replicas: number[]): string | null {
    const others = this.#recent().filter(({ conflict }) => replicas.includes(conflict.id));
    const isOut = (id: number) =>
      others.some(({ conflict, isOver }) => conflict.id === id && !isOver) ||
      members.some((one) => one.id === id && !one.is_up);
    if (others.length === 0 || replicas.filter(isOut).length < Math.min(r, w)) return null;
    const cause = describe(others.map(({ conflict }) => conflict));
    return `the node cannot tell whether the key exists: ${cause}`;
  }

  #recent() {
    for (const [id, { until }] of this.#byNode) if (until < Date.now()) this.#byNode.delete(id);
    return [...this.#byNode.values()];
  }
}

/** Returns the conflicts with nodes that are members, or still have data to transfer. */
export function amongMembers(conflicts: Conflict[], { members }: RingStatus): Conflict[] {
  const present = members.filter(({ membership }) => membership !== 'removed');
  return present.flatMap(({ id }) => conflicts.filter((one) => one.id === id));
}

export function describe(conflicts: Conflict[]): string {
  const names = conflicts.map(({ name }) => name).join(', ');
  return `it cannot connect to ${names} (${conflicts[0]?.reason})`;
}

/** Returns why the node must not serve, if it conflicts with half of the running members or more. */
export function cutOff(conflicts: Conflict[], status: RingStatus): string | null {
  const others = amongMembers(conflicts, status);
  const agreeing = status.members.filter(
    ({ id, is_up, membership }) =>
      is_up && membership !== 'removed' && others.every((one) => one.id !== id),
  );
  if (others.length === 0 || others.length < agreeing.length) return null;
  return `the node is cut off from its ring: ${describe(others)}`;
}
