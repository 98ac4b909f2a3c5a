import { expect, test } from 'vitest';
import { FIRST_MINUTE } from './content/scenarios';
import { stepOf, workInProgress } from './first-minute';
import { openApp } from './test-engine';

test.each(['A', 'AB', 'ABC', 'CD', 'DEF', 'ABCD', 'BCDEF', 'ABCDEF'])(
  'the offered actions reach a handoff after killing %s',
  async (killed) => {
    const { run, actions, session, playback } = await openApp();
    await actions.load(FIRST_MINUTE);
    for (const node of killed) await actions.command({ crash: { node } });
    const offered = () => run.snap && stepOf(run, run.snap).action;
    for (let clicks = 0, action = offered(); action; action = offered()) {
      expect(++clicks).toBeLessThan(12);
      await actions.command(action.command);
      while (workInProgress(run)) {
        const beat = await session.ask('beat', {});
        if (!beat) break;
        await playback.seek(beat.to_ms);
      }
    }
    expect(run.snap?.state.counters.hints_delivered).toBeGreaterThan(0);
  },
  60_000,
);

test('the main button kills only a replica that accepts faults', async () => {
  const { run, actions, playback } = await openApp();
  await actions.load(FIRST_MINUTE);
  const step = (killable: string) =>
    run.snap && stepOf(run, run.snap, (name) => killable.includes(name));
  await actions.command(step('')?.action?.command ?? {});
  await playback.seek(1000);
  const labels = ['ABCDEF', 'ABDEF', 'DEF'].map((killable) => step(killable)?.action?.label);
  expect(labels).toEqual(['Kill C', 'Kill B', 'Add eggs']);
  expect(step('DEF')?.caption).toContain('accept no faults');
});
