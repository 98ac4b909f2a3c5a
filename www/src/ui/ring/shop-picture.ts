/** Decides what the shop's ring shows now. The drawing and its key are both made from the result. */

import { plural } from '../../../shared/prose.ts';
import type { HealthReport, HintGroup, SampledRequest } from '../../engine/types';
import type { RunView } from '../../state/run-store';
import type { Flight, RecoveryScene } from '../../state/shop/recovery';
import { CIRCLE_MAX, nounOf } from '../../state/shop/scenario';
import { isUnderLoad, shoppersOf } from '../../state/shop/traffic';
import type { Framing } from '../../state/teaching';
import type { Spotlight } from '../../state/ui-state';
import { ENTRIES_MAX, type KeyEntry } from '../mark-key';
import type { Mark } from '../marks';
import { type KeyChoice, stateEntries } from '../shop/key-states';
import { SMALL_RING } from '../tint';
import { drawable, type FollowedRequest, isAffected } from './followed-request';
import type { Split } from './geometry';
import { hasRoomFor, withoutHealthyKeys } from './key-room';
import {
  hasFault,
  type LargeNumber,
  largeNumber,
  sideNumber,
  stillSuspecting,
} from './large-number';
import { type GossipPicture, gossipPicture, LINES_MAX, newsEntry } from './shop-gossip';
import {
  faultEntries,
  hintEntries,
  loadEntries,
  recoveryEntries,
  requestEntry,
  runningEntry,
  splitEntries,
  storyEntries,
  zonesEntry,
} from './shop-key';
import { type SideFigures, sideFigures } from './side-figures';

export interface Viewing {
  /** Absent where the key offers no cart to show. */
  choice?: KeyChoice;
  spotlight: Spotlight | null;
  /** Whether the cards of the selected key take the place of everything inside the ring. */
  hasCards: boolean;
  /** Dots have no room for meters. */
  hasDots: boolean;
  /** Whether the switch Show gossip is on. Absent in a picture that shows neither gossip nor news. */
  showsGossip?: boolean;
  isBrief: boolean;
  /** The characters that fit on a line of the key, if it is narrow. */
  lineLength?: number;
  isCompared: boolean;
  follower: FollowedRequest;
  speed: number;
  /** The two sides of a partition, if it is drawn as two rings or compared with another design's. */
  sides?: Split['sides'];
  recovery?: RecoveryScene;
  /** Whether a recovery is slowed or replayed. */
  isWatched?: boolean;
  hasMotion?: boolean;
  framing?: Framing;
  /** Names the single messages that are drawn. */
  messages?: KeyEntry;
}

interface Activity {
  followed?: SampledRequest;
  ticks?: SampledRequest[];
  entries: KeyEntry[];
}

export interface ShopPicture extends Omit<Activity, 'entries'> {
  number: LargeNumber;
  /** They replace the number: on two rings, or on one that is compared. */
  sides?: SideFigures[];
  sideNumbers?: LargeNumber[];
  recovery?: RecoveryScene;
  isRecovering: boolean;
  /** Whether the key has no room to name single messages, which are then not drawn. */
  isFull: boolean;
  hasMotion?: boolean;
  /** Those that are drawn at their holders. */
  hints: readonly HintGroup[];
  gossip?: GossipPicture;
  /** The keys whose marks are circled. */
  circled: readonly string[];
  key: KeyEntry[];
}

const hidesHints = (framing?: Framing): boolean =>
  framing === 'no-hints' || framing === 'last-replica';

/** Returns the keys that have E and F among their replicas. The shop's nodes have one token each. */
function keysOnEAndF(run: RunView, { keys }: HealthReport): string[] {
  const { ends, owners = [], n = 0 } = run.snap?.ring ?? {};
  return keys.flatMap(({ key, angle }) => {
    const first = Math.max(0, ends?.findIndex((end) => angle <= end) ?? 0);
    const replicas = [...owners, ...owners].slice(first, first + n);
    return ['E', 'F'].every((name) => replicas.includes(run.nodeIndex(name))) ? key : [];
  });
}

