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
 * @property {() => Promise<unknown>} [site] Builds the site, for a part that tests it.
 * @property {() => Promise<unknown>} [precompile] Fills cargo's cache, so that `run` is quick.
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
 * Returns the steps for `runParts`. Parts run one at a time, and compilers use the idle processor
 * time: the site builds during the parts that precede its first use, and the parts after that
 * precompile while the site and the real rings are tested.
 * @param {Plan} chosen
 * @param {() => Promise<void>} provision
 */
export function stepsOf({ tier, suites, args }, provision = provisionFor(suites)) {
  /** @type {Map<Suite, Promise<unknown> | undefined>} */
  const precompiling = new Map();
  /** @param {[string, Suite]} part */
  const step = ([name, suite]) => [
    name,
    async () => {
      await precompiling.get(suite);
      return suite.run(args, tier);
    },
  ];
  const first = suites.findIndex(([, suite]) => suite.site);
  if (first < 0) return [['provision', provision, { needed: true }], ...suites.map(step)];

  /** @type {Promise<unknown> | undefined} */
  let site;
  const startSite = async () => {
    await provision();
    site = suites[first][1].site?.();
    // The step that waits for it reports its failure.
    site?.catch(() => {});
  };
  const finishSite = async () => {
    await site;
    // The quick tier has nothing left to compile, and a part with arguments may need less.
    if (tier === 'quick' || args.length > 0) return;
    for (const [, suite] of suites.slice(first)) precompiling.set(suite, suite.precompile?.());
  };
  return [
    ['provision', startSite, { needed: true }],
    ...suites.slice(0, first).map(step),
    ['build the site', finishSite, { needed: true }],
    ...suites.slice(first).map(step),
  ];
}

/** @param {Plan['suites']} suites */
function provisionFor(suites) {
  return suites.every(([, suite]) => suite.isRustOnly) ? provisionCargo : provisionBuild;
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
