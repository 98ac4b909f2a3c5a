/** Opens the simulated shop, and runs a run's commands again under other settings. */

import shop from '../../content/shop.json' with { type: 'json' };
import type { App } from './app';
import type { ScenarioJson } from './content/scenarios';
import { subjectOfRerun } from './content/subject';
import { type Config, type Entry, RUSH, SHOP } from './shop/scenario';
import { cutOff } from './shop/zones';

/** A new shop opens at this time, with its carts filled and some steady traffic behind it. */
export const OPENING_MS = 3000;
/** A replay starts this long before the incident. */
const LEAD_MS = 2000;

/** Opens the table of designs for a new shop, in which East has been cut off for 20 seconds. */
export function compareUnderPartition({ ui, actions }: Pick<App, 'ui' | 'actions'>): Promise<void> {
  const script = [...shop.script, { at_ms: 10_000, ...cutOff(shop.config.nodes, 'East') }];
  const scenario = JSON.stringify({ ...SHOP, script });
  const { compare } = ui.asked;
  const load = async () => {
    await actions.restore({ name: '', scenario, given: shop.script.length, at_ms: 30_000 }, true);
    ui.asked.compare = compare;
    compareDesigns(ui);
  };
  return ui.go({ subject: { kind: 'shop' }, layout: 'explore', load });
}

/** Opens the table of designs, with those that the user has added earlier. */
export function compareDesigns(ui: App['ui']): void {
  ui.asked.compare = { added: (ui.asked.compare as { added?: unknown } | undefined)?.added };
  ui.showView('compare');
}

/** Opens a new shop, and runs it. */
export async function openShop(
  { actions, playback }: Pick<App, 'actions' | 'playback'>,
  settings: Config = {},
): Promise<void> {
  await playback.pause();
  await actions.load({ ...SHOP, config: { ...SHOP.config, ...settings } });
  await playback.seek(OPENING_MS);
  playback.play();
}

/** Opens a new shop, and starts a rush in it. */
export function openRush(app: Pick<App, 'ui' | 'actions' | 'playback'>): Promise<void> {
  const load = async () => {
    await openShop(app);
    await app.actions.command({ traffic: { requests_per_second: RUSH } });
  };
  return app.ui.go({ subject: { kind: 'shop' }, layout: 'explore', view: '', load });
}

/** Runs the same commands under other settings, starting just before the latest incident. */
export async function replay(
  { run, ui, actions, playback }: Pick<App, 'run' | 'ui' | 'actions' | 'playback'>,
  config: Config,
  commands: ScenarioJson = JSON.parse(run.kept),
): Promise<void> {
  const { now } = run.frame;
  const began_ms = run.incident?.from_ms;
  const at_ms = began_ms === undefined ? now : Math.max(0, began_ms - LEAD_MS);
  const { script = [], ...rest } = commands as ScenarioJson & { script?: Entry[] };
  const scenario = JSON.stringify({ ...rest, config, script: withTokensFor(config, script) });
  const { view } = ui;
  await playback.pause();
  const subject = subjectOfRerun(run.subject);
  await actions.restore(
    { subject, name: '', scenario, given: run.given, at_ms, end_ms: now },
    true,
  );
  ui.showView(view);
  playback.play();
}

/** Only a ring with given numbers accepts a token. Without one, a node splits the widest range. */
const withTokensFor = ({ hash_space }: Config, script: readonly Entry[]): Entry[] =>
  script.map((entry) =>
    entry.join && !hash_space ? { ...entry, join: { ...entry.join, tokens: undefined } } : entry,
  );
