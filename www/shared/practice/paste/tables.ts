/** Finds the tables in a paste. Each kind of table returns how many lines it has read, or 0. */

import { quoted, type Span, Unreadable } from './asking.ts';
import { type Column, columnOf, fits, nameIn, positionsIn, readRows } from './columns.ts';
import type { Context } from './found.ts';
import { type Cell, isRule, linesOf, type Splitter, splittersOf } from './grid.ts';
import { has, visible } from './items.ts';
import { kindOfWord } from './vocabulary.ts';

type Table = (context: Context, lines: readonly Cell[], split: Splitter) => number;

const isNumeric = (context: Context, cell: Cell | undefined): boolean =>
  (positionsIn(context, cell)?.length ?? 0) > 0;

const isLabel = ({ text }: Cell): boolean =>
  text.split(' ').some((word) => kindOfWord(word.replace(/:$/, ''))) && !/\d|\b\p{Lu}$/u.test(text);

/** Whether some cells say where something is, as in "A: 10" or "A at 10". */
const isStatement = (cells: readonly { text: string }[]): boolean =>
  cells.some(({ text }) => /[:=]|\p{L} \d/u.test(text));

/** `shift` is the distance between the starts of the two lines. */
const isAbove = (upper: Span, { start, end }: Span, shift: number): boolean =>
  start - shift < upper.end && end - shift > upper.start;

/** Returns the leading lines that `read` accepts. It skips rules, and gives the lines consumed. */
function leading(
  lines: readonly Cell[],
  read: (line: Cell) => Cell[] | undefined,
): [Cell[][], number] {
  const rows: Cell[][] = [];
  let count = 0;
  for (const [i, line] of lines.entries()) {
    if (isRule(line)) continue;
    const row = read(line);
    if (!row) break;
    rows.push(row);
    count = i + 1;
  }
  return [rows, count];
}

/** A table needs a column of positions, and one of names if it has any other column. */
function columnsOf(header: readonly Cell[]): Column[] | undefined {
  const columns = header.map(columnOf);
  const all = (kind: Column['kind']) => columns.filter((column) => column.kind === kind);
  const [first] = columns;
  // Beside a node, "Keys" counts or lists them, and is not the name of one.
  for (const column of all('key'))
    if (all('node')[0] && /s$/.test(column.title)) column.kind = 'other';
  if (first && all('node').length + all('key').length === 0) {
    const isId = /^id/i.test(first.title) && all('position').length > 1;
    const names = isId ? first : all('other')[0];
    if (names) names.kind = 'node';
  }
  const isStated = ({ title }: Column) => !/^(?:id|value)s?$/i.test(title);
  if (all('position').some(isStated)) {
    const isUnused = all('node')[0] ? /^(?:value|id)s?$/i : /^value/i;
    for (const column of all('position')) if (isUnused.test(column.title)) column.kind = 'other';
  }
  return all('position').length > 0 ? columns : undefined;
}

