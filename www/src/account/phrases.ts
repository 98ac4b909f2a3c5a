/** The phrases that the wordings of several claims share. */

import type { Version } from '../engine/types';
import { FAULTS, type FaultKind } from '../state/faults';
import { nodeList, withVerb } from '../state/node-marks';
import { isShopCart } from '../state/shop/scenario';
import { cartText, shortened, valueText } from '../state/text';
import { type Facts, keyText } from './facts';
import type { Absent } from './reach';

/** All that a wording knows besides its claim: what the key is called, and how to quote its values. */
export interface Terms {
  key: string;
  quoted(value: Version['value']): string;
}

const VALUE_CHARS_MAX = 24;

export function termsOf(facts: Facts): Terms {
  const isCart = isShopCart(facts.view?.key ?? '') && facts.snap.actions.some(({ shop }) => shop);
  const textOf = (text: string): string => (isCart ? cartText(text) : text);
  return {
    key: keyText(facts),
    quoted: (value) => `“${shortened(textOf(valueText(value)), VALUE_CHARS_MAX)}”`,
  };
}

/** A version, or a pronoun for those of the latest claim about who stores what. */
export type Mention = Version | 'it' | 'them' | 'that version';

export function mentionText(it: Mention, { quoted }: Terms): string {
  if (typeof it === 'string') return it;
  return it.deleted ? 'the tombstone' : `the version ${quoted(it.value)}`;
}

/** For example "A and B are down". */
export const absenceText = ({ nodes, how }: Absent): string =>
  how === 'mixed'
    ? `${nodeList(nodes)} cannot be reached`
    : `${withVerb(nodes, 'is', 'are')} ${how}`;

/** The nodes that one kind of fault has hit. */
export interface Hit {
  nodes: string[];
  fault: FaultKind;
}

/** For example "A and B went down". */
export function hitText({ nodes, fault }: Hit): string {
  if (fault === 'cut') return withVerb(nodes, 'was cut off', 'were cut off');
  const [one, many = one] = FAULTS[fault].began;
  return withVerb(nodes, one, many);
}