/** One thing moves at a time: an affected request, or the ordinary ticks. */
function activityOf(
  run: RunView,
  report: HealthReport,
  { follower, speed, isBrief, framing }: Viewing,
): Activity {
  const isTroubled = hasFault(run, report) || isUnderLoad(report, run.incident);
  const sampled = run.snap?.answers?.requestSample;
  if (!sampled) return { entries: [] };
  const sample = drawable(run, sampled);
  // A rush alone is about the requests that are not served.
  // Among many nodes, one of which is down, a read with siblings would only displace a sloppy write.
  const skipsSiblings = run.frame.nodes > SMALL_RING && run.snap?.ring.cuts.length === 0;
  // A write that has tried node after node would bury the ring under its arrows.
  const legsMax = 2 * (run.snap?.ring.n ?? 0);
  const drawn = sample.filter((it) => it.replicas.length + it.fallbacks.length <= legsMax);
  const candidates = drawn.filter(({ outcome }) =>
    hasFault(run, report) ? !(skipsSiblings && outcome === 'siblings') : outcome === 'failed',
  );
  // An affected request has arrows to its fallback nodes.
  const followed = isTroubled && !hidesHints(framing) && follower.current(run, candidates, speed);
  if (followed) return { followed, entries: [requestEntry(followed, isBrief)] };
  const ticks = sample.filter((request) => !isAffected(request));
  // The entry stays between two ticks, so that the key does not flicker.
  const isQuiet = !isTroubled || hidesHints(framing);
  const isServing = isQuiet && shoppersOf(run.actions)?.requests_per_second;
  const entry: KeyEntry = { marks: ['succeeded'], text: 'a request succeeded' };
  return { ticks, entries: ticks.length > 0 || isServing ? [entry] : [] };
}

/** The marks that can do without their entries, in the order in which a full key omits them. */
const OPTIONAL: Mark[] = ['down', 'selected', 'hinted', 'running'];

const isNeeded = ({ marks: [mark], further }: KeyEntry): boolean =>
  further !== undefined || !OPTIONAL.includes(mark);

const shortened = (entries: KeyEntry[]): KeyEntry[] =>
  OPTIONAL.reduce(
    (key, mark) =>
      key.length > ENTRIES_MAX ? key.filter((it) => it.marks[0] !== mark || it.further) : key,
    entries,
  );

/** Takes the hints that are in the air away from their holders. */
function atHolders(hints: readonly HintGroup[], flights: readonly Flight[]): HintGroup[] {
  const groups = hints.map((group) => ({ ...group }));
  for (const { work, from, to, count } of flights) {
    let left = work === 'handoff' ? count : 0;
    for (const group of groups.filter((it) => it.holder === from && it.target === to)) {
      const taken = Math.min(left, group.count);
      group.count -= taken;
      left -= taken;
    }
  }
  return groups;
}

function numberOf(run: RunView, report: HealthReport, viewing: Viewing): LargeNumber {
  const { spotlight, isCompared, isWatched, recovery } = viewing;
  const { status, outstanding } = report.health;
  if (
    isWatched &&
    recovery?.isBeforeHandoff &&
    status === 'recovering' &&
    outstanding.suspicious > 0
  )
    return stillSuspecting(run, report);
  return largeNumber(run, report, spotlight ? 'story' : isCompared ? 'compared' : 'shop');
}

/** The key keeps this room for a request's entry, so that it does not change with each request. */
const REQUEST_ENTRY: KeyEntry = { marks: ['succeeded'], text: 'a write saved with a hint' };
const BRIEF_REQUEST_ENTRY: KeyEntry = { ...REQUEST_ENTRY, text: 'a sloppy write' };

/** Likewise for the single messages of a slowed shop. */
const MESSAGES_ENTRY: KeyEntry = { marks: ['message'], text: ' '.repeat(45) };

/** At a higher speed, the lines would flicker. */
const GOSSIP_SPEED_MAX = 2;
const GOSSIP_ENTRY: KeyEntry = { marks: ['gossip'], text: 'gossip' };

function gossipOf(
  run: RunView,
  { showsGossip, spotlight, hasCards, speed }: Viewing,
  flights: readonly Flight[],
): GossipPicture | undefined {
  if (showsGossip === undefined || spotlight || hasCards) return undefined;
  if (speed > GOSSIP_SPEED_MAX) return gossipPicture(run, { hasLines: false, tellingsMax: 0 });
  const tellingsMax = LINES_MAX / (flights.length > 0 ? 4 : 2);
  return gossipPicture(run, { hasLines: showsGossip, tellingsMax });
}

/** Who suspects the nodes that are down belongs to their entry. */
function withNews(faults: KeyEntry[], news: KeyEntry | undefined): KeyEntry[] {
  const last = faults.at(-1);
  if (!news) return faults;
  return last && news.marks[0] === 'suspected'
    ? faults.with(-1, { ...last, text: last.text?.replace(/^nodes? /, ''), further: news })
    : [...faults, news];
}

