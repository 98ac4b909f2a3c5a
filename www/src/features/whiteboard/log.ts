/** Remembers the caption of each action, so that What happened can list it after the next one. */

import { ROUNDING_MS } from '../../engine/actions';
import { copyStatementsOf } from '../../narrator/copy-changes';
import { batchStatement } from '../../narrator/data';
import { actedAt, latestActionOf } from '../../narrator/latest-action';
import { markedSentenceOf } from '../../narrator/sentences';
import type { Statement } from '../../narrator/statements';
import { isUnderWay } from '../../state/added-keys';
import type { RingPort } from '../../state/ring-port';

const TOLD_MAX = 30;

export interface Told {
  id: string;
  at_ms: number;
  text: string;
  statement: Statement;
  /** False while its batch of requests is under way. */
  isFinal: boolean;
}

export class SentenceLog {
  /** The latest sentence about each action, oldest first. */
  #actions: Told[] = [];

  constructor(private readonly ring: RingPort) {}

  clear(): void {
    this.#actions = [];
  }

  /** Call it after each change. It forgets the actions that Undo or a rewind has taken back. */
  update(): void {
    const at_ms = actedAt(this.ring);
    const statement = latestActionOf(this.ring);
    if (!statement) return;
    const earlier = this.#actions.filter((one) => one.at_ms < at_ms - ROUNDING_MS / 100);
    const latest = statement.is === 'placement' ? [] : this.#told(statement, at_ms, 'action');
    this.#actions = earlier.map(this.#withResult).concat(latest).slice(-TOLD_MAX);
  }

  /** A batch can end after the next action. */
  #withResult = (told: Told): Told => {
    const { isFinal, at_ms } = told;
    if (isFinal) return told;
    const { fills = [], reads } = this.ring.batches ?? {};
    const batch = [...fills, reads].find((one) => one?.began_ms === at_ms);
    return batch ? this.#told(batchStatement(this.ring, batch), at_ms, 'action') : told;
  };

  /** Newest first. */
  get all(): Told[] {
    const changes = copyStatementsOf(this.ring.copyChanges)
      .slice(-TOLD_MAX)
      .map((one) => this.#told(one, one.change.at_ms, JSON.stringify(one.change)));
    const all = [...this.#actions, ...changes].sort((one, other) => one.at_ms - other.at_ms);
    return all.slice(-TOLD_MAX).reverse();
  }

  #told(statement: Statement, at_ms: number, topic: string): Told {
    const text = markedSentenceOf(statement, this.ring.run);
    const isFinal = !('batch' in statement && isUnderWay(statement.batch));
    return { id: `${at_ms} ${topic}`, at_ms, text, statement, isFinal };
  }
}
