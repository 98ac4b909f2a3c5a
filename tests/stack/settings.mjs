// The settings that a user can choose for a real ring, as generators.

import * as fc from 'fast-check';

const PLAIN = { noNullPrototype: true };
/** Draws the first value, which is the default, half of the time. */
const mostly = (usual, ...others) => fc.oneof(fc.constant(usual), fc.constantFrom(...others));
const rarely = (value) => fc.constantFrom(undefined, undefined, undefined, undefined, value);

/** The values of the settings that every host takes, defaults first. */
export const CHOICES = {
  n: [3, 1, 2, 4, 5],
  r: [2, 1, 3, 4, 5],
  w: [2, 1, 3, 4, 5],
  versioning: ['dotted', 'vector-clock', 'record-clock', 'last-write-wins'],
  quorum: ['sloppy', 'strict', 'primaries'],
  read_repair: [true, 'blocking', false],
  partitioning: [
    { strategy: 3 },
    { strategy: 1, tokens_per_node: 4 },
    { strategy: 2, tokens_per_node: 4, partitions: 32 },
    { strategy: 3, partitions: 32 },
  ],
};

/** Generates N, R and W. */
export const quorum = fc
  .tuple(mostly(...CHOICES.n), mostly(...CHOICES.r), mostly(...CHOICES.w))
  .map(([n, ...others]) => [n, ...others.map((one) => 1 + ((one - 1) % n))]);

export const modes = fc.record(
  {
    versioning: mostly(...CHOICES.versioning),
    quorum: mostly(...CHOICES.quorum),
    read_repair: mostly(...CHOICES.read_repair),
  },
  PLAIN,
);

/** Generates the settings that only a deployment's `CONFIG` takes. */
export const deployment = fc.record(
  {
    partitioning: mostly(undefined, ...CHOICES.partitioning.slice(1)),
    forward_puts: rarely(true),
    safe_recovery: rarely(false),
    hinted_handoff: rarely(false),
    anti_entropy: rarely(false),
    admission_control: rarely(false),
    failure_detection: rarely('local'),
    suspect_phi: rarely(8),
    clock_entries_max: rarely(2),
  },
  PLAIN,
);

/** Returns the settings of a case as a `config`, without combinations that a node refuses. */
export function configOf({ hosts, quorum: [n, r, w], modes, deployment }) {
  const config = { n, r, w, ...(hosts === 'durable-object' && deployment), ...modes };
  if (!/clock/.test(config.versioning)) config.clock_entries_max = undefined;
  if (config.failure_detection === 'local') config.suspect_phi = undefined;
  return JSON.parse(JSON.stringify(config));
}
