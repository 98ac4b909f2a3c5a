/** Looks ahead once for each move on Ann's cart, and paces the run to its rest. Load it after the first paint. */

import { ROUNDING_MS } from '../engine/actions';
import type { Snapshot } from '../engine/protocol';
import type { BeatView } from '../engine/types';
import type { Issuer } from '../state/actions';
import type { App } from '../state/app';
import { CART } from '../state/content/scenarios';
import type { Detection } from '../state/detection';
import { keyOutlook, tracerOf } from '../state/outlook/key';
import { isAtRest, type Outlook } from '../state/outlook/outlook';
import { nextBeat } from '../state/outlook/play';
import { Cart } from './cart';
import { CartGossip, hasTimePassed, type Passage, passageKill } from './cart-gossip';
import { afterLostDisk, returning, withDetection, withTimeouts } from './detection';
import { narrateFirstMinute } from './disturbance';
import type { Narration } from './statements';

/** A passage plays in this many slices, of a second on the screen each. */
const PASSAGE_SECONDS = 6;
const NO_DETECTION: Detection = { followed: [], exchanges: [], recent_ms: 0 };

interface Look {
  /** The script that it is for. */
  script: string;
  from_ms: number;
  done: Promise<void>;
  result?: { outlook: Outlook; gossip: CartGossip };
}

/** What the run has yet to show after a move, in this order. */
type Stretch =
  | { is: 'work'; outlook: Outlook }
  | { is: 'passage'; passage: Passage }
  | { is: 'return'; to_ms: number }
  | { is: 'rest' };

export class CartOutlook {
  #look: Look | undefined;
  #marks: { detection: Detection; epoch: number } | undefined;

  /** `issuer` returns who has made the latest move, or nothing if it came with a stored run. */
  constructor(
    private readonly app: Pick<App, 'run' | 'session'>,
    private readonly issuer: () => Issuer | undefined = () => 'script',
  ) {}

  /** Absent from a move or a rewind until the next look has ended. */
  get current(): Outlook | undefined {
    return this.#validLook?.result?.outlook;
  }

  get isAtRest(): boolean {
    return this.#stretch?.is === 'rest';
  }

  /** The passage that the run is in, if it is in one. */
  get passage(): (Passage & { speed: number }) | undefined {
    const stretch = this.#stretch;
    if (stretch?.is !== 'passage') return undefined;
    const { passage } = stretch;
    return { ...passage, speed: (passage.to_ms - passage.from_ms) / (1000 * PASSAGE_SECONDS) };
  }

  /** While it looks again after a move, the marks of the previous look stay. */
  get detection(): Detection {
    const { run } = this.app;
    const gossip = this.#validLook?.result?.gossip;
    if (gossip && run.snap) {
      const cart = new Cart(run, run.snap);
      this.#marks = { detection: withTimeouts(gossip.at(cart), cart), epoch: run.epoch };
    }
    return this.#marks?.epoch === run.epoch ? this.#marks.detection : NO_DETECTION;
  }

  narration(snap: Snapshot): Narration {
    const { run } = this.app;
    const plain = narrateFirstMinute(run, snap, this.current);
    const gossip = this.#validLook?.result?.gossip;
    const cart = new Cart(run, snap);
    if (!gossip) {
      // Or the next action would be on offer for a moment, before the passage.
      const kill = this.issuer() === 'visitor' && passageKill(run, cart);
      return kill && !hasTimePassed(kill, snap.now) ? passageNarration(kill.name, kill) : plain;
    }
    const detection = gossip.at(cart);
    const stretch = this.#stretch;
    if (stretch?.is === 'passage') return passageNarration(stretch.passage.node, stretch.passage);
    if (stretch?.is === 'return')
      return { statement: returning(detection) ?? { is: 'settling' }, action: { do: 'continue' } };
    const hasLostDisk = plain.statement.is === 'account' && passageKill(run, cart)?.hasLostDisk;
    const statement = hasLostDisk && afterLostDisk(cart, detection);
    return statement ? { ...plain, statement } : withDetection(plain, cart, detection);
  }

