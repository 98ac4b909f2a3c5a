/** Writes the steps of a lesson about a board, with the narrator's sentences. */

import { INSTANT_MS } from '../../engine/actions';
import { membersIn } from '../../engine/members';
import { requestText, subjectOf } from '../../state/clients';
import type { Look, Step } from '../../state/content/format';
import { settingsNote } from '../../state/content/settings-note';
import { quorumText } from '../../state/request-names';
import { isSame } from '../../state/same';
import { count, duration } from '../../state/text';
import { NEW_WHITEBOARD } from '../../state/whiteboard-runs';
import { choicesFor } from './ask-choices';
import type { PlannedStep } from './ask-plan';
import { type BoardAction, isBoardRequest } from './board-actions';
import type { BoardReplay, Narration } from './board-replay';
import { fitted, SAY_WORDS_MAX, SHORT_WORDS_MAX, wordsIn } from './lesson-text';

export interface ProposedStep {
  /** Stays the same when other requests are ticked, as long as the step shows the same actions. */
  id: string;
  step: Step;
  /** The index of the choice that happened. */
  truth?: number;
}

/** The narrator follows as many keys as the whiteboard's table has. */
const KEYS_MAX = 8;
/** At this speed, a message of the whiteboard takes most of a second. */
const SPEED_MIN_MS = 60;
const SPEED_MAX_MS = 10_000;
/** The longest that a step plays, in seconds. */
const PLAY_S = { request: 12, other: 4 };
/** `duration` would round a shorter time to 0. */
const AT_ONCE_MS = 0.05;

const say = (...sentences: string[]): string =>
  fitted(sentences.filter(Boolean).join(' '), SAY_WORDS_MAX);

/** The request or other action that a step plays. */
const leadOf = ({ isQuestion, asked, actions }: PlannedStep): BoardAction =>
  isQuestion ? asked : (actions.at(-1) ?? asked);

const keyOf = (planned: PlannedStep): string =>
  (leadOf(planned).request ?? planned.asked.request).key;

function lookOf(planned: PlannedStep): Look {
  const seconds = leadOf(planned).request ? PLAY_S.request : PLAY_S.other;
  const speed = Math.round((planned.at_ms - planned.from_ms) / seconds);
  const speed_ms = Math.min(SPEED_MAX_MS, Math.max(SPEED_MIN_MS, speed));
  return { view: 'ring', key: keyOf(planned), speed_ms };
}

/** Call it while the replay is at its start. */
function introduction({ run }: BoardReplay, key: string): Step {
  const { ring } = run.snap ?? {};
  const usual = NEW_WHITEBOARD.config ?? {};
  const unusual = Object.entries(run.source.config ?? {}).filter(
    ([name, value]) => !['nodes', 'n', 'r', 'w'].includes(name) && !isSame(value, usual[name]),
  );
  const settings = settingsNote([{ say: '', with: Object.fromEntries(unusual) }], 0);
  const nodes = count(ring ? membersIn(ring).length : 0, 'node');
  return {
    say: say(
      `This ring has ${nodes}, and stores each key on N = ${ring?.n} of them.`,
      settings && `Its settings: ${settings}.`,
      'Watch what is done to the ring, and then predict.',
    ),
    look: { view: 'ring', key },
  };
}

class StepWriter {
  constructor(
    private readonly replay: BoardReplay,
    private readonly actions: readonly BoardAction[],
  ) {}

