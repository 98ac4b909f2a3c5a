// A fault during the replay of a request on real nodes, at every moment of it.

import { beforeAll, describe, expect, test } from 'vitest';
import { afterRecording } from '../../www/src/features/live/recording-words';
import { focusOf } from '../../www/src/ui/ring/focus';
import { copyStatements } from '../../www/src/ui/ring/label-statements';
import { clientLabels } from '../../www/src/ui/ring/labels';
import { loadModule } from '../stack/world.mjs';
import { textOf } from './screen.mjs';
import { CART, settingsOf, withVisit } from './visit.mjs';

beforeAll(loadModule);

const FINISHED = /^That was a recording: the write had already finished\. /;

/** Sends Ann's write as a script does, which leaves the ring running. */
async function write({ thread, commands, world }) {
  const put = { kind: 'put', key: CART, value: 'milk', via: 'A', client: 'Ann' };
  const sent = thread.run(() => commands.request(put).op);
  await world.scheduler.pass(1);
  return sent;
}

function screenOf(one) {
  const { ring } = one;
  const { run, replay, stage } = ring;
  const cards = copyStatements(run, run.snap.key).map((it) => [run.nodeName(it.node), it.state]);
  return {
    caption: afterRecording(ring, textOf(one.narration().statement)),
    ann: clientLabels(run.snap.ops, true)[0]?.lines.at(-1).text,
    cards: Object.fromEntries(cards),
    hasArrows: focusOf(run, CART).op !== undefined,
    flights: replay.flights(performance.now()).length,
    isRecording: stage.isReplaying,
  };
}

describe.each(['worker', 'durable-object'])('on a ring of the host %s', (hosts) => {
  const visit = (act) =>
    withVisit({ seed: 0, hosts, settings: settingsOf(0) }, async (one) => {
      await one.world.scheduler.pass(2_000);
      await act(one, one.world.scheduler);
    });

  test.each([
    ['at once', 0, (commands) => commands.fault('A', 'kill')],
    ['before its replay', 300, (commands) => commands.fault('A', 'kill')],
    ['in its first hop', 800, (commands) => commands.fault('A', 'kill')],
    ['in its second hop', 1_400, (commands) => commands.fault('A', 'kill')],
    ['by the kill of a replica', 800, (commands) => commands.fault('B', 'kill')],
    ['by a partition', 800, (commands) => commands.partition(['A'], [...'BCDEF'])],
  ])('a write that is hit %s had already finished, and nothing more is drawn', (_, ms, fault) =>
    visit(async (one, scheduler) => {
      const op = await write(one);
      await scheduler.until(() => op.outcome === 'ok', 1_000, 1);
      await scheduler.pass(ms);
      if (ms >= 800) expect(screenOf(one)).toMatchObject({ isRecording: true, ann: 'Saving…' });
      await one.run('the fault', () => fault(one.commands));
      await scheduler.until(() => one.ring.faultAt > 0, 1_000, 1);
      for (let look = 0; look < 60; look++) {
        expect(screenOf(one)).toMatchObject({
          caption: expect.stringMatching(FINISHED),
          ann: expect.stringMatching(/^✓ Saved/),
          hasArrows: false,
          flights: 0,
          isRecording: false,
        });
        await scheduler.pass(50);
      }
      if (one.ring.run.snap.ring.cuts.length > 0) one.side = ['A'];
      await one.check();
      await one.press();
      expect(screenOf(one).caption).not.toMatch(FINISHED);
    }),
  );

  test('a kill after the replay says nothing of a recording, and keeps the card', () =>
    visit(async (one, scheduler) => {
      await write(one);
      await scheduler.pass(4_000);
      await one.run('kill', () => one.commands.fault('A', 'kill'));
      await scheduler.pass(1_000);
      expect(screenOf(one).caption).not.toMatch(FINISHED);
      expect(screenOf(one).cards.A).toBe('current');
    }));

  test.each(['A', 'B'])(
    'the card of %s, killed during a write, never denies its journal',
    async (node) => {
      const states = new Set();
      for (const ms of [0, 4, 8, 16, 32, 64]) {
        await visit(async (one, scheduler) => {
          await write(one);
          await scheduler.pass(ms);
          await one.run('kill', () => one.commands.fault(node, 'kill'));
          await scheduler.pass(3_000);
          const isStored = one.truth().nodes[node].copies.length > 0;
          const state = screenOf(one).cards[node];
          expect(['unknown', isStored ? 'current' : 'missing']).toContain(state);
          if (isStored) states.add(state);
        });
      }
      // Some kill has come between the write and the node's next report.
      expect(states).toContain('unknown');
    },
  );
});
