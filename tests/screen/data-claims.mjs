// Judges what the whiteboard says of many keys, and of the mechanisms that change a key's copies.
// It computes each key's replicas itself, from MD5 and the tokens.

import { createHash } from 'node:crypto';

/** Returns a key's position as a fraction of the circle. */
export const angleOf = (key) => createHash('md5').update(key).digest().readUIntBE(0, 6) / 2 ** 48;

/** Returns the first N distinct nodes clockwise from a key. */
export function replicasOf({ ends, owners, nodes, n }, key) {
  const distance = (end) => (end - angleOf(key) + 1) % 1;
  const tokens = owners.flatMap((owner, i) =>
    owner === null ? [] : { name: nodes[owner].name, end: ends?.[i] ?? (i + 1) / owners.length },
  );
  tokens.sort((one, other) => distance(one.end) - distance(other.end));
  return [...new Set(tokens.map(({ name }) => name))].slice(0, n);
}

export const addedKeys = (count) => Array.from({ length: count }, (_, i) => `cart:${i + 1}`);

/** Returns how often each node is a replica of these keys. A key may be repeated. */
export function loadOf(ring, keys) {
  const counts = {};
  for (const node of keys.flatMap((key) => replicasOf(ring, key)))
    counts[node] = (counts[node] ?? 0) + 1;
  return counts;
}

/** Returns how many replicas each node takes from each other, by "from to". */
export function movesOf(before, after, keys) {
  const counts = {};
  for (const key of keys) {
    const [old, now] = [replicasOf(before, key), replicasOf(after, key)];
    const from = old.find((node) => !now.includes(node)) ?? null;
    for (const to of now.filter((node) => !old.includes(node)))
      counts[`${from} ${to}`] = (counts[`${from} ${to}`] ?? 0) + 1;
  }
  return counts;
}

/** Returns the keys of a batch's reads. */
export function readKeys({ to, requests, hot }) {
  const others = hot === undefined ? requests : Math.floor(requests / 2);
  return Array.from({ length: requests }, (_, i) => (i < others ? `cart:${(i % to) + 1}` : hot));
}
