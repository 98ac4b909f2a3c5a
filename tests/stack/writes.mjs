// The oracle's record of the clients' writes, and the manual's rules for when one may be missing.

/** An item has four digits or more, because a journal's checksums can spell a shorter one. */
export const itemsIn = (text) => text.match(/<\d{4,}>/g) ?? [];

/** Maps each item that a client has added to a key to the write that added it. */
export class Writes extends Map {
  #now;

  constructor(now) {
    super();
    this.#now = now;
  }

  get writtenKeys() {
    return [...new Set([...this.values()].map(({ key }) => key))];
  }

  /**
   * Returns a new item. The caller is about to write it to `key` with the items that it has `seen`.
   * `via` is the coordinator, if that is known.
   */
  begin({ key, seen, via, versioning }) {
    const item = `<${String(this.size).padStart(4, '0')}>`;
    const times = { sentAt: this.#now(), endedAt: Infinity };
    const items = new Set([...seen, item]);
    this.set(item, { key, items, via, versioning, ...times, outcome: 'pending', mayBeLost: false });
    return item;
  }

  end(item, outcome) {
    // A write that timed out may still be waiting for its coordinator.
    Object.assign(this.get(item), { outcome }, outcome === 'ok' && { endedAt: this.#now() });
  }

  /** Returns the items that the ring must still have, of those acknowledged before a time. */
  due(before = Infinity) {
    const isDue = ([item, { outcome, mayBeLost, endedAt }]) =>
      outcome === 'ok' && endedAt < before && !mayBeLost && !this.mayBeDiscarded(item);
    return [...this].filter(isDue).map(([item]) => item);
  }

  /** Whether a write that had not seen the item may have replaced a value that contains it. */
  mayBeDiscarded(item) {
    const { key } = this.get(item);
    const sent = [...this.values()].filter((one) => one.key === key && one.outcome !== 'refused');
    const carriers = sent.filter(({ items }) => items.has(item));
    const rivals = sent.filter(({ items }) => !items.has(item));
    return carriers.some((carrier) => rivals.some((rival) => mayReplace(rival, carrier)));
  }
}

/** The weakness of each versioning, as docs/reference/settings.md states it. */
function mayReplace(rival, carrier) {
  if (rival.versioning === 'dotted' || rival.endedAt < carrier.sentAt) return false;
  if (rival.versioning === 'last-write-wins') return true;
  // A coordinator's counter supersedes its earlier counters.
  return !rival.via || !carrier.via || rival.via === carrier.via;
}
