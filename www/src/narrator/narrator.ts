/** The narrator of a ring: chooses its one statement, and what the tour offers next. */

import { CART } from '../state/content/scenarios';
import type { Detection } from '../state/detection';
import type { ShownRequest } from '../state/in-flight';
import type { RingPort } from '../state/ring-port';
import { ANN, BOB, Cart } from './cart';
import { withLaterChange } from './copy-changes';
import { withDetection } from './detection';
import { withAccount } from './disturbance';
import { actedAt, latestActionOf } from './latest-action';
import { progressOf } from './pending';
import type { Action, Narration, Repaired, Statement } from './statements';
import { tourOf } from './tour';

/** For a screen that has the tour's main button. */
export interface TourFacts {
  /** Whether the visitor follows it. The caption then tells of Ann's cart. */
  isOn: boolean;
  detection?: Detection;
  /** The cart's repairs since the latest request or fault began. */
  repaired?: Repaired;
}

export interface RingNarration extends Partial<Narration> {
  /** Whether a request or a handoff of the tour is in progress. */
  isAtWork?: boolean;
}

/** The tour ends by adding a node to a ring of at most this size. */
const SMALL_RING = 6;
const ADD_NODE: Action = { do: 'add-node', command: { join: { name: '' } } };

/** The latest action wins the caption. A status has it from when it begins until the next action. */
export function narrate(port: RingPort, tour?: TourFacts): RingNarration {
  const { run, status } = port;
  const { snap } = run;
  const repair: Action | undefined = status?.remedy && { do: 'repair', ...status.remedy };
  if (!snap || (status && status.since_ms === undefined))
    return { statement: status?.statement, action: repair };
  const cart = new Cart(run, snap);
  const guided =
    tour && (port.ui.selection.key === CART ? narrateTour(cart, tour) : leadToCart(cart));
  const action = repair ?? (status?.isPassing ? undefined : guided?.action);
  const acted_ms = actedAt(port);
  if (status && (status.since_ms ?? 0) >= acted_ms) return { statement: status.statement, action };
  const latest = latestActionOf(port);
  if (!tour?.isOn) {
    const statement = withLaterChange(latest, acted_ms, port.copyChanges);
    return { statement, action, isAtWork: guided?.isAtWork };
  }
  const statement = isAboutCart(cart, latest) ? guided?.statement : latest;
  const repaired = guided?.isAtWork ? undefined : tour.repaired;
  return { statement: statement && { ...statement, repaired }, action, isAtWork: guided?.isAtWork };
}

const leadToCart = ({ snap }: Cart): RingNarration => ({
  action:
    snap.ring.cuts.length > 0 ? { do: 'heal', command: { reconnect: {} } } : { do: 'show-cart' },
});

function narrateTour(cart: Cart, { detection }: TourFacts): RingNarration {
  const { nodes } = cart.snap.ring;
  const ending = cart.isHandedOff && nodes.length <= SMALL_RING ? ADD_NODE : undefined;
  const rest = withAccount(tourOf(cart, ending), cart);
  const work = progressOf(cart);
  // The requests of other clients may never end.
  const own: ShownRequest | undefined = cart.shown.find(
    ({ client }) => client === ANN || client === BOB,
  );
  const isAtWork = own?.shown_until_ms === Infinity || work?.is === 'handoff';
  const narration = isAtWork ? { statement: work ?? rest.statement } : rest;
  return { ...(detection ? withDetection(narration, cart, detection) : narration), isAtWork };
}

/** Whether the cart's state is all there is to tell, and the page knows it. */
function isAboutCart(cart: Cart, latest: Statement | undefined): boolean {
  const { snap, view, replicas } = cart;
  const hasDiscarded = latest && 'discarded' in latest && latest.discarded.length > 0;
  const isKnown = view && replicas.every(cart.node) && !snap.leavers?.length;
  return Boolean(isKnown) && !hasDiscarded && !['join', 'leave', 'fill'].includes(latest?.is ?? '');
}
