/** A piece of a paste: a name, a number, a word, a sign, or something unknown. */

import type { Span } from './asking.ts';
import type { WordKind } from './vocabulary.ts';

export type SettingName = 'n' | 'r' | 'w' | 'bits' | 'size' | 'nodes' | 'tokens';

export type Kind =
  | WordKind
  | ('name' | 'number' | 'range' | 'setting')
  | ('space' | 'line' | 'comma' | 'stop' | 'sign' | 'dash' | 'open' | 'close' | 'decoration')
  | ('filler' | 'unknown');

export interface Piece extends Span {
  kind: Kind;
  text: string;
  /** Of a number, or of the end of a range, in the notation of `readNumber`. */
  value?: string;
  /** The start of a range. */
  from?: string;
  /** Whether a range is written like a list of two numbers: `[0, 24]`. */
  isPair?: boolean;
  /** Whether the student has said that this name is a key's. */
  isKey?: boolean;
  /** Whether this name could also be an ordinary word. */
  isOrdinary?: boolean;
  settings?: [SettingName, string][];
}
