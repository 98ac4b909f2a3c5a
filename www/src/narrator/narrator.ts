/**
 * The narrator: chooses one true statement about Ann's cart, and the action that leads on from it,
 * whatever the visitor did before. `narrator-live.ts` adds what only a live ring has to tell.
 */

import type { Runtime } from '../../shared/observer/protocol';
import type { Hint } from '../account/copies';
import type { Facts } from '../account/facts';
import type { Snapshot } from '../engine/protocol';
import type { OpView } from '../engine/types';
import { countedAnswersOf } from '../state/acknowledgements';
import { CART } from '../state/content/scenarios';
import { isAtRest, type Outlook } from '../state/outlook/outlook';
import { strictQuorumName } from '../state/quorum-name';
import type { RunView } from '../state/run-store';
import { BOB, Cart } from './cart';
import { disturbedRequest } from './disturbance';
import type { Action, CartStatement, Narration, Shortage } from './statements';

/** What differs between a simulated and a live ring. */
export interface Setting {
  /** Whether the page can send the node a request that it will serve. */
  mayAsk(node: string): boolean;
  /** Whether the page can kill and restart the node. */
  mayKill(node: string): boolean;
  isRefilling(node: string): boolean;
  /** How the node was killed, if the ring is live. */
  killOf(node: string): { runtime: Runtime; hasLostDisk: boolean } | undefined;
  /** Whether a disk was lost after this write, and the page knows what all other disks hold. */
  mayHaveLost(write: OpView): boolean;
  /** What an account cannot take from the snapshot. */
  reported?: Partial<Pick<Facts, 'lost' | 'outlook' | 'snap' | 'unreported' | 'versioning'>>;
  /** Whether a hinted replica of the cart was delivered, and nothing has happened since. */
  isHandedOff: boolean;
  /** What to offer once the story has been told. Absent until then. */
  ending?: Action;
}

/** Narrates the first minute of a simulated ring. Its outlook says whether it has come to rest. */
export function narrate(run: RunView, snap: Snapshot, outlook?: Outlook): Narration {
  const cart = new Cart(run, snap);
  const work = workOf(cart);
  // Until the outlook has loaded, the page can only go on with the work that it sees.
  if (outlook ? !isAtRest(outlook, snap.now) : work)
    return { statement: work ?? { is: 'settling' }, action: { do: 'continue' } };
  const handoff = run.latestHandoff(CART);
  const since = Math.max(cart.faultAt, cart.shown[0]?.started_ms ?? 0);
  return narrateCart(cart, {
    mayAsk: () => true,
    mayKill: () => true,
    isRefilling: () => false,
    killOf: () => undefined,
    // The key's view omits the hints of a node that is leaving.
    mayHaveLost: () => Boolean(snap.state.counters?.disks_lost) && cart.hints.length === 0,
    reported: { outlook },
    isHandedOff: handoff !== undefined && handoff.at_ms >= since,
    ending: snap.state.counters?.hints_delivered ? { do: 'start-lessons' } : undefined,
  });
}

/**
 * Describes the request or the handoff that is in progress, if there is one.
 * `killed` are the nodes that have been down since the latest request began.
 */
export function workOf(cart: Cart, killed = cart.killedDuringRequest): CartStatement | undefined {
  const { ring } = cart.snap;
  const [op] = cart.shown;
  const node = op?.coordinator ?? op?.via;
  if (op?.outcome === 'pending' && node) {
    if (!cart.isUp(node)) return { is: 'coordinator-down', node };
    if (node === op.via && killed.includes(node)) return { is: 'coordinator-restarted', node };
    const need = op.need || (op.kind === 'get' ? ring.r : ring.w);
    return { is: 'coordinating', node, kind: op.kind, need };
  }
  if (ring.cuts?.length) return undefined;
  const due = cart.hints.find(({ holder, owner }) => cart.isUp(holder) && cart.isUp(owner));
  if (due) return { is: 'handoff', ...due };
  const isSaved = op?.kind === 'put' && op.outcome === 'ok' && op.started_ms >= cart.faultAt;
  return isSaved &&
    node &&
    cart.isUp(node) &&
    op.answers.length < Math.min(ring.n, cart.nodes('up').length)
    ? { is: 'replicating', node, n: ring.n }
    : undefined;
}

