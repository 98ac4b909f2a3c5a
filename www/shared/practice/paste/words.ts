/**
 * Decides which ordinary words are names, by where they stand. No list of English words is needed:
 * a word that does not stand like a name is not read.
 */

import { isNoun, isPlural, lastClause, visible } from './items.ts';
import type { Kind, Piece } from './piece.ts';

/**
 * The patterns below match a text that has one letter for each piece. `w` is an ordinary word, `L`
 * a name that cannot be one, `n` a singular noun such as "node", and `N` a plural.
 */
const LETTERS: Partial<Record<Kind, string>> = {
  number: '9',
  range: '9',
  sign: ':',
  dash: ':',
  link: '@',
  token: 't',
  comma: ',',
  and: ',',
  stop: '.',
  line: '\n',
  open: '(',
  close: ')',
  join: 'j',
  unknown: '?',
};

/** In pieces. */
const NEAR = 30;
/** These are not the name in "a key with hash 5" and "a key that hashes to 5". */
const RELATIVE = /^(?:with|that|which|whose)$/;
/** "Node red is at 10", and the list in "nodes red, green and blue hash to …". */
const INTRODUCED =
  /(?<=n)w(?=j|[:@t(]+9|,[@t]+9)|(?<=N[:(]?\n?)[wL](?:,+[wL])+(?=[@t:.\n()j]|,[@t]|$)/g;
/** "red: 10", "red is at 10", and at the start of a line "red,10". The group is the entry's form. */
const BEFORE_NUMBER =
  /(?<=^|[\n.,(:)9nNj])w(?=([:@t(j]*)9)|(?<=^|[\n(:])w(?=(,|:?\n|\nt:\(?)9)|(?<=[wr])w(?=([:@t(]+)9)/g;
/** "10 → red", and "10, red" on a line or in brackets. */
const AFTER_NUMBER = /(?<=9([:@(]*))w(?=[\n,.)9]|$)|(?<=(?:^|\n|\()9(,))w(?=[\n)]|$)/g;
/** What follows the name A, but not the article in "A ring", "A 0-127 ring" or "A new node". */
const AFTER_NAME = /^(?:[:,.\n()@L?]|$|j(?![nw])|t+9|9(?!_))/;
/** "A resides at 10" has the form of "A request arrives at 10", so it takes a B to be a name. */
const AFTER_SUBJECT = /^w{1,2}[@t]+9/;

/** Whether a quoted word describes something, as in `a "small" ring` or `it is "balanced".` */
function isAdjective(all: readonly Piece[], at: number): boolean {
  const clause = visible(lastClause(all.slice(Math.max(0, at - NEAR), at)));
  const [next, second] = visible(all.slice(at + 1, at + NEAR));
  const before = clause.at(-1);
  if (isNoun(before) || !/^\p{Ll}+$/u.test(all[at]?.text ?? '')) return false;
  if (!next || next.kind === 'stop') {
    return (
      /^(is|are)$/.test(before?.text ?? '') &&
      !clause.some((it) => /\d/.test(it.text) || isNoun(it))
    );
  }
  if (isNoun(next) && isPlural(next)) return true;
  const isPlaced = ['link', 'sign', 'number', 'open'].includes(second?.kind ?? '');
  const isWord = /^\p{L}+$/u.test(next.text) && !['link', 'and', 'join'].includes(next.kind);
  return (
    isWord && !isPlaced && (/^(an?|the)$/i.test(before?.text ?? '') || second?.kind === 'stop')
  );
}

/** Whether a name cannot be an ordinary word: `A`, `db1`, `"cart"`, `h(red)`, or "node Alpha". */
function isLabel(all: readonly Piece[], at: number, before?: Piece): boolean {
  const { text } = all[at] as Piece;
  const isQuoted = all[at - 1]?.kind === 'decoration' && all[at + 1]?.kind === 'decoration';
  const isArgument = all[at - 1]?.text === '(' && all[at - 2]?.kind === 'filler';
  const isIntroduced = isNoun(before) && !isPlural(before as Piece) && /^\p{Lu}/u.test(text);
  const isCode = /^.$|[\d_#]|\.\p{L}{2}|[-\p{Ll}]\p{Lu}$|-.$/u.test(text);
  const isQuotedName = isQuoted && /["']/.test(`${all[at + 1]?.text}`) && !isAdjective(all, at);
  return isCode || isArgument || isIntroduced || isQuotedName;
}

function lettersOf(all: readonly Piece[], words: readonly Piece[]): string {
  const indexes = new Map(all.map((piece, i) => [piece, i]));
  const letterOf = (piece: Piece, i: number) => {
    if (isNoun(piece)) return isPlural(piece) ? 'N' : 'n';
    if (piece.settings?.[0]?.[0] === 'nodes') return 'N';
    if (RELATIVE.test(piece.text)) return 'r';
    if (piece.kind !== 'name') return LETTERS[piece.kind] ?? '_';
    return isLabel(all, indexes.get(piece) ?? 0, words[i - 1]) ? 'L' : 'w';
  };
  return words.map(letterOf).join('');
}

/** A lone entry such as "Find 42" is a sentence. Two words of the same form and case are a list. */
function entriesIn(letters: string, words: readonly Piece[], pattern: RegExp): number[] {
  const forms = new Map<string, number[]>();
  for (const { index, 1: plain, 2: listed, 3: inSentence } of letters.matchAll(pattern)) {
    const form = plain ?? listed ?? inSentence;
    const isCapital = /^\p{Lu}/u.test(words[index]?.text ?? '');
    const isCommand = letters[index - 1] === '.' || /^w9(?:,9)*[.w_]/.test(letters.slice(index));
    if ((form === '' && isCommand) || (inSentence && !isCapital)) continue;
    const style = `${form} ${isCapital}`;
    forms.set(style, [...(forms.get(style) ?? []), index]);
  }
  return [...forms].flatMap(([form, found]) => {
    const isList = new Set(found.map((i) => words[i]?.text)).size > 1;
    return isList || (pattern === BEFORE_NUMBER && form.startsWith(': ')) ? found : [];
  });
}

function isArticle(letters: string, words: readonly Piece[], at: number): boolean {
  const { text } = words[at] as Piece;
  if (!/^[aAI]$/.test(text) || letters[at - 1] === 'n') return false;
  const next = String.fromCharCode(text.charCodeAt(0) + 1);
  const after = letters.slice(at + 1, at + 9);
  const hasNext = words.some((word) => word.text === next);
  if (hasNext && AFTER_SUBJECT.test(after)) return false;
  return !(text === 'A' || hasNext ? AFTER_NAME : /^[:,(]|^@9/).test(after);
}

/** Turns the words that are no names into fillers, and marks the ordinary words that may be names. */
export function classifyWords(all: readonly Piece[]): void {
  const words = visible(all);
  const letters = lettersOf(all, words);
  const spanOf = ({ index, 0: { length } }: RegExpExecArray) =>
    Array.from({ length }, (_, i) => index + i);
  const introduced = new Set([...letters.matchAll(INTRODUCED)].flatMap(spanOf));
  const entries = new Set(
    [BEFORE_NUMBER, AFTER_NUMBER].flatMap((one) => entriesIn(letters, words, one)),
  );
  for (const [i, word] of words.entries()) {
    // "New data" is no node that joins.
    if (/^new$/i.test(word.text) && /^w[^nNL]/.test(letters.slice(i + 1, i + 3)))
      word.kind = 'filler';
    if (letters[i] === 'r' || isArticle(letters, words, i)) word.kind = 'filler';
    if (letters[i] !== 'w') continue;
    if (introduced.has(i) || entries.has(i)) word.isOrdinary = true;
    else word.kind = 'filler';
  }
}
