/** Asks about the characters and words of a sentence that could change the ring. */

import { quoted } from './asking.ts';
import type { Context } from './found.ts';
import { has, type Item, isName, isPosition, visible } from './items.ts';
import type { Piece } from './piece.ts';

/** A dash between a name and a position links them, unless it may be a minus sign. */
export function settleDashes({ choose }: Context, items: readonly Item[]): void {
  const links = items.filter((item, i) => i > 0 && isName(item) !== isName(items[i - 1]));
  const afterNames = links.filter((item) => isPosition(item) && !has(item.gap, 'line'));
  const isDash = ({ kind }: Piece) => kind === 'dash';
  const areAllDashed = afterNames.every(({ gap }) => has(gap, 'dash') && !has(gap, 'sign'));
  for (const item of links) {
    const dash = item.gap.find(isDash);
    if (!dash || has(item.gap, 'decoration') || !has(item.gap.slice(-1), 'space')) continue;
    const mayBeMinus = isPosition(item) && visible(item.gap).at(-1) === dash && !areAllDashed;
    const meaning =
      mayBeMinus &&
      choose({
        id: 'dash',
        text: `Is the dash before ${quoted([item.piece])} a minus sign?`,
        marks: afterNames.flatMap(({ gap }) => gap.filter(isDash)),
        options: { minus: 'It is a minus sign', dash: 'It is only a dash' },
      });
    if (meaning === 'minus') item.piece.value = `-${item.piece.value}`;
    dash.kind = 'sign';
  }
}

/** A name such as `5#0` is more likely a damaged number, unless a sign follows it. */
const isDamaged = (item: Item, next: Item | undefined): boolean =>
  /^\d+[#_]/.test(item.piece.text) && !has(next?.gap ?? [], 'sign');

/** Asks whether a word before a number is a node, although the other nodes are named otherwise. */
function settleOddName(context: Context, { piece }: Item, number: Piece): void {
  const meaning = context.choose({
    id: `word ${piece.start}`,
    text: `What is ${quoted([piece])}?`,
    marks: [piece, number],
    options: {
      node: 'A node',
      key: 'A key',
      word: 'Ignore the word',
      both: 'Ignore it and its number',
    },
    needsConsent: true,
  });
  piece.isKey = meaning === 'key';
  if (meaning === 'word' || meaning === 'both') piece.kind = 'filler';
  if (meaning === 'both') number.kind = 'filler';
}

/** Returns the symbols that may have broken a name or a number. A sentence without numbers has none. */
function doubtfulSymbols(pieces: readonly Piece[]): Piece[] {
  const sentences: Piece[][] = [[]];
  for (const piece of pieces) {
    if (piece.kind !== 'space') sentences.at(-1)?.push(piece);
    if (has([piece], 'line', 'stop')) sentences.push([]);
  }
  return sentences.flatMap((sentence) => {
    if (has(sentence, 'stop') && !has(sentence, 'number', 'range', 'setting')) return [];
    const isWord = (i: number) => has(sentence.slice(i, i + 1), 'filler', 'node', 'key', 'join');
    return sentence.filter(
      ({ kind }, i) => kind === 'unknown' || (kind === 'dash' && !(isWord(i - 1) && isWord(i + 1))),
    );
  });
}

/** Classifies each piece as an item, a word with a known meaning, or text that is not read. */
export function askAboutLeftovers(
  context: Context,
  pieces: readonly Piece[],
  items: readonly Item[],
): void {
  const hasLabels =
    context.found.mentions.some(({ role }) => role === 'node') ||
    items.some(
      (item) =>
        item.role !== 'key' &&
        (isName(item) ? !item.piece.isOrdinary : has(visible(item.gap).slice(-1), 'node')),
    );
  const damaged = items.filter((item, i) => isName(item) && isDamaged(item, items[i + 1]));
  const doubtful = [...doubtfulSymbols(pieces), ...damaged.map(({ piece }) => piece)];
  if (doubtful.length > 0) {
    context.choose({
      id: 'unknown',
      text: `Not understood: ${quoted(doubtful)}. Correct the text if this changes the ring.`,
      marks: doubtful,
      options: { ignore: 'Ignore what is marked' },
      needsConsent: true,
    });
  }
  for (const piece of [...doubtful, ...pieces.filter((one) => has([one], 'unknown', 'dash'))]) {
    piece.kind = 'filler';
  }
  for (const [i, item] of items.entries()) {
    const next = items[i + 1];
    if (!item.piece.isOrdinary || item.role === 'key' || !hasLabels) continue;
    const isLinked = next && isPosition(next) && has(next.gap, 'sign', 'link', 'token', 'open');
    if (isLinked && !has(next.gap, 'line', 'stop', 'comma', 'key', 'node')) {
      settleOddName(context, item, next.piece);
    } else item.piece.kind = 'filler';
  }
}
