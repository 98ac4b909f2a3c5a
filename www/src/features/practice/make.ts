/** Makes a question or answers a problem, in a worker or on the page's thread. */

import init, { Sim } from '../../../pkg/dynamo_playground.js';
import { type Draw, makeQuestion } from '../../../shared/practice/kinds.ts';
import type { Problem } from '../../../shared/practice/problem.ts';
import { answerOf } from '../../../shared/practice/problem-answer.ts';

export type Request = { draw: Draw } | { problem: Problem };
export type Reply = { result: unknown } | { error: string };

export async function make(request: Request): Promise<Reply> {
  try {
    await init();
    const result =
      'draw' in request ? makeQuestion(Sim, request.draw) : answerOf(Sim, request.problem);
    return { result };
  } catch (error) {
    return { error: (error as Error).message };
  }
}
