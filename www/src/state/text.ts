/** How figures and values are written, everywhere the same. */

import type { Clock, ScenarioError, Value, Version } from '../engine/types';

export const seconds = (ms: number): string => (ms / 1000).toFixed(3);

export function duration(ms: number): string {
  if (ms < 1) return `${ms.toFixed(1)} ms`;
  if (ms < 1000) return `${Number(ms.toPrecision(3))} ms`;
  return `${Number((ms / 1000).toPrecision(3))} s`;
}

/** A figure of a table whose head has the unit; a dash where nothing was measured. */
export const milliseconds = (ms: number | null): string =>
  ms === null ? '–' : String(Number(ms.toPrecision(3)));

export const valueText = (value: Value | undefined): string =>
  value === undefined ? '(deleted)' : typeof value === 'string' ? value : `base64 ${value.base64}`;

/** Cuts off text that somebody else chose, so that it cannot crowd out the page. */
export function shortened(text: string, most = 40): string {
  const characters = [...text.slice(0, 2 * most + 1)];
  return characters.length > most ? `${characters.slice(0, most - 1).join('')}…` : text;
}

const REASON_CHARS_MAX = 160;

/** Shortens an error so that it can end a sentence. */
export const reasonOf = (text = ''): string => shortened(text.replace(/\.$/, ''), REASON_CHARS_MAX);

/** The shop stores a cart's items without spaces. People read them with spaces. */
export const cartText = (value: string): string => value.replaceAll(/,(?=\S)/g, ', ');

export const clockText = (clock: Clock): string =>
  Object.entries(clock)
    .map(([node, counter]) => `${node}:${counter}`)
    .join(' ');

export { counted as count } from '../../shared/prose.ts';

/** A large number, as people read it. */
export const figure = (n: number): string => n.toLocaleString('en');

/** Of what is fetched when asked for. Some browsers never ask again for a script that failed. */
export const notLoaded = (what: string): string =>
  `${what} could not be loaded. Check your connection, then reload the page.`;

export const errorText = ({ path, found, allowed }: ScenarioError): string =>
  `${path || 'the input'}: found ${found}, allowed ${allowed}`;

/** Bytes, as people weigh them. */
export function bytes(n: number): string {
  if (n < 1000) return `${n} B`;
  return n < 1e6
    ? `${Number((n / 1e3).toPrecision(3))} kB`
    : `${Number((n / 1e6).toPrecision(3))} MB`;
}

/** What a shopper's cart would do with siblings: every item that any of them holds, once. */
export function merged(versions: readonly Pick<Version, 'value' | 'deleted'>[]): string {
  const living = versions.filter((version) => !version.deleted);
  // A comma between digits, as in "1,5 kg", belongs to its item.
  const items = living.flatMap((v) => valueText(v.value).match(/(?:\d,(?=\d)|[^,])+/g) ?? []);
  return [...new Set(items.map((item) => item.trim()).filter(Boolean))].join(', ');
}
