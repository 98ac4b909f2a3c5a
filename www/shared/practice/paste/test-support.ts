/** Prints random rings as handouts do. It shares no code with the parser. */

import * as fc from 'fast-check';
import type { Sheet } from './sheet.ts';

const superscript = (n: number) => [...`${n}`].map((digit) => '⁰¹²³⁴⁵⁶⁷⁸⁹'[Number(digit)]).join('');

/** Each gives rising numbers for the ranks 1 to 99. */
export const NOTATIONS: Record<string, (rank: number) => string> = {
  whole: (rank) => `${rank}`,
  signed: (rank) => `${rank - 50}`,
  decimal: (rank) => `${rank / 100}`,
  point: (rank) => `${rank / 100}`.slice(1),
  degrees: (rank) => `${rank * 3.5}°`,
  percent: (rank) => `${rank}%`,
  fraction: (rank) => `${rank}/${rank + 1}`,
  power: (rank) => `2^${rank}`,
  superscript: (rank) => `2${superscript(rank)}`,
  prefixedHex: (rank) => `0x${(rank * 641).toString(16).toUpperCase()}`,
  hex: (rank) => `${(rank * 41).toString(16).padStart(3, '0')}f`,
  long: (rank) => `${BigInt(rank) - 7_000_000_000_000_000_000n}`,
  digest: (rank) => (BigInt(rank) * 3n ** 96n).toString(16).padStart(40, '0'),
};

const NAMES = [
  [...'ABCDE'],
  ['n1', 'n2', 'n3', 'n4', 'n5'],
  ['10.0.0.1', '10.0.0.2', '10.0.0.3', '10.0.0.4', '10.0.0.5'],
  ['red', 'green', 'blue', 'gold', 'pink'],
];

type Pairs = [name: string, position: string][];

const lines = (pairs: Pairs, line: (name: string, at: string) => string, joint = '\n') =>
  pairs.map(([name, at]) => line(name, at)).join(joint);
const column = (pairs: Pairs, i: 0 | 1, joint: string) => pairs.map((pair) => pair[i]).join(joint);

const LAYOUTS: Record<string, (pairs: Pairs) => string> = {
  colons: (pairs) => lines(pairs, (name, at) => `${name}: ${at}`),
  equals: (pairs) => lines(pairs, (name, at) => `${name}=${at}`, ', '),
  spaces: (pairs) => lines(pairs, (name, at) => `${name} ${at}`, '\r\n'),
  brackets: (pairs) => lines(pairs, (name, at) => `${name} (${at})`, ', '),
  hashes: (pairs) => lines(pairs, (name, at) => `h(${name}) = ${at}`),
  reversed: (pairs) => lines(pairs, (name, at) => `${at} → ${name}`),
  prose: (pairs) => lines(pairs, (name, at) => `Node ${name} is at position ${at}.`, ' '),
  zipped: (pairs) => `Servers ${column(pairs, 0, ', ')} hash to ${column(pairs, 1, ', ')}.`,
  json: (pairs) => `{${lines(pairs, (name, at) => `"${name}": "${at}"`, ', ')}}`,
  csv: (pairs) => `node,token\n${lines(pairs, (name, at) => `${name},${at}`)}`,
  markdown: (pairs) =>
    `| Node | Position |\n|---|---|\n${lines(pairs, (name, at) => `| ${name} | ${at} |`)}`,
  columns: (pairs) => `${column(pairs, 0, '\t')}\n${column(pairs, 1, '\t')}`,
  nodetool: (pairs) =>
    `Address  Rack  Status State  Load  Owns  Token\n        ${pairs.at(-1)?.[1]}\n${lines(
      pairs,
      (name, at) => `${name}  rack1  Up  Normal  256.12 KiB  33.33%  ${at}`,
    )}`,
  ranges: (pairs) =>
    pairs.map(([name, at], i) => `${name}: (${pairs.at(i - 1)?.[1]}, ${at}]`).join('\n'),
  bare: (pairs) => column(pairs, 1, ', '),
};

export interface Printed {
  text: string;
  pairs: Pairs;
  isBare: boolean;
  n?: string;
}

export const printedRing: fc.Arbitrary<Printed> = fc
  .record({
    ranks: fc.uniqueArray(fc.integer({ min: 1, max: 99 }), { minLength: 3, maxLength: 5 }),
    names: fc.constantFrom(...NAMES),
    notation: fc.constantFrom(...Object.values(NOTATIONS)),
    layout: fc.constantFrom(...Object.keys(LAYOUTS)),
    setting: fc.constantFrom('', 'N=2', 'RF = 2', 'replication factor: 2'),
  })
  .map(({ ranks, names, notation, layout, setting }) => {
    const pairs = ranks
      .sort((a, b) => a - b)
      .map((rank, i): Pairs[number] => [`${names[i]}`, notation(rank)]);
    const text = `${LAYOUTS[layout]?.(pairs)}\n${setting}`;
    return { text, pairs, isBare: layout === 'bare', n: setting.at(-1) };
  });

export const drawnRing = ({ pairs, isBare, n }: Printed): unknown[] => [
  n,
  pairs.map(([name, at]) => `node ${isBare ? '' : name} ${withCaret(at)}`),
];

const withCaret = (at: string): string =>
  at.replace(/[⁰¹²³⁴-⁹]+/, (raised) => `^${raised.normalize('NFKC')}`);

/** A plus sign, a degree sign and the kind of minus change no position. */
export function ringIn({ entries, settings }: Sheet, { isBare, pairs }: Printed): unknown[] {
  const unit = pairs[0]?.[1].endsWith('°') ? '°' : '';
  const spelled = (at: string) =>
    withCaret(at)
      .replace('−', '-')
      .replace(/^\+|°$/g, '') + unit;
  return [
    settings.n,
    entries.map(
      ({ role, name, positions }) => `${role} ${isBare ? '' : name} ${positions.map(spelled)}`,
    ),
  ];
}
