/**
 * What a process says of itself over a link, apart from packets, so that one name lives once: two
 * links to one process are told from two processes of one name.
 */

export interface Life {
  /** How long it had lived when the link began. */
  ms: number;
  /** A number that no other process has. */
  id: number;
}

/** Asks for a sign of life. */
export const QUESTION = Uint8Array.of(0);
/** No packet begins so. */
const ANSWER = 1;
const ANSWER_BYTES = 17;

export const isQuestion = (data: Uint8Array): boolean =>
  data.length === QUESTION.length && data[0] === QUESTION[0];

export function answerOf({ ms, id }: Life): Uint8Array {
  const view = new DataView(new ArrayBuffer(ANSWER_BYTES));
  view.setUint8(0, ANSWER);
  view.setFloat64(1, ms);
  view.setFloat64(9, id);
  return new Uint8Array(view.buffer);
}

export function lifeIn(data: Uint8Array): Life | null {
  if (data.length !== ANSWER_BYTES || data[0] !== ANSWER) return null;
  const view = new DataView(data.buffer, data.byteOffset);
  return { ms: view.getFloat64(1), id: view.getFloat64(9) };
}

/** Whether it is a question or an answer, and no packet. */
export const isOfLife = (data: Uint8Array): boolean => isQuestion(data) || lifeIn(data) !== null;

/** Both sides of a link come to the same answer. */
export const isOlder = (one: Life, other: Life): boolean =>
  one.ms > other.ms || (one.ms === other.ms && one.id > other.id);
