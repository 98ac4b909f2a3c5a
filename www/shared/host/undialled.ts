/** Finds the members that run, but cannot be dialled at the address that they advertise. */

import { REDIAL_MS_MAX } from '../links/dialler.ts';
import type { Dial } from '../peer.ts';

/** A member that has just started is heard through others too, but only until the next redial. */
const ROUNDS = 4;

export class Undialled {
  /** For each member without a link, in how many rounds of redialling it was heard, and when. */
  readonly #heard = new Map<number, { rounds: number; at: number }>();

  onLinked(node: number): void {
    this.#heard.delete(node);
  }

  /** Returns a line for the log, once a member has been heard only through others for long. */
  onRelayed(node: number, dials: readonly Dial[] | null): string | undefined {
    const { rounds = 0, at = -Infinity } = this.#heard.get(node) ?? {};
    const dial = Date.now() - at >= REDIAL_MS_MAX && dials?.find((one) => one.node === node);
    if (!dial) return undefined;
    this.#heard.set(node, { rounds: rounds + 1, at: Date.now() });
    if (rounds + 1 !== ROUNDS) return undefined;
    return (
      `cannot connect to ${dial.name} at ${dial.address}, so another node relays their messages. ` +
      `Check the firewall, or give ${dial.name} a reachable address with --advertise (ADDRESS on Cloudflare)`
    );
  }
}
