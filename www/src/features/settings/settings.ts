/**
 * The settings of a ring as a form has them, and back to what a scenario says. Whether they are
 * good is the engine's to say: its refusal names the field.
 */

import type { ScenarioJson } from '../../state/content/scenarios';
import { typedNumber } from '../../state/typed-number';
import { type Draft, FIELDS, type Field, type Path } from './fields';

export type Config = Record<string, unknown>;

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

/** The form's values for a scenario. `inForce` fills in what the scenario leaves open. */
export function draftOf(scenario: ScenarioJson, inForce: Draft): Draft {
  const config: Config = scenario.config ?? {};
  const draft: Draft = {};
  for (const { path, preset, scale } of FIELDS) {
    const value = read(config, path) ?? preset ?? inForce[path] ?? '';
    draft[path] = String(typeof value === 'number' ? value / scale : value);
  }
  if (Array.isArray(config.nodes)) draft.nodes = String(config.nodes.length);
  if (config.hash_space) Object.assign(draft, { hash_space: 'given', 'partitioning.strategy': '' });
  const gossip = config.suspect_phi === undefined ? 'stale' : 'phi';
  return { ...draft, detector: config.failure_detection === 'local' ? 'local' : gossip };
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
  for (const field of FIELDS.filter(({ path }) => path !== 'detector')) {
    write(config, field.path, field.when(draft) ? parse(field, draft[field.path]) : undefined);
  }
  write(config, 'failure_detection', draft.detector === 'local' ? 'local' : undefined);
  // Nodes keep their names, weights and zones unless their number changes.
  if (Array.isArray(nodes) && (nodes.length === config.nodes || config.hash_space))
    config.nodes = nodes;
  return { ...scenario, config, ...(!script && { script: [] }) };
}

export interface Refusal {
  /** The field that is meant, or nothing where none of the form's is. */
  path: Path | '';
  text: string;
}

/** The engine says `config.r: found 4, allowed …`; the form says the rest at that field. */
export function refusalOf(message: string): Refusal {
  const [, at = '', rest = message] = /^config\.([\w.]+)[^:]*: (.*)$/s.exec(message) ?? [];
  const path = FIELDS.find((field) => field.path === at)?.path;
  return path ? { path, text: rest } : { path: '', text: message };
}
