/** Gives each member of a live ring a colour, which it keeps when others join or leave. */

export class Tints {
  readonly #byName = new Map<string, number>();

  /** Returns the number of each name's colour. A single letter has that of the simulated node. */
  of(names: readonly string[]): number[] {
    const tints = this.#byName;
    for (const name of tints.keys()) if (!names.includes(name)) tints.delete(name);
    for (const name of names.filter((one) => !tints.has(one))) {
      const taken = new Set(tints.values());
      let tint = /^[A-Z]$/.test(name) ? name.charCodeAt(0) - 'A'.charCodeAt(0) : 0;
      while (taken.has(tint)) tint += 1;
      tints.set(name, tint);
    }
    return names.map((name) => tints.get(name) ?? 0);
  }
}
