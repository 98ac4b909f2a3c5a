/** The ways into a detour, on from it, and out of it. `detour-walk.test.ts` tries every fault. */

import { expect, test, vi } from 'vitest';
import heldMessage from '../../../content/scenarios/held-message.json';
import { verdictOf } from '../../state/content/format';
import { LESSONS } from '../../state/content/lessons';
import { storedAnswers } from '../../state/guide/done';
import { demonstrationOf, rehearsalOf } from '../../state/guide/solution';
import { runOf } from '../../state/share';
import { clickOn } from '../../state/ways';
import { quorumOf } from '../../ui/ring/focus';
import { HALVES, isolate, kill, playing, slow } from './detour.test-support';

vi.stubGlobal('dynamoAnimations', 'hold');

const SOLUTIONS = import.meta.glob('../../../../tests/fixtures/solutions/[0-9][0-9]-*.json', {
  eager: true,
  import: 'default',
});

/** In lesson 1, step 3: A has sent Ann's write to B and C, and has no acknowledgement yet. */
async function midWrite() {
  const { session, guide } = await playing(1, 3, 1040);
  const { hops } = await session.ask('read', { question: ['sequence', 'ann-milk'] });
  expect(guide.phase).toBe('playing');
  return playing(1, 3, hops[1].sent_ms + 0.1);
}

test('after the coordinator dies in mid-write, a read finds the write, and the step goes on', async () => {
  const { act, press, title, offers, guide, run, ...app } = await midWrite();
  const { now } = run.frame;
  expect(await act(kill('A'))).toMatch(
    /^(The coordinator A went down, and )?Ann’s write (timed out|succeeded)/,
  );
  expect([title(), ...offers().map(({ label }) => label)]).toEqual([
    'What if A is down?',
    'Read the cart',
    'Read, then retry',
    'Restart A',
  ]);
  expect(await press('Read the cart')).toMatch(
    /^Ann’s read returned “milk” after B and C responded/,
  );
  expect(title()).toBe('What if A is down?');
  expect(storedAnswers()).toEqual({});
  await clickOn({ ...app, guide });
  expect([guide.detour, guide.phase, guide.trace.bet, run.frame.now]).toEqual([
    null,
    'playing',
    1,
    now,
  ]);
  await guide.toEnd();
  expect(run.snap.ops[0]).toMatchObject({ id: 'ann-milk', outcome: 'ok', coordinator: 'A' });
  expect(storedAnswers()).toEqual({ '1.3': guide.trace.truth === 1 });
});

test('a coordinator that dies before it sends anything is replaced, and is no part of the quorum', async () => {
  const { act, run } = await playing(1, 3, 1005.8);
  expect(await act(kill('A'))).toBe(
    'Ann’s write succeeded without A. B and C store it, and D keeps a hint until A returns. A went down before its copy was on its disk. B was the coordinator in place of A.',
  );
  expect(run.snap.ops[0].answers[0].node).toBe('A');
  expect(quorumOf(run, run.snap.ops[0]).replies.map(({ name }) => name)).toEqual(['B', 'C']);
});

test('a restart shows the hint return, and none of the lesson’s later entries run', async () => {
  const { act, press, title, run } = await playing(1, 3);
  expect(await act(kill('B'))).toBe(
    'Ann’s write succeeded without B. A and C store it, and D keeps a hint until B returns.',
  );
  expect(await press('Read the cart')).toContain('B is down, but the read needed only R = 2.');
  expect(await press('Restart B')).toBe(
    'Ann’s write succeeded. A, B and C store it. Hinted handoff updated B from D after 740 ms.',
  );
  expect(title()).toBe('What if B returns?');
  await act(kill('A'));
  await act(kill('C'));
  expect(await act({ crash: { node: 'B', disk: 'lose' } })).toContain(
    'A and C are down, so a read can miss it',
  );
  expect(title()).toBe('What if A and C are down and B loses its disk?');
  expect(run.snap.ops.map(({ id }) => id)).toEqual(['g1', 'ann-milk']);
});

