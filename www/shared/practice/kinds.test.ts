/** Checks the engine's answers against calculations that use only what a question shows. */

import { createHash } from 'node:crypto';
import { describe, expect, test } from 'vitest';
import { Sim } from '../lab/test-support.ts';
import { wholeNumber } from '../positions.ts';
import { KINDS, makeQuestion } from './kinds.ts';
import { isCorrect } from './marking.ts';
import type { Figure, Interval, Line, Question } from './question.ts';
import { runTo } from './run.ts';
import { range } from './words.ts';

const SEEDS = process.env.ALL_SEEDS ? 1000 : 200;
/** How far a share may exceed its chance: 0.05 for 1,000 questions. */
const MARGIN = Math.sqrt(2.5 / SEEDS);

const figureOf = <T extends Figure['type']>({ figure }: Question) =>
  figure as Extract<Figure, { type: T }>;
const given = ({ text }: Question, name: string) => Number(text.split(`${name} = `)[1]?.[0]);

function walk({ tokens }: Pick<Line, 'tokens'>, key: number): string[] {
  const sorted = [...tokens].sort((a, b) => a.position - b.position);
  const onward = [...sorted.filter(({ position }) => position >= key), ...sorted];
  return [...new Set(onward.map(({ node }) => node))];
}

function preferenceList(question: Question) {
  const line = figureOf<'line'>(question);
  return [walk(line, line.keys[0] as number).slice(0, given(question, 'N'))];
}

const clocksOf = (question: Question) =>
  figureOf<'table'>(question).rows.map(([name = '', text = '']) => {
    return {
      name,
      clock: [...'ABC'].map((node) => Number.parseInt(text.split(`${node}:`)[1] ?? '0', 10)),
    };
  });
const descends = (a: number[], b: number[]) => a.every((count, i) => count >= (b[i] as number));

/** Tries every order that respects real time. */
function hasOrder(left: Interval[], value: string): boolean {
  return (
    left.length === 0 ||
    left.some(
      (next) =>
        !left.some(({ end }) => end < next.start) &&
        (next.kind === 'write' || next.value === value) &&
        hasOrder(
          left.filter((other) => other !== next),
          next.value,
        ),
    )
  );
}

const CALCULATIONS: Record<string, (question: Question) => unknown[][]> = {
  replicas: preferenceList,
  'virtual-nodes': preferenceList,
  join(question) {
    const [line, n] = [figureOf<'line'>(question), given(question, 'N')];
    const old = { tokens: line.tokens.filter(({ node }) => node !== 'E') };
    const moved = line.keys.filter((key) => walk(line, key).slice(0, n).includes('E'));
    return [moved, [walk(old, Math.max(...moved))[n - 1]]];
  },
  quorum(question) {
    const [n, size] = [given(question, 'N'), given(question, 'W') || given(question, 'R')];
    return [[n - size + 1], [n - Math.max(size, n - size + 1)]];
  },
  hints(question) {
    const line = figureOf<'line'>(question);
    const nodes = walk(line, line.keys[0] as number);
    const isUp = (node: string) => !line.down?.includes(node);
    const up = nodes.slice(0, 3).filter(isUp).length;
    const fallbacks = nodes.filter(isUp).slice(up, 3);
    return [[up >= given(question, 'W') ? 'Yes' : 'No'], fallbacks];
  },
  'compare-clocks'(question) {
    const [x = [], y = []] = clocksOf(question).map(({ clock }) => clock);
    expect(x).not.toEqual(y);
    if (descends(x, y)) return [['X supersedes Y']];
    return [[descends(y, x) ? 'Y supersedes X' : 'They are concurrent']];
  },
  'merge-clocks': (question) =>
    [...'ABC'].map((node, i) => {
      const highest = Math.max(...clocksOf(question).map(({ clock }) => clock[i] as number));
      return [highest + Number(question.text.includes(`Node ${node} coordinates`))];
    }),
  siblings(question) {
    const all = clocksOf(question);
    expect(new Set(all.map(({ clock }) => `${clock}`)).size).toBe(all.length);
    const left = all.filter((a) => !all.some((b) => a !== b && descends(b.clock, a.clock)));
    return [left.map(({ name }) => name)];
  },
  merkle(question) {
    const [, a = [], b = []] = figureOf<'tree'>(question).rows.map((row) => row.slice(1));
    const cost = (from: number, size: number): number => {
      const isEqual = `${a.slice(from, from + size)}` === `${b.slice(from, from + size)}`;
      return isEqual || size === 1 ? 1 : 1 + cost(from, size / 2) + cost(from + size / 2, size / 2);
    };
    return [[cost(0, 8)]];
  },
  linearizable: (question) => [
    [hasOrder(figureOf<'history'>(question).requests, '0') ? 'Yes' : 'No'],
  ],
};