/** Narrates a cart to which nothing is happening. The first statement that applies is told. */
export function narrateCart(cart: Cart, setting: Setting): Narration {
  const story = new Story(cart, setting);
  const narration = story.partition() ?? story.loss() ?? story.outage() ?? story.versions();
  const { request, node } = disturbedRequest(cart) ?? {};
  // The script's own sentences know only of hinted handoff.
  const { recoveries = [], gaps = [] } = setting.reported?.outlook ?? {};
  const needsAccount =
    request ||
    recoveries.some(({ mechanism }) => mechanism !== 'handoff') ||
    (gaps.length > 0 && narration.statement.is === 'stale');
  const statement = needsAccount ? story.account(request, node) : narration.statement;
  const [own] = cart.own;
  // The same request would fail again.
  const needsRestart =
    (own?.outcome === 'timeout' || own?.outcome === 'refused') &&
    own.started_ms >= cart.faultAt &&
    cart.isUp(own.via ?? '') &&
    !cart.snap.ring.cuts?.length;
  return { statement, action: (needsRestart && story.revival()) || narration.action };
}

class Story {
  readonly #cart: Cart;
  readonly #setting: Setting;
  readonly #up: string[];
  readonly #down: string[];
  /** The replicas that are down. */
  readonly #absent: string[];

  constructor(cart: Cart, setting: Setting) {
    this.#cart = cart;
    this.#setting = setting;
    this.#up = cart.nodes('up');
    this.#down = cart.nodes('crashed');
    this.#absent = cart.replicas.filter((name) => this.#down.includes(name));
  }

