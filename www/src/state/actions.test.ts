import { expect, test } from 'vitest';
import { openApp, SCENARIO } from './test-engine';

test('an invalid scenario or command leaves the run playing and unchanged', async () => {
  const { run, ui, playback, actions } = await openApp();
  const { kept } = run;
  playback.play();
  await expect(actions.load({ ...SCENARIO, config: { n: 0 } })).rejects.toThrow('config.n');
  await actions.act({ crash: { node: 'nobody' } });
  expect(ui.notice).toContain('nobody');
  expect([run.kept, playback.player.playing]).toEqual([kept, true]);
});

test('a command in the past starts a branch, and the old future can be restored', async () => {
  const { session, playback, actions, past } = await openApp();
  await playback.seek(3000);
  const digest = await session.ask('digest', {});
  await playback.seek(500);
  await actions.command({ crash: { node: 'A' } });
  expect(past.branches.futures).toHaveLength(1);
  await past.return(past.branches.futures[0]!.run);
  expect(await session.ask('digest', {})).toBe(digest);
});

test('recovery from a crash replays the user’s commands', async () => {
  const { run, session, playback, actions, crash } = await openApp();
  await actions.command({ crash: { node: 'B' } });
  await playback.seek(2500);
  crash('out of memory');
  actions.recover();
  await session.ready;
  expect([run.fatal, run.snap?.state.nodes.B?.state]).toEqual([null, 'crashed']);
  expect(run.source.script).toHaveLength(SCENARIO.script.length);
});
