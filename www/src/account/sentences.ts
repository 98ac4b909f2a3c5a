/** Keeps an account short. */

import type { Version } from '../engine/types';
import { type Claim, wordsOf } from './claims';
import type { Terms } from './phrases';

export const WORDS_MAX = 45;
/** Up to so many words about harm come on top. */
const HARM_WORDS = 15;

/** A claim, or nothing if there is none to make. */
export type Sentence = Claim | undefined;

/** The forms of one sentence, the longest first. */
export type Forms = Sentence | Claim[];

export interface Sentences {
  /** The worst that has happened. It comes first. */
  harm?: Sentence[];
  required: Sentence[];
  /** In order of importance. Those that do not fit are left out. */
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

/** An account before the word limit is applied. */
export interface Draft extends Sentences {
  terms: Terms;
}

export interface Essential {
  forms: Claim[];
}

/** Its shortest form is always told, and the optional sentences before it leave room for that. */
export const essential = (forms: Forms): Essential => ({ forms: [forms ?? []].flat() });

const isEssential = (one: Forms | Essential): one is Essential =>
  one !== undefined && 'forms' in one;

/** Returns the claims that fit the word limit, in order. */
export function toldIn({ harm = [], required, optional = [], terms }: Draft): Claim[] {
  const wordsIn = (some: readonly Sentence[]): number =>
    some.flatMap((claim) => (claim ? wordsOf(claim, terms).split(/\s+/) : [])).length;
  const told = [...harm, ...required];
  const most = WORDS_MAX + Math.min(wordsIn(harm), HARM_WORDS);
  for (const [at, one] of optional.entries()) {
    const forms = isEssential(one) ? one.forms : [one].flat();
    const later = optional.slice(at + 1).filter(isEssential);
    const room = most - wordsIn([...told, ...later.map((it) => it.forms.at(-1))]);
    const shortest = isEssential(one) ? forms.at(-1) : undefined;
    told.push(forms.find((form) => wordsIn([form]) <= room) ?? shortest);
  }
  return told.filter((claim) => claim !== undefined);
}

export const joined = (draft: Draft): string =>
  toldIn(draft)
    .map((claim) => wordsOf(claim, draft.terms))
    .join(' ');
