// The oracle's record of the clients' writes, and the manual's rules for when one may be missing.

/** An item has four digits or more, because a journal's checksums can spell a shorter one. */
export const itemsIn = (text) => text.match(/<\d{4,}>/g) ?? [];

/**
 * Maps each item that a client has added to a key to the write that added it. A delete has an item
 * too, which stands for its tombstone.
 */
export class Writes extends Map {
  /** The item of each key's delete. A key is deleted at most once. */
  tombstones = new Map();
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

  /** Makes a write the delete of its key. Its context supersedes the writes of `deletedItems`. */
  markDelete(item, deletedItems) {
    const write = Object.assign(this.get(item), { deletedItems });
    this.tombstones.set(write.key, item);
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

  /** Returns how the values that were read from a key violate the `due` items, or nothing. */
  violation(key, values, due) {
    const items = itemsIn(values.join());
    const tombstone = this.tombstones.get(key);
    const { deletedItems = [] } = due.includes(tombstone) ? this.get(tombstone) : {};
    // A value ends with the item of its own write.
    const written = values.map((value) => itemsIn(value).at(-1));
    const back = written.filter((item) => deletedItems.includes(item));
    if (back.length > 0) return `deleted values of ${key} are back: ${back}`;
    const isMissing = (item) =>
      this.get(item).key === key && item !== tombstone && !items.includes(item);
    const missing = due.filter(isMissing);
    return missing.length > 0 ? `acknowledged writes to ${key} are lost: ${missing}` : undefined;
  }

  /**
   * Whether the item was deleted, or a write that had not seen it may have replaced a value that
   * contains it. Only `dotted` promises that a tombstone lasts.
   */
  mayBeDiscarded(item) {
    const { key, deletedItems } = this.get(item);
    const sent = [...this.values()].filter((one) => one.key === key && one.outcome !== 'refused');
    if (sent.some((one) => one.deletedItems?.includes(item))) return true;
    if (sent.every(({ versioning }) => versioning === 'dotted')) return false;
    if (deletedItems) return true;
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
