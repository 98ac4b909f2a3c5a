// @ts-check
// Combines the flags of the edge ring with what its data folder stores.

import { randomBytes } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { StartError } from './start-error.mjs';
import { chooseZones, storedZones } from './zones.mjs';

const NAMES = [...'ABCDEFGHIJKLMNOPQRSTUVWX'];
const NODES_MIN = 3;
const NODES_DEFAULT = 6;
/** The nodes of a data folder that has journals but no node list. */
const UNLISTED_NODES = 'A,B,C';

export const FLAGS = /** @type {const} */ ({
  port: { type: 'string', default: '8787' },
  data: { type: 'string', default: '.dynamo/edge' },
  nodes: { type: 'string' },
  zones: { type: 'string' },
  'store-mib': { type: 'string' },
  versioning: { type: 'string' },
  quorum: { type: 'string' },
  'read-repair': { type: 'string' },
});

/** @typedef {{ port: string, data: string } & Partial<Record<keyof typeof FLAGS, string>>} Flags */

/**
 * Throws if the flags are invalid, or do not fit the folder. Writes nothing.
 * @param {Flags} flags
 */
export function chooseRing(flags) {
  const { data } = flags;
  const port = Number(flags.port);
  if (!Number.isInteger(port) || port < 1 || port > 65_535) {
    throw new StartError(`--port: found ${flags.port}, allowed 1 to 65535`, 2);
  }
  const hasJournals = existsSync(`${data}/objects`);
  const stored = storedZones(data, hasJournals);
  // Stored zones belong to the stored nodes, so those stay too.
  const nodes = chooseNodes(`${data}/nodes`, stored !== null, flags.nodes);
  return {
    port,
    hasJournals,
    isNewSecret: !existsSync(`${data}/secret`) && !process.env.DYNAMO_SECRET,
    secret: chooseSecret(`${data}/secret`, hasJournals),
    nodes,
    zones: chooseZones({ count: nodes.length, stored, wanted: flags.zones }),
  };
}

/**
 * Returns the names of the ring's nodes. An existing ring keeps its nodes, and may gain more.
 * @param {string} file
 * @param {boolean} hasJournals
 * @param {string | undefined} wanted The value of `--nodes`.
 * @returns {string[]}
 */
function chooseNodes(file, hasJournals, wanted) {
  const list = existsSync(file) ? readFileSync(file, 'utf8').trim() : UNLISTED_NODES;
  const existing = hasJournals ? list.split(',') : [];
  const count = Number(wanted ?? (existing.length || NODES_DEFAULT));
  if (!Number.isInteger(count) || count < NODES_MIN || count > NAMES.length) {
    throw new StartError(`--nodes: found ${wanted}, allowed ${NODES_MIN} to ${NAMES.length}`, 2);
  }
  if (count < existing.length) {
    const kept = `the ring in ${dirname(file)} keeps its ${existing.length} nodes`;
    throw new StartError(`--nodes: found ${wanted}, but ${kept}. Use --data for a new ring.`, 2);
  }
  return [...new Set([...existing, ...NAMES])].slice(0, count);
}

/**
 * Returns the stored secret, else `DYNAMO_SECRET`, else a new one.
 * @param {string} file
 * @param {boolean} hasJournals
 * @returns {string}
 */
function chooseSecret(file, hasJournals) {
  const given = process.env.DYNAMO_SECRET?.trim().toLowerCase();
  if (given !== undefined && !/^[0-9a-f]{32}$/.test(given)) {
    const found =
      given.length === 32
        ? `a non-hex character at position ${given.search(/[^0-9a-f]/) + 1}`
        : `${given.length} characters`;
    throw new StartError(`DYNAMO_SECRET: found ${found}, allowed 32 hex digits (0-9, a-f, A-F)`, 2);
  }
  if (existsSync(file)) {
    const stored = readFileSync(file, 'utf8').trim().toLowerCase();
    if (!given || given === stored) return stored;
    const advice = 'Unset the variable, or move the file away if it is the wrong one.';
    throw new StartError(`DYNAMO_SECRET differs from the secret stored in ${file}. ${advice}`, 2);
  }
  if (given || !hasJournals) return given ?? randomBytes(16).toString('hex');
  throw new StartError(`${file} is missing. Restore it, or set DYNAMO_SECRET to the secret.`, 2);
}
