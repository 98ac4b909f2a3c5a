// @ts-check
// The zones of the edge ring's nodes.

import { existsSync, readFileSync } from 'node:fs';
import { StartError } from './start-error.mjs';

const NEW_RING =
  'For other zones, start a new ring with --data, and copy the data with `ring export` and `ring import`.';

/**
 * Returns the zone of each node, or nothing for a ring without zones. Existing nodes keep their
 * zones. Each new one joins the first of the smallest, so the nodes of a new ring take turns.
 * @param {{ count: number, stored: string[] | null, wanted?: string }} ring `stored` has the zones
 *   of the existing nodes, and is null for a new ring. `wanted` is the value of `--zones`.
 * @returns {string[]}
 */
export function chooseZones({ count, stored, wanted }) {
  const existing = [...new Set(stored)];
  const zones = wanted?.split(',').map((zone) => zone.trim()) ?? existing;
  const refuse = (/** @type {string} */ why) =>
    new StartError(`--zones: found ${wanted || 'nothing'}, ${why}`, 2);
  if (zones.includes('') || new Set(zones).size < zones.length) {
    throw refuse('allowed distinct names with commas between them, such as West,Central,East');
  }
  if (stored?.length === 0 && zones.length > 0) {
    throw refuse(`but the ring in this folder has no zones. ${NEW_RING}`);
  }
  if (existing.some((zone, at) => zone !== zones[at])) {
    const kept = `the ring in this folder keeps its zones, ${existing.join(',')}`;
    throw refuse(`but ${kept}. Leave out --zones, or name those first. ${NEW_RING}`);
  }
  const chosen = [...(stored ?? [])];
  const size = (/** @type {string} */ zone) => chosen.filter((other) => other === zone).length;
  while (zones.length > 0 && chosen.length < count) {
    chosen.push([...zones].sort((a, b) => size(a) - size(b))[0] ?? '');
  }
  const empty = zones.find((zone) => size(zone) === 0);
  if (empty) throw refuse(`but no node would be in ${empty}. Raise --nodes.`);
  return chosen;
}

/**
 * Returns the zone of each node of an existing ring, or null. The file outlasts the journals.
 * @param {string} data
 * @param {boolean} hasJournals
 * @returns {string[] | null}
 */
export function storedZones(data, hasJournals) {
  const file = `${data}/zones`;
  if (existsSync(file)) return readFileSync(file, 'utf8').trim().split(',');
  return hasJournals ? [] : null;
}
