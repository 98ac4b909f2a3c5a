/** The log as a file: for a program as JSON, for a spreadsheet as CSV. */

import type { LogEvent } from '../../engine/types';
import { valueText } from '../../state/text';

const COLUMNS = ['id', 'at_ms', 'cause', 'kind', 'node', 'peer', 'op', 'key', 'text'] as const;

export type Row = Partial<Record<(typeof COLUMNS)[number], string | number>>;

/** Each event with the names of its nodes; what it does not have is left out. */
export const rowsOf = (events: readonly LogEvent[], nameOf: (node: number) => string): Row[] =>
  events.map(({ cause, node, peer, key, notable: _, siblings: __, ...event }) => ({
    ...event,
    ...(key === undefined ? {} : { key: valueText(key) }),
    ...(cause === null ? {} : { cause }),
    ...(node === undefined ? {} : { node: nameOf(node) }),
    ...(peer === undefined ? {} : { peer: nameOf(peer) }),
  }));

/** With a byte-order mark, without which Excel takes it for another encoding. */
export const csvOf = (rows: readonly Row[]): string =>
  `\uFEFF${[COLUMNS, ...rows.map((row) => COLUMNS.map((name) => row[name] ?? ''))]
    .map((cells) => cells.map(cell).join(','))
    .join('\r\n')}\r\n`;

function cell(value: string | number): string {
  // A spreadsheet would calculate what begins like this. With an apostrophe it stays a text.
  const text = typeof value === 'string' && /^[=+\-@\t\r]/.test(value) ? `'${value}` : `${value}`;
  return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}
