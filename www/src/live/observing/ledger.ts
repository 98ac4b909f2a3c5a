/** The writes whose acknowledgements this page has seen, and which of them no longer exist. */

import type { LostWrite, Version, WriteFate } from '../../engine/types';

export interface Write {
  key: string;
  value: string;
  client?: string;
  context: string;
  /** Tells it from another write of the same value, where the versioning allows that. */
  clock?: string;
  acknowledgedAt: number;
  /** Whether a later put of this page has read it, and so may supersede it. */
  isRead: boolean;
  /** Whether another put of this page is concurrent with it. */
  hasRival: boolean;
}

export type Loss = LostWrite & Pick<Write, 'client'>;

export interface LedgerListener {
  onLoss(write: Write): void;
  onDelete(key: string): void;
}

/** What a client was shown of a version. */
type Shown = Pick<Version, 'value'> & Partial<Pick<Version, 'clock'>>;

const isAmong = ({ value, clock }: Write, versions: readonly Shown[]): boolean =>
  versions.some((it) => it.value === value && (!clock || clock === JSON.stringify(it.clock)));

const KEYS_MAX = 300;
const WRITES_PER_KEY_MAX = 8;
const LOSSES_MAX = 200;

export class Ledger {
  /** The newest lost write of each key. */
  readonly lost = new Map<string, Loss>();
  /** The newest writes that the versioning has discarded, oldest first, and the number of all. */
  discarded: Loss[] = [];
  discards = 0;
  /** In the order of their keys' latest writes. */
  readonly #writes = new Map<string, Write[]>();

  /** `hasStableClocks` says whether a version keeps the clock that its put has returned. */
  constructor(
    private readonly listener?: LedgerListener,
    private readonly hasStableClocks = () => false,
  ) {}

  get writes(): Write[] {
    return [...this.#writes.values()].flat();
  }

  /** Returns the writes of a key that are still stored, that a read lacks, and that no put has read. */
  unseen(key: string, found: readonly Shown[]): Write[] {
    return (this.#writes.get(key) ?? []).filter((write) => !write.isRead && !isAmong(write, found));
  }

  /** Notes a put of a client that has read `seen`. Call the result with the put's response. */
  onPut(put: Pick<Write, 'key' | 'value' | 'client'>, seen: readonly Shown[]) {
    const { key } = put;
    const earlier = this.#writes.get(key) ?? [];
    const read = earlier.filter((write) => isAmong(write, seen));
    for (const write of earlier) write[read.includes(write) ? 'isRead' : 'hasRival'] = true;
    return (context: string, made?: Shown): void => {
      const clock = this.hasStableClocks() ? JSON.stringify(made?.clock) : undefined;
      const rivals = (this.#writes.get(key) ?? []).filter((write) => !read.includes(write));
      for (const rival of rivals) rival.hasRival = true;
      const state = {
        acknowledgedAt: performance.now(),
        isRead: false,
        hasRival: rivals.length > 0,
      };
      this.#writes.delete(key);
      this.#writes.set(key, [
        ...rivals.slice(0, WRITES_PER_KEY_MAX - 1),
        { ...put, context, clock, ...state },
      ]);
      const [oldest = ''] = this.#writes.keys();
      if (this.#writes.size > KEYS_MAX) this.#writes.delete(oldest);
    };
  }

  onDelete(key: string): void {
    this.#writes.delete(key);
    this.listener?.onDelete(key);
  }

  /**
   * Takes in what a check has found. Without `mayBeLost`, a write that is missing was deleted.
   * Without `mayDiscard`, one that is superseded was read.
   */
  onFate(write: Write, fate: WriteFate, may: { mayBeLost: boolean; mayDiscard: boolean }): void {
    const { key, value, client } = write;
    const all = this.#writes.get(key);
    if (
      (fate !== 'missing' && fate !== 'superseded') ||
      (!all?.includes(write) && fate !== 'missing')
    )
      return;
    const rest = all?.filter((other) => other !== write) ?? [];
    if (rest.length > 0) this.#writes.set(key, rest);
    else this.#writes.delete(key);
    const loss = { key, value, client, at_ms: performance.now() };
    if (
      fate === 'missing' &&
      may.mayBeLost &&
      (this.lost.size < LOSSES_MAX || this.lost.has(key))
    ) {
      this.lost.set(key, loss);
      this.listener?.onLoss(write);
    } else if (fate === 'superseded' && may.mayDiscard && write.hasRival && !write.isRead) {
      this.discarded = [...this.discarded.slice(1 - LOSSES_MAX), loss];
      this.discards += 1;
      this.listener?.onLoss(write);
    }
  }
}
