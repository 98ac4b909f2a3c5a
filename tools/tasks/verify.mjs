// @ts-check
// Everything that must pass before a release: all three tiers, and the audits of dependencies.

import { readFlags } from '../lib/flags.mjs';
import { audits } from '../lib/supply.mjs';
import { plan } from '../testing/plan.mjs';
import { runPlan } from '../testing/steps.mjs';

/** @param {string[]} args `--offline` skips the advisory databases, which are on other hosts. */
export default async function verify(args) {
  const offline = 'offline' in readFlags(args, { offline: { type: 'boolean' } });
  return runPlan({ ...plan(['all']), afresh: true }, audits({ offline }));
}
