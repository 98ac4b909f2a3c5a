/** Splits a paste into pieces. Every character is in one piece, which may be of an unknown kind. */

import type { Span } from './asking.ts';
import type { Piece } from './piece.ts';
import { NODES, type Rule, rulesOf } from './rules.ts';

/** The `1e` of `1e+3` is no sign of hexadecimal numbers. */
const POWER_OF_TEN = /\b\d+e[+-]\d+\b/gi;

/**
 * A word such as `e3c2` may be a name. It is a number if it is long, if it is as long as a number
 * such as `0a4f`, or if it stands where `A: e3c2` has its position.
 */
function hexPattern(text: string, isHexRing: boolean): string {
  const rest = text.replace(POWER_OF_TEN, '');
  const words = rest.match(/(?<![\p{L}\d_.]|[g-z_]\w*-)[\da-f]+(?![\p{L}\d_]|\.\d)/giu) ?? [];
  const sure = words.filter((word) =>
    /^\d+(?!e\d+$|b[01]{3,}$)[a-f]|^(?=.{4})[a-f].*\d[a-f]/i.test(word),
  );
  const widths = new Set(sure.map(({ length }) => `[\\da-f]{${length}}`));
  const afterName = `(?<=(?<![\\p{L}\\d])(?!${NODES}s?\\b|keys?\\b)\\p{L}[\\w-]*\\)? *[:=] *)`;
  return [
    ...(isHexRing ? ['[\\da-f]+'] : [...widths].sort().slice(0, 20)),
    sure.length > 0 ? '\\d[\\da-f]*' : '(?!)',
    '[\\da-f]{8,}',
    `${afterName}[a-f][\\da-f]+(?! *[:=])`,
  ]
    .map((one) => `${one}(?![\\^/°%]|\\*\\*| ?deg)`)
    .join('|');
}

const COMPILED_MAX = 64;
const compiledRules = new Map<string, [RegExp, Rule[1]][]>();

/** Compiling the rules takes far longer than applying them. */
function compiled(hex: string): [RegExp, Rule[1]][] {
  if (compiledRules.size > COMPILED_MAX) compiledRules.clear();
  const rules =
    compiledRules.get(hex) ??
    rulesOf(hex).map(([pattern, make]): [RegExp, Rule[1]] => [new RegExp(pattern, 'iuy'), make]);
  compiledRules.set(hex, rules);
  return rules;
}

/** The pieces of each part of the latest text. It is read several times, and so are a table's cells. */
let latest = { text: '', isHexRing: false, known: new Map<string, Piece[]>() };

export type Lexer = (span: Span) => Piece[];

/** `isHexRing`: the text holds only keys or joins, for a ring with hexadecimal numbers. */
export function lexerOf(text: string, isHexRing = false): Lexer {
  const rules = compiled(hexPattern(text, isHexRing));
  if (text !== latest.text || isHexRing !== latest.isHexRing)
    latest = { text, isHexRing, known: new Map() };
  const { known } = latest;
  // The callers change pieces, so each gets copies.
  return ({ start, end }) => {
    const part = text.slice(start, end);
    const pieces = known.get(part) ?? split(part, rules);
    known.set(part, pieces);
    return pieces.map((piece) => ({
      ...piece,
      start: start + piece.start,
      end: start + piece.end,
    }));
  };
}

function split(part: string, rules: [RegExp, Rule[1]][]): Piece[] {
  const pieces: Piece[] = [];
  for (let at = 0; at < part.length;) {
    for (const [pattern, make] of rules) {
      pattern.lastIndex = at;
      const match = pattern.exec(part);
      if (!match?.[0]) continue;
      const [found, ...groups] = match;
      const fields = typeof make === 'string' ? { kind: make } : make(...groups);
      pieces.push({ text: found, start: at, end: at + found.length, ...fields });
      at += found.length;
      break;
    }
  }
  return pieces;
}