test.each([[[]], [[kill('C')]]])(
  'the title of an erased node’s restart names the loss, after %j',
  async (earlier) => {
    const { act, press, title } = await playing(8, 5);
    for (const command of earlier) await act(command);
    await act({ crash: { node: 'C', disk: 'lose' } });
    await press('Restart C');
    expect(title()).toBe('What if C returns with an empty disk?');
    await act(kill('C'));
    await press('Restart C');
    expect(title()).toBe('What if C returns?');
  },
);

test('a coordinator that read repair updates is not named as the source', async () => {
  const { act, guide } = await playing(12, 5);
  await guide.choose(0);
  expect(await act(isolate('F'))).toContain('Read repair updated A and B from C after');
});

test('the owner of a stranded hint can be restarted too', async () => {
  const { act, press, offers } = await playing(3, 1);
  expect(await act(kill('D'))).toContain('D is down, so the hint cannot reach C');
  expect(offers().map(({ label }) => label)).toEqual([
    'Read the cart',
    'Add jam',
    'Restart C',
    'Restart D',
  ]);
  await press('Restart D');
  expect(await press('Restart C')).toBe(
    'A, B and C store the newest version of the cart. Hinted handoff updated C from D after 798 ms.',
  );
});

test('the lesson’s own heal does not end the visitor’s fault, unless the visitor has', async () => {
  const { act, actions, guide, run } = await playing(5, 6);
  await guide.choose(0);
  await actions.act(kill('B'));
  await actions.act(kill('C'));
  await act({ restart: { node: 'C' } });
  const { ops, ring, state } = run.snap;
  expect([ops[0].id, ring.cuts, state.nodes.B.state, state.nodes.C.state]).toEqual([
    'bob-later',
    [],
    'crashed',
    'up',
  ]);
});

test('an isolation outlasts the lesson’s heal, and the next read avoids that node', async () => {
  const { act, press, offers, run } = await playing(5, 6);
  expect(await act({ cut: { from: ['A'], to: [...'BCDEF'] } })).toMatch(
    /^Bob’s read was rejected: “.* only 1 primary replica appears to be up”\./,
  );
  expect(await press('Read the cart')).toMatch(/^Bob’s read returned “milk, eggs”/);
  await press('Reconnect A');
  expect([run.snap.ring.cuts, offers().length]).toEqual([[], 2]);
});

test.each([
  ['F is fast again', [slow('F', 20), slow('F', 1)]],
  ['E is down, F is slow and D is cut off', [kill('E'), slow('F', 20), isolate('D')]],
  ['you make these 4 changes', [kill('E'), slow('F', 20), isolate('D'), HALVES]],
  [
    'E is cut off and F is reconnected',
    [isolate('E'), isolate('F'), { reconnect: { nodes: ['F'] } }],
  ],
  [
    'F is cut off and one partition heals',
    [HALVES, isolate('F'), { reconnect: { nodes: [...'ABC'] } }],
  ],
  ['the network heals', [HALVES, { reconnect: {} }]],
  ['F is down', [kill('E'), { restart: { node: 'E' } }, kill('F')]],
  ['E loses its disk', [kill('E'), { crash: { node: 'E', disk: 'lose' } }]],
])('the title says what holds in the run: %s', async (clauses, commands) => {
  const { act, title } = await playing(1, 3);
  for (const command of commands) await act(command);
  expect(title()).toBe(`What if ${clauses}?`);
});

test('a fault that was rewound is neither named nor offered for repair', async () => {
  const { act, title, offers, run, guide, playback, session } = await playing(1, 3);
  await act(kill('E'));
  const { now } = run.frame;
  await act({ get: { key: 'note', via: 'A' } });
  await act(kill('F'));
  await guide.detour.play();
  await playback.seek(now);
  await session.pull();
  expect(title()).toBe('What if E is down?');
  expect(offers().map(({ label }) => label)).not.toContain('Restart F');
  await act(kill('C'));
  expect(title()).toBe('What if E and C are down?');
});

