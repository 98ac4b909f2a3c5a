// @ts-check
// `npm test -- all`, and the audits of dependencies, which need advisory databases on the internet.

import { runParts } from '../lib/parts.mjs';
import { cargoDeny, npmAudit } from '../lib/supply.mjs';
import { plan, stepsOf } from '../testing/plan.mjs';
import { SUITES } from '../testing/suites.mjs';

export default async function verify() {
  const tests = stepsOf(plan(['all'], SUITES));
  return runParts([...tests, ['cargo deny', cargoDeny], ['npm audit', npmAudit]]);
}
