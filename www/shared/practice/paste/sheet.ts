/** Turns what was found in a paste into the table that the student sees, and checks it. */

import {
  compare,
  type Exact,
  minus,
  type Radix,
  radixOf,
  readNumber,
  whole,
} from '../../exact-number.ts';
import { asLabel } from '../../position-labels.ts';
import { quoted, type Span, Unreadable } from './asking.ts';
import type { Context, Role } from './found.ts';
import { withOddNames, withVirtualNodes } from './names.ts';
import type { Piece, SettingName } from './piece.ts';

/** A node, a key or a node that joins. A key may have no name. */
export interface Entry {
  role: Role;
  name: string;
  positions: string[];
}

export type Settings = Partial<Record<'n' | 'r' | 'w' | 'low' | 'high', string>>;

/** A part of the text, and what it became. */
export interface Mark extends Span {
  as: Role | 'size' | 'n' | 'quorum';
}

export interface Sheet {
  entries: Entry[];
  settings: Settings;
  /** All other text was not read. */
  marks: Mark[];
  notes: string[];
}

const TITLES = { n: 'N', r: 'R', w: 'W', bits: 'The number of bits', size: 'The size of the ring' };

function numberAt(piece: Piece, text: string | undefined, radix: Radix): Exact {
  const value = readNumber(text ?? '', radix);
  if (value) return value;
  const advice = /^\d+e\d+$/i.test(text ?? '') ? ' Write 1e+3 for a power of ten, or 0x1e3.' : '';
  throw new Unreadable(`${quoted([piece])} is not a number that can be used.${advice}`, [piece]);
}

/** A range is read as a token at its end, which is right only if the ranges leave no gap. */
function checkRanges(pieces: readonly Piece[], radix: Radix): void {
  const [some, others] = [true, false].map((is) =>
    pieces.filter(({ from }) => is === (from !== undefined)),
  );
  if (some?.[0] && others?.[0]) {
    throw new Unreadable(
      `${quoted(some)} is a range, but ${quoted(others.slice(0, 1))} is not.`,
      some,
    );
  }
  const ranges = pieces.map((piece) => ({ piece, end: numberAt(piece, piece.value, radix) }));
  ranges.sort((a, b) => compare(a.end, b.end));
  for (const [i, { piece, end }] of ranges.entries()) {
    const before = ranges[i - 1];
    if (!before) continue;
    if (compare(before.end, end) === 0) {
      throw new Unreadable(`Two tokens are at ${asLabel(piece.value ?? '')}.`, [
        before.piece,
        piece,
      ]);
    }
    if (piece.from === undefined) continue;
    const start = numberAt(piece, piece.from, radix);
    const step = minus(start, before.end);
    if (step.top !== 0n && step.top * start.bottom !== step.bottom) {
      const marks = [before.piece, piece];
      throw new Unreadable(
        `${quoted([piece])} does not begin where ${quoted([before.piece])} ends.`,
        marks,
      );
    }
  }
}

function boundsOf(given: Partial<Record<SettingName, string>>, texts: readonly string[]): Settings {
  const { bits, size = bits && `2^${bits}` } = given;
  const value = size === undefined ? null : readNumber(size);
  // A signed ring has the same size, but other bounds.
  if (!value || texts.some((text) => text.startsWith('-'))) return {};
  if (bits && texts.every((text) => /^[01]+$/.test(text) && text.length === Number(bits)))
    return {};
  if (texts.some((text) => /[./°%]/.test(text)) || size?.endsWith('°'))
    return { low: '0', high: size };
  const { top, bottom } = minus(value, whole(1n));
  if (radixOf(texts) === 16) return { low: '0', high: (top / bottom).toString(16) };
  return {
    low: '0',
    high: top < 10n ** 7n || !size?.includes('^') ? `${top / bottom}` : `${size}-1`,
  };
}

/** A ring of 100 positions may end at 99, or with the range [75, 100), or run from 1 to 100. */
function widened({ low, high }: Settings, texts: readonly string[]): Settings {
  const radix = radixOf(texts);
  const end = readNumber(high ?? '', radix);
  const isNext = (text: string) => {
    const value = readNumber(text, radix);
    return value && end && minus(minus(value, end), whole(1n)).top === 0n;
  };
  const next = texts.find(
    (text) => isNext(text) && (text.startsWith('<') || !texts.includes(low ?? '')),
  );
  return high === undefined ? {} : { low, high: next ?? high };
}

/** "Four nodes" and "2 tokens each" must agree with what is listed. */
function checkCount({ choose }: Context, piece: Piece, entries: readonly Entry[]): void {
  const [[name, value] = []] = piece.settings ?? [];
  const machines = entries.filter(({ role }) => role !== 'key');
  const groups = [
    machines,
    machines.filter(({ role }) => role === 'node'),
    machines.filter(({ role }) => role === 'join'),
  ];
  const tokens = groups.map((group) => group.flatMap(({ positions }) => positions).length);
  const counts =
    name === 'nodes'
      ? groups.map(({ length }) => length)
      : [...tokens, ...machines.map(({ positions }) => positions.length)];
  if (counts.includes(Number(value))) return;
  const listed = name === 'nodes' ? counts[1] : tokens[1];
  choose({
    id: `count ${piece.start}`,
    text: `The text says ${quoted([piece])}, but it lists ${listed}.`,
    marks: [piece],
    options: { ignore: 'Ignore what is marked' },
    needsConsent: true,
  });
}

