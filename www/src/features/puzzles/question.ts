/** A scenario with a `search` field, and what its script says about an attempt at it. */

import type { GetForm } from '../../../shared/generated/scenario.ts';
import type { ScenarioJson } from '../../state/content/scenarios';
import { REQUEST_NOUNS } from '../../state/request-names';
import { count } from '../../state/text';

export type Line = NonNullable<ScenarioJson['script']>[number];
export type FaultKind = 'crash' | 'wipe' | 'cut' | 'drop' | 'delay';
export type Claim = 'fresh' | 'kept' | 'single' | 'writable' | 'linearizable';

export interface PuzzleTexts {
  goal: string;
  hint: string;
  explanation: string;
  defence?: string;
}

export interface Question extends ScenarioJson {
  script: Line[];
  until_ms: number;
  search: {
    claim: Claim | object;
    faults: FaultKind[];
    at_most: number;
    from_ms: number;
    puzzle?: PuzzleTexts;
  };
}

export interface Request {
  line: Line;
  verb: 'put' | 'get' | 'delete';
  body: Pick<GetForm, 'key_for' | 'key_at'> & {
    key: string;
    as?: string;
    client?: string;
    via?: string;
  };
}

type Named = { verb: Request['verb']; body: { client?: string } };

export interface Fault {
  kind: FaultKind;
  at_ms: number;
  text: string;
}

const NOUNS: Record<FaultKind, [one: string, many: string]> = {
  crash: ['crash', 'crashes'],
  wipe: ['lost disk', 'lost disks'],
  cut: ['network partition', 'network partitions'],
  drop: ['dropped message', 'dropped messages'],
  delay: ['delayed message', 'delayed messages'],
};

export const GOALS: Record<Claim, string> = {
  fresh: 'make a read miss an acknowledged write',
  kept: 'lose an acknowledged write',
  writable: 'make a write fail',
  single: 'make a read return siblings',
  linearizable: 'break linearizability',
};

export const noun = (kind: FaultKind, n: number): string => NOUNS[kind][n === 1 ? 0 : 1];

/** For example "2 crashes", or "2 faults" if there are several kinds. */
export function faultCount(kinds: readonly FaultKind[], n: number): string {
  const [only] = kinds;
  return only && kinds.length === 1 ? `${n} ${noun(only, n)}` : count(n, 'fault');
}

/** Fills in the defaults of the `search` field. */
export function asQuestion(scenario: ScenarioJson): Question {
  const script = scenario.script ?? [];
  const first = Math.min(...script.flatMap(asRequest).map(({ line }) => line.at_ms));
  const from_ms = Number.isFinite(first) ? Math.max(0, first - 1) : 0;
  const given = Object.entries(scenario.search ?? {}).filter(([, value]) => value !== null);
  const search = { claim: 'fresh', faults: ['crash'], at_most: 2, from_ms };
  return { ...scenario, script, search: { ...search, ...Object.fromEntries(given) } } as Question;
}

export function asRequest(line: Line): Request[] {
  const verb = (['put', 'get', 'delete'] as const).find((name) => line[name]);
  return verb ? [{ line, verb, body: line[verb] as Request['body'] }] : [];
}

const searched = ({ script, search }: Question): Line[] =>
  script.filter(({ at_ms }) => at_ms >= search.from_ms).sort((a, b) => a.at_ms - b.at_ms);

export const requestsOf = (question: Question): Request[] => searched(question).flatMap(asRequest);

/** For example "Ann’s write", or "the read". */
export function requestName({ verb, body }: Named): string {
  const what = REQUEST_NOUNS[verb];
  return body.client ? `${body.client}’s ${what}` : `the ${what}`;
}

/** Restarts are free, so they are not listed. */
export function faultsOf(question: Question): Fault[] {
  return searched(question).flatMap((line): Fault[] => {
    const fault = (kind: FaultKind, text: string) => [{ kind, at_ms: line.at_ms, text }];
    if (line.crash) {
      const { node, disk } = line.crash as { node: string; disk?: string };
      if (disk === 'lose') return fault('wipe', `${node} loses its disk`);
      return fault('crash', `${node} crashes`);
    }
    if (line.cut) {
      const { from, to } = line.cut as { from: string[]; to: string[] };
      return fault('cut', `Network partition: ${from.join(' ')} | ${to.join(' ')}`);
    }
    if (!line.message) return [];
    const { from, to, do: act } = line.message as { from: string; to: string; do: string };
    const message = `A message from ${from} to ${to}`;
    if (act === 'hold') return fault('delay', `${message} is delayed`);
    return act === 'drop' ? fault('drop', `${message} is dropped`) : [];
  });
}

/** Returns why one more fault of this kind is not allowed, or an empty string if it is. */
export function refusal(question: Question, kind: FaultKind): string {
  const { faults: kinds, at_most } = question.search;
  const used = faultsOf(question);
  if (!kinds.includes(kind)) return `This puzzle does not allow ${noun(kind, 2)}.`;
  if (used.length >= at_most) return 'The fault budget is used up. Undo a step, or start over.';
  const isSecondCut = kind === 'cut' && used.some((fault) => fault.kind === 'cut');
  return isSecondCut ? 'Only one network partition is allowed.' : '';
}

/** A counterexample of the search ends with an `expect` of the violation. */
export const isSolution = (question: Question): boolean =>
  searched(question).some((line) => line.expect);

/** Whether every request has its entry node, so that the run needs no more choices. */
export const isRouted = (question: Question): boolean =>
  requestsOf(question).every(({ body }) => body.via);

/** The claim and the allowed faults. The texts are left out, because links carry older ones. */
export const rulesOf = ({ search: { claim, faults, at_most, from_ms } }: Question): string =>
  JSON.stringify([claim, faults, at_most, from_ms]);

/** Whether the run is the puzzle plus allowed faults, so that it may count as a score. */
export function followsRules(run: Question, puzzle: Question): boolean {
  const fixed = (question: Question) => {
    const requests = requestsOf(question).map(({ line, body }) => [line.at_ms, body.as]);
    return JSON.stringify([question.seed, question.config, rulesOf(question), requests]);
  };
  const faults = faultsOf(run);
  const others = searched(run).filter((line) => !line.restart && asRequest(line).length === 0);
  return (
    fixed(run) === fixed(puzzle) &&
    others.length === faults.length &&
    faults.length <= puzzle.search.at_most &&
    faults.every(({ kind }) => puzzle.search.faults.includes(kind))
  );
}

/** Removes the faults, restarts and expects of an attempt. */
export function withoutFaults(question: Question): Question {
  const stays = (line: Line) => line.at_ms < question.search.from_ms || asRequest(line).length > 0;
  const { note: _, ...rest } = question;
  return { ...rest, script: question.script.filter(stays) };
}
