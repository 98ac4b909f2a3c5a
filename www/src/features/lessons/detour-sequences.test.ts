/**
 * Seeded sequences of up to four moves, at any moment of any step that shows the ring. CI runs a
 * sample. `ALL_SEEDS=1` runs all 2,000, and `SEEDS=40..60` a range, without its end.
 */

import { expect, test, vi } from 'vitest';
import { Rng } from '../../../shared/rng';
import { type Move, titleFlaws } from '../../account/oracle-title.test-support';
import { whatIfTitle } from '../../account/title';
import type { Command } from '../../engine/actions';
import { hasLeft, isOneSide, isolatedNodes } from '../../engine/members';
import { LESSONS } from '../../state/content/lessons';
import { ALL_FAULTS, controlsFor, FAULTS } from '../../state/faults';
import { plainText } from '../../state/node-marks';
import { detourOffers, takeOffer } from './detour';
import { judgeDetour, showsRing } from './detour.test-support';
import { openLesson } from './lesson.test-support';

vi.stubGlobal('dynamoAnimations', 'hold');

const SAMPLE = '0..40';
const [FIRST = 0, END = 0] = (process.env.SEEDS ?? (process.env.ALL_SEEDS ? '0..2000' : SAMPLE))
  .split('..')
  .map(Number);

type App = Awaited<ReturnType<typeof openLesson>>;

const STEPS = LESSONS.flatMap(({ number, scenario }) =>
  scenario.guide.flatMap((step, at) => (showsRing(step) ? { number, at } : [])),
);

/** Returns a time between two others. Short delays are as likely as long ones, to hit messages in flight. */
function between(rng: Rng, from_ms: number, to_ms: number): number {
  const share = rng.below(1000) / 1000;
  const span_ms = Math.max(0, to_ms - from_ms);
  return from_ms + (rng.below(2) ? span_ms * share : (span_ms + 1) ** share - 1);
}

/** Opens a step before, during or after its animation. */
async function openStep(rng: Rng): Promise<App> {
  for (;;) {
    const { number, at } = rng.pick(STEPS);
    const app = await openLesson(number, at);
    const { run, ui, guide, playback, session } = app;
    if (!['', 'ring'].includes(ui.view)) {
      session.stop();
      continue;
    }
    const moment = rng.pick(['before', 'during', 'during', 'after']);
    if (moment !== 'before' && guide.phase === 'asked') await guide.choose(0);
    if (moment === 'after' && guide.phase === 'playing') await guide.toEnd();
    if (moment === 'during' && guide.phase === 'playing') {
      const { now } = run.frame;
      const end_ms = Math.min(playback.limit, now + 30_000);
      const { script = [] } = JSON.parse(run.kept);
      const starts = script.map(({ at_ms }) => at_ms).filter((ms) => ms > now && ms < end_ms);
      const from_ms = starts.length > 0 ? rng.pick<number>(starts) : now;
      const at_ms = between(rng, from_ms, rng.below(2) ? end_ms : Math.min(end_ms, from_ms + 150));
      while (run.frame.now < at_ms - 1e-4 && !(await playback.advance(at_ms)));
    }
    await session.pull();
    return app;
  }
}

interface Choice extends Omit<Move, 'at_ms'> {
  label: string;
  commands: Command[];
}

/** Returns the entries of a node's menu. Nodes that matter to the picture are drawn more often. */
function menuOf({ run, ui }: App, rng: Rng, moves: readonly Move[]): Choice[] {
  const { ring, state, key, actions } = run.snap;
  const names = ring.nodes.map(({ name }) => name);
  const involved = [
    ...(key?.holders.map(({ node }) => names[node]) ?? []),
    ...(run.spots.get(ui.selection.key)?.list.map((node) => names[node]) ?? []),
    ...actions.flatMap(({ kind, nodes }) => (kind === 'join' ? [names[0], ...nodes] : [])),
    ...moves.map(({ node }) => node),
  ].filter((name) => names.includes(name));
  const node = rng.pick(involved.length > 0 && rng.below(4) ? involved : names);
  const index = names.indexOf(node);
  const condition = {
    state: state.nodes[node].state,
    others: names.filter((name) => name !== node),
    isIsolated: isolatedNodes(ring).includes(index),
    isOneSide: isOneSide(ring, [index]),
    isSlow: run.frame.nodeSlow(index) > 1,
    isSkewed: run.frame.nodeSkew(index) !== 0,
  };
  const entries = controlsFor(ALL_FAULTS, condition).map(({ id, commands }) => ({
    kind: id,
    commands: commands([node], condition),
  }));
  const members = names.filter((name) => !hasLeft(ring, name));
  if (members.includes(node) && members.length > 1 && (!entries[0] || rng.below(3) === 0))
    entries.push({ kind: 'leave', commands: [{ leave: { node } }] });
  return entries.map((entry) => ({ ...entry, node, label: `${entry.kind} ${node}` }));
}

