/** Who belongs to a class. A name is given once, so that no two browsers share a vote or a node. */

import { NODES_MAX, PARTICIPANTS_MAX } from '../../shared/room-texts.ts';
import type { RoomRecord } from './record.ts';
import { isToken, nameIn, newToken, nonceOf, random } from './tokens.ts';

/** K1 to S6. No lesson has a node of such a name, and no letter is taken for a digit. */
const SHORT_NAMES: readonly string[] = [...'KLMNPRS']
  .flatMap((letter) => [...'123456789'].map((digit) => letter + digit))
  .slice(0, NODES_MAX);
/** There are spare names, because a removed participant's is not used again. */
const NAMES = Array.from({ length: 2 * PARTICIPANTS_MAX }, (_, i) => SHORT_NAMES[i] ?? `V${i + 1}`);
const REFUSED_MAX = 10 * PARTICIPANTS_MAX;

export const REMOVED = 'The presenter removed you from this class.';

export class Roster {
  isClosed: boolean;
  /** By name, in the order of joining. */
  readonly tokens: Map<string, string>;
  readonly #key: string;
  readonly #removed: Set<string>;
  /** The browsers that found the class full. */
  readonly #refused = new Set<string>();

  constructor(key: string, stored?: RoomRecord['roster']) {
    this.#key = key;
    this.isClosed = stored?.isClosed ?? false;
    this.tokens = new Map(stored?.tokens.map((token) => [nameIn(token), token]));
    this.#removed = new Set(stored?.removed);
  }

  get refused(): number {
    return this.#refused.size;
  }

  /** Returns the token that this browser has had, or a new one, or why it gets none. */
  admit({ me = '', browser = random() }): { token: string } | { refusal: string } {
    if (this.#removed.has(nameIn(me))) return { refusal: REMOVED };
    const nonce = nonceOf(browser);
    // A signed token also counts in a class that the server had lost.
    const isOwn = isToken(this.#key, me) && (this.tokens.get(nameIn(me)) ?? me) === me;
    const former = isOwn ? me : [...this.tokens.values()].find((token) => token.includes(nonce));
    if (former) return this.#add(former);
    if (this.isClosed) return { refusal: 'This class accepts no new participants.' };
    const name = NAMES.find((one) => !this.tokens.has(one) && !this.#removed.has(one));
    if (name && this.tokens.size < PARTICIPANTS_MAX) {
      this.#refused.delete(nonce);
      return this.#add(newToken(this.#key, name, nonce));
    }
    if (this.#refused.size < REFUSED_MAX) this.#refused.add(nonce);
    return { refusal: `This class is full: it has ${this.tokens.size} participants.` };
  }

  /** Returns false if no participant can have this name, or if it was removed before. */
  remove(name: string): boolean {
    if (!NAMES.includes(name) || this.#removed.has(name)) return false;
    this.#removed.add(name);
    this.tokens.delete(name);
    return true;
  }

  record(): RoomRecord['roster'] {
    return {
      isClosed: this.isClosed,
      tokens: [...this.tokens.values()],
      removed: [...this.#removed],
    };
  }

  #add(token: string): { token: string } {
    this.tokens.set(nameIn(token), token);
    return { token };
  }
}
