/**
 * Decides when a node in a Durable Object runs.
 *
 * The objects of a ring share one deadline, at which they all stop, so that none suspects another.
 * Only a client moves the deadline, through `renew`. Siblings pass on the latest deadline that they
 * know and never add time to it, so they cannot keep each other awake.
 */

import { AWAKE_PATH, alarmMs, awakeMs, type Env, nodes, objectOf } from './env.ts';

export interface Sleeper {
  /** The node's name, or `undefined` if the deployment no longer lists it. */
  name: string | undefined;
  /** Whether a client is connected, or is waiting for a response. */
  hasClients(): boolean;
  stop(): void;
}

export class SleepSchedule {
  readonly #ctx: DurableObjectState;
  readonly #env: Env;
  readonly #node: Sleeper;
  #deadline: number | undefined;
  /** Set while the node runs. */
  #timer: ReturnType<typeof setTimeout> | null = null;

  constructor(ctx: DurableObjectState, env: Env, node: Sleeper) {
    this.#ctx = ctx;
    this.#env = env;
    this.#node = node;
  }

  /** When the ring goes to sleep. Loaded on first use, so that a rejected client writes nothing. */
  get deadline(): number {
    if (this.#deadline === undefined) {
      const { sql } = this.#ctx.storage;
      sql.exec('CREATE TABLE IF NOT EXISTS awake (id INTEGER PRIMARY KEY, until REAL)');
      const [row] = sql.exec<{ until: number }>('SELECT until FROM awake');
      this.#deadline = row?.until ?? 0;
    }
    return this.#deadline;
  }

  isAwake(): boolean {
    return Date.now() < this.deadline;
  }

  /**
   * Keeps the ring awake for a client, or wakes it. A new deadline costs a row on every node, so
   * the old one stays while more than half of its time is left.
   */
  renew(): void {
    const duration = awakeMs(this.#env);
    if (this.deadline - Date.now() > duration / 2) return;
    this.adopt(Date.now() + duration);
    this.#ctx.waitUntil(Promise.allSettled(this.announce()));
  }

  /** Sends the deadline to each sibling, which starts its node and responds. */
  announce(): Promise<Response>[] {
    const url = `http://node${AWAKE_PATH}?until=${this.deadline}`;
    const siblings = nodes(this.#env).filter((name) => name !== this.#node.name);
    return siblings.map((name) => objectOf(this.#env, name).fetch(url));
  }

  /** Takes over a deadline, unless this object knows a later one. */
  adopt(deadline: number): void {
    if (!(deadline > Math.max(this.deadline, Date.now()))) return;
    this.#deadline = deadline;
    this.#ctx.storage.sql.exec('INSERT OR REPLACE INTO awake (id, until) VALUES (1, ?)', deadline);
    if (this.#timer) this.#scheduleCheck();
  }

  /** Stops the node at the deadline. Until then, an alarm restarts it after a crash. */
  onStarted(): void {
    this.#scheduleCheck();
    void this.setAlarm();
  }

  /** Sets the next alarm if the node is running. */
  async setAlarm(): Promise<void> {
    if (this.#timer) await this.#ctx.storage.setAlarm(Date.now() + alarmMs(this.#env));
  }

  /**
   * Checks for clients well before the deadline, so that no sibling stops in between. The nodes
   * take turns, so that one renews the deadline for all.
   */
  #scheduleCheck(): void {
    const all = nodes(this.#env);
    const turn = (all.indexOf(this.#node.name ?? '') + 1) / all.length;
    const early = this.deadline - awakeMs(this.#env) * (1 / 2 - turn / 4);
    const at = Date.now() < early ? early : this.deadline;
    if (this.#timer) clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#check(), Math.max(0, Math.ceil(at - Date.now())));
  }

  #check(): void {
    if (this.#node.hasClients()) this.renew();
    if (this.isAwake()) {
      this.#scheduleCheck();
      return;
    }
    this.#timer = null;
    this.#node.stop();
    this.#ctx.waitUntil(this.#ctx.storage.deleteAlarm());
  }
}