test('a timeout is not blamed on a fault that had ended before the request', async () => {
  const { act, run } = await playing(1, 3);
  await act(kill('A'));
  await act({ restart: { node: 'A' } });
  await act({ get: { key: 'note', via: 'A' } });
  for (const node of 'BCDEF') await act(kill(node));
  const text = await act({ get: { key: run.snap.key.key, via: 'A' } });
  expect(text).toMatch(/\. The read timed out/);
});

test('a detour from a screen before the step’s own returns to that screen', async () => {
  const { guide, run, act } = await playing(2, 1);
  await guide.back();
  expect(await act(kill('B'))).toContain('Ann’s write succeeded');
  await guide.next();
  expect([guide.detour, guide.screen, run.frame.now]).toEqual([null, -1, 998]);
});

test('a request to a dead node is rejected, and should go to another', async () => {
  const [write, read] = [await playing(1, 3), await playing(5, 3)];
  const again = /was rejected: node \w is down\..* try again through another node\.$/;
  expect([await write.act(kill('D')), await read.act(kill('A'))]).toEqual([
    expect.stringMatching(again),
    expect.stringMatching(again),
  ]);
});

test('a request of the visitor’s takes the place of the lesson’s', async () => {
  const { act, title, run, ui } = await playing(1, 3);
  const put = { key: 'note', value: 'x', via: 'A', client: 'Cy' };
  expect(await act({ put })).toMatch(/^Cy’s write succeeded\. \w, \w and \w store it\.$/);
  expect([title(), ui.selection.key, run.snap.ops.length]).toEqual([
    'What if you write note?',
    'note',
    1,
  ]);
});

test.each([
  ['Back', ({ guide }) => guide.back()],
  ['Replay', ({ guide }) => guide.again()],
  ['two presses at once', ({ guide }) => Promise.all([guide.next(), guide.next()])],
])('%s returns to the step as it was', async (_, leave) => {
  const app = await playing(2, 2);
  const { run, guide } = app;
  const step = () => [run.kept, run.given, run.frame.digest, run.marks, guide.at, guide.phase];
  const before = step();
  await app.act(kill('A'));
  await guide.choose(0);
  await leave(app);
  expect([guide.detour, ...step()]).toEqual([null, ...before]);
});

test('a step that was playing plays on, and one that was paused stays so', async () => {
  for (const isPlaying of [true, false]) {
    const { act, guide, playback } = await midWrite();
    if (isPlaying) playback.play();
    await act(kill('B'));
    await guide.next();
    expect([playback.player.playing, playback.goal.at_ms]).toEqual([isPlaying, 1040]);
  }
});

test('a jump, a link, a stored run and a closed guide have none of the detour', async () => {
  const app = await midWrite();
  const { run, guide, past, actions } = app;
  const { kept } = run;
  const here = { at_ms: run.frame.now, digest: run.frame.digest };
  await app.act(kill('A'));
  expect(past.here).toMatchObject({ ...here, scenario: kept, reading: { phase: 'playing' } });
  expect(await runOf(app)).toMatchObject({ ...here, scenario: JSON.parse(kept) });
  await guide.jump(4);
  expect([guide.at, run.kept]).toEqual([4, kept]);
  await app.act(kill('A'));
  await actions.closeGuide();
  await vi.waitFor(() => expect([guide.isOpen, run.kept]).toEqual([false, kept]));
});

test('a command that the engine refuses leaves the step as it was', async () => {
  const { actions, guide, ui, run } = await playing(1, 3);
  const { kept } = run;
  await actions.act(kill('Nobody'));
  expect([guide.detour, run.kept]).toEqual([null, kept]);
  expect(ui.notice).toContain('Nobody');
});

