/** Gives each data centre a place, which decides its colour and its shoppers, and never changes. */

export const SHOP_ZONES = ['West', 'Central', 'East'];

const rank = (zone: string): number => [...SHOP_ZONES, zone].indexOf(zone);

export class ZoneOrder {
  /** Includes the zones whose last node has left. */
  names: string[] = [];
  /** The zones in which carts are at home. As in the simulator, a later zone gets no carts. */
  homes: string[] = [];
  #isFixed = false;

  /** `founded` has the ring's first zones, if this browser has founded it. */
  constructor(private readonly founded: readonly string[] = []) {}

  /** Until the ring `isSettled`, some of its first members may still be missing. */
  update(members: readonly { zone: string }[], isSettled: boolean): void {
    const present = members.flatMap(({ zone }) => zone || []);
    present.sort((one, other) => rank(one) - rank(other) || one.localeCompare(other, 'en'));
    this.names = [...new Set([...(this.#isFixed ? this.names : this.founded), ...present])];
    if (this.#isFixed) return;
    this.homes = this.founded.length > 0 ? [...this.founded] : this.names;
    this.#isFixed = isSettled;
  }
}
