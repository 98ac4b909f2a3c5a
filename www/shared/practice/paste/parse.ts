/** Reads a pasted handout. The result is its nodes, keys and settings with their places, or a question. */

import { type PlainText, plain, plainText } from '../../plain-text.ts';
import {
  type Answers,
  type Choose,
  explore,
  type Outcome,
  quoted,
  type Span,
  Unreadable,
} from './asking.ts';
import type { Context, Found, Role } from './found.ts';
import { lexerOf } from './lexer.ts';
import type { Piece } from './piece.ts';
import { PINS, pinnable } from './pins.ts';
import { readSentences } from './sentences.ts';
import { settleSeparators } from './separators.ts';
import { type Sheet, sheetOf } from './sheet.ts';
import { readTables } from './tables.ts';
import { vectorClocksIn } from './vector-clocks.ts';
import { CAVEATS } from './vocabulary.ts';

export const TEXT_LENGTH_MAX = 20_000;

/** How often a text is read to try out answers, and how many characters that may take in all. */
const RUNS_MAX = 40;
const CHARACTERS_MAX = 40_000;

export interface PasteOptions {
  answers?: Answers;
  /** The role of what no noun introduces. A text of keys or joins has no tables. */
  role?: Role;
  isHexRing?: boolean;
}

/** Converts spans of the plain text to spans of the original. */
const inOriginal = <S extends Span>({ offsets }: PlainText, spans: readonly S[]): S[] =>
  spans.map((span) => ({ ...span, start: offsets[span.start] ?? 0, end: offsets[span.end] ?? 0 }));

const isSize = ({ from, settings }: Piece): boolean =>
  from !== undefined || /^(?:size|bits)$/.test(`${settings?.[0]?.[0]}`);

const nodesIn = ({ entries }: Sheet) => entries.filter(({ role }) => role === 'node');

/** Takes the numbers that the student has pinned. Returns the text without them. */
function takePinned(source: PlainText, found: Found, answers: Answers): string {
  let { text } = source;
  if (!PINS.some((pin) => answers[pin])) return text;
  const choices = pinnable(lexerOf(text), text);
  for (const pin of PINS) {
    const isChosen = ([first]: Piece[]) => `${source.offsets[first?.start ?? 0]}` === answers[pin];
    for (const piece of choices[pin].find(isChosen) ?? []) {
      const { start, end, from, value = '' } = piece;
      text = text.slice(0, start) + ' '.repeat(end - start) + text.slice(end);
      if (pin === 'nodes')
        found.mentions.push({
          role: 'node',
          name: { ...piece, text: `N${value}`, value: undefined },
          positions: [piece],
        });
      else found.settings.push(from ? piece : { ...piece, settings: [['size', value]] });
    }
  }
  return text;
}

/** Names the numbers outside tables that were not read, and the words that would change the answer. */
function notesOn(
  { text, lex }: Context,
  stretches: readonly Span[],
  marks: readonly Span[],
): string[] {
  const isRead = new Uint8Array(text.length);
  for (const { start, end } of marks) isRead.fill(1, start, end);
  const pieces = stretches.flatMap(lex);
  const known = new Set(marks.map(({ start, end }) => text.slice(start, end)));
  const numbers = pieces.filter(
    ({ kind, text, start }) =>
      /^(?:number|name)$/.test(kind) && /\d/.test(text) && !isRead[start] && !known.has(text),
  );
  const words = [...text.matchAll(CAVEATS)].flatMap(({ 0: word, index }) =>
    isRead[index] ? [] : { text: word },
  );
  return [
    ...(numbers[0] ? [`Not read: ${quoted(numbers)}.`] : []),
    ...(words[0] ? [`The answer does not take ${quoted(words)} into account.`] : []),
  ];
}

function read(original: string, choose: Choose, options: PasteOptions): Sheet {
  const { role = 'node', isHexRing, answers = {} } = options;
  const chooseIn =
    (source: PlainText): Choose =>
    (choice) =>
      choose({ ...choice, marks: inOriginal(source, choice.marks) });
  const pasted = plainText(original);
  const clocks = role === 'node' ? vectorClocksIn(pasted.text) : [];
  if (clocks.length > 0) {
    chooseIn(pasted)({
      id: 'clocks',
      text: 'This looks like a problem on vector clocks, and this page solves only rings.',
      marks: clocks,
      options: { ring: 'Read it as a ring anyway' },
      needsConsent: true,
    });
  }
  const source = settleSeparators(pasted, chooseIn);
  const found: Found = { mentions: [], settings: [], notes: [] };
  const text = takePinned(source, found, answers);
  const [pinnedNodes, [pinnedSize]] = [[...found.mentions], found.settings];
  const context: Context = { text, lex: lexerOf(text, isHexRing), choose: chooseIn(source), found };
  const typed = (piece: Piece): string => {
    const [{ start, end }] = inOriginal(source, [piece]) as [Piece];
    const own = original.slice(start, end).replace(/\p{Cf}/gu, '');
    return /\p{No}/u.test(own) && plain(own) === piece.value ? own : (piece.value ?? '');
  };
  try {
    const stretches = role === 'node' ? readTables(context) : [{ start: 0, end: text.length }];
    const afterTable: Piece[] = [{ kind: 'line', text: '\n', start: 0, end: 0 }];
    readSentences(
      context,
      stretches.flatMap((span) => [...context.lex(span), ...afterTable, ...afterTable]),
      role,
    );
    // What the student has pinned replaces what the text seems to say.
    if (pinnedNodes[0])
      found.mentions = [...pinnedNodes, ...found.mentions.filter((one) => one.role !== 'node')];
    if (pinnedSize) found.settings = [pinnedSize, ...found.settings.filter((one) => !isSize(one))];
    const sheet = sheetOf(context, role, typed);
    const [only, ...others] = nodesIn(sheet);
    if (only && others.length === 0 && only.positions.length > 1) {
      context.choose({
        id: 'single',
        text: `Is ${only.name} the only node?`,
        marks: context.found.mentions.flatMap(({ name }) => name ?? []),
        options: { yes: 'Yes' },
        needsConsent: true,
      });
    }
    const notes = [...sheet.notes, ...notesOn(context, stretches, sheet.marks)];
    return { ...sheet, notes, marks: inOriginal(source, sheet.marks) };
  } catch (error) {
    if (!(error instanceof Unreadable)) throw error;
    throw new Unreadable(error.message, inOriginal(source, error.marks));
  }
}

export function parsePaste(text: string, options: PasteOptions = {}): Outcome<Sheet> {
  if (text.length > TEXT_LENGTH_MAX) {
    const limit = TEXT_LENGTH_MAX.toLocaleString('en');
    const reason = `The text is longer than ${limit} characters.`;
    return { question: { id: '', text: reason, marks: [], offers: [] } };
  }
  return explore(
    {
      read: (choose) => read(text, choose, options),
      summary: ({ entries, settings }) => JSON.stringify([entries, settings]),
      isDegenerate: (sheet) => (options.role ?? 'node') === 'node' && nodesIn(sheet).length < 2,
    },
    options.answers ?? {},
    Math.min(RUNS_MAX, CHARACTERS_MAX / text.length),
  );
}
