/** The rows of the table: six well-known designs, this run's, and the user's. */

import { withDefaults } from '../../state/settings';
import type { Config } from '../../state/shop/scenario';

export interface Design {
  id: string;
  name: string;
  /** Its settings in words. */
  detail: string;
  /** What it changes in this run's settings. Null stands for the default. */
  config: Config;
  isThisRun: boolean;
  /** Its index among the user's designs. */
  added?: number;
}

export const ADDED_MAX = 5;
const CHANGES_NAMED = 3;

const LAST_WRITE_WINS = 'last-write-wins';
const STANDARD: readonly [id: string, name: string, config: Config][] = [
  ['dynamo', 'Dynamo', {}],
  ['majority', 'Majority', { quorum: 'strict' }],
  ['one-copy', 'One copy', { n: 1, r: 1, w: 1, quorum: 'strict' }],
  ['fastest', 'Fastest', { r: 1, w: 1 }],
  ['write-to-all', 'Write to all', { r: 1, w: 3, quorum: 'strict' }],
  [LAST_WRITE_WINS, 'Last write wins', { versioning: LAST_WRITE_WINS, clock_entries_max: null }],
];

/** The paper's choices (§6), from which each standard design departs. */
const DYNAMO: Config = { n: 3, r: 2, w: 2, quorum: 'sloppy', versioning: 'vector-clock' };

const setting = (config: Config, name: string): unknown => withDefaults(config)[name];

export const isSameDesign = (one: Config, other: Config): boolean =>
  Object.keys({ ...one, ...other }).every(
    (name) => JSON.stringify(setting(one, name)) === JSON.stringify(setting(other, name)),
  );

function valueText(value: unknown): string {
  if (typeof value === 'boolean') return value ? 'on' : 'off';
  if (value === null) return 'default';
  return typeof value === 'object' ? settingsText(Object.entries(value)) : String(value);
}

const settingsText = (settings: [string, unknown][]): string =>
  settings.map(([name, value]) => `${name.replaceAll('_', ' ')} ${valueText(value)}`).join(', ');

function detailOf(config: Config, changes: Config = {}): string {
  const [n, r, w, quorum] = ['n', 'r', 'w', 'quorum'].map((name) => setting(config, name));
  const others = Object.entries(changes).filter(([name]) => !(name in DYNAMO));
  const parts = [`N ${n}, R ${r}, W ${w}`, quorum, changes.versioning, settingsText(others)];
  return parts.filter(Boolean).join(', ');
}

/** Names a design by the settings in which it differs from another, such as "W = 3". */
function nameOf(changes: Config, other: Config): string {
  const all = Object.entries(changes);
  const different = all.filter(
    ([name, value]) => !isSameDesign(other, { ...other, [name]: value }),
  );
  const parts = (different.length > 0 ? different : all).map(([name, value]) => {
    if (['n', 'r', 'w'].includes(name)) return `${name.toUpperCase()} = ${setting(changes, name)}`;
    return name in DYNAMO ? `${setting(changes, name)} ${name}` : settingsText([[name, value]]);
  });
  const rest = parts.length - CHANGES_NAMED;
  const name = parts.slice(0, CHANGES_NAMED).join(', ') + (rest > 0 ? ` and ${rest} more` : '');
  return name.charAt(0).toUpperCase() + name.slice(1);
}

/** Returns this run under the profile that it does not have. Released links ask for it. */
export function otherProfile(own: Config): Design {
  const [id, name, detail] =
    own.profile === 'production'
      ? ['paper', 'Paper', 'the paper’s rules']
      : ['production', 'Production', 'the rules of real nodes'];
  return { id, name, detail, config: { profile: id }, isThisRun: false };
}

/** Exactly one of the rows is this run. All rows keep the settings that they do not name. */
export function designsOf(own: Config, added: readonly Config[]): Design[] {
  const versioning = own.versioning === LAST_WRITE_WINS ? 'dotted' : setting(own, 'versioning');
  const designs = STANDARD.map(([id, name, changes]): Design => {
    const config = { ...DYNAMO, versioning, ...changes };
    const isThisRun = isSameDesign(own, { ...own, ...config });
    const detail = id === LAST_WRITE_WINS ? 'Dynamo, timestamps' : detailOf(config);
    return { id, name, detail, config: isThisRun ? {} : config, isThisRun };
  });
  if (!designs.some(({ isThisRun }) => isThisRun)) {
    const detail = detailOf(
      own,
      own.versioning === LAST_WRITE_WINS ? { versioning: LAST_WRITE_WINS } : {},
    );
    const choices = Object.keys(DYNAMO).map((name) => [name, setting(own, name)]);
    const name = nameOf(Object.fromEntries(choices), { ...DYNAMO, versioning });
    designs.unshift({ id: 'this', name, detail, config: {}, isThisRun: true });
  }
  const users = added.map((config, i) => ({
    id: `added=${i}`,
    name: nameOf(config, own),
    detail: detailOf({ ...own, ...config }, config),
    config,
    isThisRun: false,
    added: i,
  }));
  return [...designs, ...users];
}

/** Returns the two rows that the table's sentence is about. With `isAboutReplicas`, they differ in N. */
export function featuredOf(designs: readonly Design[], isAboutReplicas = false): [Design, Design] {
  const byId = (wanted: string) => designs.find(({ id }) => id === wanted) as Design;
  const own = designs.find(({ isThisRun }) => isThisRun) as Design;
  const newest = designs.findLast(({ added }) => added !== undefined);
  const rival = isAboutReplicas ? 'one-copy' : 'majority';
  return newest ? [newest, own] : [own, byId(own.id === 'dynamo' ? rival : 'dynamo')];
}
