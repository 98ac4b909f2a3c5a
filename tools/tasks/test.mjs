// @ts-check
// `npm test` runs the quick tier, `npm test -- all` everything, `npm test -- rust wasm` some parts.
// Further arguments go to the runner of a single part: `npm test -- e2e --grep hint`.

import { runParts } from '../lib/parts.mjs';
import { plan, stepsOf } from '../testing/plan.mjs';
import { SUITES } from '../testing/suites.mjs';

/** @param {string[]} args */
export default async function test(args) {
  const chosen = plan(args, SUITES);
  const status = await runParts(stepsOf(chosen));
  if (chosen.tier === 'quick') {
    console.log('\nThis was the quick tier. `npm test -- all` adds:');
    for (const [name, { rest }] of Object.entries(SUITES)) {
      if (rest) console.log(`  ${name.padEnd(14)}${rest}`);
    }
  }
  return status;
}
