/**
 * The settings of a ring as a form has them, and back to what a scenario says. Whether they are
 * good is the engine's to say: its refusal names the field.
 */

import type { ScenarioJson } from '../../state/content/scenarios';
import { DEFAULTS, withDefaults } from '../../state/settings';
import {
  awayOf,
  type Entry,
  isShop,
  nodeCount,
  ONE_TOKEN_MAX,
  SHOP,
  withPlacement,
} from '../../state/shop/scenario';
import { typedNumber } from '../../state/typed-number';
import { type Draft, FIELDS, type Field, type Path } from './fields';

export type Config = Record<string, unknown>;

/** The shop grows with its ring between these sizes, so that nearly every node stores a cart. */
const CARTS = { perNode: 1.2, min: 120, max: 1200 };

const [NODES, AWAY] = ['nodes', 'away'].map((name) => FIELDS.find(({ path }) => path === name)) as [
  Field,
  Field,
];

function read(config: Config, path: Path): unknown {
  let at: unknown = config;
  for (const part of path.split('.')) at = (at as Config | undefined)?.[part];
  return at;
}

function write(config: Config, path: string, value: unknown): void {
  const [first = '', ...rest] = path.split('.');
  if (rest.length) {
    const inner = { ...(config[first] as Config | undefined) };
    write(inner, rest.join('.'), value);
    config[first] = Object.keys(inner).length ? inner : undefined;
  } else config[first] = value;
  if (config[first] === undefined) delete config[first];
}

/** Whether this is a shop whose tokens can be computed for any number of nodes. */
function isResizableShop(source: ScenarioJson): boolean {
  const { config = {} } = source;
  if (!isShop({ source })) return false;
  const tokensOf = ({ nodes, hash_space }: Config) =>
    JSON.stringify([hash_space, Array.isArray(nodes) && nodes.map(({ tokens }) => tokens)]);
  return !config.hash_space || tokensOf(config) === tokensOf(withPlacement(config, false));
}

/** The form's values for a scenario. `inForce` fills in what the scenario leaves open. */
export function draftOf(scenario: ScenarioJson, inForce: Draft): Draft {
  const config: Config = scenario.config ?? {};
  const draft: Draft = {};
  for (const { path, preset, scale } of FIELDS) {
    const value = read(config, path) ?? preset ?? inForce[path] ?? '';
    draft[path] = String(typeof value === 'number' ? value / scale : value);
  }
  draft.away = awayOf(scenario)?.toString();
  draft.versioning = withDefaults(config).versioning;
  if (Array.isArray(config.nodes)) draft.nodes = String(config.nodes.length);
  const hash_space = isResizableShop(scenario) ? 'even' : 'given';
  if (config.hash_space) Object.assign(draft, { hash_space, 'partitioning.strategy': '' });
  const gossip = config.suspect_phi === undefined ? 'stale' : 'phi';
  return { ...draft, detector: config.failure_detection === 'local' ? 'local' : gossip };
}

/** Returns the draft with one value changed. A profile replaces the paper's versioning by its own. */
export function edited(draft: Draft, path: Path, value: string): Draft {
  const follows = path === 'profile' && draft.versioning === DEFAULTS.paper.versioning;
  return {
    ...draft,
    [path]: value,
    ...(follows && { versioning: withDefaults({ profile: value }).versioning }),
  };
}

/** Text that is not a number is passed on unchanged, for the engine to validate. */
function parse({ isFlag, scale }: Field, text = ''): unknown {
  if (isFlag || text === 'true' || text === 'false') return text === 'true';
  if (text.trim() === '') return undefined;
  const number = typedNumber(text);
  return Number.isFinite(number) ? number * scale : text;
}

/** The scenario with the form's settings, and with or without its script. */
export function scenarioOf(scenario: ScenarioJson, draft: Draft, script: boolean): ScenarioJson {
  const config: Config = { ...scenario.config };
  const { nodes } = config;
  for (const field of FIELDS.filter(({ path }) => path !== 'detector' && path !== 'away')) {
    write(config, field.path, field.when(draft) ? parse(field, draft[field.path]) : undefined);
  }
  write(config, 'failure_detection', draft.detector === 'local' ? 'local' : undefined);
  if (config.profile !== 'production') delete config.profile;
  // Nodes keep their names, weights and zones unless their number changes.
  if (Array.isArray(nodes) && (nodes.length === config.nodes || draft.hash_space === 'given'))
    config.nodes = nodes;
  const changed = { ...scenario, config, ...(script ? withAway(scenario, draft) : { script: [] }) };
  return isResizableShop(scenario) && config.nodes !== nodes ? resized(changed, nodes) : changed;
}

/** Returns the script with the form's `away`. An empty field stands for that of a new shop. */
function withAway({ script = [] }: ScenarioJson, draft: Draft): Pick<ScenarioJson, 'script'> {
  if (draft.away === undefined) return {};
  const away = parse(AWAY, draft.away) ?? awayOf(SHOP);
  return {
    script: script.map((entry) =>
      entry.shop ? { ...entry, shop: { ...entry.shop, away } } : entry,
    ),
  };
}

/** Fits the shop's tokens, zones and carts to a new number of nodes. */
function resized(
  { config = {}, script = [], ...rest }: ScenarioJson,
  before: unknown,
): ScenarioJson {
  const nodes = nodeCount(config);
  // The engine says what is wrong with the number.
  if (!Number.isInteger(nodes) || nodes < 1 || nodes > NODES.maximum)
    return { ...rest, script, config: { ...config, hash_space: undefined } };
  const isVirtual = !config.hash_space || nodes > ONE_TOKEN_MAX;
  const carts = Math.min(CARTS.max, Math.max(CARTS.min, Math.round(nodes * CARTS.perNode)));
  return {
    ...rest,
    config: {
      ...withPlacement({ ...config, nodes: before }, isVirtual, nodes),
      ...(!config.hash_space && { partitioning: config.partitioning }),
    },
    script: (script as Entry[]).map((entry) =>
      entry.shop ? { ...entry, shop: { ...entry.shop, carts } } : entry,
    ),
  };
}

export interface Refusal {
  /** The field that is meant, or nothing where none of the form's is. */
  path: Path | '';
  text: string;
}

/** The engine says `config.r: found 4, allowed …`; the form says the rest at that field. */
export function refusalOf(message: string): Refusal {
  const [, at = '', rest = message] =
    /^(?:config|script\[\d+\]\.shop)\.([\w.]+)[^:]*: (.*)$/s.exec(message) ?? [];
  const path = FIELDS.find((field) => field.path === at)?.path;
  return path ? { path, text: rest } : { path: '', text: message };
}