function splitOf({ run }: App, rng: Rng): Choice {
  const names = rng.shuffled(run.snap.ring.nodes.map(({ name }) => name));
  const side = names.splice(0, Math.ceil(names.length / 2));
  const commands = FAULTS.cut.begin.commands(side, { others: names });
  return { kind: 'split', node: '', label: `split ${side}`, commands };
}

/** Reads from a button's commands which moves it makes. */
const movesIn = (commands: readonly Command[]): Omit<Move, 'at_ms'>[] =>
  commands.flatMap(Object.entries).map(([verb, { node = '' }]) => ({
    kind: ['get', 'put', 'delete'].includes(verb) ? 'request' : verb === 'slow' ? 'speed-up' : verb,
    node,
  }));

async function flawsOfSequence(seed: number): Promise<string[]> {
  const rng = new Rng(`sequence ${seed}`);
  const app = await openStep(rng);
  const { run, ui, guide, actions, playback, session } = app;
  const start_ms = run.frame.now;
  const story = [`${guide.lesson}.${guide.at + 1} at ${start_ms}`];
  let moves: Move[] = [];
  const record = (label: string, made: Omit<Move, 'at_ms'>[]): void => {
    const at_ms = run.frame.now;
    moves = moves.filter((move) => move.at_ms <= at_ms + 1e-6);
    moves.push(...made.map((move) => ({ ...move, at_ms })));
    story.push(`${label} at ${at_ms}`);
  };
  const settle = async (): Promise<void> => {
    if (guide.detour?.isRunning) await guide.detour.next();
    await session.pull();
  };
  const seek = async (label: string, ms: number): Promise<void> => {
    story.push(label);
    await playback.seek(ms);
  };

  async function press(isRequest: boolean): Promise<boolean> {
    const offers = guide.detour ? detourOffers(app, guide.detour) : [];
    const fitting = offers.filter(
      ({ commands }) => (movesIn(commands)[0]?.kind === 'request') === isRequest,
    );
    if (fitting.length === 0) return false;
    const offer = rng.pick(fitting);
    record(offer.label, movesIn(offer.commands));
    if (!offer.afterRead) return actions.actAtOnce(offer.commands).then(() => true);
    const issue = vi.spyOn(actions, 'act');
    const taken = takeOffer(app, offer);
    await issue.mock.results[0]?.value;
    issue.mockRestore();
    await settle();
    await taken;
    const at_ms = guide.detour.moves.at(-1).at_ms;
    moves.push({ kind: 'request', node: '', at_ms });
    return true;
  }

  try {
    for (let left = 1 + rng.below(4), isFirst = true; left > 0; left--, isFirst = false) {
      const kind = isFirst
        ? rng.pick(['menu', 'menu', 'menu', 'menu', 'split'])
        : rng.pick([
            'menu',
            'menu',
            'menu',
            'split',
            'undo',
            'undo',
            'undo',
            'ask',
            'ask',
            'rewind',
          ]);
      if (kind === 'rewind') await seek('rewind', between(rng, start_ms, run.frame.now));
      const isPressed = ['undo', 'ask'].includes(kind) && (await press(kind === 'ask'));
      if (!isPressed && (kind !== 'rewind' || rng.below(4))) {
        const choice = kind === 'split' ? splitOf(app, rng) : rng.pick(menuOf(app, rng, moves));
        if (!choice) continue;
        record(choice.label, [choice]);
        await actions.actAtOnce(choice.commands);
      }
      const { detour } = guide;
      if (ui.notice || !detour) return [`${story.join('; ')}: no detour: ${ui.notice}`];
      if (left > 1 && detour.isRunning && rng.below(3) === 0) {
        await seek('hurry', between(rng, run.frame.now, detour.outlook.rest_ms));
        continue;
      }
      await settle();
      const { text, witness, flaws } = judgeDetour(app, moves.at(-1).at_ms);
      const title = plainText(whatIfTitle(run, detour.moves));
      flaws.push(...titleFlaws(witness, title, moves));
      if (flaws.length > 0) return [story.join('; '), `${title} ${text}`, ...flaws];
    }
    return [];
  } finally {
    session.stop();
  }
}

const RANGE = Array.from({ length: END - FIRST }, (_, i) => FIRST + i);
/** A replica's acknowledgement is lost; a fallback node replaces the replica that its hint is for. */
const RARE = process.env.SEEDS ? [] : [613, 1229];

test.each([...new Set([...RANGE, ...RARE])])(
  'sequence %i gets a true title and a true account after each move, and none too early',
  async (seed) => {
    const flaws = await flawsOfSequence(seed);
    expect(flaws, flaws.join('\n')).toEqual([]);
  },
  600_000,
);