  get #validLook(): Look | undefined {
    const { kept, frame } = this.app.run;
    const look = this.#look;
    return look?.script === kept && look.from_ms <= frame.now ? look : undefined;
  }

  /** A script's move is followed by the work on the cart alone, so that its run keeps its digest. */
  get #stretch(): Stretch | undefined {
    const { run } = this.app;
    const result = this.#validLook?.result;
    if (!result || !run.snap) return undefined;
    const { outlook, gossip } = result;
    const { now } = run.snap;
    if (!isAtRest(outlook, now)) return { is: 'work', outlook };
    const issuer = this.issuer();
    if (issuer === 'script') return { is: 'rest' };
    const passage = gossip.passage(new Cart(run, run.snap));
    const hasBegun = passage && (issuer === 'visitor' || hasTimePassed(passage, now));
    if (hasBegun && now < passage.to_ms - ROUNDING_MS) return { is: 'passage', passage };
    const to_ms = Math.max(...gossip.arrivals.map(([, end_ms]) => end_ms));
    return now < to_ms - ROUNDING_MS ? { is: 'return', to_ms } : { is: 'rest' };
  }

  /** Resolves once `current` is there. */
  async update(): Promise<void> {
    while (!this.current) await (this.#validLook ?? this.#start()).done;
  }

  /** Returns the next step towards the rest, or null at rest. */
  nextBeat = async (): Promise<BeatView | null> => {
    await this.update();
    const stretch = this.#stretch;
    const arrivals = this.#validLook?.result?.gossip.arrivals ?? [];
    const idle = { from_ms: this.app.run.frame.now, about: {}, text: '', events: [] };
    switch (stretch?.is) {
      case 'work': {
        const beat = await nextBeat(this.app, stretch.outlook);
        return { ...beat, messages: [...beat.messages, ...arrivals] };
      }
      case 'passage':
        return { ...idle, to_ms: stretch.passage.to_ms, messages: slicesOf(stretch.passage) };
      case 'return':
        return { ...idle, to_ms: stretch.to_ms, messages: arrivals };
      default:
        return null;
    }
  };

  /** Passes the remaining steps unseen, unless another move or another run comes first. */
  async skip(goTo: (ms: number) => Promise<void>): Promise<void> {
    const { run } = this.app;
    const script = run.kept;
    for (let beat = await this.nextBeat(); beat && run.kept === script;) {
      await goTo(beat.to_ms);
      beat = run.kept === script ? await this.nextBeat() : null;
    }
  }

  #start(): Look {
    const { run, session } = this.app;
    // Both looks would use the same replay.
    const previous = this.#look?.result ? undefined : this.#look?.done.catch(() => {});
    const lookAhead = async (): Promise<void> => {
      await previous;
      const started_ms = run.snap?.ops.find(({ key }) => key === CART)?.started_ms;
      const followed = { key: CART, started_ms: started_ms === undefined ? [] : [started_ms] };
      const outlook = await keyOutlook(run, tracerOf(session), followed);
      look.result = { outlook, gossip: await CartGossip.record(run, session) };
    };
    const look: Look = {
      script: run.kept,
      from_ms: run.frame.now,
      done: lookAhead().catch((error: unknown) => {
        if (this.#look === look) this.#look = undefined;
        throw error;
      }),
    };
    this.#look = look;
    return look;
  }
}

const passageNarration = (node: string, { hasLostDisk }: { hasLostDisk: boolean }): Narration => ({
  statement: { is: 'gossiping', node, hasLostDisk },
  action: { do: 'continue' },
});

function slicesOf({ from_ms, to_ms }: Passage): [number, number][] {
  const bound = (slice: number): number => from_ms + ((to_ms - from_ms) * slice) / PASSAGE_SECONDS;
  return Array.from({ length: PASSAGE_SECONDS }, (_, slice) => [bound(slice), bound(slice + 1)]);
}
