/** The account of a node, for a picture that shows no key. */

import { counted, plural } from '../../shared/prose.ts';
import { emptiedNodes } from '../engine/actions';
import type { Version } from '../engine/types';
import { markNode } from '../state/node-marks';
import { descendsFrom } from '../state/versions';
import type { Facts } from './facts';
import { absenceOf, isReachable } from './reach';
import type { Sentences } from './sentences';
import { refillText } from './transfer';

export function nodeAccount(facts: Facts, name: string): Sentences {
  const { state, actions } = facts.snap;
  const absence = absenceOf(facts, name);
  const status = `${markNode(name)} is ${absence ?? 'running'}`;
  const node = state.nodes[name];
  // The page knows only what real nodes store of the selected key.
  if (!node || facts.unreported) return { required: [`${status}.`] };
  if (absence === 'down' && emptiedNodes(actions).includes(name)) {
    const refill = facts.outlook?.settings.anti_entropy
      ? 'Then anti-entropy can'
      : 'Only repairs and new writes can';
    const next = `It will restart empty. ${refill} refill ${refillText(facts, name)}.`;
    return { required: [`${status}, and has lost its disk.`, next] };
  }
  if (!node.keys) return { required: [`${status}.`] };
  const keys = Object.entries(node.keys);
  const hints = node.hints.length > 0 ? ` and ${counted(node.hints.length, 'hint')}` : '';
  const stores = `${status}, and stores ${keys.length ? counted(keys.length, 'key') : 'no key'}${hints}.`;
  if (!absence) return { required: [stores] };
  if (keys.length === 0)
    return { required: [stores, hints ? 'Hints wait with their holder.' : 'No data is affected.'] };
  const others = Object.entries(state.nodes).filter(([other]) => isReachable(facts, other));
  const isElsewhere = (key: string, version: Version): boolean =>
    others.some(([, other]) =>
      other.keys?.[key]?.some(
        ({ id, clock }) => id === version.id || descendsFrom(clock, version.clock),
      ),
    );
  const unique = keys.filter(([key, versions]) => !versions.every((one) => isElsewhere(key, one)));
  const { length } = unique;
  const rest =
    length === 0
      ? `${plural(keys.length, 'That key', 'Each of those keys')} is also on a node that can be reached.`
      : `${counted(length, 'key has', 'keys have')} a version that no reachable replica stores.`;
  return { required: [stores, rest] };
}
