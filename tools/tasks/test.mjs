// @ts-check
// `npm test` runs the quick tier. Arguments select another tier, parts or files; see `plan`.

import { plan } from '../testing/plan.mjs';
import { runPlan } from '../testing/steps.mjs';

/** @param {string[]} args */
export default async function test(args) {
  const status = await runPlan(plan(args));
  if (args.length === 0) {
    console.log(
      '\nThis was the quick tier. CI adds `npm test -- ci`; see docs/contributing/testing.md.',
    );
  }
  return status;
}
