/** What the student has entered under "Enter a problem", and what follows from it. */

import * as z from 'zod/mini';
import { radixOf } from '../../../shared/exact-number.ts';
import type { Question } from '../../../shared/practice/paste/asking.ts';
import type { Role } from '../../../shared/practice/paste/found.ts';
import { parsePaste } from '../../../shared/practice/paste/parse.ts';
import type { Pin } from '../../../shared/practice/paste/pins.ts';
import type { Entry, Settings, Sheet } from '../../../shared/practice/paste/sheet.ts';
import { type Problem, ProblemError, problemOf } from '../../../shared/practice/problem.ts';
import { loadDraft, storeDraft } from './storage';

/** The fields whose text is parsed, with the role of what no noun introduces in each. */
const PASTES = { tokens: 'node', key: 'key', join: 'join' } as const satisfies Record<string, Role>;
const SETTINGS = ['n', 'r', 'w', 'low', 'high'] as const;

export type PasteField = keyof typeof PASTES;
export type Field = PasteField | keyof Settings;

const texts = z.record(z.string(), z.string());
const ROW = z.object({
  role: z.enum(['node', 'key', 'join']),
  name: z.string(),
  positions: z.string(),
});
const DRAFT = z.object({
  fields: texts,
  /** The options chosen for each field. */
  answers: z.record(z.string(), texts),
  /** The table, once it has been corrected. */
  rows: z.nullable(z.array(ROW)),
});

export type Row = z.infer<typeof ROW>;

const EXAMPLE = { tokens: 'n1: −6\nn2: −5, 7\nn3: 0\nn4: 3' };

export interface Reading {
  /** The first open question. There is no problem until it is answered. */
  question?: Question<Sheet> & { field: PasteField };
  /** What the box for nodes and tokens says. */
  sheet?: Sheet;
  rows: Row[];
  problem?: Problem;
  error?: { text: string; at: Field | Row };
}

const rowOf = ({ role, name, positions }: Entry): Row => ({
  role,
  name,
  positions: positions.join(', '),
});

/** In the table, a comma needs a space after it, so that `1,200` is refused and not split. */
const entryOf = ({ role, name, positions }: Row): Entry => ({
  role,
  name: name.trim(),
  positions: positions.split(/, |;|,$/).flatMap((text) => text.trim() || []),
});

export class ProblemDraft {
  readonly #draft = DRAFT.safeParse(loadDraft('problem')).data ?? {
    fields: { ...EXAMPLE } as Record<string, string>,
    answers: {},
    rows: null,
  };
  reading = this.#read();

  text(field: Field): string {
    return this.#draft.fields[field] ?? '';
  }

  /** Whether a question was answered, or the table corrected. */
  get isAdjusted(): boolean {
    const { rows, answers } = this.#draft;
    return rows !== null || Object.keys(answers).length > 0;
  }

  /** Choices and corrections were about the old text, so they end with it. */
  type(field: Field, text: string): void {
    this.#draft.fields[field] = text;
    delete this.#draft.answers[field];
    if (field === 'tokens') this.#draft.rows = null;
    this.#update();
  }

  answer(field: PasteField, question: string, option: string): void {
    this.#draft.answers[field] = { ...this.#draft.answers[field], [question]: option };
    this.#update();
  }

  /** Returns where the numbers begin that the student has pinned, or nothing. */
  pinned(pin: Pin): string {
    return this.#draft.answers.tokens?.[pin] ?? '';
  }

  /** A pin changes the whole reading, so the table starts over. */
  pin(pin: Pin, start: string): void {
    this.#draft.rows = null;
    this.answer('tokens', pin, start);
  }

  correct(rows: Row[]): void {
    this.#draft.rows = rows;
    this.#update();
  }

  undoAdjustments(): void {
    Object.assign(this.#draft, { answers: {}, rows: null });
    this.#update();
  }

  #update(): void {
    storeDraft('problem', this.#draft);
    this.reading = this.#read();
  }

  #parse(field: PasteField, isHexRing = false) {
    const answers = this.#draft.answers[field];
    return parsePaste(this.text(field), { answers, role: PASTES[field], isHexRing });
  }

  #read(): Reading {
    const { result: sheet, question } = this.#parse('tokens');
    if (!sheet) return { question: { ...question, field: 'tokens' }, rows: [] };
    const rows = this.#draft.rows ?? sheet.entries.map(rowOf);
    const filled = rows.filter(({ name, positions }) => (name + positions).trim());
    const sources = new Map<unknown, Field | Row>(filled.map((row) => [entryOf(row), row]));
    const entries = [...sources.keys()] as Entry[];
    const isHexRing = radixOf(entries.flatMap(({ positions }) => positions)) === 16;
    const settings = { ...sheet.settings };
    for (const field of ['key', 'join'] as const) {
      const { result, question } = this.#parse(field, isHexRing);
      if (!result) return { question: { ...question, field }, sheet, rows };
      for (const entry of result.entries) sources.set(entry, field);
      entries.push(...result.entries);
      Object.assign(settings, result.settings);
    }
    for (const name of SETTINGS) if (this.text(name).trim()) settings[name] = this.text(name);
    try {
      return { sheet, rows, problem: problemOf(entries, settings) };
    } catch (error) {
      if (!(error instanceof ProblemError)) throw error;
      const { about = 'tokens', message } = error;
      const at = typeof about === 'string' ? about : (sources.get(about) ?? 'tokens');
      return { sheet, rows, error: { text: message, at } };
    }
  }
}