test('tasks, scripts, the editor and a scenario’s own invitation make no detour', async () => {
  const isReal = ({ guide, run }) => guide.detour === null && run.kept.includes('"F"');
  const task = await playing(2, 6);
  await task.actions.act(kill('F'));
  const edited = await playing(2, 1);
  edited.ui.adjust({ draft: '{}' });
  await edited.actions.act(kill('F'));
  const scripted = await playing(2, 1);
  await scripted.act(kill('E'));
  await scripted.actions.command(kill('F'));
  expect([task, edited, scripted].map(isReal)).toEqual([true, true, true]);
  expect(scripted.run.snap.state.nodes.E.state).toBe('up');

  const { actions, guide, ui } = scripted;
  ui.adjust({ subject: { kind: 'scenario', id: 'held-message' } });
  await actions.load(heldMessage);
  await guide.start();
  expect([guide.leadsAside({ message: {} }), guide.leadsAside(kill('A'))]).toEqual([false, false]);
});

test('after a solved task, a kill is a detour, and a further request is not', async () => {
  const { guide } = await playing(2, 6);
  await guide.showSolution();
  await guide.toEnd();
  expect([guide.leadsAside(kill('A')), guide.leadsAside({ get: {} })]).toEqual([true, false]);
});

/** A script kills B in step 1 of lesson 7, so that Bob's purchase in step 2 fails. */
async function spoiled(subject) {
  const app = await playing(7, 1);
  const { guide, actions, ui } = app;
  if (subject) {
    ui.adjust({ subject });
    await guide.open(LESSONS[6].scenario);
  }
  await actions.command(kill('B'));
  await guide.toEnd();
  await guide.next();
  const both = guide.step.ask.choices.findIndex(({ text }) => text.startsWith('Both'));
  await guide.choose(both);
  await guide.toEnd();
  return { ...app, both };
}

test('a built-in step with another true choice gives no verdict, and offers the lesson’s run', async () => {
  const { guide, both } = await spoiled();
  expect([guide.trace.truth, storedAnswers()]).toEqual([-1, {}]);
  expect(verdictOf(guide.step, guide.trace)).toContain('no verdict');
  await guide.again();
  await guide.choose(both);
  await guide.toEnd();
  expect([guide.trace.truth, storedAnswers()]).toEqual([both, { '7.2': true }]);
  await guide.again();
  await guide.toEnd();
  expect(guide.trace.truth, 'Replay keeps the lesson’s own run').toBe(both);
});

test('an author’s lesson is judged by the reader’s run, and a stored verdict is checked again', async () => {
  const { guide, past, actions, ui, both } = await spoiled({ kind: 'own' });
  expect(guide.trace.truth).not.toBe(-1);
  expect(guide.trace.truth).not.toBe(both);
  const subject = { kind: 'lesson', id: '7' };
  const stored = { ...past.here, subject };
  ui.adjust({ subject });
  await actions.restore(stored);
  expect([guide.at, guide.phase, guide.trace.truth]).toEqual([1, 'over', -1]);
});

test('the run with the solutions has the recorded answer to every prediction', async () => {
  const { session } = await playing(1, 1);
  const solutions = Object.keys(SOLUTIONS)
    .sort()
    .map((path) => SOLUTIONS[path]);
  for (const [i, { scenario }] of LESSONS.entries()) {
    const steps = scenario.guide;
    for (const [at, { ask }] of steps.entries()) {
      if (!ask) continue;
      const config = Object.assign(
        {},
        scenario.config,
        ...steps.slice(0, at + 1).map((it) => it.with),
      );
      const { before } = demonstrationOf({ ...scenario, config }, steps, at, 0);
      const answers = await session.ask('trial', {
        scenario: before,
        questions: rehearsalOf(steps, at),
      });
      const expected = ask.choices.map(
        (_, choice) => choice + 1 === solutions[i + 1].answers[at + 1],
      );
      expect(answers.slice(-ask.choices.length), `${i + 1}.${at + 1}`).toEqual(expected);
    }
  }
});