/** Some handouts call the number of nodes N. */
function countsNodes({ choose, text }: Context, piece: Piece, entries: readonly Entry[]): boolean {
  const count = entries.filter(({ role }) => role === 'node').length;
  const isUsual = count <= 3 && !/^ nodes/.test(text.slice(piece.end));
  if (piece.text.toUpperCase() !== `N = ${count}` || isUsual) return false;
  const options = { replicas: 'The number of replicas', nodes: 'The number of nodes' };
  return (
    choose({ id: 'n', text: `What is ${quoted([piece])}?`, marks: [piece], options }) === 'nodes'
  );
}

function settingsOf(
  context: Context,
  entries: readonly Entry[],
  texts: readonly string[],
): Settings {
  const given: Partial<Record<SettingName, string>> = {};
  const bounds: Settings = {};
  for (const piece of context.found.settings) {
    if (piece.from !== undefined) Object.assign(bounds, { low: piece.from, high: piece.value });
    for (const [name, value] of piece.settings ?? []) {
      if (name === 'nodes' || name === 'tokens') checkCount(context, piece, entries);
      else if (name === 'n' && countsNodes(context, piece, entries)) continue;
      else if ((given[name] ?? value) === value) given[name] = value;
      else {
        given[name] = context.choose({
          id: `setting ${piece.start}`,
          text: `${TITLES[name]} is given twice. Which value holds?`,
          marks: context.found.settings.filter((one) =>
            one.settings?.some(([other]) => other === name),
          ),
          options: { [`${given[name]}`]: given[name], [value]: value },
        });
      }
    }
  }
  const { n, r, w } = given;
  const ends = widened({ ...boundsOf(given, texts), ...bounds }, texts);
  return { ...(n && { n }), ...(r && { r }), ...(w && { w }), ...ends };
}

const MARKED: Partial<Record<SettingName, Mark['as']>> = {
  n: 'n',
  r: 'quorum',
  w: 'quorum',
  bits: 'size',
  size: 'size',
};

/** A count of nodes or tokens is only checked, so it gets no mark. A range gives the size. */
function settingMarks({ found }: Context, settings: Settings): Mark[] {
  return found.settings.flatMap(({ start, end, settings: given }): Mark[] => {
    const as = MARKED[given?.[0]?.[0] ?? 'size'];
    const isUnused = (as === 'size' && !settings.high) || (as === 'n' && !settings.n);
    return as && !isUnused ? [{ start, end, as }] : [];
  });
}

/** `typed` returns a number as the student wrote it. */
export function sheetOf(context: Context, usual: Role, typed: (piece: Piece) => string): Sheet {
  const found = context.found.mentions.sort(
    (a, b) => (a.positions[0]?.start ?? 0) - (b.positions[0]?.start ?? 0),
  );
  // "Add A at 10, then add B at 20" builds the ring.
  const buildsRing = usual === 'node' && found.every(({ role }) => role !== 'node');
  const mentions = withVirtualNodes(context, withOddNames(context, found));
  const texts = mentions.flatMap(({ positions }) => positions.map(({ value = '' }) => value));
  const radix = radixOf(texts);
  const entries: Entry[] = [];
  const tokens = new Map<string, Piece>();
  const marks: Mark[] = [];
  for (const { role: said, name: given, positions } of mentions) {
    const role = said === 'join' && buildsRing ? 'node' : said;
    for (const { start, end } of [given ?? [], positions].flat())
      marks.push({ start, end, as: role });
    for (const piece of positions) {
      numberAt(piece, piece.value, radix);
      const name = given?.text ?? (role === 'key' ? '' : `N${asLabel(typed(piece))}`);
      // A handout may repeat itself: "nodes 1, 8 and 14. Ask node 8."
      if (role !== 'key' && tokens.has(`${name} ${piece.value}`)) continue;
      if (role !== 'key') tokens.set(`${name} ${piece.value}`, piece);
      const entry =
        role === 'key' ? undefined : entries.find((one) => one.role === role && one.name === name);
      if (entry) entry.positions.push(asLabel(typed(piece)));
      else entries.push({ role, name, positions: [asLabel(typed(piece))] });
    }
  }
  const joining = new Set(
    mentions.flatMap(({ role, positions }) => (role === 'join' && !buildsRing ? positions : [])),
  );
  const initial = [...tokens.values()].filter((piece) => !joining.has(piece));
  checkRanges(initial, radix);
  const settings = settingsOf(context, entries, texts);
  marks.push(...settingMarks(context, settings));
  return { entries, settings, marks, notes: context.found.notes };
}
