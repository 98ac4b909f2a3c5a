/**
 * Turns a reader that meets ambiguities into a result or a question. The reader calls `choose` at
 * each, and is run again for every option. Options under which the text cannot be read are dropped.
 */

export interface Span {
  start: number;
  end: number;
}

export class Unreadable extends Error {
  constructor(
    message: string,
    readonly marks: readonly Span[] = [],
  ) {
    super(message);
  }
}

export interface Choice<T extends string = string> {
  id: string;
  text: string;
  marks: readonly Span[];
  /** The label of each option. */
  options: Partial<Record<T, string>>;
  /** Ask even if only one option is left, because it would discard or assume something. */
  needsConsent?: boolean;
}

export type Choose = <T extends string>(choice: Choice<T>) => T;
/** The chosen option, by the id of its choice. */
export type Answers = Readonly<Record<string, string>>;

export interface Offer<R> {
  id: string;
  label: string;
  /** Absent if this option leads to another question. */
  result?: R;
}

/** A text that cannot be read at all is a question without offers. */
export interface Question<R> {
  id: string;
  text: string;
  marks: readonly Span[];
  offers: Offer<R>[];
}

export type Outcome<R> =
  { result: R; question?: never } | { result?: never; question: Question<R> };

export interface Reader<R> {
  read(choose: Choose): R;
  /** Equal for results that mean the same. */
  summary(result: R): string;
  /** Whether to drop this result if another option gives a better one. */
  isDegenerate(result: R): boolean;
}

class Unanswered extends Error {
  constructor(readonly choice: Choice) {
    super(choice.text);
  }
}

const isFailure = <R>({ question }: Outcome<R>): boolean => question?.id === '';

/** `runsMax` bounds the search. An option that was not tried is offered. */
export function explore<R>(reader: Reader<R>, given: Answers, runsMax: number): Outcome<R> {
  let runs = 0;

  function attempt(answers: Answers): Outcome<R> {
    runs += 1;
    const choose = <T extends string>(choice: Choice<T>): T => {
      const answer = answers[choice.id] as T;
      if (choice.options[answer] === undefined) throw new Unanswered(choice);
      return answer;
    };
    try {
      return { result: reader.read(choose) };
    } catch (error) {
      if (error instanceof Unanswered) return tryOptions(error.choice, answers);
      if (!(error instanceof Unreadable)) throw error;
      return { question: { id: '', text: error.message, marks: error.marks, offers: [] } };
    }
  }

  function tryOptions(choice: Choice, answers: Answers): Outcome<R> {
    const open: Outcome<R> = { question: { ...choice, offers: [] } };
    const tried = Object.entries(choice.options).flatMap(([id, label]) => {
      if (label === undefined) return [];
      return {
        id,
        label,
        outcome: runs < runsMax ? attempt({ ...answers, [choice.id]: id }) : open,
      };
    });
    const isPoor = ({ result }: Outcome<R>) => result !== undefined && reader.isDegenerate(result);
    const readable = tried.filter(({ outcome }) => !isFailure(outcome));
    const good = readable.filter(({ outcome }) => !isPoor(outcome));
    const left = good.length > 0 && !choice.needsConsent ? good : readable;
    const meanings = left.map(({ id, outcome: { result } }) =>
      result ? reader.summary(result) : id,
    );
    const only = (left[0] ?? tried[0])?.outcome;
    const isSettled = !choice.needsConsent && new Set(meanings).size <= 1;
    if (isSettled && only && only !== open) return only;
    const offers = left.map(({ id, label, outcome: { result } }) => ({ id, label, result }));
    return { question: { id: choice.id, text: choice.text, marks: choice.marks, offers } };
  }

  return attempt(given);
}

/** Quotes the first few of some parts of the paste. */
export function quoted(parts: readonly { text: string }[]): string {
  const texts = [...new Set(parts.map(({ text }) => text.trim()))];
  const shown = texts.slice(0, 4).map((text) => `“${text.replace(/(?<=^.{30}).{2,}/su, '…')}”`);
  return shown.join(', ') + (texts.length > shown.length ? ' and more' : '');
}
