// @ts-check
// Turns the arguments of `npm test` into steps. Every test is in exactly one of two tiers, `quick`
// and `rest`; `all` runs both.

import { Trouble } from '../lib/trouble.mjs';
import { provisionBuild, provisionCargo } from '../provision/all.mjs';

/** @typedef {'quick' | 'rest' | 'all'} Tier */
/**
 * @typedef {object} Suite
 * @property {boolean} [quick] Whether it has tests in the quick tier.
 * @property {string} [rest] Describes what it has in the other tier.
 * @property {boolean} [isRustOnly] Whether it runs without npm packages.
 * @property {(args: string[], tier: Tier) => Promise<unknown>} [build] Compiles what it needs.
 * @property {(args: string[], tier: Tier) => Promise<number> | number} run Returns an exit status.
 */
/** @typedef {{ tier: Tier, suites: [string, Suite][], args: string[] }} Plan */

/** @type {Tier[]} */
const TIERS = ['quick', 'rest', 'all'];

/**
 * Reads `[TIER] [PART…] [arguments for one part's runner]`. A part without a tier runs whole.
 * @param {string[]} given
 * @param {Record<string, Suite>} known
 * @returns {Plan}
 */
export function plan(given, known) {
  const words = given.filter((word) => word !== '--yes');
  const named = TIERS.find((tier) => tier === words[0]);
  if (named) words.shift();
  const names = words.filter((word) => Object.hasOwn(known, word));
  const args = words.filter((word) => !names.includes(word));
  const unknown = args.find((word) => !word.startsWith('-'));
  if (names.length === 0 && unknown) {
    const allowed = [...TIERS, ...Object.keys(known)].join(', ');
    throw new Trouble(`test: found ${unknown}, allowed ${allowed}`, 2);
  }
  if (names.length !== 1 && args.length > 0) {
    throw new Trouble(`test: name exactly one part to receive the arguments ${args.join(' ')}`, 2);
  }
  const tier = named ?? (names.length > 0 ? 'all' : 'quick');
  const empty = names.find((name) => tier !== 'all' && !known[name][tier]);
  if (empty) throw new Trouble(`test: ${empty} has no tests in the tier ${tier}`, 2);
  const suites = Object.entries(known).filter(([name, suite]) => {
    if (names.length > 0) return names.includes(name);
    return tier === 'all' ? suite.quick || suite.rest : suite[tier];
  });
  return { tier, suites, args };
}

/**
 * Returns the steps for `runParts`. Builds run concurrently, since each leaves cores idle at times.
 * Tests then have the machine to themselves.
 * @param {Plan} chosen
 */
export function stepsOf({ tier, suites, args }) {
  const isRustOnly = suites.every(([, suite]) => suite.isRustOnly);
  const builds = [...new Set(suites.flatMap(([, suite]) => suite.build ?? []))];
  const build = async () => {
    const results = await Promise.allSettled(builds.map((one) => one(args, tier)));
    for (const result of results) if (result.status === 'rejected') throw result.reason;
  };
  return [
    ['provision', isRustOnly ? provisionCargo : provisionBuild, { needed: true }],
    ...(builds.length > 0 ? [['build', build, { needed: true }]] : []),
    ...suites.map(([name, suite]) => [name, () => suite.run(args, tier)]),
  ];
}

/**
 * Returns the items that belong to a tier.
 * @template T
 * @param {Tier} tier
 * @param {T[]} items
 * @param {(item: T) => boolean} isQuick
 * @returns {T[]}
 */
export function inTier(tier, items, isQuick) {
  return items.filter((item) => tier === 'all' || isQuick(item) === (tier === 'quick'));
}
