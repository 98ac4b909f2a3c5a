/** What a snapshot shows of one key: its replicas, its hints, and what one client has seen of it. */

import type { Hint } from '../account/copies';
import { type Facts, factsOf } from '../account/facts';
import { faultAtOf, type NodeState, type ShownKey, type Snapshot } from '../engine/protocol';
import type { OpView, RunAction, Version } from '../engine/types';
import type { RunView } from '../state/run-store';
import { includes, makerOf } from '../state/versions';
import type { Subject } from './statements';

/** Returns a text that is equal for the same versions. A client never receives a tombstone. */
const idsOf = (versions: readonly Version[]): string =>
  versions
    .flatMap(({ id, deleted }) => (deleted ? [] : id))
    .sort()
    .join();

export class FollowedKey {
  /** Null until the snapshot has caught up with the selection of the key. */
  readonly view: ShownKey | null;
  readonly replicas: string[];
  readonly hints: Hint[];
  /** All requests for the key, as far as the picture has shown them. Newest first. */
  readonly shown: OpView[];
  /** The client's among them. */
  readonly own: OpView[];
  /** When a fault last began or ended. */
  readonly faultAt: number;

  constructor(
    readonly run: RunView,
    readonly snap: Snapshot,
    readonly subject: Subject,
  ) {
    const { key } = subject;
    this.view = snap.key?.key === key ? snap.key : null;
    this.replicas = (run.spots.get(key)?.list ?? []).map((node) => run.nodeName(node));
    this.hints = Object.entries(snap.state.nodes).flatMap(([holder, { hints }]) =>
      hints.flatMap((hint) => (hint.key === key ? { holder, owner: hint.for } : [])),
    );
    this.shown = snap.ops.filter((op) => op.key === key);
    this.own = this.shown.filter(({ client }) => client === subject.client);
    this.faultAt = Math.max(0, faultAtOf(snap));
  }

  /** Returns the names of the nodes in this state. */
  nodes(state: 'up' | 'crashed' | 'paused'): string[] {
    const { nodes } = this.snap.state;
    return Object.keys(nodes).filter((name) => nodes[name]?.state === state);
  }

  node = (name: string): NodeState | undefined => this.snap.state.nodes[name];

  isUp = (name: string): boolean => this.node(name)?.state === 'up';

  isDown = (name: string): boolean => this.node(name)?.state === 'crashed';

  /** The replicas that are down. */
  get absent(): string[] {
    return this.replicas.filter(this.isDown);
  }

  get hasFallback(): boolean {
    return this.nodes('up').some((name) => !this.replicas.includes(name));
  }

  /** The hints that running nodes keep for nodes that are down. */
  get waitingHints(): Hint[] {
    return this.hints.filter(({ holder, owner }) => this.isUp(holder) && this.isDown(owner));
  }

  /** The versions that no stored version supersedes. */
  get newest(): Version[] {
    return this.view?.alive ?? [];
  }

  /** Whether the node stores all the newest versions as a replica. */
  isCurrent = (name: string): boolean => {
    const node = this.run.nodeIndex(name);
    const copy = this.view?.holders.find((one) => one.node === node && one.kind === 'replica');
    return this.newest.every((version) => includes(copy?.versions ?? [], version));
  };

  /** Whether any running node has a replica or a hinted replica. */
  get isAvailable(): boolean {
    const holders = this.view?.holders ?? [];
    return holders.some(({ node, versions }) => versions[0] && this.isUp(this.run.nodeName(node)));
  }

  /** The client's last successful request, whose context its next write passes. */
  get seen(): OpView | undefined {
    return this.own.find(({ outcome }) => outcome === 'ok');
  }

  /** Whether the newest versions are those that the client last wrote or read. */
  get isSeen(): boolean {
    return idsOf(this.newest) === idsOf(this.seen?.versions ?? []);
  }

  get lastWrite(): OpView | undefined {
    return this.shown.find(({ kind }) => kind !== 'get');
  }

  /** Returns the facts for the account of a request, or else of the key's copies. */
  facts(request?: OpView, more: Partial<Facts> = {}): Facts {
    return factsOf(this.run, this.snap, {
      view: this.view,
      requests: this.shown,
      request,
      ...more,
    });
  }

  /** The client's last acknowledged write, if the nodes store nothing but its earlier ones. */
  get missingWrite(): OpView | undefined {
    const writes = this.own.filter(({ kind, outcome }) => kind === 'put' && outcome === 'ok');
    const [last, ...earlier] = writes;
    // Another client's write may have superseded it, unless that is gone too.
    const maySupersede = ({ kind }: OpView): boolean =>
      kind === 'delete' || (kind === 'put' && this.newest.length > 0);
    const isFollowed = this.shown.some(
      (op) => maySupersede(op) && !this.own.includes(op) && op.started_ms > (last?.started_ms ?? 0),
    );
    return !isFollowed && this.newest.every((one) => makerOf(one, earlier)) ? last : undefined;
  }

  /** That write, if a disk was lost after it, and the page knows what all other disks hold. */
  get lostWrite(): OpView | undefined {
    const { missingWrite: write, snap } = this;
    const isLoss = ({ kind, from_ms }: RunAction): boolean =>
      (kind === 'erase' || kind === 'restore') && from_ms >= (write?.started_ms ?? 0);
    // The key's view omits the hints of a simulated node that is leaving.
    const { unreported = this.hints } = this.facts();
    return this.view && unreported.length === 0 && snap.actions.some(isLoss) ? write : undefined;
  }

  /** Whether the client has saved a write since the latest fault, and has made no request after it. */
  get hasJustSaved(): boolean {
    const [own] = this.own;
    return own?.kind === 'put' && own.outcome === 'ok' && own.started_ms >= this.faultAt;
  }

  /** A client does not read twice in a row, because a sloppy quorum may keep missing a version. */
  get needsRead(): boolean {
    const [own] = this.own;
    const { newest } = this;
    const hasJustRead =
      own?.kind === 'get' && own.outcome === 'ok' && own.started_ms >= this.faultAt;
    // It cannot know whether a write that timed out was stored.
    if (own?.kind === 'put' && own.outcome === 'timeout') return true;
    return (newest.length > 1 || (newest.length > 0 && !this.isSeen)) && !hasJustRead;
  }

  /** Whether a hinted replica was delivered, and nothing has happened since. */
  get isHandedOff(): boolean {
    const handoff = this.run.latestHandoff(this.subject.key);
    const since = Math.max(this.faultAt, this.shown[0]?.started_ms ?? 0);
    return handoff !== undefined && handoff.at_ms >= since;
  }
}
