import { expect, test, vi } from 'vitest';
import { openApp } from './test-engine';

test('requests made during a fetch share one further fetch', async () => {
  const { session } = await openApp();
  const ask = vi.spyOn(session, 'ask');
  await Promise.all(Array.from({ length: 5 }, () => session.pull()));
  expect(ask).toHaveBeenCalledTimes(2);
});

test('a snapshot requested before a reset is discarded and fetched again', async () => {
  const { run, session } = await openApp();
  await session.move('seek', { ms: 3000 });
  const { marks } = run;
  const pulled = session.pull();
  run.reset();
  await pulled;
  expect(run.marks).toEqual(marks);
});

test('selecting a node fetches its details', async () => {
  const { run, ui, session } = await openApp();
  ui.select({ node: 1 });
  await new Promise<void>((pulled) => session.on('pulled', pulled));
  expect(run.snap?.node?.name).toBe('B');
});

test('a crash stops play and leaves a report instead of a notice', async () => {
  const { run, ui, session, playback, crash } = await openApp();
  await playback.seek(2500);
  playback.play();
  crash('out of memory');
  await expect(session.ready).rejects.toThrow('out of memory');
  expect(run.fatal).toMatchObject({ what: 'out of memory', at_ms: 2500 });
  expect([ui.notice, playback.player.playing]).toEqual(['', false]);
});

test('a removed node leaves the preference lists that the page has fetched', async () => {
  const { run, actions, playback } = await openApp();
  await playback.seek(1500);
  const [first = -1] = run.spots.get('k')?.list ?? [];
  await actions.command({ leave: { node: run.nodeName(first) } });
  await playback.seek(9000);
  expect(run.spots.get('k')?.list).not.toContain(first);
});
