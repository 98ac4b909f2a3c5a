/** Checks the nodes, keys and settings of "Enter a problem", and places them on a ring. */

import { compare, type Exact, radixOf, readNumber, whole } from '../exact-number.ts';
import { POSITIONS_MAX } from '../generated/limits.ts';
import { asLabel, type Labels, spread } from '../position-labels.ts';
import { type Token, wholeNumber } from '../positions.ts';
import type { NumberedRing } from './numbered-ring.ts';
import type { Entry, Settings } from './paste/sheet.ts';

export interface Key {
  /** May be empty. */
  name: string;
  position: number;
  label: string;
}

export interface Problem {
  ring: NumberedRing;
  keys: Key[];
  /** The tokens of the nodes that join. */
  joining: Token[];
  /** If false, `n` is the default, and only the ring that opens uses it. */
  isNGiven: boolean;
  n: number;
  r: number;
  w: number;
}

/** An error about one setting, or about one entry. */
export class ProblemError extends Error {
  constructor(
    message: string,
    readonly about?: keyof Settings | Entry,
  ) {
    super(message);
  }
}

export const KEYS_MAX = 50;
const TOKENS_MAX = 1000;
/** The sizes that exercises use. */
const SIZES = [8, 16, 32, 64, 100, 128, 256, 360, 512, 1000, 1024, 2048, POSITIONS_MAX];

interface Point {
  label: string;
  value: Exact;
  about: keyof Settings | Entry;
}

interface Scale {
  low: number;
  high: number;
  positionOf(point: Point): number;
  labels?: Labels;
}

const byValue = (a: Point, b: Point): number => compare(a.value, b.value);

/** Small whole numbers are the engine's own positions. */
function unscaled(points: readonly Point[], low?: Point, high?: Point): Scale | undefined {
  if (!points.every(({ label }) => /^(?:0|[+−]?[1-9]\d{0,3})$/.test(label))) return undefined;
  const positionOf = ({ value }: Point) => Number(value.top);
  const [least, most] = [points[0], points.at(-1)].map((point) => positionOf(point as Point));
  const usual = SIZES.map((size) =>
    Number(least) < 0 ? [-size / 2, size / 2 - 1] : [0, size - 1],
  );
  const [from, to] = usual.find(([a = 0, b = 0]) => a <= Number(least) && Number(most) <= b) ?? [];
  if (from === undefined || to === undefined) return undefined;
  return { low: low ? positionOf(low) : from, high: high ? positionOf(high) : to, positionOf };
}

/** Returns the ends of the drawing, for a ring without bounds. No answer depends on them. */
function usualEnds(points: readonly Point[]): [Exact, Exact] {
  const [{ value: least }, { value: most, label }] = [points[0], points.at(-1)] as [Point, Point];
  const holds = (size: bigint) =>
    compare(most, whole(size)) < 0 && compare(least, whole(-size)) >= 0;
  let size = label.endsWith('°') ? 360n : label.endsWith('%') ? 100n : 1n;
  while (!holds(size)) size *= 2n;
  return [whole(least.top < 0n ? -size : 0n), whole(size)];
}

function scaled(points: readonly Point[], low?: Point, high?: Point): Scale {
  const ends = usualEnds(points);
  const all = [low?.value ?? ends[0], ...points.map(({ value }) => value), high?.value ?? ends[1]];
  const values: Exact[] = [];
  const indexes = new Map<Exact, number>();
  for (const value of all) {
    if (!values[0] || compare(value, values.at(-1) as Exact) !== 0) values.push(value);
    indexes.set(value, values.length - 1);
  }
  const positions = spread(values);
  const positionOf = ({ value }: Point) => positions[indexes.get(value) ?? 0] as number;
  const labels: Labels = {};
  for (const point of points) labels[positionOf(point)] ??= point.label;
  return { low: 0, high: POSITIONS_MAX - 1, positionOf, labels };
}

function pointsOf(entries: readonly Entry[], { low, high }: Settings): Point[] {
  const given: [string, Point['about']][] = entries.flatMap((entry) =>
    entry.positions.map((text): [string, Entry] => [text, entry]),
  );
  if (low) given.push([low, 'low']);
  if (high) given.push([high, 'high']);
  const labels = given.map(([text]) => asLabel(text));
  const radix = radixOf(labels);
  const hasPercent = labels.some((label) => label.endsWith('%'));
  return given.map(([text, about], i) => {
    const [label = '', value] = [labels[i], readNumber(text, radix)];
    if (!value) throw new ProblemError(`“${text.slice(0, 40)}” is not a number.`, about);
    if (hasPercent && !label.endsWith('%') && typeof about === 'object') {
      throw new ProblemError(`${label} has no percent sign, but other positions have.`, about);
    }
    return { label, value, about };
  });
}

