/** The guided tour of Ann's cart. It chooses the action that leads on, whatever the visitor did before. */

import { isAtRest, type Outlook } from '../state/outlook/outlook';
import { BOB, type Cart } from './cart';
import { partitionOf, stateOf, workOf } from './key-state';
import type { Action, Narration, Statement } from './statements';

/** Leads through the first minute. Its outlook says whether the run has come to rest. */
export function firstMinuteOf(cart: Cart, outlook?: Outlook): Narration {
  const { snap, shown } = cart;
  // Until the outlook has loaded, the page can only go on with the work that it sees.
  const isAtWork = outlook
    ? !isAtRest(outlook, snap.now)
    : shown[0]?.outcome === 'pending' || workOf(cart);
  if (isAtWork) return { statement: { is: 'settling' }, action: { do: 'continue' } };
  return tourOf(cart, snap.state.counters?.hints_delivered ? { do: 'start-lessons' } : undefined);
}

/** Leads on from a cart to which nothing is happening. `ending` is on offer once the tour is over. */
export function tourOf(cart: Cart, ending?: Action): Narration {
  const statement = { ...stateOf(cart), subject: cart.subject };
  const tour = new Tour(cart, ending);
  const action = tour.after(statement);
  if (statement.is === 'stored') statement.next = tour.prospect(action);
  return { statement, action: tour.retry() ?? action };
}

class Tour {
  readonly #up: string[];
  readonly #down: string[];

  constructor(
    private readonly cart: Cart,
    private readonly ending: Action | undefined,
  ) {
    this.#up = cart.nodes('up');
    this.#down = cart.nodes('crashed');
  }

