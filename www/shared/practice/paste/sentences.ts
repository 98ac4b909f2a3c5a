/** Reads the parts of a paste that are not tables: sentences and lists. */

import { quoted } from './asking.ts';
import type { Context, Role } from './found.ts';
import {
  has,
  isName,
  isOnly,
  isPosition,
  itemsOf,
  lastClause,
  nounBefore,
  visible,
} from './items.ts';
import { askAboutLeftovers, settleDashes } from './leftovers.ts';
import { addSetting, isSettingLetter, meaningOfLetter } from './letters.ts';
import { pairItems } from './pairing.ts';
import type { Kind, Piece } from './piece.ts';
import { assignRoles, nameNumbers } from './roles.ts';
import { classifyWords } from './words.ts';

/** Marks unmatched brackets and a lone quote as unknown, and the words that are no names as fillers. */
function withGrammar(pieces: readonly Piece[]): Piece[] {
  const all = pieces.map((piece) => ({ ...piece }));
  const open: Piece[] = [];
  for (const piece of all) {
    if (piece.kind === 'open') open.push(piece);
    if (piece.kind === 'close' && !open.pop()) piece.kind = 'unknown';
  }
  const quotes = all.filter(({ kind }) => kind === 'decoration');
  const isPossessive = (quote: Piece) =>
    quote.text === "'" && /\p{L}{2}s$/u.test(all[all.indexOf(quote) - 1]?.text ?? '');
  const unpaired = quotes.length === 1 ? quotes.filter((quote) => !isPossessive(quote)) : [];
  for (const piece of [...open, ...unpaired]) piece.kind = 'unknown';
  classifyWords(all);
  return all;
}

/** `[10, 50]` is two tokens or a range. It is the ring's range if it follows such a word. */
function withPairsSettled(context: Context, pieces: readonly Piece[]): Piece[] {
  const clauseBefore = (i: number) => lastClause(pieces.slice(Math.max(0, i - 30), i));
  const isBounds = (i: number) => {
    const clause = clauseBefore(i);
    const since = clause.slice(
      clause.findLastIndex(
        ({ kind, text }) => (kind === 'name' && !/^\p{L}{2,}$/u.test(text)) || kind === 'node',
      ) + 1,
    );
    return (
      has(since, 'ring') ||
      since.some(({ text }) => /^ranges?$/i.test(text)) ||
      (clause.at(-2)?.text === 'in' && pieces[i]?.from === '0')
    );
  };
  const pairs = pieces.filter((piece, i) => piece.isPair && !isBounds(i));
  if (pairs.length === 0) return [...pieces];
  const isPair = new Set(pairs);
  const areKeys = pieces.every(
    (piece, i) => !isPair.has(piece) || has(clauseBefore(i).slice(-4), 'key'),
  );
  const isListOfPairs = pairs.length > 1 && !has(pieces, 'sign');
  const reading = areKeys
    ? 'list'
    : context.choose({
        id: 'pair',
        text: `What is ${quoted(pairs.slice(0, 1))}?`,
        marks: pairs,
        options: {
          list: 'Two positions',
          range: 'A range',
          named: isListOfPairs ? 'A node and its position' : undefined,
        },
      });
  if (reading === 'range') return [...pieces];
  return pieces.flatMap((piece) => {
    if (!isPair.has(piece)) return piece;
    const { start, end } = piece;
    const bracket = (kind: Kind, at: number): Piece => ({ kind, text: '', start: at, end: at + 1 });
    const inside = context.lex({ start: start + 1, end: end - 1 });
    for (const one of inside) if (reading === 'named' && one.kind === 'comma') one.kind = 'sign';
    return [bracket('open', start), ...inside, bracket('close', end - 1)];
  });
}

/** Turns `N=3` and the like into settings, and the ring's own range into its bounds. */
function takeSettings(context: Context, pieces: readonly Piece[]): void {
  const { items } = itemsOf(pieces);
  const names = new Set(items.flatMap((item) => (isName(item) ? item.piece.text : [])));
  context.found.settings.push(...pieces.filter(({ kind }) => kind === 'setting'));
  for (const [i, item] of items.entries()) {
    const { piece, gap } = item;
    const [before, next, afterNext] = [items[i - 1], items[i + 1], items[i + 2]];
    if (piece.kind === 'range') {
      const startsClause = !before || has(gap, 'line', 'stop');
      const isAlone = startsClause && (!next || has(next.gap, 'line', 'stop'));
      const isOnlyRange = items.every((other) => other === item || other.piece.kind !== 'range');
      const isOfRing = has(lastClause(gap), 'ring') && !(isName(before) && !startsClause);
      const isCalledRange = gap.some(({ text }) => text === 'range');
      if (!isOfRing && !(isOnlyRange && (isAlone || isCalledRange || !isName(before)))) continue;
      context.found.settings.push({ ...piece });
      piece.kind = 'setting';
    }
    if (piece.kind !== 'name' || !isSettingLetter(piece) || next?.piece.kind !== 'number') continue;
    const continues = isPosition(afterNext) && isOnly(afterNext?.gap ?? [], 'comma', 'and');
    const isInList = isName(before) && isOnly(gap, 'comma', 'and');
    const isGiven = visible(next.gap).every(({ text }) => /^(?:[:=]|is)$/.test(text));
    if (!isGiven || continues || isInList || nounBefore(item)) continue;
    const meaning = meaningOfLetter(context, piece, next.piece, names);
    if (meaning === 'key') piece.kind = 'key';
    if (meaning === 'key' || meaning === 'node') continue;
    addSetting(context, meaning, piece, next.piece);
    piece.kind = next.piece.kind = 'setting';
  }
}

/** `usual` is the role of what no noun introduces. */
export function readSentences(context: Context, given: readonly Piece[], usual: Role): void {
  const pieces = withGrammar(withPairsSettled(context, given));
  const analysed = () => {
    const { items, rest } = itemsOf(pieces);
    nameNumbers(items);
    assignRoles(context, items, rest, usual);
    return items;
  };
  takeSettings(context, pieces);
  settleDashes(context, analysed());
  askAboutLeftovers(context, pieces, analysed());
  pairItems(context, analysed());
}
