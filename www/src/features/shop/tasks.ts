/** The things to try in the shop. Each is ticked by what a run shows, and keeps its result. */

import { type Command, emptiedNodes, isCrash, nodesOf } from '../../engine/actions';
import type { RunAction } from '../../engine/types';
import { FAULTS } from '../../state/faults';
import type { RingPort } from '../../state/ring-port';
import { failedChanges } from '../../state/shop/outcomes';
import { RUSH } from '../../state/shop/scenario';
import type { PowerCut, ShopSituation, Situation } from '../../state/shop/situation';
import { isUnderLoad } from '../../state/shop/traffic';
import { asZones, cutOff, type Zone } from '../../state/shop/zones';
import { count } from '../../state/text';
import {
  duringIncident,
  elapsed,
  everyKey,
  hasLostDisk,
  isOverloaded,
} from '../../ui/shop/health-words';
import type { Pictures } from '../../ui/shop/shop-page';
import { scalingResult } from './rush-words';
import { costText, gainText, savedText } from './words';

export interface Invitation {
  text: string;
  label: string;
  commands(ring: RingPort): Command[] | Promise<Command[]>;
  /** A node that the commands kill. */
  kills?: string;
}

export interface Task {
  /** Ticks are stored by it, so a task that changes its meaning needs a new title. */
  title: string;
  invitation(situation: ShopSituation): Invitation;
  /** Returns the step that replaces the invitation, if the user is to cause the fault by hand. */
  powerCut?(situation: ShopSituation): PowerCut | undefined;
  /** Says how to end a fault that the page cannot end. */
  remedy?: string;
  /** Whether the latest incident is this task's. */
  isBegun(situation: Situation): boolean;
  /**
   * Once it has begun: returns what the run has shown, or '' if the task is not done. `earlier` is
   * the task's stored result.
   */
  result(situation: ShopSituation, earlier?: string, pictures?: Pictures): string;
}

/** Fewer cart changes than these give no meaningful share. */
const CHANGES_MIN = 30;

/** Returns the latest incident's causes if they all pass a test, and no rush is mixed in. */
export function only({ incident }: Situation, test: (cause: RunAction) => boolean): RunAction[] {
  return incident?.rushes.length === 0 && incident.causes.every(test) ? incident.causes : [];
}

/** Returns the nodes of an incident that consists of kills. */
const killed = (situation: Situation): string[] =>
  nodesOf(
    only(situation, ({ kind }) => kind === 'kill'),
    'kill',
  );

/** Returns the partition of an incident that has no other cause. */
function onlyCut(situation: Situation): RunAction | undefined {
  const cuts = only(situation, ({ kind }) => kind === 'cut');
  return cuts.length === 1 ? cuts[0] : undefined;
}

const hasLoss = (situation: Situation): boolean =>
  duringIncident(situation, situation.report.lost).length > 0;

const isOneZone = ({ zones = [] }: Situation, nodes: readonly string[]): boolean =>
  asZones(zones, nodes).length === 1;

/** E, where there is one that accepts faults. */
export function someNode({ running, name, refusingFaults }: ShopSituation): string {
  const names = running.map(name).filter((node) => !refusingFaults?.includes(node));
  return names[4] ?? names[0] ?? name(0);
}

const lastZone = ({ zones = [] }: Situation): Zone => zones.at(-1) as Zone;

/** A result counts only while all its faults last, because healthy time would dilute the shares. */
export function costOfFault(situation: Situation): string {
  const { report, incident } = situation;
  const isLasting = incident?.causes.every(({ to_ms }) => to_ms === undefined);
  const isMeasured = failedChanges(report.outcomes).whole >= CHANGES_MIN;
  return isLasting && isMeasured && !isOverloaded(situation) ? costText(report.outcomes) : '';
}

function resultOfCut(situation: ShopSituation): string {
  const cost = costOfFault(situation);
  return cost && `${cost} ${gainText(situation)}`.trim();
}

/** In a larger ring, the nodes may be dots too. */
const DISCS_MAX = 48;

export const KILL: Task = {
  title: 'Kill a node',
  invitation: (situation) => ({
    text: `Each ${situation.ring.nodes.length > DISCS_MAX ? 'outer dot' : 'dot'} is a cart, stored on ${count(situation.n, 'node')}. Click a node and kill it: will shoppers notice?`,
    label: FAULTS.kill.begin.label(someNode(situation)),
    commands: () => FAULTS.kill.begin.commands([someNode(situation)]),
    kills: someNode(situation),
  }),
  isBegun(situation) {
    const nodes = killed(situation);
    return nodes.length === 1 || (nodes.length === 2 && !isOneZone(situation, nodes));
  },
  result(situation, earlier) {
    const [nodes, cost] = [killed(situation), costOfFault(situation)];
    if (nodes.length === 1) return cost;
    // The title speaks of one node, so the result of two names them.
    const [lead, saved] = [`With ${nodes.join(' and ')} down,`, savedText(situation)];
    // It replaces another result only if it shows the sloppy quorum's gain.
    if (!saved && earlier && !earlier.startsWith(lead)) return earlier;
    return cost && `${lead} ${saved || cost.charAt(0).toLowerCase() + cost.slice(1)}`;
  },
};

