/** The caption of a class's ring. It follows only the cart's replicas: some phone is always away. */

import type { Cart } from '../../narrator/cart';
import type { ClassNode } from '../../state/classroom';
import { listOf } from '../../state/name-lists';
import { count } from '../../state/text';
import { PRESENTER } from './link';

export type CartFacts = Pick<Cart, 'replicas' | 'hints' | 'newest' | 'isCurrent'>;

const ABSENCES = { asleep: 'is asleep', gone: 'has disconnected', silent: 'does not respond' };
export type Absence = keyof typeof ABSENCES;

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

/** Returns an empty text if there is neither an absence, a hint, a recovery nor a sibling. */
export function eventCaption(
  nodes: readonly ClassNode[],
  cart: CartFacts,
  { absent, returned }: Pick<Attendance, 'absent' | 'returned'>,
): string {
  const missing = [...absent].filter(([name]) => cart.replicas.includes(name));
  if (missing.length > 1)
    return outage(
      missing.map(([name]) => name),
      cart,
    );
  const [name, absence] = missing[0] ?? [];
  if (name && absence) {
    const others = nodes.filter((node) => node.suspects && !absent.has(node.name));
    const { length } = others.filter(({ suspects }) => suspects?.includes(name));
    const suspicion = `${length} of ${count(others.length, 'node')} ${length === 1 ? 'suspects' : 'suspect'} it.`;
    // A device that polls only some nodes cannot count.
    const isCounted = others.length + absent.size === nodes.length;
    return [`${name} ${ABSENCES[absence]}.`, isCounted && suspicion, effect(name, cart)]
      .filter(Boolean)
      .join(' ');
  }
  const back =
    cart.hints.find(({ owner }) => !absent.has(owner))?.owner ??
    [...returned].findLast((one) => cart.replicas.includes(one));
  if (back) return recovery(back, cart);
  const { length } = cart.newest;
  return length > 1
    ? `Concurrent writes left ${length} siblings. The next addition merges them.`
    : '';
}

export function restCaption(members: number, { replicas, newest }: CartFacts): string {
  const size = `A ring of ${count(members, 'device')}.`;
  const phone = replicas.find((name) => name !== PRESENTER);
  if (!phone) return size;
  if (newest.length === 0) return `${size} Add an item to the cart.`;
  return `${size} The cart’s replicas are ${listOf(replicas)}. Lock phone ${phone}, and see who notices.`;
}

function hintsFor(name: string, { hints }: CartFacts): string {
  const holders = hints.filter(({ owner }) => owner === name).map(({ holder }) => holder);
  if (holders.length === 0) return '';
  return `${listOf(holders)} ${holders.length > 1 ? 'store' : 'stores'} a hinted replica of the cart`;
}

function effect(name: string, cart: CartFacts): string {
  const hints = hintsFor(name, cart);
  return hints ? `${hints} until ${name} recovers.` : 'It is a replica of the cart.';
}

function outage(names: readonly string[], { replicas, hints }: CartFacts): string {
  const away = `${names.length} of the cart’s ${replicas.length} replicas are away: ${listOf(names)}.`;
  const holders = [
    ...new Set(hints.filter(({ owner }) => names.includes(owner)).map(({ holder }) => holder)),
  ];
  if (holders.length === 0) return `${away} Add an item, and see who stores it.`;
  return `${away} ${listOf(holders)} ${holders.length > 1 ? 'store' : 'stores'} a hinted replica of the cart.`;
}

function recovery(name: string, cart: CartFacts): string {
  const hints = hintsFor(name, cart);
  if (hints) return `${hints} for ${name}, and will hand it off.`;
  if (!cart.replicas.includes(name) || cart.newest.length === 0) return `${name} is back.`;
  return cart.isCurrent(name)
    ? `${name} is back, and its replica of the cart is up to date.`
    : `${name} is back, but its replica of the cart is still stale.`;
}
