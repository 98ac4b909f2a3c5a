/** What a run can be held against: itself under another setting, or another future of it. */

import type { App } from '../../state/app';
import type { ScenarioJson } from '../../state/content/scenarios';
import type { KeptRun } from '../../state/runs';
import { hasWorkload } from '../../state/shop/traffic';
import { ADDED_MAX, type Design, designsOf, isSameDesign, otherProfile } from './designs';

type Deps = Pick<App, 'run' | 'ui' | 'past'>;

type Config = Record<string, unknown>;

/** What a link says of it. */
export interface Words {
  id: string;
  /** Settings from the form, which has more of them than the list. */
  config?: Config;
  /** The designs that the user has added to the table, which is shown if `id` is empty. */
  added?: Config[];
  /** When the incident to compare began. The default is the latest. */
  incident_ms?: number;
}

export interface Against {
  id: string;
  /** How the run in view is called beside it, and how the other is. */
  names: readonly [string, string];
  config?: Config;
  run?: KeptRun;
}

/** By the id of settings that somebody has made in the form. */
const OWN = 'own';

/** Of these a ring has one, and each other one is a run to be held against it. */
const WORDS: readonly { name: string; all: readonly string[] }[] = [
  { name: 'quorum', all: ['sloppy', 'strict', 'primaries'] },
  { name: 'versioning', all: ['vector-clock', 'record-clock', 'dotted', 'last-write-wins'] },
  { name: 'profile', all: ['paper', 'production'] },
];
const FLAGS: readonly [string, string][] = [
  ['hinted_handoff', 'hinted handoff'],
  ['read_repair', 'read repair'],
  ['anti_entropy', 'anti-entropy'],
];

/** Returns the view's parameters. They may come from a link, so they are checked. */
export function wordsOf({ ui }: Pick<Deps, 'ui'>): {
  id: string;
  added: Config[];
  incident_ms?: number;
} {
  const { id, added, incident_ms } = (ui.asked.compare ?? {}) as Partial<Words>;
  const configs = Array.isArray(added) ? added.filter((one) => one && typeof one === 'object') : [];
  return {
    id: typeof id === 'string' ? id : '',
    added: configs.slice(0, ADDED_MAX),
    ...(typeof incident_ms === 'number' && { incident_ms }),
  };
}

/** Shows this run beside the choice `id`, or the table if that is empty. */
export function ask(
  app: Pick<Deps, 'ui'>,
  id: string,
  added = wordsOf(app).added,
  incident_ms = wordsOf(app).incident_ms,
): void {
  app.ui.asked.compare = {
    id,
    ...(added.length > 0 && { added }),
    ...(incident_ms !== undefined && { incident_ms }),
  };
  app.ui.showView('compare');
}

/** Whether the table has only the rows of the demonstration's answer. Any choice of the teacher's ends that. */
export function isAnswerTable(app: Pick<Deps, 'ui'>): boolean {
  const { demonstration, asked } = app.ui;
  const hasChosen = (asked.compare as Partial<Words> | undefined)?.id !== undefined;
  return Boolean(demonstration?.isFolded) && !hasChosen && wordsOf(app).added.length === 0;
}

export const tableOf = (app: Deps): Design[] =>
  designsOf(app.run.source.config ?? {}, wordsOf(app).added);

function designChoices(app: Deps): Against[] {
  const designs = hasWorkload(app.run) ? tableOf(app) : [];
  const own = designs.find(({ isThisRun }) => isThisRun)?.name ?? '';
  const others = designs.filter(({ isThisRun }) => !isThisRun);
  const released = otherProfile(app.run.source.config ?? {});
  if (own && wordsOf(app).id === released.id) others.push(released);
  return others.map(({ id, name, config }) => ({ id, names: [own, name], config }));
}

