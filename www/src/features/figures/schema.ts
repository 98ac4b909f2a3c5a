/** Parts of the schemas that check a figure's setup. */

import * as z from 'zod/mini';

export const whole = (low: number, high: number) => z.int().check(z.gte(low), z.lte(high));

export const listOf = <Item>(item: z.ZodMiniType<Item>, least: number, most: number) =>
  z.array(item).check(z.minLength(least), z.maxLength(most));

/** A list without duplicates. */
export const setOf = <Item>(item: z.ZodMiniType<Item>, least: number, most: number) =>
  listOf(item, least, most).check(z.refine((items) => new Set(items).size === items.length));
