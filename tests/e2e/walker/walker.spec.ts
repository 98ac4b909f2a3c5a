/**
 * A seeded user wanders through the whole page. `WALKS=1..100` runs more seeds, `WALK_SHRINK=1`
 * shrinks a failure, and `WALK_SKIP=header,reach` omits checks.
 */

import { expect, test } from '@playwright/test';
import * as fc from 'fast-check';
import { animations } from '../support/page';
import { BLANK, Checks } from './checks';
import { COMMANDS } from './moves';
import { countIntervals, slowFrames } from './sight';

const LAPTOP = { width: 1366, height: 768 };
const PHONE = { width: 390, height: 844 };
const COMMANDS_MAX = 40;

const [first = 1, last = first] = (process.env.WALKS ?? '3..4').split('..').map(Number);
const shrinks = Boolean(process.env.WALK_SHRINK);

/** Pages live too briefly here to gain from a GPU, a spare process or optimised WebAssembly. */
const FLAGS = ['--disable-gpu', '--renderer-process-limit=1', '--js-flags=--liftoff-only'];

test.use({
  launchOptions: async ({ launchOptions }, use) =>
    use({ ...launchOptions, args: [...(launchOptions.args ?? []), ...FLAGS] }),
});

for (let seed = first; seed <= last; seed++) {
  const viewport = seed % 2 ? LAPTOP : PHONE;

  test(`walk ${seed}, ${viewport.width} pixels wide`, async ({ browser }, info) => {
    if (shrinks) test.setTimeout(0);
    const open = async (frameMs: number) => {
      const page = await browser.newPage({ viewport, reducedMotion: 'reduce' });
      await animations(page, 'skip');
      await page.addInitScript(countIntervals);
      await page.addInitScript(slowFrames, frameMs);
      await page.goto(BLANK);
      return page;
    };
    const commands = fc.commands(COMMANDS, { maxCommands: COMMANDS_MAX, size: 'max' });
    const property = fc.property(commands, async (drawn) => {
      const [page, fresh] = await Promise.all([open(120), open(500)]);
      const checks = new Checks(page, fresh);
      const [moves, seen] = [[] as string[], new Set<string>()];
      const moved = async (name: string) => {
        moves.push(name);
        const { place, layout, detail } = await checks.after(name);
        const [parameter = 'home'] = new URL(page.url()).searchParams.keys();
        const figure = place.startsWith('figure') ? 'figure' : '';
        for (const one of [parameter, layout, figure, detail === 'a story' && 'story'])
          if (one) seen.add(one);
      };
      try {
        await page.goto('/');
        await checks.after('arrive');
        await fc.asyncModelRun(() => ({ model: {}, real: { page, moved } }), drawn);
        expect(checks.unreachable.size, 'controls out of reach').toBe(0);
        console.log(`walk ${seed}: ${moves.length} moves through ${[...seen].join(', ')}`);
      } catch (error) {
        await page.screenshot({ path: info.outputPath('page.png') });
        const lines = [
          `After ${moves.join(' → ')}`,
          ...checks.unreachable,
          (error as Error).message,
        ];
        throw new Error(lines.join('\n'));
      } finally {
        await Promise.all([page.close(), fresh.close()]);
      }
    });
    await fc.assert(property, {
      seed,
      numRuns: 1,
      endOnFailure: !shrinks,
      noDefaultPlugins: true,
      plugins: [fc.unbiased(), fc.defaultReporter({ includeErrorInReport: true })],
    });
  });
}
