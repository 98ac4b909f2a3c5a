/**
 * Gives vector clocks the page's short actor names: `A~2` for what nodes call `A~5f0c93e1`. The
 * observer has the table. This class shares it with later visits and with other tabs.
 */

import { keyHash, type RingObserver } from '../../../pkg/dynamo_peer.js';
import type { ReportedCopy, Version } from '../../../shared/generated/api';
import type { RingLink } from '../link';
import { ringsIn, storeActors, storedText } from './actor-store';

export class ActorNames {
  readonly #observer: RingObserver;
  readonly #ring: string;
  readonly #tag: string;
  /** The stored text that the table was last merged with. */
  #merged = '';
  #storedCount = 0;

  constructor(observer: RingObserver, { ring, secret }: Pick<RingLink, 'ring' | 'secret'>) {
    this.#observer = observer;
    this.#ring = ring;
    this.#tag = keyHash(secret).slice(0, 8);
  }

  /** Runs `work`, in which the observer may number new actors, and then stores those. */
  update<T>(work: () => T): T {
    this.#merge();
    const result = work();
    if (this.#observer.actorCount() > this.#storedCount) {
      const actors = this.#observer.fullActorNames();
      storeActors({ ring: this.#ring, tag: this.#tag, actors });
      this.#storedCount = actors.length;
    }
    return result;
  }

  /** Returns a node's versions with short names in their vector clocks. */
  inVersions(versions: readonly Version[]): Version[] {
    return this.update(() => versions.map(this.#shorten));
  }

  /** Likewise, for the copies of some keys in a node's report. */
  inKeys<Key extends { copies: ReportedCopy[] }>(keys: readonly Key[]): Key[] {
    const inCopy = (copy: ReportedCopy): ReportedCopy => ({
      ...copy,
      versions: copy.versions.map((one) => ({ ...one, version: this.#shorten(one.version) })),
    });
    return this.update(() => keys.map((key) => ({ ...key, copies: key.copies.map(inCopy) })));
  }

  #shorten = (version: Version): Version => {
    const entries = Object.entries(version.clock).map(([actor, counter]) => [
      this.#observer.shortActorName(actor),
      counter,
    ]);
    return { ...version, clock: Object.fromEntries(entries) };
  };

  /** Takes the numbers that an earlier visit or another tab has given. No name changes by that. */
  #merge(): void {
    const text = storedText();
    if (text === this.#merged) return;
    this.#merged = text;
    const own = ringsIn(text).find(({ ring, tag }) => ring === this.#ring && tag === this.#tag);
    for (const actor of own?.actors ?? []) this.#observer.shortActorName(actor);
    this.#storedCount = Math.min(own?.actors.length ?? 0, this.#observer.actorCount());
  }
}
