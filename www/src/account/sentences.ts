/** Keeps an account short. */

export const WORDS_MAX = 45;

export interface Sentences {
  required: string[];
  /** In order of importance. Those that are empty, or do not fit, are left out. A list holds forms of one sentence, the longest first. */
  optional?: (string | string[])[];
}

const wordsIn = (text: string): number => text.split(/\s+/).length;

export function joined({ required, optional = [] }: Sentences): string {
  let text = required.join(' ');
  for (const forms of optional) {
    const sentence = [forms].flat().find((form) => wordsIn(`${text} ${form}`) <= WORDS_MAX);
    if (sentence) text += ` ${sentence}`;
  }
  return text.trimStart();
}
