/** Small pieces of English for questions and explanations. */

export { counted, listed, plural } from '../prose.ts';

/** Returns A, B, C and so on, as the simulator names its nodes. */
export const letters = (count: number): string[] => [...'ABCDEFGHIJ'.slice(0, count)];

/** Returns the whole numbers from `low` to `high`. */
export const range = (low: number, high: number): number[] =>
  Array.from({ length: high - low + 1 }, (_, i) => low + i);

/** By their values. */
export const NUMBER_WORDS = `zero one two three four five six seven eight nine ten eleven twelve \
thirteen fourteen fifteen sixteen`.split(' ');