  async write(planned: PlannedStep): Promise<ProposedStep> {
    const { from_ms, at_ms, actions, isQuestion } = planned;
    const id = `${isQuestion} ${actions.map((one) => this.actions.indexOf(one))}`;
    const run = { look: lookOf(planned), from_ms, at_ms };
    if (!isQuestion) return { id, step: { say: await this.#earlier(planned), ...run } };
    const requests = this.actions.flatMap(({ request }) => request ?? []);
    const { request } = planned.asked;
    const { choices, truth } = choicesFor(request, requests);
    const narration = await this.#narration(planned, at_ms);
    const explain = (opening: string): string =>
      this.#explanation(planned, narration, opening, choices[truth]?.text ?? '');
    const question =
      request.kind === 'get'
        ? `What does ${requestText(request)} return?`
        : `What happens to ${requestText(request)}?`;
    const ask = { question, choices, right: explain('Right.'), wrong: explain('') };
    return { id, truth, step: { say: this.#setUp(planned), ...run, ask } };
  }

  #narration(planned: PlannedStep, at_ms: number): Promise<Narration> {
    const used = this.actions.filter(isBoardRequest).filter((one) => one.at_ms <= at_ms);
    const keys = new Set([keyOf(planned), ...used.map(({ request }) => request.key).reverse()]);
    return this.replay.narrationAt(at_ms, [...keys].slice(0, KEYS_MAX));
  }

  /** A prediction needs whatever else is done before the request ends. */
  #setUp({ asked, actions }: PlannedStep): string {
    const later = actions.slice(1).map(({ at_ms, text }) => {
      const delay_ms = at_ms - asked.at_ms;
      return `${delay_ms < AT_ONCE_MS ? 'At once' : `After ${duration(delay_ms)}`}: ${text}`;
    });
    return say(asked.text, ...later);
  }

  /** A handout has no tick beside the choice, so the text must name the outcome. */
  #explanation({ asked }: PlannedStep, narration: Narration, opening: string, truth: string) {
    const { request } = asked;
    const subject = subjectOf(request);
    const sentence = narration.request?.id === request.id ? narration.sentence : '';
    const narrated = fitted(`${opening} ${sentence}`, SHORT_WORDS_MAX);
    if (narrated.includes(subject)) return narrated;
    const outcome = subject + truth.slice('It'.length);
    return fitted(`${opening} ${outcome} ${sentence}`, SHORT_WORDS_MAX);
  }

  async #earlier(planned: PlannedStep): Promise<string> {
    const last = await this.#account(planned);
    const skipped = planned.actions.slice(0, -1);
    if (skipped.length === 0) return say(last);
    const whole = [...skipped.map(({ text }) => text), leadOf(planned).text].join(' ');
    if (wordsIn(whole).length <= SAY_WORDS_MAX) return say(whole);
    return say(`The picture skips ${count(skipped.length, 'action')}.`, last);
  }

  /** Tells of the action that a step plays, and of what has come of it by the step's end. */
  async #account(planned: PlannedStep): Promise<string> {
    const { at_ms, text, request, entries } = leadOf(planned);
    // The narrator tells of one action, and only once it has happened.
    if (entries > 1 || planned.at_ms < at_ms - INSTANT_MS) return text;
    if (request) {
      const narration = await this.#narration(planned, planned.at_ms);
      const hasEnded =
        narration.request?.id === request.id && narration.request.outcome !== 'pending';
      if (!hasEnded) return text;
      const quorum = ` (${quorumText(request.kind, request.need)})`;
      const isRepeated = narration.sentence.includes(quorum);
      return `${isRepeated ? text.replace(quorum, '') : text} ${narration.sentence}`;
    }
    if (!(await this.#isNarrated(planned))) return text;
    const { sentence, request: hit } = await this.#narration(planned, planned.at_ms);
    return hit ? `${text} ${sentence}` : sentence || text;
  }

  /** The narrator goes on telling of the previous action if it does not know an entry. */
  async #isNarrated(planned: PlannedStep): Promise<boolean> {
    const { at_ms } = leadOf(planned);
    const isKnown = this.replay.run.scheduled.some(
      ({ from_ms }) => Math.abs(from_ms - at_ms) < INSTANT_MS,
    );
    if (isKnown) return true;
    const before = await this.#narration(planned, planned.from_ms);
    const after = await this.#narration(planned, at_ms);
    return after.sentence !== before.sentence;
  }
}

/** `replay` is new, and `actions` are all those of its board. */
export async function stepsOf(
  replay: BoardReplay,
  actions: readonly BoardAction[],
  plan: readonly PlannedStep[],
): Promise<ProposedStep[]> {
  const key = plan[0]?.asked.request.key ?? '';
  const steps: ProposedStep[] = [{ id: 'introduction', step: introduction(replay, key) }];
  const writer = new StepWriter(replay, actions);
  for (const planned of plan) steps.push(await writer.write(planned));
  return steps;
}
