import { expect, test, vi } from 'vitest';
import { plainText } from '../../state/node-marks';
import { openApp } from '../../state/test-engine';
import { PartitionFigure } from './partition';
import { STEPS } from './steps';

vi.stubGlobal('dynamoAnimations', 'skip');
vi.stubGlobal('requestAnimationFrame', (draw: (now: number) => void) =>
  setTimeout(() => draw(performance.now())),
);
vi.stubGlobal('cancelAnimationFrame', clearTimeout);

async function opened() {
  const app = await openApp();
  app.ui.go = async ({ load }) => void (await load?.());
  app.playback.player.start();
  const figure = new PartitionFigure(app);
  await figure.open();
  return { app, figure };
}

test('each caption is true of the run, and of the same run under a strict quorum', async () => {
  const { app, figure } = await opened();
  const captions = [plainText(figure.caption)];
  for (const _ of STEPS.slice(1))
    captions.push(await figure.next().then(() => plainText(figure.caption)));
  expect(captions).toEqual(
    [
      /is on A, B and C\./,
      /^C, D and E cannot reach A, B and F/,
      /^C and [DE] acknowledge/,
      /stale: A and [BF] return “milk, eggs”/,
      /^A and [BF] acknowledge/,
      /A, B and C keep both/,
      /returns (“milk” and “milk, eggs, jam”|“milk, eggs, jam” and “milk”)/,
      /is “milk, eggs, jam”/,
    ].map((pattern) => expect.stringMatching(pattern)),
  );
  const outcomes = () => app.run.snap?.ops.map((op) => (op.stale ? 'stale' : op.outcome)).reverse();
  expect(outcomes()).toEqual(['ok', 'ok', 'stale', 'ok', 'ok', 'ok']);
  expect(app.run.snap?.key?.alive).toHaveLength(1);

  const [scenario, { now }] = [JSON.parse(app.run.kept), app.run.frame];
  await app.actions.load({ ...scenario, config: { ...scenario.config, quorum: 'strict' } });
  await app.playback.seek(now + 5000);
  expect(outcomes()?.[1]).toMatch(/refused|timeout/);
});

test('after a command of the reader’s own, the figure gives an account until it starts over', async () => {
  const { app, figure } = await opened();
  await figure.next();
  await figure.next();
  await app.actions.command({ crash: { node: 'C' } });
  await expect
    .poll(() => plainText(figure.caption), { timeout: 30_000 })
    .toMatch(
      /^Laptop’s write succeeded\. C stores it, and D and E keep hints for A and B\. C is down\. No reachable replica has it/,
    );
  await figure.open();
  expect(plainText(figure.caption)).toContain('is on A, B and C');
});
