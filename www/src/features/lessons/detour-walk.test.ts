/** Faults in every step of every lesson that shows the ring. `ALL_SEEDS=1` tries them all. */

import { expect, test, vi } from 'vitest';
import { Rng } from '../../../shared/rng';
import { whatIfTitle } from '../../account/title';
import { isolatedNodes } from '../../engine/members';
import { LESSONS } from '../../state/content/lessons';
import { FAULTS } from '../../state/faults';
import { plainText } from '../../state/node-marks';
import { clickOn } from '../../state/ways';
import { judgeDetour, showsRing } from './detour.test-support';
import { openLesson } from './lesson.test-support';

vi.stubGlobal('dynamoAnimations', 'hold');

const TITLES = { kill: 'is down', erase: 'loses its disk', cut: 'is cut off' };
const SAMPLE = 1;

/** Walks through a lesson with the first choice of each question. Returns how each step ended. */
async function walk(app, disturb = async () => {}) {
  const { run, guide } = app;
  const ends = [];
  for (;;) {
    const start = run.frame.now;
    await disturb('before');
    if (guide.phase === 'asked') await guide.choose(0);
    if (guide.phase === 'playing') await disturb('during');
    if (guide.phase === 'task') await guide.showSolution();
    if (guide.phase === 'playing') await guide.toEnd();
    await app.session.pull();
    const requests = run.snap.ops.filter((op) => op.started_ms > start).reverse();
    const end_ms = run.frame.now;
    const { bet, truth } = guide.trace;
    ends.push({ digest: run.frame.digest, bet, truth, stored: app.stored(), requests, end_ms });
    if (guide.isLast) return ends;
    // A step's other screens show the same start and end.
    await guide.next(() => [0]);
  }
}

/** Makes one detour, checks its account, and returns with the clicker. */
async function detour(app, { kind, node }, request) {
  const { run, ui, guide, actions } = app;
  const others = run.snap.ring.nodes.map(({ name }) => name).filter((name) => name !== node);
  const step = () => [run.kept, run.frame.digest, guide.reading, ui.selection, app.stored()];
  const was = structuredClone(step());
  const { ring, state: present } = run.snap;
  const isIsolated = isolatedNodes(ring).includes(run.nodeIndex(node));
  // A node's menu would not offer it.
  if (!FAULTS[kind].begin.applies({ state: present.nodes[node].state, isIsolated, others })) return;
  const wasDown = present.nodes[node].state === 'crashed';
  const latest = run.actions.findLast(({ nodes }) => nodes.length === 1 && nodes[0] === node);
  // An empty disk has nothing to lose.
  if (kind === 'erase' && wasDown && latest?.kind === 'erase') return;
  const moved_ms = run.frame.now;
  await actions.actAtOnce(FAULTS[kind].begin.commands([node], { others }));
  expect(ui.notice).toBe('');
  if (guide.detour.isRunning) await clickOn(app);
  await app.session.pull();
  const { text, witness, flaws } = judgeDetour(app, moved_ms);
  const followed = run.snap.ops.find(({ id }) => id === guide.detour.request);
  const where = `step ${guide.at + 1} at ${was[2].phase}, ${kind} ${node}: ${text}`;
  expect(flaws, where).toEqual([]);
  const title = `What if ${node} ${TITLES[kind]}?`;
  // A node that joins after a cut is on neither side of it.
  const isBridged = kind === 'cut' && run.snap.ring.nodes.length > others.length + 1;
  expect(plainText(whatIfTitle(run, guide.detour.moves)), where).toBe(
    isBridged ? 'What if the network splits?' : title,
  );
  const { state } = witness.nodes[node];
  const isBroken = kind === 'cut' ? witness.ring.cuts.length > 0 : state === 'crashed';
  // The lesson may restart a node that it has killed itself.
  expect(isBroken || wasDown, `the fault lasts in ${where}`).toBe(true);
  // While a question is open, its request runs only if the fault changes the answer.
  const isWithheld = was[2].phase === 'asked' && followed?.started_ms !== request?.started_ms;
  const planned = isWithheld ? undefined : request;
  // A write of the previous step may still be on its way to the last replica.
  const isEarlier = !planned && followed && followed.kind !== 'get';
  if (isEarlier) expect(guide.trace.start_ms - followed.started_ms, where).toBeLessThan(1000);
  else expect(followed?.started_ms, where).toBe(planned?.started_ms);
  expect(followed?.outcome, where).not.toBe('pending');
  if (!followed && !run.snap.key) {
    const topic = run.snap.actions.some(
      ({ kind, from_ms }) => kind === 'join' && from_ms >= moved_ms,
    );
    expect(text, where).toMatch(topic ? /has joined|of its \d+ keys|its one key|to store/ : node);
  }
  await clickOn(app);
  expect(guide.detour).toBe(null);
  expect(step(), where).toEqual(was);
}

test.each(LESSONS.map(({ number }) => number))(
  'in lesson %i, every fault gets a true account, and changes no step',
  async (number) => {
    const undisturbed = await walk(await openLesson(number));
    const app = await openLesson(number);
    const { run, ui, guide, playback, session } = app;
    const rng = new Rng(String(number));
    const ends = await walk(app, async (moment) => {
      if (!showsRing(guide.step) || !['', 'ring'].includes(ui.view)) return;
      const { requests, end_ms } = undisturbed[guide.at];
      const [request] = requests;
      if (moment === 'during') {
        if (!request && ui.selection.key) return;
        const { now } = run.frame;
        const { started_ms, latency_ms = 1 } = request ?? {
          started_ms: now,
          latency_ms: end_ms - now,
        };
        const middle = started_ms + latency_ms * (0.1 + rng.below(8) / 10);
        while (run.frame.now < middle - 1e-5 && !(await playback.advance(middle)));
        await session.pull();
      }
      const members = run.snap.ring.nodes.map(({ name }) => name);
      const all = members.flatMap((node) => Object.keys(TITLES).map((kind) => ({ kind, node })));
      for (const fault of process.env.ALL_SEEDS ? all : rng.shuffled(all).slice(0, SAMPLE))
        await detour(app, fault, request);
    });
    expect(ends).toEqual(undisturbed);
  },
  1_200_000,
);
