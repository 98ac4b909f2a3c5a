/** A lesson that a teacher makes of a board: her ticks, her words, and the scenario that results. */

import { UNTIL_MS_MAX } from '../../../shared/generated/limits';
import type { Step } from '../../state/content/format';
import type { ScenarioJson } from '../../state/content/scenarios';
import { hasRun } from '../../state/detour-script';
import { SIGHT_MS } from '../../state/guide/step';
import type { Connect } from '../../state/session';
import { planOf } from './ask-plan';
import { type ProposedStep, stepsOf } from './ask-steps';
import { actionsOf, type BoardAction, type BoardRequest, isBoardRequest } from './board-actions';
import { withReplay } from './board-replay';
import { literal, SAY_WORDS_MAX, SHORT_WORDS_MAX, wordsIn } from './lesson-text';

/** A text of a step. A number is the index of a choice. */
export type Field = 'say' | 'question' | 'right' | 'wrong' | number;

export const DEFAULT_TITLE = 'What happens next?';
/** The format allows 1,024 bytes, and a character of UTF-16 takes up to four here. */
export const TITLE_CHARS_MAX = 200;

export function proposedText({ step: { say, ask } }: ProposedStep, field: Field): string {
  if (field === 'say') return say;
  return (typeof field === 'number' ? ask?.choices[field]?.text : ask?.[field]) ?? '';
}

export class AskDraft {
  title = '';
  /** The ids of the requests to ask about. Call `propose` after a change. */
  readonly ticked = new Set<string>();
  /** Empty until `propose` has succeeded. */
  steps: ProposedStep[] = [];
  readonly #rewordings = new Map<string, string>();
  #proposals = 0;

  private constructor(
    private readonly board: ScenarioJson,
    private readonly actions: readonly BoardAction[],
    private readonly connect?: Connect,
  ) {
    const last = this.requests.at(-1);
    if (last) this.ticked.add(last.request.id);
  }

  /** Takes a board's actions up to a time, and ticks the last request. */
  static async of(file: ScenarioJson, now_ms: number, connect?: Connect): Promise<AskDraft> {
    const { board, guide, search, note, ...ring } = file;
    const script = (file.script ?? [])
      .filter((entry) => hasRun(entry, now_ms) && !('expect' in entry))
      .sort((one, other) => one.at_ms - other.at_ms);
    const scenario = { ...ring, script, until_ms: UNTIL_MS_MAX };
    const actions = await withReplay(scenario, (replay) => actionsOf(replay, script), connect);
    return new AskDraft(scenario, actions, connect);
  }

  get requests(): BoardRequest[] {
    return this.actions.filter(isBoardRequest);
  }

  /** Writes the steps for the ticked requests. Throws a sentence if they make no lesson. */
  async propose(): Promise<void> {
    this.#proposals += 1;
    const proposal = this.#proposals;
    this.steps = [];
    if (this.requests.length === 0)
      throw new Error('This board has no request to ask about. Put or get a key first.');
    const plan = planOf(this.actions, this.ticked);
    const steps = await withReplay(
      this.board,
      (replay) => stepsOf(replay, this.actions, plan),
      this.connect,
    );
    if (proposal === this.#proposals) this.steps = steps;
  }

  /** Returns what the teacher has typed, or else the proposal. */
  textOf(proposed: ProposedStep, field: Field): string {
    return this.#rewordings.get(`${proposed.id} ${field}`) ?? proposedText(proposed, field);
  }

  reword(proposed: ProposedStep, field: Field, text: string): void {
    this.#rewordings.set(`${proposed.id} ${field}`, text);
  }

  /** Throws a sentence if a text is too long. */
  lesson(): ScenarioJson {
    const guide = this.steps.map((proposed) => this.#step(proposed));
    const end_ms = guide.at(-1)?.at_ms ?? 0;
    return {
      ...this.board,
      title: literal(this.title.trim() || DEFAULT_TITLE),
      script: this.board.script?.filter(({ at_ms }) => at_ms <= end_ms),
      // A student's what-if needs time to come to rest.
      until_ms: Math.min(UNTIL_MS_MAX, Math.ceil(end_ms) + SIGHT_MS),
      detours: true,
      guide,
    };
  }

  #step(proposed: ProposedStep): Step {
    const { ask, ...step } = proposed.step;
    const text = (field: Field): string => this.#checkedText(proposed, field);
    if (!ask) return { ...step, say: text('say') };
    const choices = ask.choices.map(({ when }, i) => ({ text: text(i), when }));
    return {
      ...step,
      say: text('say'),
      ask: { question: text('question'), choices, right: text('right'), wrong: text('wrong') },
    };
  }

  /** A text that the teacher has emptied is the proposal again. */
  #checkedText(proposed: ProposedStep, field: Field): string {
    const typed = wordsIn(this.textOf(proposed, field));
    const words = typed.length > 0 ? typed : wordsIn(proposedText(proposed, field));
    const most = field === 'say' ? SAY_WORDS_MAX : SHORT_WORDS_MAX;
    if (words.length <= most) return literal(words.join(' '));
    const step = this.steps.indexOf(proposed) + 1;
    throw new Error(
      `In step ${step}, “${words.slice(0, 3).join(' ')}…” has ${words.length} words. Shorten it to ${most}.`,
    );
  }
}
