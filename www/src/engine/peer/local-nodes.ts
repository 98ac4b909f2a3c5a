/** The nodes of one ring that run in this tab. */

import type { RingSettings } from '../../../shared/generated/api';
import { areSame } from '../../../shared/ring-settings';
import { inTurns, type NodeZones } from '../../../shared/zones';
import type { RingLink } from '../link';
import { claimNew, claimNode, exclusively, type Identity, identify, isClaimed } from './claim';
import { type Locks, locksFor } from './locks';
import type { NodeOptions } from './messages';
import { letters, tabNames } from './names';
import { NodeWorker } from './node-worker';
import { RingStore } from './ring-store';
import { StartQueue } from './start-queue';
import { Supervisor } from './supervisor';
import { ZoneStore } from './zone-store';

export interface LocalEvents {
  changed(): void;
  warn(text: string): void;
}

type Joining = Pick<NodeOptions, 'seed' | 'seedAddress' | 'config' | 'zone'>;

interface LocalNode {
  supervisor: Supervisor;
  release(): void;
  /** The ring's settings, as far as they were known when the node started. */
  settings: RingSettings | undefined;
  hasLetterTokens: boolean;
  /** The zone with which it started. */
  zone: string | undefined;
}

export class LocalNodes {
  /** The ring's nodes that had a journal in this browser when it was last listed. */
  journals: string[] = [];
  /** The nodes that this tab stopped because another tab took them over, or may have. */
  readonly lost = new Set<string>();
  /** The nodes that have stopped with an error in this tab. */
  readonly failed = new Set<string>();
  /** The ring's settings, once they are known. Every node that starts here gets them. */
  settings: RingSettings | undefined;
  /** The ring's partitioning, likewise. */
  hasLetterTokens = false;
  /** Whether this tab may start the stored nodes of a zone. Another window may own them. */
  mayRun: (zone: string) => boolean = () => true;
  /** After the first listing, it also names the store of the journals. */
  #link: RingLink;
  readonly #store: RingStore;
  readonly #zones: ZoneStore;
  readonly #events: LocalEvents;
  readonly #locks: Locks;
  readonly #nodes = new Map<string, LocalNode>();
  readonly #queue = new StartQueue();
  readonly #assigning = new Map<string, string>();
  /** If one of these was still starting, that is no failure. */
  readonly #released = new WeakSet<Supervisor>();
  #isStopped = false;

  /** `hasRun` tells whether a node of the ring is known to have run in this browser. */
  constructor(link: RingLink, events: LocalEvents, hasRun = false) {
    this.#link = link;
    this.#store = new RingStore(link, hasRun);
    this.#zones = new ZoneStore(link.ring);
    this.#events = events;
    this.#locks = locksFor(link);
  }

