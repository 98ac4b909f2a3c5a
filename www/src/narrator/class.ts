/** Chooses the statement about a class's ring. It follows only the cart's replicas: some phone is always away. */

import type { ClassNode } from '../state/classroom';
import type { FollowedKey } from './followed-key';
import type { Absence, Statement } from './statements';

export type CartFacts = Pick<FollowedKey, 'replicas' | 'hints' | 'newest' | 'isCurrent'>;

/** Remembers which nodes are missing, and which have come back. */
export class Attendance {
  /** In the order in which they went missing. */
  readonly absent = new Map<string, Absence>();
  /** In the order in which they came back. */
  readonly returned = new Set<string>();
  /** A node that is still joining has not been present, so it does not return. */
  readonly #werePresent = new Set<string>();

  update(nodes: readonly ClassNode[], absenceOf: (node: ClassNode) => Absence | undefined): void {
    const isMember = (name: string) => nodes.some((node) => node.name === name);
    for (const name of this.absent.keys()) if (!isMember(name)) this.absent.delete(name);
    for (const node of nodes) {
      const absence = absenceOf(node);
      if (absence) this.returned.delete(node.name);
      if (absence) this.absent.set(node.name, absence);
      else {
        if (this.absent.delete(node.name) && this.#werePresent.has(node.name))
          this.returned.add(node.name);
        this.#werePresent.add(node.name);
      }
    }
  }
}

/** Returns nothing if there is neither an absence, a hint, a recovery nor a sibling. */
export function eventOf(
  nodes: readonly ClassNode[],
  cart: CartFacts,
  { absent, returned }: Pick<Attendance, 'absent' | 'returned'>,
): Statement | undefined {
  const { replicas, newest } = cart;
  const missing = [...absent.keys()].filter((name) => replicas.includes(name));
  const hints = cart.hints.filter(({ owner }) => missing.includes(owner));
  if (missing.length > 1) return { is: 'several-away', nodes: missing, n: replicas.length, hints };
  const [node = ''] = missing;
  const absence = absent.get(node);
  if (absence) {
    const others = nodes.filter(({ name, suspects }) => suspects && !absent.has(name));
    const by = others.filter(({ suspects }) => suspects?.includes(node)).length;
    // A device that polls only some nodes cannot count.
    const isCounted = others.length + absent.size === nodes.length;
    return {
      is: 'away',
      node,
      absence,
      hints,
      suspicion: isCounted ? { by, of: others.length } : undefined,
    };
  }
  const due = cart.hints.find(({ owner }) => !absent.has(owner));
  if (due) return { is: 'handoff', ...due };
  const back = [...returned].findLast((name) => replicas.includes(name));
  if (back) return { is: 'back', node: back, isCurrent: newest[0] && cart.isCurrent(back) };
  return newest.length > 1 ? { is: 'siblings', count: newest.length } : undefined;
}

/** The `presenter` is the node that is no phone. */
export function restOf(
  devices: number,
  { replicas, newest }: CartFacts,
  presenter: string,
): Statement {
  const phone = replicas.find((name) => name !== presenter);
  return { is: 'class', devices, replicas, phone, isEmpty: newest.length === 0 };
}
