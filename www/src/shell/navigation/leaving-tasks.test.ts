/** A reader who leaves a task at any of its moves, and comes back, can still finish it. */

import { expect, test, vi } from 'vitest';
import { LESSONS } from '../../state/content/lessons';
import { TO_SHOP, toStep } from '../../state/place';
import { openTab } from './tab.test-support';

vi.stubGlobal('dynamoAnimations', 'skip');

type Tab = Awaited<ReturnType<typeof openTab>>;

/** Every task's effects come within this time after its last move. */
const EFFECTS_MS = 30_000;
const TASKS = LESSONS.flatMap(({ number, scenario: { guide = [] } }) =>
  guide.flatMap(({ do: task }, at) => (task ? { number, step: at + 1, task } : [])),
);

const WAYS: Record<string, (tab: Tab) => Promise<Tab>> = {
  async 'a reload'(tab) {
    const reloaded = await tab.reload();
    tab.app.guide.close();
    tab.app.session.stop();
    return reloaded;
  },
  async 'Back from Explore'(tab) {
    const { ui, past } = tab.app;
    const entry = { subject: ui.place.subject, run: past.id };
    await tab.go({ ...TO_SHOP, subject: { kind: 'six-nodes' } });
    await tab.go(entry);
    return tab;
  },
};

/** The reader only waits, so time passes only while the page's own clock runs. */
async function waitUntil({ app: { run, guide, playback, session } }: Tab, ms: number) {
  while (playback.player.playing && guide.phase === 'task' && run.frame.now < ms - 1e-3) {
    const isReached = await playback.advance(ms);
    await session.pull();
    await guide.attempt?.check();
    if (isReached) await guide.reached();
  }
}

for (const [way, leave] of Object.entries(WAYS)) {
  test.each(TASKS)(`the task of lesson $number survives ${way}`, async ({ number, step, task }) => {
    let tab = await openTab();
    await tab.go(toStep(number, step));
    const moves = task.solution ?? [];
    const shift_ms = tab.app.run.frame.now - (moves[0]?.at_ms ?? 0);
    for (const { at_ms, ...command } of moves) {
      await waitUntil(tab, at_ms + shift_ms);
      // Once when the previous move has had its time, and once with this one under way.
      tab = await leave(tab);
      await tab.app.actions.command(command);
      tab = await leave(tab);
    }
    const { run, guide } = tab.app;
    await waitUntil(tab, run.frame.now + EFFECTS_MS);
    expect([guide.at + 1, guide.phase, guide.trace?.ending]).toEqual([step, 'over', undefined]);
  });
}

test('a task with a Pause of its own stays paused, and a link to any other runs on', async () => {
  const playsAfterReturn = async (number: number) => {
    const { step = 0, task } = TASKS.find((one) => one.number === number) ?? {};
    const { at_ms, ...command } = task?.solution?.[0] ?? {};
    const { app, go } = await openTab();
    await go(toStep(number, step));
    await app.actions.command(command);
    await app.playback.pause();
    const other = (await openTab()).app;
    await other.actions.restore(app.past.here ?? expect.unreachable());
    return other.playback.player.playing;
  };
  expect([await playsAfterReturn(12), await playsAfterReturn(2)]).toEqual([false, true]);
});
