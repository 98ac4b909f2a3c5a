import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { scenarioTypes, TYPES_FILE } from '../../tools/lib/scenario-types.mjs';

test('the scenario types match the schema', async () => {
  const isCurrent = readFileSync(TYPES_FILE, 'utf8') === (await scenarioTypes());
  assert.ok(isCurrent, 'they are stale: run `npm run fix`');
});
