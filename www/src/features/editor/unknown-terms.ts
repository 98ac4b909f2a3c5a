/** Finds the terms that a lesson marks as `[[term]]`, but that the glossary lacks. */

import type { ScenarioError } from '../../engine/types';
import { TERM } from '../../state/content/format';
import { entryOf, isDataField } from '../../state/content/glossary';
import type { ScenarioJson } from '../../state/content/scenarios';

const ALLOWED = 'a term of the glossary, or plain text without [[ ]]';

function textsIn(json: unknown, path: string): [path: string, text: string][] {
  if (typeof json === 'string') return [[path, json]];
  if (Array.isArray(json)) return json.flatMap((one, i) => textsIn(one, `${path}[${i}]`));
  return Object.entries(json ?? {}).flatMap(([name, one]) =>
    isDataField(name) ? [] : textsIn(one, `${path}.${name}`),
  );
}

/** `written` is the scenario's text, in which each term gets its place. */
export function unknownTerms({ guide }: ScenarioJson, written: string): ScenarioError[] {
  let searched = 0;
  return textsIn(guide, 'guide').flatMap(([path, text]) =>
    [...text.matchAll(TERM)].flatMap(([marked, term = '']): ScenarioError | [] => {
      if (entryOf(term)) return [];
      // A term that is written with escapes is not found, and gets the previous one's place.
      const from = written.indexOf(marked, searched);
      if (from >= 0) searched = from + marked.length;
      const found = `the unknown term ${JSON.stringify(term)}`;
      return { path, found, allowed: ALLOWED, place: [from < 0 ? searched : from, searched] };
    }),
  );
}
