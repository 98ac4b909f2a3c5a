/** Keeps an account short. */

export const WORDS_MAX = 45;

export interface Sentences {
  required: string[];
  /** In order of importance. Those that are empty, or do not fit, are left out. */
  optional?: string[];
}

const wordsIn = (text: string): number => text.split(/\s+/).length;

export function joined({ required, optional = [] }: Sentences): string {
  let text = required.join(' ');
  for (const sentence of optional) {
    if (sentence && wordsIn(`${text} ${sentence}`) <= WORDS_MAX) text += ` ${sentence}`;
  }
  return text;
}
