/** Keeps the latest few requests of each outcome, in words: what was read, and what was due. */

import type { JudgedRead } from '../../engine/types';
import type { ExampleKind } from '../../state/shop/stories';
import { shortened } from '../../state/text';

export interface LiveExample {
  key: string;
  text: string;
}

const KEPT = 4;

export function contents(values: readonly string[]): string {
  const quoted = values.map((it) =>
    it ? `“${shortened(it.replaceAll(',', ', '))}”` : 'an empty cart',
  );
  return quoted.length > 3 ? `${quoted.length} versions` : quoted.join(' and ') || 'nothing';
}

export class RecentExamples {
  /** The list that the user has opened. It holds still until it is opened again. */
  shown: { kind: ExampleKind; examples: readonly LiveExample[] } | undefined;
  readonly #latest = new Map<ExampleKind, readonly LiveExample[]>();

  toggle(kind: ExampleKind): void {
    this.shown =
      this.shown?.kind === kind ? undefined : { kind, examples: this.#latest.get(kind) ?? [] };
  }

  /** Opens the list of another collection, such as that of one side of a partition. */
  showFrom(other: RecentExamples, kind: ExampleKind): void {
    this.shown = { kind, examples: other.#latest.get(kind) ?? [] };
  }

  clear(): void {
    this.#latest.clear();
    this.shown = undefined;
  }

  onRead(
    key: string,
    values: readonly string[],
    { outcome, lacks, is_after_loss, returned }: JudgedRead,
  ): void {
    const read = `Read ${contents(values)}.`;
    const due = lacks.length
      ? `Missed ${contents(lacks)}, acknowledged earlier.`
      : 'No acknowledged write was missing.';
    this.#add(outcome, key, `${read} ${due}`);
    if (lacks.length)
      this.#add(is_after_loss ? 'after_loss' : 'stale_or_missing', key, `${read} ${due}`);
    if (returned.length)
      this.#add('returned', key, `${read} Already bought: ${shortened(returned.join(', '))}.`);
  }

  /** `value` is what a write was to store. */
  onFailure(key: string, value: string | undefined, error: string): void {
    const request = value === undefined ? 'A read' : `A write of ${contents([value])}`;
    this.#add('failed', key, `${request} failed: ${shortened(error, 160).replace(/\.$/, '')}.`);
  }

  onLoss(key: string, value: string): void {
    this.#add(
      'lost',
      key,
      `A write of ${contents([value])} was acknowledged, but no node stores it.`,
    );
  }

  #add(kind: ExampleKind, key: string, text: string): void {
    this.#latest.set(kind, [{ key, text }, ...(this.#latest.get(kind) ?? [])].slice(0, KEPT));
  }
}
