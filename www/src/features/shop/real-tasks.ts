/** The things to try on real nodes: those of the simulated shop that they allow, and their own. */

import { count } from '../../state/text';
import { hasLostDisk, memberCount } from '../../ui/health-words';
import type { ShopSituation } from '../../ui/shop-ring';
import { growth } from './scaling';
import {
  CUT_OFF_ZONE,
  costOfFault,
  KILL,
  LOSE_CART,
  LOSE_DISK,
  LOSE_ZONE,
  only,
  SPLIT,
  type Task,
} from './tasks';
import { costText } from './words';

/** Where no window can open, the data centre is switched off as in the simulator. */
const CLOSE_ZONE: Task = {
  ...LOSE_ZONE,
  title: 'Close a data centre',
  powerCut: ({ powerCuts }) => powerCuts?.window,
};

const STOP_SERVER: Task = {
  ...LOSE_ZONE,
  title: 'Stop the server',
  powerCut: ({ powerCuts }) => powerCuts?.server,
  remedy: 'Now start the server again.',
  isBegun: (situation) => only(situation, ({ kind }) => kind === 'pause').length > 1,
  result: (situation) => (situation.running.length > 0 ? costOfFault(situation) : ''),
};

const ADD_NODES: Task = {
  title: 'Add nodes',
  invitation: (situation) => ({
    text: 'New nodes join, and take over some of the carts. Will shoppers notice?',
    label: 'Grow the ring',
    commands: () => growth(situation).commands,
  }),
  isBegun: (situation) => only(situation, ({ kind }) => kind === 'join').length > 0,
  result(situation) {
    const { health, outcomes } = situation.report;
    if (health.status !== 'healthy' || outcomes.changes.acknowledged === 0) return '';
    return `The ring grew to ${count(memberCount(situation), 'node')}. ${costText(outcomes)}`;
  },
};

/** With few replicas, the disk takes writes with it, and no later task would show that. */
const LOSE_ANY_DISK: Task = {
  ...LOSE_DISK,
  isBegun: (situation) => hasLostDisk(situation),
  result: (situation) => (LOSE_CART.isBegun(situation) ? LOSE_CART : LOSE_DISK).result(situation),
};

export function realTasksFor(situation: ShopSituation): readonly Task[] {
  const { zones = [], powerCuts, room = 0, refusingFaults = [] } = situation;
  const mayKill = refusingFaults.length < memberCount(situation);
  const mayGrow = room >= Math.max(1, zones.length) || ADD_NODES.isBegun(situation);
  const ofWholeRing = zones.length > 1 ? [CLOSE_ZONE, CUT_OFF_ZONE] : [SPLIT];
  return [
    ...(powerCuts?.server ? [STOP_SERVER] : []),
    ...(mayKill ? [KILL] : []),
    ...(refusingFaults.length === 0 ? ofWholeRing : []),
    ...(mayGrow || !mayKill ? [ADD_NODES] : []),
    ...(mayKill ? [LOSE_ANY_DISK] : []),
  ];
}