/** The share of the questions that the best fixed answer gets right. */
function bestGuess(answers: string[]): number {
  const counts = new Map<string, number>();
  for (const answer of answers) counts.set(answer, (counts.get(answer) ?? 0) + 1);
  return Math.max(...counts.values()) / answers.length;
}

/** Progress files store only seeds, so these digests of 200 and 1,000 questions never change. */
const RELEASED: Record<string, Record<typeof SEEDS, string>> = {
  replicas: { 200: '9fef9d282d70', 1000: '64cdad41f15f' },
  'virtual-nodes': { 200: 'fe870d003219', 1000: '3789175ddf6f' },
  join: { 200: '602492049207', 1000: 'dc4f7179b92c' },
  quorum: { 200: '5b757ec54528', 1000: '1b11d7a77879' },
  hints: { 200: '97e790591464', 1000: 'ffd8e7898ac8' },
  'compare-clocks': { 200: '5538165041ce', 1000: '877be00f8227' },
  'merge-clocks': { 200: '5b7c875a821a', 1000: 'dca19fd66474' },
  siblings: { 200: 'f8809f148c85', 1000: 'e0bfdc97a8e3' },
  merkle: { 200: '1c05e281c5b4', 1000: '19bf4616053a' },
  linearizable: { 200: 'bab0586d585f', 1000: '4729c8f91fe0' },
};

describe.each(KINDS.map(({ id }) => id))('%s', { timeout: 0 }, (kind) => {
  let made: Question[] | undefined;
  const questions = () => {
    made ??= range(1, SEEDS).map((seed) => makeQuestion(Sim, { kind, seed: `${seed}` }));
    return made;
  };

  test('the engine agrees with an independent calculation, and no other answer is accepted', () => {
    for (const question of questions()) {
      const responses = CALCULATIONS[kind]?.(question).map((values) => values.join(' ')) ?? [];
      expect(isCorrect(question, responses), JSON.stringify([responses, question])).toBe(true);
      for (const [i, { type, choices, answer }] of question.parts.entries()) {
        const toggled = (one: string) =>
          answer.includes(one) ? answer.filter((other) => other !== one) : [...answer, one];
        const wrong = {
          number: [[`${wholeNumber(answer[0] ?? '') + 1}`]],
          one: choices.filter((one) => one !== answer[0]).map((one) => [one]),
          set: choices.map(toggled),
          list: [...choices.map(toggled), [...answer].reverse()],
        }[type];
        for (const values of wrong) {
          expect(isCorrect(question, responses.with(i, values.join(' ')))).toBe(false);
        }
      }
    }
  });

  test('no answer can be guessed from its frequency or its position', () => {
    const { parts } = questions()[0] as Question;
    const byValue = questions().map((one) => JSON.stringify(one.parts.map((part) => part.answer)));
    const places = ({ choices, answer }: Question['parts'][number]) =>
      `${answer.map((value) => (choices.length ? choices.indexOf(value) : value))}`;
    const byPlace = questions().map((one) => one.parts.map(places).join(' '));
    const isSingle = parts.length === 1 && parts[0]?.type === 'one';
    const chance = isSingle ? 1 / (parts[0]?.choices.length ?? 1) : 0.2;
    expect(Math.max(bestGuess(byValue), bestGuess(byPlace))).toBeLessThan(chance + MARGIN);
    for (const [i, { type, choices }] of parts.entries()) {
      if (type !== 'one') continue;
      const chosen = questions().map((one) => places(one.parts[i] as (typeof parts)[number]));
      expect(bestGuess(chosen)).toBeLessThan(1 / choices.length + MARGIN);
    }
  });

  test('its scenario is valid, guide included', () => {
    for (const { scenario } of questions()) {
      expect(Sim.check(JSON.stringify(scenario))).not.toHaveProperty('place');
    }
  });

  test('a seed gives the question that it gave when the kind was released', () => {
    const content = questions().map(({ figure, parts, scenario: { config, script } }) => {
      // What happens after 19 s only illustrates the answer.
      const decisive = script?.filter(({ at_ms }) => (at_ms ?? 0) < 19_000);
      return [figure, parts.map(({ choices, answer }) => [choices, answer]), config, decisive];
    });
    const digest = createHash('sha256').update(JSON.stringify(content)).digest('hex');
    expect(digest.slice(0, 12)).toBe(RELEASED[kind]?.[SEEDS]);
  });
});

