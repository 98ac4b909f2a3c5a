import { expect, test } from 'vitest';
import { OWN } from './content/subject';
import { THIS_PAGE } from './release';
import { openRun, pack, readRun, runOf, writeRun } from './share';
import { openApp, SCENARIO } from './test-engine';
import { NeedsUpdate } from './update';

const [major, minor] = THIS_PAGE.release.split('.');
/** As text, it sorts before this release. */
const NEWER = `${major}.10${minor}.0`;
const scenario = { ...SCENARIO, config: { teleport: true } };

test.each([
  [{}, /^$/, false],
  [{ release: '0.1.0' }, /^$/, false],
  [{ release: 'next' }, /^$/, false],
  [{ release: NEWER }, /newer release.* may show it differently\.$/, true],
  [{ release: NEWER, scenario }, /newer release.* cannot open its run\.$/, true],
  [{ build: 'other', scenario }, /uses “teleport”.* may come from a newer release\.$/, true],
  [{ build: 'other', release: undefined, scenario }, /is invalid: config\.teleport/, false],
  [{ scenario }, /is invalid: config\.teleport/, false],
])('link %# offers an update only if one may help', async (change, notice, isOffered) => {
  const app = await openApp();
  const link = await readRun(await writeRun({ ...(await runOf(app)), ...change }));
  await openRun(app, link, OWN).catch(app.ui.say);
  expect(app.ui.notice).toMatch(notice);
  expect(app.ui.needsUpdate !== null).toBe(isOffered);
});

test('a link in a later format offers an update', async () => {
  await expect(readRun('#run=2.abc')).rejects.toBeInstanceOf(NeedsUpdate);
  await expect(readRun('#run=0.abc')).rejects.not.toBeInstanceOf(NeedsUpdate);
});

test('a link of release 0.9.0 names its release', async () => {
  const sample = '{"scenario":{"version":1},"at_ms":0,"build":"BMtqQR1k","release":"0.9.0"}';
  expect((await readRun(`#run=1.${await pack(sample)}`)).release).toBe('0.9.0');
});
