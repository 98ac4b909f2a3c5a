/** Decides what the shop's ring shows now. The drawing and its key are both made from the result. */

import type { HealthReport, HintGroup, SampledRequest } from '../../engine/types';
import { deliverable } from '../../state/handoffs';
import type { RunView } from '../../state/run-store';
import { nounOf } from '../../state/shop/scenario';
import { isUnderLoad, shoppersOf } from '../../state/shop/traffic';
import type { Spotlight } from '../../state/ui-state';
import { type KeyChoice, stateEntries } from '../key-states';
import { ENTRIES_MAX, type KeyEntry } from '../mark-key';
import { drawable, type FollowedRequest, isAffected } from './followed-request';
import { hasFault, type LargeNumber, largeNumber } from './large-number';
import { faultEntries, hintEntries, loadEntries, requestEntry, storyEntries } from './shop-key';

/** With more handoffs at once, their arrows would hide the ring. */
const ARROWS_MAX = 16;

export interface Viewing {
  /** Absent where the key offers no cart to show. */
  choice?: KeyChoice;
  spotlight: Spotlight | null;
  /** Whether the cards of the selected key take the place of everything inside the ring. */
  hasCards: boolean;
  /** Dots have no room for envelopes or meters. */
  hasDots: boolean;
  isBrief: boolean;
  isCompared: boolean;
  follower: FollowedRequest;
  speed: number;
}

interface Activity {
  handoffs?: HintGroup[];
  followed?: SampledRequest;
  ticks?: SampledRequest[];
  entries: KeyEntry[];
}

export interface ShopPicture extends Omit<Activity, 'entries'> {
  number: LargeNumber;
  hints: readonly HintGroup[];
  key: KeyEntry[];
}

/** One thing moves at a time: the hints of a recovery, an affected request, or the ordinary ticks. */
function activityOf(
  run: RunView,
  report: HealthReport,
  { follower, speed, isBrief }: Viewing,
): Activity {
  const isTroubled = hasFault(run, report) || isUnderLoad(report, run.incident);
  const isFlowing =
    !isTroubled && report.health.status === 'recovering' && run.settings.hinted_handoff;
  const handoffs = isFlowing && report.hints.length <= ARROWS_MAX ? deliverable(report) : [];
  if (handoffs.length > 0) return { handoffs, entries: [{ marks: ['hinted'], text: 'handoff' }] };
  const sampled = run.snap?.answers?.requestSample;
  if (!sampled) return { entries: [] };
  const sample = drawable(run, sampled);
  // A rush alone is about the requests that are not served.
  const candidates = sample.filter(({ outcome }) => hasFault(run, report) || outcome === 'failed');
  const followed = isTroubled && follower.current(run, candidates, speed);
  if (followed) return { followed, entries: [requestEntry(followed, isBrief)] };
  const ticks = sample.filter((request) => !isAffected(request));
  // The entry stays between two ticks, so that the key does not flicker.
  const isServing = !isTroubled && shoppersOf(run.actions)?.requests_per_second;
  const entry: KeyEntry = { marks: ['succeeded'], text: 'a request succeeded' };
  return { ticks, entries: ticks.length > 0 || isServing ? [entry] : [] };
}

/** A crossed-out node and an outline can do without their entries. */
const isNeeded = ({ marks: [mark] }: KeyEntry): boolean => mark !== 'down' && mark !== 'selected';

export function shopPicture(run: RunView, report: HealthReport, viewing: Viewing): ShopPicture {
  const { spotlight, hasCards, hasDots, isCompared } = viewing;
  const isBrief = viewing.isBrief || spotlight !== null;
  const subject = { report, n: run.snap?.ring.n ?? 0, noun: nounOf(run) };
  const carts = spotlight && hasCards ? [] : stateEntries(subject, viewing.choice);
  const hints = hasCards || hasDots ? [] : report.hints;
  const states = [
    ...faultEntries(run, isBrief),
    ...carts,
    ...(hasDots ? [] : loadEntries(run)),
    ...hintEntries(run, hints, isBrief),
  ];
  // A ring whose key is full draws no request on top.
  const isStill = spotlight || hasCards || states.filter(isNeeded).length >= ENTRIES_MAX;
  const { entries, ...activity }: Activity = isStill
    ? { entries: spotlight ? storyEntries(spotlight) : [] }
    : activityOf(run, report, viewing);
  const key = [...states, ...entries];
  return {
    ...activity,
    hints,
    number: largeNumber(run, report, spotlight ? 'story' : isCompared ? 'compared' : 'shop'),
    key: key.length > ENTRIES_MAX ? key.filter(isNeeded) : key,
  };
}
