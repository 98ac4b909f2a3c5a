/** Turns what a solution threw into a message with a line. */

import { declarationLine, type FunctionName } from './source.ts';

/** What is wrong with the code, as opposed to a wrong cart. */
export interface Problem {
  kind: 'syntax' | 'missing' | 'exception' | 'loop' | 'memory' | 'stack' | 'value';
  message: string;
  line?: number;
}

/** What the solution threw, copied out of the sandbox. */
export class Thrown {
  constructor(readonly value: unknown) {}
}

export interface Failure {
  /** A `Thrown`, or an error of the host while it ran QuickJS. */
  error: unknown;
  /** Null for the top-level code. */
  name: FunctionName | null;
  isInterrupted: boolean;
}

/** The solution's name in stack traces. */
export const FILE = 'solution.js';
export const TEXT_CHARS_MAX = 1000;
const LOOP = /\b(for|while)\s*\(|\bdo\s*\{/;
const LIMITS = {
  loop: 'did not finish within a million steps. Look for an endless loop.',
  memory: 'ran out of memory. Look for an array or a string that keeps growing.',
  stack: 'overflowed the stack. Look for a recursion that never ends.',
};

export function problemOf(source: string, failure: Failure): Problem {
  const { error, name } = failure;
  const value = error instanceof Thrown ? error.value : error;
  const { name: type = 'Error', message, stack } = Object(value) as Record<string, unknown>;
  const [, found] = new RegExp(`${FILE}:(\\d+)`).exec(String(stack)) ?? [];
  const line = found ? Number(found) : declarationLine(source, name);
  const subject = name ? `${name}()` : 'The code';
  const kind = exceededLimit(failure, value, String(message));
  if (kind) {
    const at = kind === 'loop' && line ? loopLine(source, line) : line;
    return { kind, message: `${subject} ${LIMITS[kind]}`, line: at };
  }
  if (type === 'SyntaxError' && !name) {
    const isImport = /^\s*import\b/.test(source.split('\n')[(line ?? 0) - 1] ?? '');
    const why = isImport ? 'a solution cannot import anything' : message;
    return { kind: 'syntax', message: clip(`Syntax error: ${why}.`), line };
  }
  const shown = typeof value === 'bigint' ? String(value) : JSON.stringify(value);
  const what = typeof message === 'string' ? `${type}: ${message}` : shown;
  return { kind: 'exception', message: clip(`${subject} threw ${what}.`), line };
}

function exceededLimit(
  { error, isInterrupted }: Failure,
  value: unknown,
  message: string,
): keyof typeof LIMITS | undefined {
  if (isInterrupted) return 'loop';
  // The host's own stack can overflow first. Its other errors follow a failed allocation.
  if (!(error instanceof Thrown)) return /stack|recursion/i.test(message) ? 'stack' : 'memory';
  if (message === 'stack overflow') return 'stack';
  // Without memory for an error object QuickJS throws null, and a copy of one is empty.
  const isBlank = value === null || value === '';
  return isBlank || /^(out of memory|string too long)/.test(message) ? 'memory' : undefined;
}

/** An interrupt at a loop's jump has the line of the statement before the loop. */
function loopLine(source: string, line: number): number {
  const lines = source.split('\n').slice(line - 1);
  const next = lines.findIndex((text, i) => LOOP.test(text) || (i > 0 && /^\s*\}/.test(text)));
  return LOOP.test(lines[next] ?? '') ? line + next : line;
}

export const clip = (text: string): string =>
  text.length > TEXT_CHARS_MAX ? `${text.slice(0, TEXT_CHARS_MAX)}…` : text;