  after({ is }: Statement): Action | undefined {
    const { cart } = this;
    const { absent, waitingHints } = cart;
    if (cart.snap.ring.cuts?.length) return this.#duringPartition();
    if (cart.lostWrite) {
      const via = this.#via(this.#up);
      return via ? cart.add(via) : this.#restart(this.#down);
    }
    if (is === 'too-few-running') return this.#next();
    if (waitingHints.length > 0) {
      if (is === 'replicas-down') return this.#next();
      const restart = this.#restartAll([...waitingHints.map(({ owner }) => owner), ...absent]);
      return (is === 'enough-replicas' && this.#secondKill()) || (restart ?? this.#next());
    }
    const stranded = cart.hints.find(({ holder }) => cart.isDown(holder));
    if (stranded) return this.#restart([stranded.holder]) ?? this.#next();
    if (absent.length > 0) {
      if (is === 'account') return this.#revival() ?? this.#next();
      // In a ring of just N nodes, Ann also tries a write before the restart.
      const mayTry = (cart.hasFallback || this.#down.length === 1) && !cart.hasJustSaved;
      return (mayTry ? undefined : this.#restart(this.#down.toReversed())) ?? this.#next();
    }
    if (is === 'handed-off') return this.ending ?? this.#next();
    // If her last write has failed, Ann first sees one succeed.
    if (is !== 'stored' || this.#hasFailedWrite) return this.#next();
    return this.ending ?? this.#firstKill();
  }

  /** Says whether a kill comes next, or would if the page might cause one. */
  prospect(action: Action | undefined): 'kill' | 'refused' | undefined {
    if (action?.do === 'kill') return 'kill';
    const isRefused =
      !this.ending && !this.#hasFailedWrite && !this.cart.replicas.some(this.#mayKill);
    return isRefused ? 'refused' : undefined;
  }

  /** Restarts a node first, if Ann's last request would fail again. */
  retry(): Action | undefined {
    const {
      own: [own],
      faultAt,
      isUp,
      snap,
    } = this.cart;
    const hasFailed =
      own && own.outcome !== 'ok' && own.outcome !== 'pending' && own.started_ms >= faultAt;
    return hasFailed && isUp(own.via ?? '') && !snap.ring.cuts?.length
      ? this.#revival()
      : undefined;
  }

  get #hasFailedWrite(): boolean {
    return (this.cart.own.find(({ kind }) => kind === 'put')?.outcome ?? 'ok') !== 'ok';
  }

  #mayKill = (name: string): boolean => {
    const node = this.cart.node(name);
    return node !== undefined && !node.refusesFaults;
  };

  /** Ann writes on one side, Bob on the other, and then the network heals. */
  #duringPartition(): Action {
    const { cart } = this;
    const { ring } = cart.snap;
    const sides = ring.cuts
      .slice(0, 1)
      .map((cut) => partitionOf(ring, cut))
      .flatMap(({ from, to }) => [from, to]);
    const since = cart.shown.filter(({ started_ms }) => started_ms >= cart.faultAt);
    const writes = since.filter(({ kind }) => kind !== 'get');
    const isUnused = (side: string[]): boolean =>
      writes.every(({ via }) => !side.includes(via ?? ''));
    const via = cart.coordinator(sides.filter(isUnused).flatMap((side) => this.#via(side) ?? []));
    const mayGoOn = via && (since[0]?.outcome ?? 'ok') === 'ok';
    if (mayGoOn && writes.length === 0) return this.#request(via);
    const isBobsTurn = writes.every(({ client, outcome }) => client !== BOB && outcome === 'ok');
    return mayGoOn && isBobsTurn
      ? cart.addConcurrently(via)
      : { do: 'heal', command: { reconnect: {} } };
  }

  /** Kills a replica, unless the next offer would only be to undo that. */
  #firstKill(): Action | undefined {
    const node = this.cart.replicas.findLast(this.#mayKill);
    if (!node) return this.#next();
    const via = this.#via(this.#up.filter((name) => name !== node));
    const mayWrite = via && (this.cart.hasFallback || this.#down.length === 0);
    return mayWrite ? killOf(node) : (this.#revival() ?? this.#next());
  }

  /** Kills another replica, if Ann's next write then needs a fallback node and can succeed. */
  #secondKill(): Action | undefined {
    const { replicas, absent, snap, isUp } = this.cart;
    const { w, quorum } = snap.ring;
    const running = replicas.filter(isUp);
    const isDecisive = quorum === 'sloppy' && absent.length === 1 && running.length === w && w > 1;
    const node = running.findLast(this.#mayKill);
    const mayWrite = this.#via(this.#up.filter((name) => name !== node));
    return isDecisive && node && mayWrite ? killOf(node, true) : undefined;
  }

  /** Ann's next request if enough nodes run, and otherwise a restart. */
  #next(): Action | undefined {
    const via = this.#via(this.#up);
    return via ? this.#request(via) : this.#restart(this.#down);
  }

  #request(via: string): Action {
    return this.cart.needsRead ? this.cart.read(via) : this.cart.add(via);
  }

  /** Returns the coordinator for a request among these nodes, if enough of them run. */
  #via(nodes: readonly string[]): string | undefined {
    const { cart } = this;
    const { r, w } = cart.snap.ring;
    const up = nodes.filter(cart.isUp);
    const serves = (name: string): boolean =>
      !cart.node(name)?.isUnlinked && !cart.node(name)?.isJoining;
    return up.length < (cart.needsRead ? Math.max(r, w) : w)
      ? undefined
      : cart.coordinator(up.filter(serves));
  }

  /** Restarts a node that is down, a replica if possible. */
  #revival(): Action | undefined {
    return this.#restart([...this.cart.absent, ...this.#down]);
  }

  /** Restarts the first of these nodes that the page may restart. */
  #restart(nodes: readonly string[]): Action | undefined {
    return this.#restartAll(nodes.filter(this.#mayKill).slice(0, 1));
  }

  #restartAll(nodes: readonly string[]): Action | undefined {
    const [node, ...others] = new Set(nodes.filter(this.#mayKill));
    const further = others.map((other) => ({ restart: { node: other } }));
    return node ? { do: 'restart', node, command: { restart: { node } }, further } : undefined;
  }
}

function killOf(node: string, isSecond?: boolean): Action {
  return { do: 'kill', node, command: { crash: { node, disk: 'keep' } }, isSecond };
}
