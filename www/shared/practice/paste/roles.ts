/** Decides which numbers are names, and whether each item is of a node, a key or a join. */

import { quoted } from './asking.ts';
import { type Context, isKeyName, numberedName, type Role } from './found.ts';
import {
  has,
  type Item,
  isName,
  isNoun,
  isOnly,
  isPlural,
  isPosition,
  lastClause,
  nounBefore,
  visible,
} from './items.ts';
import type { Piece } from './piece.ts';

/** In "Node 1: 10" and "nodes 1, 2 at 10, 20", the first numbers are names. */
export function nameNumbers(items: readonly Item[]): void {
  const isArrow = (item?: Item) => isPosition(item) && item?.gap.some(({ text }) => text === '->');
  const chain = items.filter(
    (item, i) => isArrow(item) && (isArrow(items[i - 1]) || isArrow(items[i + 1])),
  );
  for (const { gap } of chain)
    for (const piece of gap) if (piece.kind === 'sign') piece.kind = 'comma';
  const isWhole = (item?: Item) =>
    item?.piece.kind === 'number' && /^[\da-f]+$/i.test(item.piece.text);
  // A table that is copied from a PDF may have each cell on a line: "Node 1", "10", "Node 2", "20".
  const afterNumbered = items.filter(
    (_, i) => isWhole(items[i - 1]) && nounBefore(items[i - 1] as Item)?.kind === 'node',
  );
  const areStacked =
    afterNumbered.length > 1 && afterNumbered.every(({ gap }) => isOnly(gap, 'line'));
  for (const [i, item] of items.entries()) {
    const next = items[i + 1];
    if (!next || !isWhole(item) || !isPosition(next) || has(next.gap, 'node', 'key', 'stop'))
      continue;
    const { gap } = next;
    if (has(gap, 'comma', 'and') && !has(gap, 'token')) continue;
    if (isOnly(gap, 'line') && !nounBefore(item)) continue;
    let first = i;
    while (isWhole(items[first - 1]) && isOnly(items[first]?.gap ?? [], 'comma', 'and')) first -= 1;
    const plural = items[first]?.gap.findLast((piece) => has([piece], 'node', 'key', 'token'));
    const noun = nounBefore(item) ?? (plural && isNoun(plural) ? plural : undefined);
    const isLinked = has(gap, 'sign', 'link', 'token', 'dash') || (noun && has(gap, 'open'));
    const isName =
      (isLinked && !has(gap, 'line', 'comma', 'and') && (noun || !has(item.gap, 'sign', 'link'))) ||
      (noun && has(lastClause(gap), 'token') && !has(gap, 'and')) ||
      (nounBefore(item) && (isOnly(gap) || (areStacked && afterNumbered.includes(next))));
    if (!isName) continue;
    for (const one of items.slice(noun && !nounBefore(item) ? first : i, i + 1)) {
      Object.assign(one.piece, numberedName(one.piece, noun?.text));
    }
  }
}

/** Returns the item at `last`, and for a plural verb those that are listed with it. */
function subjectOf(verb: Piece, items: readonly Item[], last: number): Item[] {
  let first = last;
  const isListed = () =>
    first > 0 &&
    isName(items[first - 1]) === isName(items[last]) &&
    isOnly(items[first]?.gap ?? [], 'comma', 'and');
  while (verb.text === 'join' && isListed()) first -= 1;
  return items.slice(first, last + 1);
}

/** The role that the latest noun has set. It holds for one entry, a sentence, or a list. */
class Scope {
  role: Role;
  #isSingular = false;
  /** The latest name, and whether there has been a position, since the noun. */
  #name: Piece | undefined;
  #hasPosition = false;

  constructor(private readonly usual: Role) {
    this.role = usual;
  }

  begin(role = this.usual, isSingular = false): void {
    [this.role, this.#isSingular] = [role, isSingular];
    [this.#name, this.#hasPosition] = [undefined, false];
  }

  /** `previous` is the word before, unless an item stands between the two. */
  hear(word: Piece, previous: Piece | undefined): void {
    const isEmpty = !this.#name && !this.#hasPosition;
    const after = previous ? [previous] : [];
    // "Keys:" and the like hold for the lines below them, up to a blank line.
    const isHeading =
      has(after, 'sign', 'key', 'node', 'token', 'close', 'line') &&
      !/^succ/i.test(`${previous?.text}`);
    const endsList = word.kind === 'line' && (isEmpty ? !isHeading : has(after, 'line'));
    const isNewNode = this.role === 'join' && isEmpty;
    if (word.kind === 'key') this.begin('key', !isPlural(word));
    else if (word.kind === 'join') this.begin('join');
    else if (word.kind === 'stop' || endsList || (word.kind === 'node' && !isNewNode)) this.begin();
  }

  assign(item: Item): void {
    const { piece, gap } = item;
    const name = this.#name;
    const isComplete = this.#hasPosition && (this.#isSingular || !name);
    // After k1 and k2, another kind of name on a new line is no key.
    const differs = name && isKeyName(name) && !isKeyName(piece) && has(gap, 'line');
    if (isName(item) && (isComplete || differs)) this.begin();
    if (isName(item)) this.#name = piece;
    else this.#hasPosition = true;
    item.role = isName(item) && isKeyName(piece) ? 'key' : this.role;
    if (piece.kind === 'range' && this.role === 'key') item.role = this.usual;
  }
}

/** Asks about "X at 50 (key)", because "C at 70 stores the key" has the same form. */
function isSaidOfEntry({ choose }: Context, word: Piece, position: Piece): boolean {
  const answer = choose({
    id: `key ${word.start}`,
    text: `Is ${quoted([position])} the position of a key?`,
    marks: [position, word],
    options: { key: 'Yes, of a key', node: 'No, of a node' },
    needsConsent: true,
  });
  return answer === 'key';
}

/** `rest` is what follows the last item. */
export function assignRoles(
  context: Context,
  items: readonly Item[],
  rest: readonly Piece[],
  usual: Role,
): void {
  const scope = new Scope(usual);
  for (const [i, item] of [...items, undefined].entries()) {
    const words = visible(item?.gap ?? rest);
    const before = items[i - 1];
    for (const [j, word] of words.entries()) {
      const follows = before && !has(words.slice(0, j), 'line', 'stop', 'comma', 'and');
      const endsClause = !item || has(words.slice(j), 'close', 'line', 'stop', 'comma');
      const isVerb =
        endsClause || /^(?:joins?|joined|added|inserted|enters|bootstrapped)$/i.test(word.text);
      if (follows && word.kind === 'join' && isVerb) {
        for (const one of subjectOf(word, items, i - 1)) if (one.role === 'node') one.role = 'join';
        continue;
      }
      const isLast =
        j + 1 === words.length
          ? !item
          : has(words.slice(j + 1, j + 2), 'close', 'line', 'stop', 'comma');
      const isAfterEntry = follows && isLast && isPosition(before) && before.role === 'node';
      if (
        isAfterEntry &&
        word.kind === 'key' &&
        !isPlural(word) &&
        isSaidOfEntry(context, word, before.piece)
      ) {
        for (const one of items.slice(isName(items[i - 2]) ? i - 2 : i - 1, i)) one.role = 'key';
      }
      scope.hear(word, words[j - 1]);
    }
    if (item) scope.assign(item);
  }
}
