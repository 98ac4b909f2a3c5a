/** What the person who starts a program can mend: told in a sentence, without a stack. */
export class Mistake extends Error {
  /** How the program ends. */
  readonly status: number = 1;
}
