/** The phrases that all stories share: lists of nodes, the contents of carts, and causes. */

import { type Contents, contentsText } from '../../narrator/steps';
import { FAULTS, type FaultKind, isFault, type Phrase } from '../../state/faults';
import { groupsOf } from '../../state/groups';
import { listOf } from '../../state/name-lists';
import { markNode } from '../../state/node-marks';
import { isShopCart } from '../../state/shop/scenario';
import { shortened } from '../../state/text';
import { elapsed } from '../../ui/shop/health-words';
import type { Cause, CauseKind } from './actions';
import { distinct, type Facts } from './facts';
import type { Moment } from './story';

const NAMES_MAX = 12;

export const list = (items: readonly string[]): string => listOf(items, NAMES_MAX);

export const sentences = (...parts: (string | false | undefined)[]): string =>
  parts.filter(Boolean).join(' ');

/** Returns the form that agrees with a number of distinct subjects. */
export const agree = (subjects: readonly unknown[], one: string, many: string): string =>
  distinct(subjects).length === 1 ? one : many;

export const namesOf = ({ names }: Moment, nodes: readonly number[]): string =>
  list(
    distinct(nodes)
      .sort((a, b) => a - b)
      .map((node) => (names[node] ? markNode(names[node]) : 'a new node')),
  );

export interface Words {
  key: string;
  isCart: boolean;
  /** "cart" or "key". */
  noun: string;
  /** "shopper" or "client". */
  person: string;
  names(...nodes: number[]): string;
  /** Returns the nodes, followed by the form of a verb that agrees with them. */
  subject(nodes: readonly number[], one: string, many: string): string;
  contentsOf(versions: readonly number[]): Contents;
  contents(versions: readonly number[]): string;
  versionName(version: number): string;
}

export function wordsOf(facts: Facts): Words {
  const { moment, trace } = facts;
  const key = shortened(moment.keyName(trace.key));
  const isCart = moment.isShop && isShopCart(trace.key);
  const [noun, person] = isCart ? ['cart', 'shopper'] : ['key', 'client'];
  const contentsOf = (versions: readonly number[]): Contents => ({
    values: versions.map((version) => trace.versions[version]?.value ?? null),
    isCart,
  });
  return {
    ...{ key, isCart, noun, person, contentsOf },
    names: (...nodes) => namesOf(moment, nodes),
    subject: (nodes, one, many) => `${namesOf(moment, nodes)} ${agree(nodes, one, many)}`,
    contents: (versions) => contentsText(contentsOf(versions)),
    versionName(version) {
      const value = trace.versions[version]?.value;
      return value
        ? `the version with ${contentsText(contentsOf([version]))}`
        : `the ${value === '' ? 'empty version' : 'tombstone'}`;
    },
  };
}

/** What was done to one node, and to several. */
const VERBS: Record<Exclude<CauseKind, FaultKind>, Phrase> = {
  traffic: ['raised the traffic'],
  join: ['added'],
  leave: ['removed'],
};

/** Describes actions of one kind, or one action on links. */
function clauseOf(moment: Moment, causes: readonly Cause[], at_ms: number): string {
  const actions = distinct(causes.map(({ action }) => action));
  const [{ kind, nodes, others, isOwn }] = actions as [Cause['action']];
  const [one, many = one]: Phrase = isFault(kind) ? FAULTS[kind].caused : VERBS[kind];
  const when = ({ from_ms, to_ms }: Cause['action']): string => {
    const hasEnded = from_ms < to_ms && to_ms <= at_ms && kind !== 'erase' && kind !== 'restore';
    return `at ${elapsed(from_ms)}${hasEnded ? ` (until ${elapsed(to_ms)})` : ''}`;
  };
  const who = isOwn ? 'you' : 'the scenario';
  if (others.length > 0) {
    const ends = causes.flatMap(({ link = [] }) => link);
    const [left, right] = [nodes, others].map((side) =>
      namesOf(
        moment,
        ends.filter((it) => side.includes(it)),
      ),
    );
    const effect =
      kind === 'cut' ? `, separating ${left} from ${right}` : ` from ${left} to ${right}`;
    return `${who} ${one} ${actions.map(when)}${left && right ? effect : ''}`;
  }
  const targets = groupsOf(actions, when).map(([time, group]) =>
    sentences(
      namesOf(
        moment,
        group.flatMap((action) => action.nodes),
      ),
      time,
    ),
  );
  return `${who} ${agree(
    actions.flatMap((action) => action.nodes),
    one,
    many,
  )} ${list(targets)}`;
}

/** Names all the causes of what happened at some time. Returns '' if there is none. */
export function causeSentence(
  moment: Moment,
  causes: readonly Cause[],
  at_ms: number,
  lead?: string,
): string {
  const sorted = [...causes].sort((one, other) => one.action.from_ms - other.action.from_ms);
  const groups = groupsOf(sorted, ({ action }) =>
    action.others.length > 0 ? action : `${action.kind} ${action.isOwn}`,
  );
  const clauses = groups.map(([, group]) => clauseOf(moment, group, at_ms));
  const opening = lead ?? agree(clauses, 'The cause', 'The causes');
  return clauses.length ? `${opening}: ${clauses.join('; ')}.` : '';
}