  get names(): string[] {
    return [...this.#nodes.keys()];
  }

  /** Whether some of this tab's workers have yet to connect. */
  get areStarting(): boolean {
    return this.#queue.isBusy;
  }

  supervisor(name: string): Supervisor | undefined {
    return this.#nodes.get(name)?.supervisor;
  }

  /** The zones with which this tab's nodes were started, or are being restarted. */
  get zones(): NodeZones {
    const running = [...this.#nodes].map(([name, { zone = '' }]) => [name, zone] as const);
    return new Map([...running, ...this.#assigning]);
  }

  /** The zones of the members whose journals are in this browser. */
  get storedZones(): NodeZones {
    return this.#zones.read();
  }

  /** Stores the zones of this browser's members. The ring may refuse that of a joining node. */
  keepZones(members: NodeZones): void {
    this.#zones.write([...members].filter(([name]) => this.journals.includes(name)));
  }

  /**
   * Founds a new ring with these nodes, which take turns through the `zones`, if there are any.
   * Rejects only if none starts. Any others that cannot start are then in `failed`.
   */
  async found(founders: string[], zones: readonly string[] = []): Promise<void> {
    this.#zones.write(inTurns(founders, zones));
    await this.list();
    const start = async (name: string) => {
      const identity = await claimNode(this.#link.ring, name, this.#locks, true);
      if (identity) await this.#start(identity, { founds: true, founders });
      else if (!this.journals.includes(name)) this.journals.push(name);
    };
    const errors = new Map<string, Error>();
    const note = (name: string) => (error: Error) => {
      errors.set(name, error);
      this.failed.add(name);
    };
    await Promise.all(this.#allowed(founders).map((name) => start(name).catch(note(name))));
    for (const [name, error] of errors) {
      if (this.names.length === 0) throw error;
      this.#failed(name, error.message);
    }
  }

  /** Starts every node that has a journal and no tab. This tab ran `former` before a reload. */
  async resume(former: readonly string[]): Promise<void> {
    await this.list();
    await this.#restart(this.journals, former);
  }

  /** Starts one node, which founds the ring unless there is a sign of one. Returns its name. */
  join(prefer: string): Promise<string> {
    const link = this.#link;
    return exclusively(link.ring, this.#locks, async () => {
      const { hasOtherStore } = await this.list();
      const known = this.#allowed(this.journals);
      const identity = await identify(link, prefer, this.#locks, known, this.journals);
      const isAlone =
        !link.via && !hasOtherStore && this.journals.every((n) => n === identity.name);
      await this.#start(identity, { founds: link.founds || isAlone, zone: link.zone });
      return identity.name;
    });
  }

  /** Starts a new node under the first free name, and returns that. */
  async add(taken: readonly string[], joining: Joining): Promise<string> {
    await this.list();
    const used = [...taken, ...this.journals];
    // In a ring without zones, released scripts expect the next letter.
    const names = this.#link.via && joining.zone ? tabNames() : letters();
    const identity = await claimNew(this.#link.ring, names, used, this.#locks);
    await this.#start(identity, joining);
    return identity.name;
  }

  /** Whether the node has a journal in this browser, or has failed here before it had one. */
  isStored(name: string): boolean {
    return this.journals.includes(name) || this.failed.has(name);
  }

  /** Stops nodes of this tab, so that another window can run them. Their journals stay. */
  async release(names: readonly string[]): Promise<void> {
    const shutDown = async (name: string) => {
      const node = this.#nodes.get(name);
      if (!node) return;
      this.#nodes.delete(name);
      this.#released.add(node.supervisor);
      this.#events.changed();
      await node.supervisor.shutDown();
      node.release();
    };
    await Promise.all(names.map(shutDown));
  }

  /** Stops the nodes that have yet to start. They count as failed, so the user can try again. */
  giveUpStarting(): void {
    const names = this.names.filter((name) => !this.supervisor(name)?.started);
    for (const name of names) this.failed.add(name);
    void this.release(names);
  }

  /** Starts those of these nodes that are stored, and that no tab holds. It `waits` for a release. */
  async adopt(names: readonly string[], waits = false): Promise<void> {
    await this.list();
    for (const name of names) if (!this.journals.includes(name)) this.lost.delete(name);
    const stored = names.filter((name) => this.isStored(name));
    await this.#restart(stored, waits ? stored : []);
  }

  /** Restarts a node with the ring's settings, unless it has started with them. */
  reconfigure(name: string): Promise<void> | undefined {
    const [{ settings }, node] = [this, this.#nodes.get(name)];
    if (!settings || !node) return undefined;
    const hasSettings = node.settings && areSame(node.settings, settings);
    if (hasSettings && node.hasLetterTokens === this.hasLetterTokens) return undefined;
    this.#stop(name);
    return this.#restart([name], [name], node.zone);
  }

  /** Restarts a node that has no zone, so that it can join in this one. */
  assignZone(name: string, zone: string): Promise<void> {
    this.#assigning.set(name, zone);
    this.#stop(name);
    return this.#restart([name], [name], zone).finally(() => this.#assigning.delete(name));
  }

  /** Whether any tab of this browser holds the node, including this one. */
  isHeld(name: string): Promise<boolean> {
    return isClaimed(this.#link.ring, name, this.#locks);
  }

  /** Empties the journal of a node that no tab runs, even if the journal cannot be read. */
  async erase(name: string): Promise<void> {
    await this.list();
    const identity = await claimNode(this.#link.ring, name, this.#locks, false);
    if (!identity) throw new Error(`${name} belongs to a tab that does not respond.`);
    const erased = NodeWorker.once('erase', { link: this.#link, names: [name] });
    await erased.finally(identity.claim.release);
  }

  /** Stops a node of this tab, and deletes its journal. */
  async delete(name: string): Promise<void> {
    this.#stop(name);
    this.lost.delete(name);
    this.journals = this.journals.filter((other) => other !== name);
    this.#zones.write([[name, '']]);
    await this.#store.remove([name]);
  }

  async list(): Promise<{ hasOtherStore: boolean }> {
    const listed = await this.#store.list();
    this.#link = listed.link;
    this.journals = listed.names;
    return listed;
  }

  stop(): void {
    this.#isStopped = true;
    for (const name of this.names) this.#stop(name);
  }

  /** Starts those of these nodes that no tab holds. It waits for the locks of `former` ones. */
  async #restart(
    names: readonly string[],
    former: readonly string[],
    zone?: string,
  ): Promise<void> {
    const start = async (name: string) => {
      const identity = await claimNode(this.#link.ring, name, this.#locks, former.includes(name));
      if (identity) await this.#start(identity, { zone });
    };
    const warn = (name: string) => (error: Error) => this.#failed(name, error.message);
    await Promise.all(this.#allowed(names).map((name) => start(name).catch(warn(name))));
  }

  #allowed(names: readonly string[]): string[] {
    const zones = this.#zones.read();
    return names.filter((name) => this.mayRun(zones.get(name) ?? ''));
  }

  async #start({ name, claim }: Identity, options: Partial<NodeOptions>): Promise<void> {
    if (this.#isStopped) return claim.release();
    // Without a server, all members have their journals here, even if all of those are empty.
    const isWhole = !this.#link.via && this.journals.length > 1;
    const formerMembers = isWhole ? [...this.journals] : undefined;
    const zones = this.#zones.read();
    const zone = options.zone ?? zones.get(name);
    const isCurrent = (): boolean => this.supervisor(name) === supervisor;
    const claimLost = (): void => {
      if (!isCurrent()) return;
      this.#stop(name);
      this.lost.add(name);
    };
    const { settings, hasLetterTokens } = this;
    const supervisor: Supervisor = new Supervisor(
      {
        config: settings,
        hasLetterTokens,
        ...options,
        formerMembers,
        zone,
        zones,
        link: this.#link,
        name,
      },
      {
        log: (line) => this.#events.warn(`${name}: ${line}.`),
        failed: (reason) => this.#failed(name, reason),
        claimLost,
      },
      this.#queue,
    );
    this.#nodes.set(name, { supervisor, release: claim.release, settings, hasLetterTokens, zone });
    const wasLost = this.lost.delete(name);
    this.#store.keep();
    void claim.lost.then(claimLost);
    try {
      await supervisor.start();
    } catch (error) {
      if (this.lost.has(name) || this.#released.has(supervisor)) return;
      if (wasLost) this.lost.add(name);
      if (isCurrent()) this.#stop(name);
      throw error;
    }
    if (!this.journals.includes(name)) this.journals.push(name);
    this.failed.delete(name);
    this.#events.changed();
  }

  #failed(name: string, reason: string): void {
    this.#stop(name);
    if (this.#isStopped) return;
    this.failed.add(name);
    this.#events.warn(`${name} has stopped: ${reason}`);
  }

  #stop(name: string): void {
    const node = this.#nodes.get(name);
    this.#nodes.delete(name);
    node?.supervisor.stop();
    node?.release();
    if (node && !this.#isStopped) this.#events.changed();
  }
}
