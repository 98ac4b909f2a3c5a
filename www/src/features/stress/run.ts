/** One run of the stress test on five workers of its own, which store nothing in the browser. */

import { Peer } from '../../../pkg/dynamo_peer.js';
import type { KeyReport } from '../../../shared/generated/api';
import { StressRing } from '../../../shared/stress/ring';
import { StressTest } from '../../../shared/stress/stress-test';
import { newSecret } from '../../engine/link';
import { Channels } from '../../engine/peer/channels';
import { peerModule } from '../../engine/peer/module';
import { inWords } from '../../engine/peer/refused';
import { Supervisor } from '../../engine/peer/supervisor';
import type { Ring } from '../../engine/types';
import { type Experiment, KEY, NODES, PLAN } from './experiments';

const CONNECT_MS = 10_000;
/** A timer ticks during the writes. A longer gap between two ticks is time that the clients lose. */
const [TICK_MS, GAP_MS] = [100, 500];
/** With more lost time, the writes and the partition are no longer those of the plan. */
const LOST_MS_MAX = 2_000;

export class Run {
  readonly experiment: Experiment;
  /** The ring and the key's place on it, once the nodes have reported. */
  layout: { ring: Ring; key: KeyReport } | null = null;
  /** Present once the clients have begun. */
  test: StressTest | null = null;
  /** Why the run could not go on. */
  failure = '';
  isInterrupted = false;
  readonly #changed: () => void;
  readonly #ring: Promise<StressRing | null>;
  #cleanups: (() => void)[] | null = [];

  /** Starts the nodes. */
  constructor(experiment: Experiment, changed: () => void) {
    this.experiment = experiment;
    this.#changed = changed;
    this.#ring = this.#startNodes().catch(this.#fail);
    void this.#ring.then(changed);
  }

  get isOver(): boolean {
    return this.failure !== '' || this.isInterrupted || this.test?.phase === 'done';
  }

  /** Runs the test, and then stops the nodes. */
  async start(): Promise<void> {
    const ring = await this.#ring;
    if (!ring || !this.#cleanups) return;
    const test = new StressTest(ring, { ...PLAN, seed: newSecret() });
    this.test = test;
    const timer = this.#watchClock(test);
    this.#cleanups.push(() => clearInterval(timer));
    await test.run().catch(this.#fail);
    this.stop();
    this.#changed();
  }

  stop(): void {
    this.test?.abort();
    for (const cleanup of this.#cleanups ?? []) cleanup();
    this.#cleanups = null;
  }

  /** A browser slows the timers of a hidden page, and stops those of a suspended one. */
  #watchClock(test: StressTest): ReturnType<typeof setInterval> {
    let [tickedAt, lostMs] = [Date.now(), 0];
    return setInterval(() => {
      lostMs += Math.max(0, Date.now() - tickedAt - GAP_MS);
      tickedAt = Date.now();
      if (lostMs <= LOST_MS_MAX || test.phase !== 'writing') return;
      this.stop();
      [this.test, this.isInterrupted] = [null, true];
      this.#changed();
    }, TICK_MS);
  }

  async #startNodes(): Promise<StressRing | null> {
    await peerModule();
    if (!this.#cleanups) return null;
    const link = { ring: 'stress', secret: newSecret(), via: '', as: '', without: [] };
    const options = { link, founds: true, founders: NODES, config: this.experiment.settings };
    const events = { log() {}, failed: (reason: string) => this.#fail(new Error(reason)) };
    const nodes = NODES.map((name) => {
      return new Supervisor({ ...options, name, isTransient: true }, events);
    });
    const ring = new StressRing({ Peer, secret: link.secret, connect() {} });
    const channels = new Channels(link, 'observer', ring.links);
    this.#cleanups.push(
      ...nodes.map((node) => () => node.stop()),
      () => channels.close(),
      () => ring.close(),
    );
    await Promise.all(nodes.map((node) => node.start()));
    await ring.connect(CONNECT_MS);
    const [first] = await ring.survey(KEY);
    const key = first?.report?.node?.named[0];
    if (!key || !ring.view) throw new Error('the nodes do not report');
    this.layout = { ring: ring.view.ring, key };
    return ring;
  }

  #fail = (thrown: unknown): null => {
    if (this.#cleanups) this.failure = inWords(thrown).message;
    this.stop();
    this.#changed();
    return null;
  };
}
