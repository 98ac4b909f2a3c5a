/** Lets the student say which numbers are the nodes, and which is the ring's size. */

import { plainText } from '../../plain-text.ts';
import type { Span } from './asking.ts';
import { isOnly, itemsOf } from './items.ts';
import { type Lexer, lexerOf } from './lexer.ts';
import type { Piece } from './piece.ts';

/** The ids of the two answers. Each answer is the start of its numbers in the original text. */
export const PINS = ['nodes', 'size'] as const;
export type Pin = (typeof PINS)[number];

/** Returns the numbers that could be the nodes, as lists, and those that could be the size. */
export function pinnable(lex: Lexer, { length }: string): Record<Pin, Piece[][]> {
  const { items } = itemsOf(lex({ start: 0, end: length }));
  const lists: Piece[][] = [];
  for (const [i, { piece, gap }] of items.entries()) {
    if (piece.kind !== 'number') continue;
    const continues = items[i - 1]?.piece.kind === 'number' && isOnly(gap, 'comma', 'and', 'line');
    if (continues) lists.at(-1)?.push(piece);
    else lists.push([piece]);
  }
  const ranges = items.flatMap(({ piece }) => (piece.kind === 'range' ? [[piece]] : []));
  return {
    nodes: lists.filter((list) => list.length > 1),
    size: [...ranges, ...lists.filter((list) => list.length === 1)],
  };
}

/** Returns where the choices for each pin stand in a paste. */
export function pinsIn(original: string): Record<Pin, Span[]> {
  const { text, offsets } = plainText(original);
  const { nodes, size } = pinnable(lexerOf(text), text);
  const spanOf = (pieces: Piece[]): Span => ({
    start: offsets[pieces[0]?.start ?? 0] ?? 0,
    end: offsets[pieces.at(-1)?.end ?? 0] ?? 0,
  });
  return { nodes: nodes.map(spanOf), size: size.map(spanOf) };
}