export function choicesOf(app: Deps): Against[] {
  const config: Config = { ...app.run.settings };
  const { n, r, w } = app.run.settings;
  const one = (name: string, value: unknown, names: [string, string]): Against => ({
    id: `${name}=${value}`,
    names,
    config: { [name]: value },
  });
  const words = WORDS.flatMap(({ name, all }) => {
    const now = String(config[name]);
    const others = all.filter((word) => word !== now);
    return others.map((word) => one(name, word, [now, word]));
  });
  const counts = Object.entries({ r, w }).flatMap(([name, now]) =>
    Array.from({ length: n }, (_, i) => i + 1)
      .filter((count) => count !== now)
      .map((count) =>
        one(name, count, [`${name} = ${now}`, `${name} = ${count}`].map(upper) as Pair),
      ),
  );
  const flags = FLAGS.map(([name, words]) => {
    const isOn = config[name] !== false;
    const names: Pair = [`with ${words}`, `without ${words}`];
    return one(name, !isOn, isOn ? names : [names[1], names[0]]);
  });
  const blocking =
    config.read_repair === 'blocking'
      ? one('read_repair', true, ['blocking read repair', 'read repair after the reply'])
      : one('read_repair', 'blocking', ['without blocking', 'blocking read repair']);
  const futures = app.past.branches.futures.map(({ run, name }) => ({
    id: `future=${name}`,
    names: ['current', name] as const,
    run,
  }));
  return [...words, ...counts, ...flags, blocking, ...futures, ...designChoices(app)];
}

type Pair = [string, string];

const upper = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/** What was asked for; the first that there is, where that is not there. */
export function againstOf(app: Deps, given: unknown): Against {
  const { id, config } = (given ?? {}) as Partial<Words>;
  if (id === OWN && typeof config === 'object' && config) return ownOf(app, config);
  const choices = choicesOf(app);
  const found = choices.find((one) => one.id === id) ?? choices[0];
  if (!found) throw new Error('There is no other run to compare with.');
  return found;
}

/** Settings from the form: those that differ, by their names in a scenario. */
function ownOf(app: Deps, config: Config): Against {
  const { n, r, w, quorum } = app.run.snap?.ring ?? {};
  const now: Config = { ...{ n, r, w, quorum }, ...app.run.source.config };
  const told = (from: Config) =>
    Object.keys(config)
      .map((name) => `${name} ${wordOf(from[name])}`)
      .join(', ');
  return { id: OWN, names: [told(now) || 'this ring', told(config) || 'the same'], config };
}

const wordOf = (value: unknown): string =>
  value === undefined || value === null
    ? 'default'
    : typeof value === 'string'
      ? value
      : JSON.stringify(value);

/** Opens the comparison of the current settings with others. Throws if the table cannot take them. */
export function compareWith(app: Deps, now: Config, other: Config): void {
  const words = ownWords(now, other);
  if (!hasWorkload(app.run)) {
    app.ui.asked.compare = words;
    app.ui.showView('compare');
    return;
  }
  const [{ added }, { config = {} }] = [wordsOf(app), words];
  const same = tableOf(app).find((one) => isSameDesign({ ...now, ...one.config }, other));
  if (same && app.ui.view === 'compare' && !isAnswerTable(app)) {
    throw new Error(`The row “${same.name}” has these settings already. Change one of them.`);
  }
  if (!same && added.length >= ADDED_MAX) {
    throw new Error(`The table takes ${ADDED_MAX} designs of your own. Remove one first.`);
  }
  ask(app, '', same ? added : [...added, config]);
}

/** The settings that differ; null stands for the default. */
export function ownWords(now: Config, other: Config): Words {
  const names = [...new Set([...Object.keys(now), ...Object.keys(other)])];
  const isOther = (name: string) => JSON.stringify(now[name]) !== JSON.stringify(other[name]);
  const config = names.filter(isOther).map((name) => [name, other[name] ?? null]);
  return { id: OWN, config: Object.fromEntries(config) };
}

/** A scenario's text without its guide, which leads through one run only. */
export function alone(text: string): string {
  const { guide: _, ...scenario } = JSON.parse(text) as ScenarioJson;
  return JSON.stringify(scenario);
}

/**
 * The other run: what has been done to this one since they were laid beside each other is done to
 * both. `first` is this run's scenario as it was then.
 */
export function otherOf(
  kept: string,
  first: string,
  against: Pick<Against, 'config' | 'run'>,
): string {
  const { guide: _, ...scenario } = JSON.parse(kept) as ScenarioJson;
  const { config, run } = against;
  if (!run) return JSON.stringify({ ...scenario, config: { ...scenario.config, ...config } });
  const known = new Set((JSON.parse(first) as ScenarioJson).script?.map((line) => asText(line)));
  const since = scenario.script?.filter((line) => !known.has(asText(line))) ?? [];
  const { guide: __, ...other } = JSON.parse(run.scenario) as ScenarioJson;
  return JSON.stringify({ ...other, script: [...(other.script ?? []), ...since] });
}

const asText = (line: unknown): string => JSON.stringify(line);
