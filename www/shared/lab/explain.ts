/** Explains a failed history: the items of every cart in it, and the first cart that is wrong. */

import { expectedItems, liveAdds, type Write, withPast } from './add-wins.ts';
import type { Card, Explanation } from './explanation.ts';
import { isEdit, itemOf, type Step } from './file.ts';
import type { History } from './history.ts';
import { problemText } from './report.ts';
import { type Cart, type Solution, SolutionError, sameItems } from './solution.ts';

interface NamedWrite extends Write {
  client: string;
  step: number;
  card: number;
}

/**
 * Returns undefined if every cart is right. `final` is the cart that the lab file expects. If that
 * is not the add-wins result, the lab has a rule of its own, and only the last card is judged.
 */
export async function explain(
  solution: Solution,
  { steps, trace, outcome }: History,
  final: string[],
): Promise<Explanation | undefined> {
  if ('problem' in outcome) return undefined;
  const isAddWins = sameItems(final, outcome.expected);
  const cards: Card[] = [];
  const faults: Explanation['faults'] = [];
  const writes = new Map<number, NamedWrite>();
  let wrong: Explanation['wrong'] | undefined;

  /** Returns the items of a cart, and notes the next card as wrong if it is the first. */
  const inspect = async (cart: Cart, call: string, seen: Set<NamedWrite>, isLast = false) => {
    const items = await itemsOrError(solution, cart);
    const expected = isLast ? final : expectedItems(seen);
    const isRight = Array.isArray(items) && sameItems(items, expected);
    if (!wrong && !isRight && (isAddWins || isLast)) {
      const sentence = Array.isArray(items)
        ? `After your ${call}(), the cart ${difference(items, expected, isAddWins ? seen : null)}.`
        : `The cart from your ${call}() cannot be read. ${items}`;
      wrong = { card: cards.length, expected, sentence };
    }
    return Array.isArray(items) ? items : null;
  };

  for (const [i, { sources = [], merged = '', wrote = '' }] of trace.entries()) {
    const [edit, step] = [steps[i], i + 1];
    if (edit && !isEdit(edit)) {
      faults.push({ step, fault: edit });
      continue;
    }
    const side = edit && sideOf(edit.via, steps.slice(0, i));
    const client = side === 'to' ? 'Bob' : 'Ann';
    const where = { step, via: edit?.via, side };
    const siblings = sources.flatMap((source) => writes.get(source) ?? []);
    const past = withPast(siblings) as Set<NamedWrite>;
    let parents = siblings.map(({ card }) => card);

    const read = await inspect(merged, 'merge', past, !edit);
    // A merge of one version or none gets a card only if there is something to see.
    if (!edit || siblings.length > 1 || wrong?.card === cards.length) {
      const verb = siblings.length > 1 ? `merges ${siblings.length} siblings` : 'reads the cart';
      parents = [cards.push({ ...where, title: `${client} ${verb}`, parents, items: read }) - 1];
    }
    if (!edit) break;

    const call = 'add' in edit ? 'add' : 'remove';
    const write = { edit, past, client, step, card: cards.length };
    writes.set(step, write);
    const items = await inspect(wrote, call, new Set([...past, write]));
    cards.push({ ...where, title: `${client} ${call}s ${itemOf(edit)}`, parents, items });
  }
  return wrong && { cards, faults, wrong };
}

async function itemsOrError(solution: Solution, cart: Cart): Promise<string[] | string> {
  try {
    return await solution.items(cart);
  } catch (error) {
    if (error instanceof SolutionError) return problemText(error.problem);
    throw error;
  }
}

/** Returns the node's side of the latest partition that has not healed. */
function sideOf(node: string, before: readonly Step[]): Card['side'] {
  const last = before.findLast((step) => 'cut' in step || 'heal' in step);
  if (!last || !('cut' in last)) return undefined;
  return last.cut.to.includes(node) ? 'to' : 'from';
}

/** Completes "the cart …" with one wrong item and, given the writes seen, why it is wrong. */
function difference(items: string[], expected: string[], seen: Set<NamedWrite> | null): string {
  const missing = expected.find((item) => !items.includes(item));
  if (missing !== undefined) {
    const why = seen ? whyPresent(missing, seen) : 'this test expects that item';
    return `has no ${missing}, although ${why}`;
  }
  const extra = items.find((item) => !expected.includes(item));
  if (extra !== undefined) {
    const why = seen ? whyAbsent(extra, seen) : 'this test does not expect that item';
    return `contains ${extra}, although ${why}`;
  }
  return `lists ${items.find((item, i) => item === items[i + 1])} more than once`;
}

const latest = (writes: NamedWrite[]): NamedWrite | undefined =>
  writes.toSorted((one, other) => one.step - other.step).at(-1);

const removesOf = (item: string, seen: Set<NamedWrite>): NamedWrite[] =>
  [...seen].filter(({ edit }) => 'remove' in edit && edit.remove === item);

function whyPresent(item: string, seen: Set<NamedWrite>): string {
  const add = latest(liveAdds(seen).filter(({ edit }) => itemOf(edit) === item)) as NamedWrite;
  const removes = removesOf(item, seen);
  const concurrent = latest(removes.filter((remove) => !add.past.has(remove)));
  if (concurrent) {
    const remove = `${concurrent.client}’s remove in step ${concurrent.step}`;
    return `${remove} had not seen ${add.client}’s add in step ${add.step}`;
  }
  const remove = latest(removes);
  const after = remove ? `, after the remove in step ${remove.step}` : '';
  return `${add.client} added that item in step ${add.step}${after}`;
}

function whyAbsent(item: string, seen: Set<NamedWrite>): string {
  const isAdd = ({ edit }: Write) => 'add' in edit && edit.add === item;
  const remove = latest(removesOf(item, seen).filter(({ past }) => [...past].some(isAdd)));
  if (!remove) return 'no earlier version of it had that item';
  return `${remove.client} removed that item in step ${remove.step}`;
}