export function shopPicture(run: RunView, report: HealthReport, viewing: Viewing): ShopPicture {
  const { spotlight, hasCards, hasDots, isCompared, hasMotion, messages, framing } = viewing;
  const figures = viewing.sides && sideFigures(run, report, viewing.sides);
  const sides = isCompared ? undefined : figures;
  const recovery = spotlight || hasCards ? undefined : viewing.recovery;
  const flights = recovery?.flights ?? [];
  const subject = { report, n: run.snap?.ring.n ?? 0, noun: nounOf(run) };
  const counted = sides || (spotlight && hasCards) ? [] : stateEntries(subject, viewing.choice);
  const carts = framing === 'handoff' ? counted.map(({ count, ...entry }) => entry) : counted;
  const isCrowd = run.frame.nodes > CIRCLE_MAX;
  const hasNoHints = hasCards || hidesHints(framing) || (isCrowd && !sides && !recovery);
  const hints = hasNoHints ? [] : report.hints;
  const sideOf = (node: number) => sides?.findIndex(({ nodes }) => nodes.includes(node));
  const areCrossing = hints.every(({ holder, target }) => sideOf(holder) !== sideOf(target));
  const isRecovering =
    flights.length > 0 || (recovery !== undefined && report.health.status === 'recovering');
  const isHandoff = isRecovering && !isCrowd && !sides;
  const others = areCrossing ? 'the other side' : undefined;
  const circled = framing === 'last-replica' ? keysOnEAndF(run, report) : [];
  const circles: KeyEntry = { marks: ['selected'], count: circled.length, text: 'on both E and F' };
  const gossip = gossipOf(run, viewing, flights);
  const news = gossip && newsEntry(run, gossip);
  const statesOf = (isBrief: boolean, areHintsBrief = isBrief) => [
    ...(isRecovering && !sides && !framing && !news ? [runningEntry(run)] : []),
    ...(framing === 'zones' ? [zonesEntry(run)] : []),
    ...withNews(faultEntries(run, isBrief, sides && splitEntries(run, report, isBrief)), news),
    ...carts,
    ...(circled.length > 0 ? [circles] : []),
    ...(hasDots ? [] : loadEntries(run)),
    ...hintEntries(run, hints, areHintsBrief, { others, isHandoff }),
    ...(recovery ? recoveryEntries(run, recovery) : []),
  ];
  // A slowed shop draws single messages instead of sampled requests.
  const isSlowed = messages && !run.snap?.answers?.requestSample;
  const reserved = isSlowed ? [MESSAGES_ENTRY] : isRecovering ? [] : [REQUEST_ENTRY];
  // The entry stays between two lines, so that the key does not flicker.
  const ofGossip =
    gossip && viewing.showsGossip && viewing.speed <= GOSSIP_SPEED_MAX ? [GOSSIP_ENTRY] : [];
  const fits = (...entries: KeyEntry[]): boolean =>
    !viewing.isBrief && !spotlight && hasRoomFor([...entries, ...ofGossip]);
  const isBrief = !fits(...shortened(statesOf(false)), ...reserved);
  // The explanation of a hint is the last to go.
  const briefly = reserved.map((it) => (it === REQUEST_ENTRY ? BRIEF_REQUEST_ENTRY : it));
  const brief = statesOf(
    isBrief,
    isBrief && !fits(...shortened(statesOf(true, false)), ...briefly),
  );
  // Beside news, the count of healthy carts goes before any explanation does.
  const lacking = (count: number) =>
    `${plural(count, subject.noun)} ${plural(count, 'lacks', 'lack')} a replica`;
  const explained = withoutHealthyKeys(statesOf(false), lacking);
  const all = isBrief && news && fits(...explained, ...briefly) ? explained : brief;
  const hasRoom = (entries: KeyEntry[]): boolean =>
    hasRoomFor([...shortened(entries), ...briefly, ...ofGossip], viewing.lineLength);
  const states = !gossip || hasRoom(all) ? all : withoutHealthyKeys(all, () => 'under-replicated');
  // A ring whose key is full draws no request on top.
  const isStill =
    spotlight || hasCards || isRecovering || states.filter(isNeeded).length >= ENTRIES_MAX;
  const { entries, ...activity }: Activity = isStill
    ? { entries: spotlight ? storyEntries(spotlight) : [] }
    : activityOf(run, report, { ...viewing, isBrief });
  const key = [...states, ...entries];
  const isFull =
    (spotlight ? key : key.filter(isNeeded)).length >= ENTRIES_MAX ||
    (news !== undefined && run.snap?.answers?.requestSample !== undefined);
  const numbers = figures?.flatMap(({ name, outcomes }) =>
    outcomes ? sideNumber(name, outcomes) : [],
  );
  return {
    ...{ ...activity, sides, recovery, isRecovering, isFull, hasMotion },
    hints: hasMotion && !recovery?.isLate ? atHolders(hints, flights) : hints,
    circled,
    number: numberOf(run, report, viewing),
    sideNumbers: isCompared && numbers?.length ? numbers : undefined,
    gossip,
    // Where gossip has no room in the key, its switch names it.
    key: [
      ...shortened(messages && !isFull ? [...key, messages] : key),
      ...(hasRoom(states) ? ofGossip : []),
    ],
  };
}