  /** `node` is the one whose fault has disturbed the request. */
  account(request?: OpView, node?: string): CartStatement {
    const cart = this.#cart;
    if (!cart.view) return { is: 'placement', n: cart.snap.ring.n };
    return { is: 'account', facts: cart.facts(request, { node, ...this.#setting.reported }) };
  }

  /** Ann writes on one side, Bob on the other, and then the network heals. */
  partition(): Narration | undefined {
    const cart = this.#cart;
    const { cuts: [cut] = [], nodes } = cart.snap.ring;
    if (!cut) return undefined;
    const names = (side: number[]): string[] => side.flatMap((node) => nodes[node]?.name ?? []);
    const [from, to] = [names(cut.from), names(cut.to)];
    const since = cart.shown.filter(({ started_ms }) => started_ms >= cart.faultAt);
    const writes = since.filter(({ kind }) => kind !== 'get');
    const isUnused = (side: string[]): boolean =>
      writes.every(({ via }) => !side.includes(via ?? ''));
    const vias = [from, to].filter(isUnused).flatMap((side) => this.#via(side) ?? []);
    const via = cart.coordinator(vias);
    const isBobsTurn = writes.every(({ client, outcome }) => client !== BOB && outcome === 'ok');
    const hasFailed = since[0] !== undefined && since[0].outcome !== 'ok';
    let action: Action = { do: 'heal', command: { reconnect: {} } };
    if (via && !hasFailed && writes.length === 0) action = this.#request(via);
    else if (via && !hasFailed && isBobsTurn) action = cart.addConcurrently(via);
    const separation = { is: 'partition', from, to, isOneWay: cut.one_way } as const;
    return { statement: since[0] ? this.account(cart.sent[0]) : separation, action };
  }

  loss(): Narration | undefined {
    const cart = this.#cart;
    const write = cart.view && cart.missingWrite;
    if (!write || !this.#setting.mayHaveLost(write)) return undefined;
    const via = this.#via(this.#up);
    return {
      statement: this.account(write),
      action: via ? cart.add(via) : this.#restart(this.#down),
    };
  }

  /** Too few nodes run, a hint waits, or a replica is down. */
  outage(): Narration | undefined {
    const [cart, up, down] = [this.#cart, this.#up, this.#down];
    const { w } = cart.snap.ring;
    if (up.length < w) return { statement: { is: 'too-few-running', w }, action: this.#next() };
    const hints = cart.hints.filter(
      ({ holder, owner }) => cart.isUp(holder) && down.includes(owner),
    );
    if (hints.length > 0) return this.#hinted(hints);
    const waiting = cart.hints.find(({ holder }) => down.includes(holder));
    if (waiting) {
      const action = this.#restart([waiting.holder]) ?? this.#next();
      return { statement: this.account(), action };
    }
    const nodes = this.#absent;
    const [node, other] = nodes;
    if (!node) return undefined;
    const [own] = cart.own;
    const isSaved = own?.kind === 'put' && own.outcome === 'ok' && own.started_ms >= cart.faultAt;
    const usesNoFallback = cart.snap.ring.quorum === 'primaries';
    if (isSaved && usesNoFallback && cart.hints.length === 0) {
      return { statement: this.account(own), action: this.revival() ?? this.#next() };
    }
    const hasFallback = this.#hasFallback;
    // In a ring of just N nodes, Ann also tries a write before the restart.
    const mayTry = (hasFallback || down.length === 1) && !isSaved;
    const kill = hasFallback && !other && this.#setting.killOf(node);
    return {
      statement: kill
        ? { is: 'killed', node, ...kill }
        : { is: 'replicas-down', nodes, hasFallback, shortage: this.#shortage() },
      action: (mayTry ? undefined : this.#restart([...down].reverse())) ?? this.#next(),
    };
  }

  /** Running nodes store these hints for nodes that are down. */
  #hinted(hints: Hint[]): Narration {
    const [cart, shortage] = [this.#cart, this.#shortage()];
    const { w } = cart.snap.ring;
    const owners = hints.map(({ owner }) => owner);
    const restart = this.#restartAll([...owners, ...this.#absent]) ?? this.#next();
    const write = cart.shown.find(({ kind }) => kind !== 'get');
    const isSinceFault = write !== undefined && write.started_ms >= cart.faultAt;
    const isUntried = !isSinceFault && this.#absent.some((name) => !owners.includes(name));
    if (shortage && isUntried) {
      return {
        statement: { is: 'replicas-down', nodes: this.#absent, hasFallback: true, shortage },
        action: this.#next(),
      };
    }
    const isSaved =
      write?.outcome === 'ok' &&
      (cart.lastWrite ?? write).outcome === 'ok' &&
      write.answers.every(({ node }) => !owners.includes(node));
    const answers = isSaved && isSinceFault ? write.answers : [];
    const fallbacks = answers.slice(0, w).flatMap((it) => (it.stands_in_for ? it.node : []));
    // The shortage is of the present replicas, which a removal may have changed since the write.
    const areFallbacks =
      fallbacks.length > 0 && !fallbacks.some((it) => cart.replicas.includes(it));
    if (shortage && areFallbacks && write?.need === w) {
      const replicas = answers.slice(0, w).flatMap((it) => (it.stands_in_for ? [] : it.node));
      return { statement: { is: 'sloppy', replicas, fallbacks, w, shortage }, action: restart };
    }
    const nodes = cart.replicas.filter(
      (name) => cart.isUp(name) && answers.some(({ node }) => node === name),
    );
    if (!write || nodes.length < w)
      return { statement: this.account(cart.lastWrite), action: restart };
    const isSloppy = cart.snap.ring.quorum === 'sloppy';
    const quorum = countedAnswersOf(write, isSloppy).map(({ node }) => node);
    return {
      statement: { is: 'enough-replicas', hints, quorum },
      action: this.#secondKill() ?? restart,
    };
  }

  #shortage(): Shortage | undefined {
    const { replicas, snap, isUp } = this.#cart;
    const { n, w, quorum } = snap.ring;
    // A replica that is only paused, or does not report, may still respond.
    if (quorum !== 'sloppy' || n - this.#absent.length >= w) return undefined;
    return { running: replicas.filter(isUp).length, n, rival: strictQuorumName(snap.ring) };
  }

  /** Kills another replica, if Ann's next write then needs a fallback node and can succeed. */
  #secondKill(): Action | undefined {
    const { replicas, snap, isUp } = this.#cart;
    const [{ w, quorum }, running] = [snap.ring, replicas.filter(isUp)];
    const isDecisive =
      quorum === 'sloppy' && this.#absent.length === 1 && running.length === w && w > 1;
    const node = running.findLast(this.#setting.mayKill);
    if (!isDecisive || !node || !this.#via(this.#up.filter((it) => it !== node))) return undefined;
    return { do: 'kill', node, command: { crash: { node, disk: 'keep' } }, isSecond: true };
  }

  /** Restarts a node that is down, a replica if possible. */
  revival(): Action | undefined {
    return this.#restart([...this.#absent, ...this.#down]);
  }

  /** No replica is down. */
  versions(): Narration {
    const cart = this.#cart;
    const statement = this.#irregularity();
    if (statement) return { statement, action: this.#next() };
    const { mayKill, isHandedOff, ending } = this.#setting;
    if (isHandedOff) return { statement: { is: 'handed-off' }, action: ending ?? this.#next() };
    const [nodes, bystanders] = [cart.replicas, this.#down];
    const own = cart.own.find(({ kind }) => kind === 'put');
    // If her last write has failed, Ann first sees one succeed.
    if (own && own.outcome !== 'ok') {
      return {
        statement: { is: 'stored', nodes, bystanders, next: 'nothing' },
        action: this.#next(),
      };
    }
    const node = nodes.findLast(mayKill);
    // The next offer would only be to undo that kill.
    if (node && !ending && !this.#triesWriteWithout(node)) {
      return {
        statement: { is: 'stored', nodes, bystanders, next: 'nothing' },
        action: this.revival() ?? this.#next(),
      };
    }
    const next = ending ? 'nothing' : node ? 'kill' : 'refused';
    const kill =
      node && ({ do: 'kill', node, command: { crash: { node, disk: 'keep' } } } as const);
    return {
      statement: { is: 'stored', nodes, bystanders, next },
      action: ending ?? (kill || this.#next()),
    };
  }

  get #hasFallback(): boolean {
    return this.#up.some((name) => !this.#cart.replicas.includes(name));
  }

  /** Whether `outage` would let Ann write after a kill of this replica. */
  #triesWriteWithout(node: string): boolean {
    const via = this.#via(this.#up.filter((name) => name !== node));
    return via !== undefined && (this.#hasFallback || this.#down.length === 0);
  }

  /** Says why the replicas do not all store one version, which Ann has seen. */
  #irregularity(): CartStatement | undefined {
    const cart = this.#cart;
    const { newest, replicas } = cart;
    const paused = replicas.filter((name) => cart.nodes('paused').includes(name));
    if (paused.length > 0) return { is: 'paused', nodes: paused };
    const isWritten = [...cart.shown, ...cart.own].some(
      ({ kind, outcome }) => kind === 'put' && outcome === 'ok',
    );
    const { ring } = cart.snap;
    const isReported = cart.view?.walk.every(({ node }) => !cart.view?.unreported?.includes(node));
    if (!isReported || (!cart.isAvailable && !isWritten)) return { is: 'placement', n: ring.n };
    if (!cart.isAvailable) return { is: 'empty' };
    const living = newest.filter(({ deleted }) => !deleted);
    if (living.length === 0) return { is: 'deleted' };
    const stale = replicas.filter((name) => !cart.isCurrent(name));
    const refilling = stale.filter(this.#setting.isRefilling);
    const hasSource = replicas.some((name) => !stale.includes(name));
    if (refilling.length > 0 && hasSource) return { is: 'refilling', nodes: refilling };
    if (newest.length > 1) {
      const read = this.#mustRead() ? 'nothing' : cart.isSeen ? 'all' : 'some';
      return { is: 'siblings', count: newest.length, read };
    }
    if (this.#mustRead() && !cart.isSeen) return { is: 'unseen' };
    return stale.length > 0 ? { is: 'stale', nodes: stale } : undefined;
  }

  /** Ann's next request if enough nodes run, and otherwise a restart. */
  #next(): Action | undefined {
    const via = this.#via(this.#up);
    return via ? this.#request(via) : this.#restart(this.#down);
  }

  #request(via: string): Action {
    return this.#mustRead() ? this.#cart.read(via) : this.#cart.add(via);
  }

  /** She does not read twice in a row, because a sloppy quorum may keep missing a version. */
  #mustRead(): boolean {
    const { own, newest, isSeen, faultAt } = this.#cart;
    const hasJustRead =
      own[0]?.kind === 'get' && own[0].outcome === 'ok' && own[0].started_ms >= faultAt;
    // She cannot know whether a write that timed out was stored.
    if (own[0]?.kind === 'put' && own[0].outcome === 'timeout') return true;
    return (newest.length > 1 || (newest.length > 0 && !isSeen)) && !hasJustRead;
  }

  /** Returns the coordinator for a request among these nodes, if enough of them run. */
  #via(nodes: readonly string[]): string | undefined {
    const { r, w } = this.#cart.snap.ring;
    const up = nodes.filter(this.#cart.isUp);
    const need = this.#mustRead() ? Math.max(r, w) : w;
    return up.length < need ? undefined : this.#cart.coordinator(up.filter(this.#setting.mayAsk));
  }

  /** Restarts the first of these nodes that the page may restart. */
  #restart(nodes: readonly string[]): Action | undefined {
    return this.#restartAll(nodes.filter(this.#setting.mayKill).slice(0, 1));
  }

  #restartAll(nodes: readonly string[]): Action | undefined {
    const [node, ...others] = new Set(nodes.filter(this.#setting.mayKill));
    const further = others.map((other) => ({ restart: { node: other } }));
    return node ? { do: 'restart', node, command: { restart: { node } }, further } : undefined;
  }
}
