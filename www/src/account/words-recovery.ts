/** The wording of the claims that name a mechanism of recovery, past or future. */

import { markNode, nodeList, withVerb } from '../state/node-marks';
import type { Mechanism } from '../state/outlook/outlook';
import { duration } from '../state/text';

const NAMES: Record<Mechanism, string> = {
  handoff: 'Hinted handoff',
  read_repair: 'Read repair',
  anti_entropy: 'Anti-entropy',
  transfer: 'A transfer',
};

interface Recovered {
  mechanism: Mechanism;
  to: string[];
  from?: string[];
  took_ms?: number;
  isRefill: boolean;
  isSuperseded: boolean;
}

function recovered(claim: Recovered): string {
  const { mechanism, to, from = [], took_ms } = claim;
  const verb = mechanism === 'transfer' ? 'reached' : claim.isRefill ? 'refilled' : 'updated';
  const what = claim.isSuperseded
    ? `had brought ${nodeList(to)} an earlier version`
    : `${verb} ${nodeList(to)}`;
  const source = from.length > 0 ? ` from ${nodeList(from)}` : '';
  return `${NAMES[mechanism]} ${what}${source}${took_ms ? ` after ${duration(took_ms)}` : ''}.`;
}

/** A repair can come once `all` these nodes and any of `either` have returned. */
export interface Condition {
  all: string[];
  either: string[];
  mustHeal: boolean;
}

function conditionText({ all, either, mustHeal }: Condition): string {
  const marked = either.map(markNode);
  const choice = `${marked.slice(0, -1).join(', ')} or ${marked.at(-1)}`;
  const ofEither = all[0] ? `${nodeList(all)} and either ${choice} return` : `${choice} returns`;
  const returns = either[0] ? ofEither : all[0] && withVerb(all, 'returns', 'return');
  return [returns, mustHeal && 'the partition heals'].filter(Boolean).join(' and ');
}

export const RECOVERY_WORDS = {
  recovered,
  'kept-own-hint': ({ nodes }: { nodes: string[] }) =>
    `${withVerb(nodes, 'became a replica, and kept its hint as its own copy', 'became replicas, and kept their hints as their own copies')}.`,
  'hints-dropped': ({ holders, owners }: { holders: string[]; owners: string[] }) =>
    `Hinted handoff has ended: ${withVerb(holders, 'has dropped its hint', 'have dropped their hints')} for ${nodeList(owners)}.`,
  'can-repair': (claim: { nodes: string[]; isRefill: boolean; once?: Condition }) => {
    const when = claim.once ? `once ${conditionText(claim.once)}` : 'later';
    return `Anti-entropy can ${claim.isRefill ? 'refill' : 'update'} ${nodeList(claim.nodes)} ${when}.`;
  },
  'not-reached': ({ by, nodes }: { by: 'anti_entropy' | 'transfer'; nodes: string[] }) =>
    `${by === 'transfer' ? 'The transfer' : NAMES[by]} has not reached ${nodeList(nodes)} yet.`,
  'awaits-request': (claim: { nodes: string[]; hasReadRepair: boolean; isBrief?: boolean }) => {
    const off = claim.hasReadRepair ? 'Anti-entropy is' : 'Anti-entropy and read repair are';
    const waits = `${withVerb(claim.nodes, 'waits', 'wait')} for ${claim.hasReadRepair ? 'read repair' : 'a write'}.`;
    return claim.isBrief ? waits : `${off} off, so ${waits}`;
  },
};
