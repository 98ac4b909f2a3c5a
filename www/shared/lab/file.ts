/** The lab file: cases as data, never code. docs/guides/lab.md describes the format. */

/** A client reads the cart through a node, changes it and writes it back. */
export type Edit = ({ add: string } | { remove: string }) & { via: string };
/** A scenario command. The simulator validates its fields. */
export type Fault =
  | { cut: { from: string[]; to: string[]; one_way?: boolean } }
  | { heal: object }
  | { crash: { node: string } }
  | { restart: { node: string } };
export type Step = Edit | Fault;

const VISIBILITIES = ['visible', 'hidden', 'after_due_date', 'after_published'] as const;

export interface Scoring {
  points: number;
  /** When Gradescope shows the test to students. */
  visibility?: (typeof VISIBILITIES)[number];
}

export interface Case extends Scoring {
  name: string;
  steps: Step[];
  /** The expected cart. Without it, add-wins semantics decide. */
  items?: string[];
}

export interface RandomHistories extends Scoring {
  histories: number;
  steps: number;
  seed: string;
}

export interface Lab {
  title: string;
  seed: string;
  key: string;
  config: object;
  cases: Case[];
  random?: RandomHistories;
  laws?: Scoring;
}

/** A fault of the lab file, never of the solution. */
export class LabError extends Error {}

export const LAB_BYTES_MAX = 1_000_000;
const CASES_MAX = 100;
const STEPS_MAX = 100;
const HISTORIES_MAX = 1000;
const TEXT_MAX = 200;
const ACTIONS = ['add', 'remove', 'cut', 'heal', 'crash', 'restart'];
const SCORING = ['points', 'visibility'];

export const isEdit = (step: Step): step is Edit => 'via' in step;
export const itemOf = (edit: Edit): string => ('add' in edit ? edit.add : edit.remove);

/** Throws a `LabError` that names the path of the first invalid field. */
export function parseLab(json: string): Lab {
  let value: unknown;
  try {
    value = JSON.parse(json);
  } catch (error) {
    throw new LabError(`found invalid JSON (${(error as Error).message}), allowed a lab file`);
  }
  const version = object('the file', value).lab;
  if (version !== 1) throw invalid('lab', version, '1');
  const fields = ['lab', 'title', 'seed', 'key', 'config', 'cases', 'random', 'laws'];
  const file = object('the file', value, fields);
  const seed = seedOf('seed', file.seed ?? 'lab');
  const lab: Lab = {
    title: text('title', file.title ?? 'Shopping cart'),
    seed,
    key: text('key', file.key ?? 'cart'),
    config: { versioning: 'dotted', ...object('config', file.config ?? {}) },
    cases: list('cases', file.cases, 1, CASES_MAX, caseOf),
  };
  if (file.random !== undefined) lab.random = randomOf(file.random, seed);
  if (file.laws !== undefined) lab.laws = scoringOf('laws', object('laws', file.laws, SCORING));
  return lab;
}

function caseOf(path: string, value: unknown): Case {
  const fields = object(path, value, ['name', 'items', 'steps', ...SCORING]);
  const { name, steps, items } = fields;
  return {
    name: text(`${path}.name`, name),
    ...scoringOf(path, fields),
    steps: list(`${path}.steps`, steps, 1, STEPS_MAX, stepOf),
    ...(items !== undefined && { items: list(`${path}.items`, items, 0, STEPS_MAX, text) }),
  };
}

function stepOf(path: string, value: unknown): Step {
  const step = object(path, value, [...ACTIONS, 'via']);
  const [action, ...others] = ACTIONS.filter((name) => name in step);
  if (!action || others.length) throw invalid(path, step, `exactly one of ${ACTIONS.join(', ')}`);
  if (action === 'add' || action === 'remove') {
    text(`${path}.${action}`, step[action]);
    text(`${path}.via`, step.via);
  } else object(path, step, [action]);
  return step as Step;
}

function randomOf(value: unknown, labSeed: string): RandomHistories {
  const fields = object('random', value, ['histories', 'steps', 'seed', ...SCORING]);
  return {
    histories: integer('random.histories', fields.histories ?? 50, 1, HISTORIES_MAX),
    steps: integer('random.steps', fields.steps ?? 12, 6, STEPS_MAX),
    seed: seedOf('random.seed', fields.seed ?? labSeed),
    ...scoringOf('random', fields),
  };
}

function scoringOf(path: string, { points = 1, visibility }: Record<string, unknown>): Scoring {
  if (typeof points !== 'number' || points < 0 || points > 1000) {
    throw invalid(`${path}.points`, points, 'a number from 0 to 1000');
  }
  if (visibility === undefined) return { points };
  const known = VISIBILITIES.find((name) => name === visibility);
  if (!known) throw invalid(`${path}.visibility`, visibility, VISIBILITIES.join(', '));
  return { points, visibility: known };
}

const seedOf = (path: string, value: unknown): string =>
  Number.isSafeInteger(value) ? String(value) : text(path, value);

function object(path: string, value: unknown, fields?: string[]): Record<string, unknown> {
  if (typeof value !== 'object' || !value || Array.isArray(value)) {
    throw invalid(path, value, 'an object');
  }
  const unknown = Object.keys(value).find((name) => fields && !fields.includes(name));
  if (unknown === undefined) return value as Record<string, unknown>;
  const found = `an unknown field ${JSON.stringify(unknown)}`;
  throw new LabError(`${path}: found ${found}, allowed ${fields?.join(', ')}`);
}

function list<T>(
  path: string,
  value: unknown,
  min: number,
  max: number,
  read: (path: string, entry: unknown) => T,
): T[] {
  if (!Array.isArray(value) || value.length < min || value.length > max) {
    throw invalid(path, value, `a list of ${min} to ${max} entries`);
  }
  return value.map((entry, i) => read(`${path}[${i}]`, entry));
}

function text(path: string, value: unknown): string {
  if (typeof value === 'string' && value && value.length <= TEXT_MAX) return value;
  throw invalid(path, value, `text of 1 to ${TEXT_MAX} characters`);
}

function integer(path: string, value: unknown, min: number, max: number): number {
  const isWhole = typeof value === 'number' && Number.isInteger(value);
  if (isWhole && value >= min && value <= max) return value;
  throw invalid(path, value, `a whole number from ${min} to ${max}`);
}

function invalid(path: string, value: unknown, allowed: string): LabError {
  const found = JSON.stringify(value) ?? 'nothing';
  const short = found.length > 60 ? `${found.slice(0, 60)}…` : found;
  return new LabError(`${path}: found ${short}, allowed ${allowed}`);
}
