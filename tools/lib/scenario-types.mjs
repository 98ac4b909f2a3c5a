// @ts-check
// Generates the TypeScript types of the scenario format from its JSON Schema.

import { readFileSync, writeFileSync } from 'node:fs';
import { inRoot } from './paths.mjs';

export const TYPES_FILE = inRoot('www/shared/generated/scenario.ts');

export async function scenarioTypes() {
  const { compile } = await import('json-schema-to-typescript');
  const text = readFileSync(inRoot('src/sim/scenario/schema.json'), 'utf8');
  // Null only marks an omitted field, whose description states the real default.
  const schema = JSON.parse(text, (key, value) =>
    key === 'default' ? (value ?? undefined) : value,
  );
  return compile({ ...schema, title: 'Scenario' }, 'Scenario', {
    bannerComment: '// Generated from src/sim/scenario/schema.json by `npm run fix`. Do not edit.',
    // Lists stay lists instead of unions of tuples.
    ignoreMinAndMaxItems: true,
    style: { printWidth: 100, singleQuote: true },
  });
}

/** @returns {Promise<number>} An exit status. */
export async function writeScenarioTypes() {
  writeFileSync(TYPES_FILE, await scenarioTypes());
  return 0;
}