export const LOSE_ZONE: Task = {
  title: 'Lose a data centre',
  invitation: (situation) => ({
    text: 'If a whole data centre loses power, can the rest of the ring serve its shoppers?',
    label: `Switch ${lastZone(situation).name} off`,
    commands: () => FAULTS.kill.begin.commands(lastZone(situation).nodes),
    kills: lastZone(situation).nodes[0],
  }),
  isBegun: (situation) => isOneZone(situation, killed(situation)),
  result: costOfFault,
};

export const CUT_OFF_ZONE: Task = {
  title: 'Cut off a data centre',
  invitation: (situation) => ({
    text: 'What does it cost if a data centre keeps its shoppers, but cannot reach the others?',
    label: `Cut ${lastZone(situation).name} off`,
    commands: () => [cutOff(situation.ring.nodes, lastZone(situation).name)],
  }),
  isBegun(situation) {
    const cut = onlyCut(situation);
    return cut !== undefined && [cut.nodes, cut.others].some((side) => isOneZone(situation, side));
  },
  result: resultOfCut,
};

export const SPLIT: Task = {
  title: 'Split the ring',
  invitation: ({ ring: { nodes } }) => ({
    text: 'What does it cost shoppers if two halves of the ring cannot reach each other?',
    label: 'Split it in half',
    commands() {
      const [names, half] = [nodes.map(({ name }) => name), nodes.length >> 1];
      return FAULTS.cut.begin.commands(names.slice(0, half), { others: names.slice(half) });
    },
  }),
  isBegun: (situation) => onlyCut(situation) !== undefined,
  result: resultOfCut,
};

export const SERVE_RUSH: Task = {
  title: 'Serve a holiday rush',
  invitation: () => ({
    text: `A holiday rush would bring ${RUSH} requests a second. These machines are slow on purpose: can they keep up?`,
    label: 'Start the rush',
    commands: () => [{ traffic: { requests_per_second: RUSH } }],
  }),
  isBegun: (situation) => isOverloaded(situation) || Boolean(situation.incident?.rushes.length),
  result: (situation) =>
    isUnderLoad(situation.report, situation.incident) ? scalingResult(situation) : '',
};

/** Returns whether a node that has lost its disk was the last of the incident to restart. */
function isLastRepaired({ incident }: Situation): boolean {
  const { causes = [], to_ms: last_ms = Infinity } = incident ?? {};
  const emptied = emptiedNodes(causes);
  return causes.some(
    ({ nodes: [node = ''], to_ms = 0 }) => emptied.includes(node) && to_ms > last_ms - 1,
  );
}

export const LOSE_DISK: Task = {
  title: 'Lose a disk',
  invitation: (situation) => ({
    text: 'If a node loses everything that it stored, can repair refill it?',
    label: `Lose ${someNode(situation)}’s disk`,
    commands: () => FAULTS.erase.begin.commands([someNode(situation)]),
    kills: someNode(situation),
  }),
  isBegun: (situation) => hasLostDisk(situation) && !hasLoss(situation),
  result(situation) {
    const { ended_ms, recovery_ms } = situation.report.recovery ?? {};
    // The time runs from the end of the last fault, so another one would falsify it.
    const isAlone = only(situation, isCrash).length > 0 && isLastRepaired(situation);
    if (!isAlone || typeof ended_ms !== 'number' || typeof recovery_ms !== 'number') return '';
    return `${everyKey(situation)} had its replicas again in ${elapsed(ended_ms - recovery_ms)}.`;
  },
};

export const LOSE_CART: Task = {
  title: 'Lose a cart for good',
  invitation: ({ n }) => ({
    text: 'If every replica of a cart loses its disk at once, can anything bring the cart back?',
    label: `Lose ${count(n, 'disk')}`,
    commands: async (ring) => FAULTS.erase.begin.commands(await ring.replicasOf('cart-0')),
  }),
  isBegun: hasLoss,
  result: (situation) =>
    `${count(duringIncident(situation, situation.report.lost).length, 'cart')} lost acknowledged writes.`,
};

/** Whether a task's next step is the table, because a majority pays differently for its fault. */
export const leadsToTable = (task: Task): boolean => task === CUT_OFF_ZONE || task === SPLIT;
