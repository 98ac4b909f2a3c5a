/** Keeps an account short. */

import type { Version } from '../engine/types';

export const WORDS_MAX = 45;
/** Up to so many words about harm come on top. */
const HARM_WORDS = 15;

/** The forms of one sentence, the longest first. */
type Forms = string | string[];

export interface Sentences {
  /** The worst that has happened. It comes first. */
  harm?: string[];
  required: string[];
  /** In order of importance. Those that are empty, or do not fit, are left out. */
  optional?: (Forms | Essential)[];
}

/** The sentences about a key's copies. */
export interface KeySentences extends Sentences {
  /** The versions that "it" stands for. A sentence about any other must name that. */
  subject?: readonly Version[];
  /** Names the other versions. Nothing after it may say "it". */
  others?: Forms;
  /** Whether they say that the visitor's node has played no part. */
  isNodeSpared?: boolean;
}

export interface Essential {
  forms: string[];
}

/** Its shortest form is always told, and the optional sentences before it leave room for that. */
export const essential = (forms: Forms): Essential => ({ forms: [forms].flat() });

const isEssential = (one: Forms | Essential): one is Essential =>
  typeof one === 'object' && 'forms' in one;

const wordsIn = (text: string): number => text.split(/\s+/).filter(Boolean).length;

export function joined({ harm = [], required, optional = [] }: Sentences): string {
  let text = [...harm, ...required].filter(Boolean).join(' ');
  const most = WORDS_MAX + Math.min(wordsIn(harm.join(' ')), HARM_WORDS);
  for (const [at, one] of optional.entries()) {
    const forms = isEssential(one) ? one.forms : [one].flat();
    const reserved = optional
      .slice(at + 1)
      .flatMap((later) => (isEssential(later) ? later.forms.slice(-1) : []))
      .join(' ');
    const fits = (form: string): boolean => wordsIn(`${text} ${form} ${reserved}`) <= most;
    const sentence = forms.find(fits) ?? (isEssential(one) ? forms.at(-1) : undefined);
    if (sentence) text += ` ${sentence}`;
  }
  return text.trimStart();
}
