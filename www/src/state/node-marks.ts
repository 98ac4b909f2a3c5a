/**
 * Marks the names of nodes inside a sentence, so that `withDiscs` can draw them without guessing.
 * A marked sentence is a string, and is built like any other. Pass it through `plainText` wherever
 * it is not drawn: in an attribute, for a script, or for another window.
 */

import { listOf } from './name-lists';

/** Private-use characters, drawn at each load and never shown, so no key or value contains them. */
const MARK = String.fromCharCode(
  ...crypto.getRandomValues(new Uint16Array(6)).map((random) => 0xe000 + (random % 0x1900)),
);

export const markNode = (name: string): string => MARK + name + MARK;

/** For example "A, B and C". */
export const nodeList = (names: readonly string[]): string => listOf(names.map(markNode));

/** Returns the nodes with the verb that agrees with them. */
export const withVerb = (names: readonly string[], one: string, many: string): string =>
  `${nodeList(names)} ${names.length > 1 ? many : one}`;

/** Splits a sentence into text and names, in turns. The names have the odd indices. */
export const splitAtNodes = (text: string): string[] => text.split(MARK);

export const plainText = (text: string): string => text.replaceAll(MARK, '');
