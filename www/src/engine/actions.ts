/** The commands that the page sends, and selections from the actions that the engine reports. */

import type { EntryForm } from '../../shared/generated/scenario';
import type { ActionKind, Incident, RunAction } from './types';

/** A script entry without its time. */
export type Command = Omit<EntryForm, 'at_ms'>;

export const CRASHES: readonly ActionKind[] = ['kill', 'erase', 'restore'];

export const isCrash = ({ kind }: RunAction): boolean => CRASHES.includes(kind);

export const changesMembership = ({ kind }: RunAction): boolean =>
  kind === 'join' || kind === 'leave';

export const startsClients = ({ kind }: RunAction): boolean =>
  kind === 'shop' || kind === 'workload';

/** Returns the one node that an action is applied to, or '' if it concerns links or the ring. */
export const nodeOf = ({ nodes, others }: Pick<RunAction, 'nodes' | 'others'>): string =>
  (nodes.length === 1 && others.length === 0 && nodes[0]) || '';

/** Returns the one node that a command breaks, repairs, removes or isolates. */
export function victimOf({
  crash,
  pause,
  slow,
  restart,
  resume,
  leave,
  cut,
}: Command): string | undefined {
  const alone = [cut?.from, cut?.to].find((side) => side?.length === 1)?.[0];
  return (crash ?? pause ?? slow ?? restart ?? resume ?? leave)?.node ?? alone;
}

/** Returns the nodes that actions of some kinds were applied to, each once. */
export const nodesOf = (actions: readonly RunAction[], ...kinds: ActionKind[]): string[] =>
  [...new Set(actions.flatMap(({ kind, nodes }) => (kinds.includes(kind) ? nodes : [])))].sort();

/** Returns the faults of some incidents, without their joins and removals. */
export const faultsIn = (incidents: readonly Incident[]): RunAction[] =>
  incidents.flatMap(({ causes }) => causes.filter(({ fault }) => fault));
