/** Settles what a comma, a space or a point between digits means, before the text is split. */

import type { PlainText } from '../../plain-text.ts';
import { type Choose, quoted, type Span } from './asking.ts';

interface Group extends Span {
  text: string;
}

const COMMAS = /(?<![\p{L}\d.^/]|[\p{L}\d],|\p{L}[\w]*[-_#])\d+(?:,\d+)+(?![\p{L}\d]|,\d)/gu;
const SPACES = /(?<![\p{L}\d.,^/]|\b\d+ )[1-9]\d{0,2}(?: \d{3})+(?![\p{L}\d]| \d)/gu;
const POINTS = /(?<![\p{L}\d.])\d*(?:\.\d+)+(?![\p{L}\d]|\.\d)/gu;
/** A word that a line break divides. */
const HYPHENATION = /(?<=\p{Ll}{2})-\n(?=\p{Ll}{2})/gu;
const THOUSANDS = /^[1-9]\d{0,2}(?:\D\d{3})+$/;
const IP_ADDRESS = /^\d+(?:\.\d+){3}$/;

const groupsOf = ({ text }: PlainText, pattern: RegExp): Group[] =>
  [...text.matchAll(pattern)].map(({ 0: found, index }) => {
    return { text: found, start: index, end: index + found.length };
  });

/** Replaces the separators in the groups by a point or by nothing. */
function rewritten(source: PlainText, groups: readonly Group[], by: '.' | ''): PlainText {
  const characters = source.text.split('');
  for (const { text, start } of groups) {
    for (const { index } of text.matchAll(/\D/g)) characters[start + index] = by;
  }
  const offsets = source.offsets.filter((_, i) => characters[i] !== '');
  return { text: characters.join(''), offsets };
}

const LABELS = {
  thousands: 'It groups thousands',
  decimal: 'It is a decimal mark',
  list: 'It separates two numbers',
};

/** `choose` gets marks in the coordinates of the text that it is given with. */
export function settleSeparators(
  given: PlainText,
  chooseIn: (source: PlainText) => Choose,
): PlainText {
  let source = rewritten(given, groupsOf(given, HYPHENATION), '');
  const ask = (id: string, marks: Group[], possible: (keyof typeof LABELS | false)[]) => {
    const options = Object.fromEntries(
      possible.flatMap((one) => (one ? [[one, LABELS[one]]] : [])),
    );
    const text = `What does the ${id} in ${quoted(marks.slice(0, 1))} mean?`;
    return chooseIn(source)({ id, text, marks, options });
  };
  const isGrouped = ({ text }: Group) => THOUSANDS.test(text);

  const points = groupsOf(source, POINTS).filter(({ text }) => !IP_ADDRESS.test(text));
  if (points.length > 0 && points.every(isGrouped)) {
    const isDecimal = points.every(({ text }) => text.split('.').length === 2);
    const reading = ask('point', points, [isDecimal && 'decimal', 'thousands']);
    if (reading === 'thousands') source = rewritten(source, points, '');
  }

  const commas = groupsOf(source, COMMAS);
  const isPair = ({ text, start, end }: Group) =>
    /^\d{1,6},\d+$/.test(text) &&
    !/[[\]{}]/.test(source.text.charAt(start - 1) + source.text.charAt(end)) &&
    !/^\.\d/.test(source.text.slice(end, end + 2));
  const [grouped, pairs] = [commas.filter(isGrouped), commas.filter(isPair)];
  const unclear = commas.filter((group) => isGrouped(group) || isPair(group));
  if (unclear.length > 0) {
    const isDecimal = pairs.length > 0 && unclear.every(({ text }) => !/,.*,/.test(text));
    const isList = !grouped.some(({ text }) => /,0/.test(text));
    const reading = ask('comma', unclear, [
      grouped.length > 0 && 'thousands',
      isDecimal && 'decimal',
      isList && 'list',
    ]);
    if (reading === 'thousands') source = rewritten(source, grouped, '');
    if (reading === 'decimal') source = rewritten(source, pairs, '.');
  }

  const spaced = groupsOf(source, SPACES);
  if (spaced.length > 0 && ask('space', spaced, ['list', 'thousands']) === 'thousands') {
    source = rewritten(source, spaced, '');
  }
  return source;
}