function checkEntries(entries: readonly Entry[]): void {
  const count = (isKey: boolean) =>
    entries.flatMap(({ role, positions }) => ((role === 'key') === isKey ? positions : [])).length;
  for (const entry of entries) {
    const { role, name, positions } = entry;
    const isMember = entries.some((other) => other.role === 'node' && other.name === name);
    if (role !== 'key' && !name) throw new ProblemError('A node needs a name.', entry);
    if (positions.length === 0)
      throw new ProblemError(`${name || 'A key'} has no position.`, entry);
    if (role === 'join' && isMember) throw new ProblemError(`${name} is already a node.`, entry);
  }
  if (!entries.some(({ role }) => role === 'node')) {
    throw new ProblemError('Enter the nodes and their tokens, such as A: 10.');
  }
  if (count(true) > KEYS_MAX) throw new ProblemError(`Enter at most ${KEYS_MAX} keys.`);
  if (count(false) > TOKENS_MAX) throw new ProblemError(`Enter at most ${TOKENS_MAX} tokens.`);
}

function checkPoints(points: readonly Point[], low?: Point, high?: Point): void {
  if (low && high && byValue(low, high) >= 0) {
    throw new ProblemError('The highest position must be above the lowest.', 'high');
  }
  let previous: Point | undefined;
  for (const point of points) {
    const { about, label } = point;
    if (typeof about !== 'object') continue;
    const subject = `${about.name || 'The key'} at ${label}`;
    if (low && byValue(point, low) < 0) {
      throw new ProblemError(`${subject} is below the ring’s start, ${low.label}.`, 'low');
    }
    if (high && byValue(point, high) > 0) {
      throw new ProblemError(`${subject} is beyond the ring’s end, ${high.label}.`, 'high');
    }
    if (about.role === 'key') continue;
    if (previous && byValue(previous, point) === 0) {
      const { name } = previous.about as Entry;
      throw new ProblemError(
        `${subject} is on a token of ${name}. A position has one token.`,
        about,
      );
    }
    previous = point;
  }
}

function quorumsOf(settings: Settings, nodes: number): Pick<Problem, 'n' | 'r' | 'w'> {
  const read = (name: 'n' | 'r' | 'w', usual: number, max: number, why: string) => {
    const text = settings[name]?.trim();
    const value = text ? wholeNumber(text) : Math.min(usual, max);
    if (value >= 1 && value <= max) return value;
    throw new ProblemError(`${name.toUpperCase()} must be from 1 to ${max}, ${why}.`, name);
  };
  const n = read('n', 3, nodes, 'the number of nodes');
  return { n, r: read('r', 2, n, 'which is N'), w: read('w', 2, n, 'which is N') };
}

/** Throws a `ProblemError` for the first thing that is wrong. */
export function problemOf(entries: readonly Entry[], settings: Settings): Problem {
  checkEntries(entries);
  const given = pointsOf(entries, settings);
  const points = given.toSorted(byValue);
  const [low, high] = ['low', 'high'].map((name) => points.find(({ about }) => about === name));
  checkPoints(points, low, high);
  const { positionOf, ...scale } = unscaled(points, low, high) ?? scaled(points, low, high);
  const withRole = (role: Entry['role'], all: readonly Point[]) =>
    all.flatMap((point) => {
      const { about, label } = point;
      if (typeof about !== 'object' || about.role !== role) return [];
      return { name: about.name, position: positionOf(point), label };
    });
  const tokensOf = (role: Entry['role']) =>
    withRole(role, points).map(({ name, ...token }) => ({ node: name, ...token }));
  const nodes = [...new Set(withRole('node', given).map(({ name }) => name))];
  return {
    ring: { ...scale, nodes, tokens: tokensOf('node') },
    keys: withRole('key', given),
    joining: tokensOf('join'),
    isNGiven: Boolean(settings.n?.trim()),
    ...quorumsOf(settings, nodes.length),
  };
}