test('the run of a quorum question shows a stale read, a fresh one, and the outage', () => {
  for (const seed of range(1, 100)) {
    const { scenario } = makeQuestion(Sim, { kind: 'quorum', seed: `${seed}` });
    const values = runTo(Sim, scenario, scenario.guide?.[1]?.at_ms ?? 0, (sim) =>
      ['read', 'read again'].map((op) => sim.op(op).versions.map(({ value }) => value)),
    );
    expect(values).toEqual([['old'], ['new']]);
    const outcomes = runTo(Sim, scenario, scenario.guide?.[3]?.at_ms ?? 0, (sim) =>
      ['write in outage', 'read in outage', 'one too many'].map(
        (op) => sim.op(op).outcome === 'ok',
      ),
    );
    expect(outcomes).toEqual([true, true, false]);
  }
});

test('the order that a linearizable history is given fits its bars and its results', () => {
  for (const seed of range(1, 200)) {
    const question = makeQuestion(Sim, { kind: 'linearizable', seed: `${seed}` });
    const order = question.explanation.at(-1)?.split('every result: ')[1]?.slice(0, -1);
    const left = figureOf<'history'>(question).requests.toSorted((a, b) => a.start - b.start);
    expect(order !== undefined).toBe(hasOrder(left, '0'));
    let value = '0';
    for (const step of order?.split(', ') ?? []) {
      const at = left.findIndex((one) => `${one.client} ${one.kind}s ${one.value}` === step);
      const [next] = left.splice(at, 1) as [Interval];
      if (next.kind === 'write') value = next.value;
      const earlier = left.filter(({ end }) => end < next.start);
      expect([at >= 0, next.value, earlier], `seed ${seed}`).toEqual([true, value, []]);
    }
    if (order) expect(left).toEqual([]);
  }
});

test('each form of worked answer reads as it did when it was reviewed', async () => {
  const byForm = new Map<string, string>();
  for (const { id: kind } of KINDS) {
    for (const seed of range(1, 24)) {
      const { text, explanation, scenario } = makeQuestion(Sim, { kind, seed: `${seed}` });
      const steps = (scenario.guide ?? []).map(({ say, table, from_ms = '', at_ms = '' }) => {
        const line = explanation.indexOf(say) + 1;
        const rows = table?.rows.map(({ cells }) => ` [${cells}]`).join('') ?? '';
        return `${from_ms}..${at_ms} ms: ${line ? `line ${line}` : say}${rows}`;
      });
      const words = new Set(explanation.join(' ').match(/\b[a-z]{4,}/g));
      const form = `${kind} ${[...words].sort()}`;
      const worked = [`${kind} ${seed}: ${text}`, ...explanation, ...steps].join('\n  ');
      if (!byForm.has(form)) byForm.set(form, `${worked}\n`);
    }
  }
  await expect([...byForm.values()].join('')).toMatchFileSnapshot('worked-answers.txt');
});
