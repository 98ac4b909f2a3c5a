/** The engine's defaults, for scenarios that are not running. A run has `run.settings`. */

import defaults from '../../shared/generated/defaults.json' with { type: 'json' };
import type { RunSettings } from '../engine/types';
import type { ScenarioJson } from './content/scenarios';
import { awayOf, nodeCount, SHOP } from './shop/scenario';

export const DEFAULTS = defaults as Record<RunSettings['profile'], RunSettings>;

/** Fills in what a scenario's `config` omits from the defaults of its profile. */
export function withDefaults(
  config: Record<string, unknown> = {},
): RunSettings & Record<string, unknown> {
  const given = Object.entries(config).filter(([, value]) => value !== undefined && value !== null);
  const profile = config.profile === 'production' ? 'production' : 'paper';
  return { ...DEFAULTS[profile], ...Object.fromEntries(given) };
}

/** Returns how the settings differ from those of a new shop, such as "quorum strict". */
export function changedSettings(scenario: ScenarioJson): string[] {
  const { config = {} } = scenario;
  const usual = withDefaults(SHOP.config);
  const changed = Object.entries(config).flatMap(([name, value]) => {
    if (value === usual[name] || typeof value === 'object' || name === 'nodes') return [];
    return `${name.replaceAll('_', ' ')} ${value === false ? 'off' : value}`;
  });
  if (nodeCount(config) !== nodeCount(usual)) changed.unshift(`ring of ${nodeCount(config)}`);
  const away = awayOf(scenario);
  if (away !== undefined && away !== awayOf(SHOP)) changed.push(`away ${away}`);
  return [...(config.hash_space ? [] : ['virtual nodes']), ...changed];
}
