/** The nodes of one ring that run in this tab. */

import type { RingLink } from '../link';
import { claimNew, claimNode, exclusively, type Identity, identify } from './claim';
import { type Locks, locksFor } from './locks';
import type { NodeOptions } from './messages';
import { letters } from './names';
import { NodeWorker } from './node-worker';
import { Supervisor } from './supervisor';

export interface LocalEvents {
  changed(): void;
  warn(text: string): void;
}

type Joining = Pick<NodeOptions, 'seed' | 'seedAddress' | 'config'>;

export class LocalNodes {
  /** The ring's nodes that had a journal in this browser when it was last listed. */
  journals: string[] = [];
  readonly #link: RingLink;
  readonly #events: LocalEvents;
  readonly #locks: Locks;
  readonly #nodes = new Map<string, { supervisor: Supervisor; release(): void }>();
  #isStopped = false;

  constructor(link: RingLink, events: LocalEvents) {
    this.#link = link;
    this.#events = events;
    this.#locks = locksFor(link);
  }

  get names(): string[] {
    return [...this.#nodes.keys()];
  }

  supervisor(name: string): Supervisor | undefined {
    return this.#nodes.get(name)?.supervisor;
  }

  /** Founds a new ring with these nodes. */
  async found(founders: string[]): Promise<void> {
    const start = async (name: string) => {
      const identity = await claimNode(this.#link.ring, name, this.#locks, true);
      if (identity) await this.#start(identity, { founds: true, founders });
    };
    await Promise.all(founders.map(start));
  }

  /** Starts every node that has a journal and no tab. This tab ran `former` before a reload. */
  async resume(former: readonly string[]): Promise<void> {
    await this.list();
    const start = async (name: string) => {
      const identity = await claimNode(this.#link.ring, name, this.#locks, former.includes(name));
      if (identity) await this.#start(identity, {});
    };
    const warn = (name: string) => (error: Error) => this.#failed(name, error.message);
    await Promise.all(this.journals.map((name) => start(name).catch(warn(name))));
  }

  /** Starts one node, which founds the ring unless there is a sign of one. Returns its name. */
  join(prefer: string): Promise<string> {
    const link = this.#link;
    return exclusively(link.ring, this.#locks, async () => {
      const { hasOtherStore } = await this.list();
      const identity = await identify(link, prefer, this.#locks, this.journals);
      const isAlone =
        !link.via && !hasOtherStore && this.journals.every((n) => n === identity.name);
      await this.#start(identity, { founds: link.founds || isAlone });
      return identity.name;
    });
  }

  /** Starts a new node under the first free letter, and returns its name. */
  async add(taken: readonly string[], joining: Joining): Promise<string> {
    await this.list();
    const used = [...taken, ...this.journals];
    const identity = await claimNew(this.#link.ring, letters(), used, this.#locks);
    await this.#start(identity, joining);
    return identity.name;
  }

  /** Starts a node whose tab was closed. */
  async adopt(name: string): Promise<void> {
    const identity = await claimNode(this.#link.ring, name, this.#locks, false);
    if (!identity) throw new Error(`${name} belongs to a tab that does not respond.`);
    await this.#start(identity, {});
  }

  /** Stops a node of this tab, and deletes its journal. */
  async delete(name: string): Promise<void> {
    this.#stop(name);
    this.journals = this.journals.filter((other) => other !== name);
    await NodeWorker.once('remove', { link: this.#link, names: [name] });
  }

  async list(): Promise<{ hasOtherStore: boolean }> {
    const listed = await NodeWorker.once('list', this.#link);
    this.journals = listed.names;
    return listed;
  }

  stop(): void {
    this.#isStopped = true;
    for (const name of this.names) this.#stop(name);
  }

  async #start({ name, claim }: Identity, options: Partial<NodeOptions>): Promise<void> {
    if (this.#isStopped) return claim.release();
    const supervisor = new Supervisor(
      { ...options, link: this.#link, name },
      {
        log: (line) => this.#events.warn(`${name}: ${line}.`),
        failed: (reason) => this.#failed(name, reason),
      },
    );
    this.#nodes.set(name, { supervisor, release: claim.release });
    try {
      await supervisor.start();
    } catch (error) {
      this.#stop(name);
      throw error;
    }
    if (!this.journals.includes(name)) this.journals.push(name);
    this.#events.changed();
  }

  #failed(name: string, reason: string): void {
    this.#stop(name);
    if (!this.#isStopped) this.#events.warn(`${name} has stopped: ${reason}`);
  }

  #stop(name: string): void {
    const node = this.#nodes.get(name);
    this.#nodes.delete(name);
    node?.supervisor.stop();
    node?.release();
    if (node && !this.#isStopped) this.#events.changed();
  }
}
