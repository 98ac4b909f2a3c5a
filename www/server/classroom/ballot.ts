/** The votes on a room's current question. Individual choices never leave this class. */

import { BadText } from '../../shared/room-schemas.ts';
import type { FromSeat, ToWall, Vote } from '../../shared/room-texts.ts';

export class Ballot {
  isOpen = true;
  readonly question: Vote;
  readonly #choices = new Map<string, number>();

  constructor(question: Vote) {
    this.question = question;
  }

  /** Records or changes a vote. Returns false if it is late or for another question. */
  cast(participant: string, { ask, choice }: FromSeat['vote']): boolean {
    if (!this.isOpen || ask !== this.question.id) return false;
    const most = this.question.choices.length;
    if (choice > most) throw new BadText(`vote.choice: found ${choice}, allowed 0 to ${most}`);
    this.#choices.set(participant, choice);
    return true;
  }

  withdraw(participant: string): void {
    if (this.isOpen) this.#choices.delete(participant);
  }

  /** Who has voted while the vote is open, and the count per choice once it is closed. */
  summary(): ToWall['votes'] {
    const { id, choices } = this.question;
    if (this.isOpen) return { id, answered: this.#choices.size, by: [...this.#choices.keys()] };
    const counts = [0, ...choices.map(() => 0)];
    for (const choice of this.#choices.values()) counts[choice] = (counts[choice] ?? 0) + 1;
    return { id, counts };
  }
}
