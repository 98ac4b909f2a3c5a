/** The actions that the user must confirm: a removal, a second partition, and keys for a shared ring. */

import { type Commands, RemovalRefused } from '../../live/acting/commands';
import { partitionOf } from '../../live/observing/members';
import type { LiveRing } from '../../live/ring';
import { addedKey } from '../../state/added-keys';
import { listOf } from '../../state/name-lists';

export interface Question {
  caption: string;
  action: { label: string; run(): Promise<unknown> };
}

/** Returns an empty text unless a removal is pending. */
export function pendingRemovalText({ removing }: Commands): string {
  if (removing.size === 0) return '';
  return `Removing ${listOf([...removing])}. That takes some seconds if a node does not respond.`;
}

export class Confirmations {
  #question: (() => Question) | null = null;

  /** `onAsked` moves the focus: to Cancel if the action `isRisky`, and otherwise to the action. */
  constructor(
    private readonly ring: LiveRing,
    private readonly commands: Commands,
    private readonly onAsked?: (isRisky: boolean) => void,
  ) {}

  get question(): Question | undefined {
    return this.#question?.();
  }

  cancel = (): void => {
    this.#question = null;
    this.ring.ui.changed();
  };

  /** `refusal` says why the ring has refused this removal, if it has. */
  remove(name: string, refusal = ''): void {
    // A second press of Enter must not force a removal.
    this.#ask(() => this.#removal(name, refusal), refusal !== '');
  }

  /** Partitions the network, but asks first if it is partitioned already. */
  async partition(one: readonly string[], other: readonly string[]): Promise<void> {
    const run = () => {
      this.cancel();
      return this.commands.partition(one, other);
    };
    if (!partitionOf(this.ring.members)) return run();
    const caption =
      'A real ring has one network partition at a time, so this one replaces the first.';
    this.#ask(() => ({ caption, action: { label: 'Replace the partition', run } }), false);
  }

  /** Adds keys, but asks first if the ring is not this tab's own. */
  async fill(from: number, to: number): Promise<void> {
    const run = () => {
      this.cancel();
      return this.ring.fill(from, to);
    };
    if (this.ring.visit.kind === 'own') return run();
    const caption = `This ring is not this tab’s own. Write the keys ${addedKey(from)} to ${addedKey(to)} to it? A key that has a value keeps it.`;
    this.#ask(() => ({ caption, action: { label: 'Write the keys', run } }), true);
  }

  #ask(question: () => Question, isRisky: boolean): void {
    this.#question = question;
    this.ring.ui.changed();
    this.onAsked?.(isRisky);
  }

  #removal(name: string, refusal: string): Question {
    const effect =
      this.ring.member(name)?.state === 'up'
        ? 'It transfers its data to the other nodes first.'
        : 'Data that only it stores will be lost.';
    if (refusal && partitionOf(this.ring.members)) {
      const caption = `The ring refused to remove ${name}. Heal the network partition first, so that all nodes can take part.`;
      const heal = () => {
        this.remove(name);
        return this.commands.heal();
      };
      return { caption, action: { label: 'Heal the network', run: heal } };
    }
    const run = () => {
      this.cancel();
      return this.commands.remove(name, refusal !== '').catch((error: Error) => {
        if (!(error instanceof RemovalRefused)) throw error;
        this.remove(name, error.message);
      });
    };
    const action = { label: refusal ? `Force the removal of ${name}` : `Remove ${name}`, run };
    return { caption: refusal || `Remove ${name} from the ring for good? ${effect}`, action };
  }
}
