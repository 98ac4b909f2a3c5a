/** What a scenario is to the page, and the ring that it opens on. */

import firstMinute from '../../../content/first-minute.json';
import sixNodes from '../../../content/six-nodes.json';
import type { BoardForm } from '../../../shared/generated/scenario';
import type { Step } from './format';

export interface ScenarioJson {
  title?: string;
  note?: string;
  seed?: string | number;
  config?: Record<string, unknown>;
  guide?: Step[];
  detours?: boolean;
  board?: BoardForm;
  script?: { at_ms: number; [act: string]: unknown }[];
  [field: string]: unknown;
}

/** The cart that a card offers, and that the story is about. */
export const CART = 'cart:ann';

/**
 * The ring that `layout=explore` opens on. Its links are long (20 to 70 ms, across a continent), so that a
 * message is seen to travel at 100 ms a second; the timeouts have grown with them.
 */
const OPENING: ScenarioJson = sixNodes;

/** The ring that Learn opens on. */
export const FIRST_MINUTE: ScenarioJson = firstMinute;

export const opening = (): { title: string; scenario: ScenarioJson } => ({
  title: OPENING.title ?? '',
  scenario: OPENING,
});

/** Splits a title of the form "Topic: sentence". Without a colon, the sentence is empty. */
export function splitTitle(title: string): [topic: string, sentence: string] {
  const [, topic = title, rest = ''] = /^(.+?): (.+)$/.exec(title) ?? [];
  return [topic, rest.charAt(0).toUpperCase() + rest.slice(1)];
}

/** The key that a script's first request is about; empty where it has none. */
export function firstKey({ script = [] }: ScenarioJson): string {
  const asked = [...script].sort((one, other) => one.at_ms - other.at_ms);
  for (const { put, get, delete: gone } of asked) {
    const { key } = (put ?? get ?? gone ?? {}) as { key?: string };
    if (key) return key;
  }
  return '';
}

/** The same scenario from another seed. */
export const reseeded = (scenario: ScenarioJson, seed: string): ScenarioJson => ({
  ...scenario,
  seed,
});
