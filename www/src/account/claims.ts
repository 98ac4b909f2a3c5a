/**
 * A claim is one statement of an account, as plain data. Its fields are the parameter of its wording,
 * so a new kind begins as an entry in one of the tables. It then needs a check in the judge.
 */

import type { Terms } from './phrases';
import { COPY_WORDS } from './words-copies';
import { HARM_WORDS } from './words-harm';
import { RECOVERY_WORDS } from './words-recovery';
import { REQUEST_WORDS } from './words-requests';
import { RING_WORDS } from './words-ring';

const WORDS = { ...HARM_WORDS, ...REQUEST_WORDS, ...COPY_WORDS, ...RECOVERY_WORDS, ...RING_WORDS };

type Words = typeof WORDS;
type FieldsOf<Wording> = Wording extends (claim: infer Fields, terms: Terms) => string
  ? Fields
  : never;

export type Claim<Kind extends keyof Words = keyof Words> = {
  [Is in Kind]: { is: Is } & FieldsOf<Words[Is]>;
}[Kind];

/** Returns a claim's sentences, with its nodes marked. */
export const wordsOf = (claim: Claim, terms: Terms): string =>
  (WORDS[claim.is] as (claim: Claim, terms: Terms) => string)(claim, terms);
