/** The account of a delete that a concurrent value has survived. */

import type { KeyView, OpView, Version } from '../engine/types';
import { hasMade, wasDeleted } from '../state/versions';
import { copiesOf, holdersOf } from './copies';
import type { Facts } from './facts';
import { absentAmong } from './placement';
import type { KeySentences } from './sentences';

/** Returns the values that an acknowledged delete had not seen. */
function survivorsOf(facts: Facts, view: KeyView, write: OpView): Version[] {
  const { requests, snap, unreported } = facts;
  const values = view.alive.filter(({ deleted }) => !deleted);
  if (!unreported) return view.alive.some((one) => hasMade(write, one)) ? values : [];
  // Real nodes hide a tombstone beside a value, so only the context tells what the delete had seen.
  const context = requests.find(({ id }) => id === write.context);
  if (context) return values.filter((one) => !wasDeleted([write, context], view.key, one));
  // Without it, the value may be a deleted one whose tombstones are out of sight, or lost.
  return unreported.length > 0 || snap.actions.some(({ kind }) => kind === 'erase') ? [] : values;
}

/** Returns nothing for any other write. */
export function survivorsAccount(
  facts: Facts,
  view: KeyView,
  write: OpView,
): KeySentences | undefined {
  if (write.kind !== 'delete' || write.outcome !== 'ok') return undefined;
  const versions = survivorsOf(facts, view, write);
  const holders = holdersOf(copiesOf(facts, view, versions));
  if (holders.length === 0) return undefined;
  return {
    // A later sentence must name its version, because "it" would mean the delete.
    subject: [],
    required: [{ is: 'survived', request: write, versions, holders }],
    optional: [absentAmong(facts, holders)],
  };
}
