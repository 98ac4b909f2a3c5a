/** Parts of the schemas that check a figure's setup. */

import * as z from 'zod/mini';

/** Later checks may then rely on the bounds. */
const ABORT = { abort: true };

export const whole = (low: number, high: number) =>
  z.int().check(z.gte(low, ABORT), z.lte(high, ABORT));

export const listOf = <Item>(item: z.ZodMiniType<Item>, least: number, most: number) =>
  z.array(item).check(z.minLength(least), z.maxLength(most, ABORT));

/** A list without duplicates. */
export const setOf = <Item>(item: z.ZodMiniType<Item>, least: number, most: number) =>
  listOf(item, least, most).check(z.refine((items) => new Set(items).size === items.length));