/** A header, and a row for each node or token. */
const byRows: Table = (context, [first, ...lines], split) => {
  const header = split(first as Cell);
  const isTitle = ({ text }: Cell) =>
    /^(?:|#|(?!\p{L} \d)[\p{L}(%-][^:=]{0,40})$/u.test(text) &&
    !/(?<!\p{L}[ -]?|\d|mod |\^)\d/u.test(text);
  const columns = header.length > 1 && header.every(isTitle) ? columnsOf(header) : undefined;
  if (!columns) return 0;
  const isSpaced = !/[\t|;,]/.test(first?.text ?? '');
  const hasOthers = columns.some(({ kind }) => kind === 'other');
  const rowOf = (line: Cell) => {
    if (has(context.lex(line), 'setting') && !hasOthers) return undefined;
    // The old `nodetool ring` draws the ring at the right.
    const text = line.text.replace(/\s+(?:\|<--\||\|-->\||[v|] {3}[|^])\s*$/, '');
    const splits = isSpaced ? splittersOf({ ...line, text: 'a  b' }) : [split];
    const isWhole = ({ length }: Cell[]) =>
      length === columns.length ||
      (length < columns.length &&
        columns
          .slice(length)
          .every(({ kind, title }) => (!isSpaced && kind === 'position') || title === 'Ring'));
    return splits
      .map((one) => one({ ...line, text }))
      .find((row) => isWhole(row) && fits(context, columns, row));
  };
  // `nodetool ring` repeats its last token above the first row.
  const repeated = /^\s*(\S+)\s*$/.exec(lines[0]?.text ?? '')?.[1];
  const skipped =
    repeated && lines.slice(1).some(({ text }) => text.split(/\s+/).includes(repeated)) ? 1 : 0;
  const [rows, count] = leading(lines.slice(skipped), rowOf);
  const next = lines[skipped + count];
  const isBrokenRow =
    next &&
    hasOthers &&
    split(next).length >= columns.length - 1 &&
    !/[:=]/.test(next.text) &&
    /\d/.test(next.text) &&
    !/[.?]$/.test(next.text.trim()) &&
    !kindOfWord(next.text.trim().split(/\s/)[0] ?? '');
  if (rows.length === 0) return 0;
  if (isBrokenRow) throw new Unreadable('The marked row does not fit the table’s columns.', [next]);
  if (
    header.some(({ text }) => text === 'Tokens') &&
    header.some(({ text }) => /^Owns/.test(text))
  ) {
    throw new Unreadable(
      'This table counts the tokens, but does not list them. Use nodetool ring.',
      header,
    );
  }
  readRows(context, columns, rows);
  return 1 + skipped + count;
};

/** A column for each node, with the names in the first row. */
const byColumns: Table = (context, [first, ...lines], split) => {
  const header = split(first as Cell);
  const [corner] = header;
  if (!corner) return 0;
  const hasLabels = isLabel(corner) && corner.text !== '';
  const kind = hasLabels ? columnOf(corner).kind : 'node';
  const names = header.slice(Number(hasLabels));
  const isName = (cell: Cell) =>
    !cell.text ||
    (nameIn(context, cell) && !isLabel(cell) && (hasLabels || !isNumeric(context, cell)));
  if (
    names.filter(({ text }) => text).length < 2 ||
    !names.every(isName) ||
    (kind !== 'node' && kind !== 'key')
  )
    return 0;
  // Cells such as "10 20" need their names above them, or they may be a number line's ticks.
  const isAligned = (line: Cell, cells: Cell[]) =>
    /[\t|;,]/.test(line.text) ||
    !cells.some(({ text }) => /\d \d/.test(text)) ||
    cells.every((cell, i) => isAbove(names[i] as Cell, cell, line.start - (first as Cell).start));
  const titles: Column[] = [];
  const [rows, count] = leading(lines, (line) => {
    const cells = split(line);
    const title =
      cells[0] && /\p{L}/u.test(cells[0].text) && !isNumeric(context, cells[0])
        ? cells.shift()
        : undefined;
    const column = title
      ? columnOf({ ...title, text: title.text.replace(/:$/, '') })
      : { kind: 'position' as const, title: 'row' };
    if (!title && hasLabels && cells.length === header.length && !cells[0]?.text) cells.shift();
    const isRagged = /[\t|;,]/.test(line.text) && titles.length > 0;
    const isRow =
      (cells.length === names.length ||
        (cells.length > 0 && cells.length < names.length && isRagged)) &&
      (title || !hasLabels || titles.length > 0) &&
      (column.kind === 'position'
        ? cells.every((cell) => positionsIn(context, cell)) && isAligned(line, cells)
        : column.kind === 'other' && hasLabels && !isStatement([{ text: column.title }, ...cells]));
    if (isRow) titles.push(column);
    return isRow ? cells : undefined;
  });
  const columns = [{ kind, title: corner.text }, ...titles];
  const turned = names.flatMap((name, i) =>
    name.text ? [[name, ...rows.map((row) => row[i] ?? { ...name, text: '' })]] : [],
  );
  if (rows.length === 0 || !turned.every((row) => fits(context, columns, row))) return 0;
  // Numbers under no name are the ticks of a number line, if the row is in order.
  if (rows.length > 1 && names.some(({ text }, i) => !text && rows.some((row) => row[i]?.text)))
    return 0;
  readRows(context, columns, turned);
  return 1 + count;
};

/** Names that stand above some ticks of a number line. */
const aboveTicks: Table = (context, [first, ...lines]) => {
  const index = lines.findIndex((line) => !isRule(line));
  const [above, below] = [first as Cell, lines[index]];
  if (!below || /\t/.test(above.text + below.text) || !/^ | {2}/.test(above.text)) return 0;
  const [names, ticks] = [visible(context.lex(above)), visible(context.lex(below))];
  const areAll = (pieces: typeof names, kind: string) =>
    pieces.every((piece) => piece.kind === kind);
  if (
    names.length < 2 ||
    ticks.length <= names.length ||
    !areAll(names, 'name') ||
    !areAll(ticks, 'number')
  )
    return 0;
  const shift = below.start - above.start;
  const rows = names.map((name) => [name, ...ticks.filter((tick) => isAbove(name, tick, shift))]);
  const unclear = rows.flatMap((row) => (row.length === 2 ? [] : row.slice(0, 1)));
  if (unclear.length > 0) {
    throw new Unreadable(`${quoted(unclear)} is not directly above one number.`, unclear);
  }
  readRows(
    context,
    [
      { kind: 'node', title: '' },
      { kind: 'position', title: '' },
    ],
    rows,
  );
  return index + 2;
};

/** Rows of equal form without a header, in which several columns could hold the positions. */
const headless: Table = (context, lines, split) => {
  const isPlain = ({ text }: Cell) => !/[:=()[\]]|, |->/.test(text.replace(/\d:\d/g, ''));
  const first = split(lines[0] as Cell);
  const pattern = (row: Cell[]) =>
    row.map((cell) => isNumeric(context, cell) && !cell.text.endsWith('%')).join();
  const numeric = first.flatMap((cell, i) =>
    isNumeric(context, cell) && !cell.text.endsWith('%') ? i : [],
  );
  const texts = first.length - numeric.length;
  const isListing =
    /^\d+(?:\.\d+){3}$/.test(first[0]?.text ?? '') && texts > 3 && numeric.length > 0;
  if (!isListing && (numeric.length < 2 || texts > 1)) return 0;
  const wanted = pattern(first);
  const [rows, count] = leading(lines, (line) =>
    isPlain(line) && pattern(split(line)) === wanted ? split(line) : undefined,
  );
  if (rows.length < 2) return 0;
  const columnsWith = (names: number): Column[] =>
    first.map((_, i) => ({
      kind: i === names ? 'node' : numeric.includes(i) ? 'position' : 'other',
      title: '',
    }));
  if (texts > 0) {
    const columns = columnsWith(first.findIndex((_, i) => !numeric.includes(i)));
    if (!rows.every((row) => fits(context, columns, row))) return 0;
    readRows(context, columns, rows);
    return count;
  }
  const reading = context.choose({
    id: `grid ${first[0]?.start}`,
    text: 'Which of these numbers are names?',
    marks: first,
    options: {
      first: 'The first column',
      last: first.length === 2 ? 'The second column' : undefined,
      top: rows.length === 2 && first.length > 2 ? 'The first row' : undefined,
      none: 'None of them',
    },
  });
  if (reading === 'top') {
    const turned = first.map((name, i) => [name, rows[1]?.[i] as Cell]);
    readRows(context, columnsWith(0).slice(0, 2), turned);
  } else if (reading === 'none') {
    readRows(
      context,
      [{ kind: 'position', title: '' }],
      rows.flat().map((cell) => [cell]),
    );
  } else readRows(context, columnsWith(reading === 'first' ? 0 : 1), rows);
  return count;
};

/** Splitting a longer line in every way would make typing slow. */
const LINE_LENGTH_MAX = 2000;
const TABLES = [byRows, byColumns, aboveTicks, headless];

function readTable(context: Context, lines: readonly Cell[]): number {
  for (const table of TABLES) {
    for (const split of splittersOf(lines[0] as Cell)) {
      const count = table(context, lines, split);
      if (count > 0) return count;
    }
  }
  return 0;
}

/** Reads every table, and returns the stretches of text between them. */
export function readTables(context: Context): Cell[] {
  const lines = linesOf(context.text);
  const others: Cell[] = [];
  for (let i = 0; i < lines.length;) {
    const line = lines[i] as Cell;
    const isSentence = /^[^\t|,;]*\w[.?]$/.test(line.text) && !line.text.includes('  ');
    const mayBegin = !isRule(line) && !isSentence && line.text.length <= LINE_LENGTH_MAX;
    const count = mayBegin ? readTable(context, lines.slice(i)) : 0;
    const last = others.at(-1);
    if (count === 0 && last?.end === line.start - 1) last.end = line.end;
    else if (count === 0) others.push({ ...line });
    i += count || 1;
  }
  return others;
}
