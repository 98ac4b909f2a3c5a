/** Writes CSV (RFC 4180) that a spreadsheet opens as plain data. */

export type Cell = string | number;

/** Makes Excel read the file as UTF-8. */
const BOM = '\ufeff';
/** A formula at the start of a cell. Some locales start a new cell at a semicolon or a tab. */
const FORMULA = /(^|[;\t\r\n])(?=[\s"]*[=+\-@＝＋－＠])/g;
/** What a spreadsheet would turn into a time, a date or another number: `1:0`, `3-4`, `007`. */
const CONVERTED = /^(?!0$|[1-9]\d{0,14}$) *\.?\d[\d\s:/.,%e+-]*(?:[ap]m)?$/i;

export interface CsvOptions {
  /** Keeps white space, and quotes only the texts that need it. */
  isVerbatim?: boolean;
  /** For programs: only formulas and control characters are changed. */
  isExact?: boolean;
}

/** Texts come from anywhere, so a spreadsheet must neither evaluate nor convert them. */
function cell(value: Cell, { isVerbatim, isExact }: CsvOptions): string {
  if (typeof value === 'number') return String(value);
  const blank = isExact ? /\p{Cc}/gu : /[\s\p{Cc}]+/gu;
  const unwanted = isVerbatim ? /(?![\t\r\n])\p{Cc}/gu : blank;
  const safe = value.replace(unwanted, ' ').replace(FORMULA, "$1'");
  const text = !isExact && CONVERTED.test(safe) ? `'${safe}` : safe;
  return !isVerbatim || /[",;\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}

export const csv = (rows: readonly (readonly Cell[])[], options: CsvOptions = {}): string =>
  BOM + rows.map((row) => `${row.map((value) => cell(value, options)).join(',')}\r\n`).join('');
