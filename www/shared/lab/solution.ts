/** A solution's four functions, as the grader calls them. */

import type { Problem } from './problem.ts';
import type { Sandbox } from './sandbox.ts';
import type { FunctionName } from './source.ts';

/** A cart as JSON text. The grader never looks inside. */
export type Cart = string;

/** Receives what a call passed to `console.log`. */
export type Log = (text: string) => void;

export interface Solution {
  merge(siblings: readonly Cart[], log?: Log): Promise<Cart>;
  edit(action: 'add' | 'remove', cart: Cart, item: string, id: string, log?: Log): Promise<Cart>;
  /** Returns the names sorted, with any duplicates. */
  items(cart: Cart, log?: Log): Promise<string[]>;
}

export class SolutionError extends Error {
  constructor(readonly problem: Problem) {
    super(problem.message);
  }
}

/** Its methods throw a `SolutionError` when the code fails. */
export function solutionIn(sandbox: Sandbox): Solution {
  const call = async (name: FunctionName, args: string[], log?: Log) => {
    const result = await sandbox.call(name, `[${args.join()}]`);
    if (result.log) log?.(result.log);
    if ('problem' in result) throw new SolutionError(result.problem);
    return result.json;
  };
  return {
    merge: (siblings, log) => call('merge', [`[${siblings.join()}]`], log),
    edit: (action, cart, item, id, log) =>
      call(action, [cart, JSON.stringify(item), JSON.stringify(id)], log),
    async items(cart, log) {
      const json = await call('items', [cart], log);
      const names: unknown = JSON.parse(json);
      if (Array.isArray(names) && names.every((name) => typeof name === 'string')) {
        return names.sort();
      }
      const found = json.length > 80 ? `${json.slice(0, 80)}…` : json;
      throw new SolutionError(sandbox.badValue('items', `${found}, not an array of strings.`));
    },
  };
}

/** Stores nothing. Running it shows whether the ring can serve a history at all. */
export const EMPTY_SOLUTION: Solution = {
  merge: async () => 'null',
  edit: async () => 'null',
  items: async () => [],
};

export const sameItems = (one: readonly string[], other: readonly string[]): boolean =>
  one.length === other.length && one.every((name, i) => name === other[i]);

export const itemsText = (items: readonly string[]): string => items.join(', ') || 'an empty cart';
