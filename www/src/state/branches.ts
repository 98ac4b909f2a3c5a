/**
 * Which of the runs that were left are other futures of this one: the same ring, and the same past
 * up to some moment. Only their scenarios say so, so it is right after a reload too.
 */

import type { ScenarioJson } from './content/scenarios';
import type { KeptRun } from './runs';

type Line = NonNullable<ScenarioJson['script']>[number];

/** Another future of the run in view. */
export interface Branch {
  run: KeptRun;
  /** Where the two part. */
  from_ms: number;
  to_ms: number;
  /** What differs. */
  name: string;
}

export interface Branches {
  futures: readonly Branch[];
  /** Runs of other rings: another seed, another scenario. */
  others: readonly { run: KeptRun; name: string }[];
}

/** The words of people's acts, by their lines in a script. */
export type Acts = Readonly<Record<string, string>>;

export const lineName = (line: Line): string => JSON.stringify(line);

interface Parsed {
  /** All but what is done to it. */
  ring: string;
  seed: ScenarioJson['seed'];
  script: readonly Line[];
}

function parsed(scenario: string): Parsed {
  const { script = [], ...ring } = JSON.parse(scenario) as ScenarioJson;
  const inTime = [...script].sort((one, other) => one.at_ms - other.at_ms);
  return { ring: JSON.stringify(ring), seed: ring.seed, script: inTime };
}

export function branchesOf(left: readonly KeptRun[], shown: string, acts: Acts): Branches {
  const futures: Branch[] = [];
  const others: { run: KeptRun; name: string }[] = [];
  if (!left.length || !shown) return { futures, others };
  const here = parsed(shown);
  const elsewhere: Parsed[] = [];
  for (const run of left) {
    const there = parsed(run.scenario);
    const title = titleOf(run, there);
    if (there.ring !== here.ring) {
      // Of several futures of another ring the newest has its name, and the others what differs.
      const newest = elsewhere.find(({ ring }) => ring === there.ring);
      const part = newest && partOf(there.script, newest.script, acts);
      if (newest && !part) continue;
      elsewhere.push(there);
      others.push({ run, name: part?.name ? `${title}, ${part.name}` : title });
      continue;
    }
    const part = partOf(there.script, here.script, acts);
    // The same run once more is no other future.
    if (!part) continue;
    const to_ms = Math.max(run.end_ms ?? 0, run.at_ms);
    const { from_ms, name } = part;
    futures.push({ run, from_ms: Math.min(from_ms, to_ms), to_ms, name: name || title });
  }
  return { futures, others: numbered(others) };
}

/** Releases up to 0.9.0 stored names that end in the run's seed. */
function titleOf({ name }: KeptRun, { seed }: Parsed): string {
  const suffix = `, ${seed}`;
  return name.endsWith(suffix) ? name.slice(0, -suffix.length) : name;
}

/** Numbers runs of the same name, from the oldest, which is the last. */
function numbered(runs: Branches['others']): Branches['others'] {
  return runs.map((one) => {
    const same = runs.filter(({ name }) => name === one.name);
    const name = `${one.name}, run ${same.length - same.indexOf(one)}`;
    return same.length > 1 ? { ...one, name } : one;
  });
}

/**
 * They part at the first line that only one of them has, and the other is called by what only it
 * has, or else by what it lacks. Nothing where both have the same.
 */
function partOf(there: readonly Line[], here: readonly Line[], acts: Acts) {
  const [theirs, ours] = [onlyIn(there, here), onlyIn(here, there)];
  const times = [...theirs, ...ours].map(({ at_ms }) => at_ms);
  if (!times.length) return null;
  const words = (lines: readonly Line[]) =>
    lines.map((line) => acts[lineName(line)]).find((one) => one !== undefined);
  const [own, lacks] = [words(theirs), words(ours)];
  const name = own ? `with “${own}”` : lacks ? `without “${lacks}”` : '';
  return { from_ms: Math.min(...times), name };
}

function onlyIn(one: readonly Line[], other: readonly Line[]): Line[] {
  const names = new Set(other.map(lineName));
  return one.filter((line) => !names.has(lineName(line)));
}
