/** Each fault, before and in the middle of each write of the first minute. */

import { expect, test } from 'vitest';
import { accountFlaws, unannouncedChanges } from '../account/oracle-judge.test-support';
import { Replay } from '../account/oracle-replay.test-support';
import { CART, FIRST_MINUTE } from '../state/content/scenarios';
import { FAULTS } from '../state/faults';
import { openApp } from '../state/test-engine';
import { CartOutlook } from './cart-outlook';
import { narrateFirstMinute } from './disturbance';
import { sentenceOf } from './sentences';
import { commandsOf } from './statements';

const NODES = [...'ABCDEF'];
/** A link takes 40 to 50 ms, so these are during the stores and during their acknowledgements. */
const MOMENTS = [20, 70];
/** What the script itself says after a write. tests/screen checks these. */
const SCRIPTED = ['stored', 'enough-replicas', 'sloppy'];

test.each([0, 2, 4])(
  'after %i presses, a fault gets a true account of the next write',
  async (presses) => {
    const { run, ui, actions, session, playback } = await openApp();
    const ahead = new CartOutlook({ run, session });
    const told = () => narrateFirstMinute(run, run.snap, ahead.current);
    const press = () => actions.actAtOnce(commandsOf(told().action));
    const settle = async () => {
      for (let beat = await ahead.nextBeat(); beat; beat = await ahead.nextBeat())
        await playback.seek(beat.to_ms);
    };
    const open = async (scenario) => {
      await actions.load(scenario);
      ui.select({ tab: 'key', key: CART });
      await session.pull();
    };
    await open(FIRST_MINUTE);
    for (let i = 0; i < presses; i++) await press().then(settle);
    const [scenario, start] = [run.kept, run.frame.now];
    const [write] = commandsOf(told().action);
    const running = NODES.filter((node) => run.snap.state.nodes[node].state === 'up');

    for (const node of running) {
      for (const kind of ['kill', 'erase', 'cut']) {
        const fault = FAULTS[kind].begin.commands([node], {
          others: NODES.filter((it) => it !== node),
        });
        for (const moment of [undefined, ...MOMENTS]) {
          await open(scenario);
          await playback.seek(start);
          if (!moment) await actions.actAtOnce(fault);
          await actions.command(write);
          if (moment) await playback.seek(start + moment).then(() => actions.actAtOnce(fault));
          const moved_ms = run.frame.now;
          await settle();
          const { statement } = told();
          const text = sentenceOf(statement);
          const where = `${kind} ${node} at ${moment}: ${text}`;
          const [request] = run.snap.ops;
          expect(request.outcome, where).not.toBe('pending');
          const now_ms = run.frame.now;
          const whatIf = { scenario: run.kept, moved_ms, now_ms, key: CART, request: request.id };
          const witness = new Replay(whatIf);
          const isAccount = statement.is === 'account';
          const flaws = isAccount
            ? accountFlaws(witness, statement.facts)
            : unannouncedChanges(witness);
          expect(flaws, where).toEqual([]);
          if (!moment && request.outcome === 'ok' && SCRIPTED.includes(statement.is)) continue;
          expect(statement.is, where).toBe('account');
        }
      }
    }
  },
  120_000,
);

test('after a kill of B while its copy travels, the first minute rests only once D has the hint', async () => {
  const { run, ui, actions, session, playback } = await openApp();
  const ahead = new CartOutlook({ run, session });
  const told = () => narrateFirstMinute(run, run.snap, ahead.current);
  await actions.load(FIRST_MINUTE);
  ui.select({ tab: 'key', key: CART });
  await session.pull();
  await actions.actAtOnce(commandsOf(told().action));
  await playback.seek(run.frame.now + 20);
  await actions.actAtOnce(FAULTS.kill.begin.commands(['B']));
  for (let beat = await ahead.nextBeat(); beat; beat = await ahead.nextBeat()) {
    expect(told().action).toEqual({ do: 'continue' });
    await playback.seek(beat.to_ms);
  }
  expect(sentenceOf(told().statement)).toBe(
    'Ann’s write succeeded without B. A and C store it, and D keeps a hint until B returns.',
  );
});
