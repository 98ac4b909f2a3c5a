/** Passes the shoppers' requests to the engine's ledger, which decides their outcomes. */

import { OutcomeLedger } from '../../../pkg/dynamo_peer.js';
import type { ClientRequest, ClientResponse } from '../../../shared/observer/protocol';
import type {
  Outcomes,
  PageWrite,
  RequestOutcome,
  RunAction,
  SideOutcomes,
  StaleTrend,
} from '../../engine/types';
import { clockText } from '../../state/text';
import { CARTS, cartKey } from './carts';
import { RecentExamples } from './examples';
import { SideExamples } from './side-examples';

const KEYS = Array.from({ length: CARTS }, (_, cart) => cartKey(cart));

export class LiveOutcomes {
  readonly examples = new RecentExamples();
  readonly sides = new SideExamples();
  #opened: OutcomeLedger | undefined;

  /** `versioning` is asked for once the ring has reported. */
  constructor(private readonly versioning: () => string) {}

  get #ledger(): OutcomeLedger {
    this.#opened ??= new OutcomeLedger(KEYS, this.versioning());
    return this.#opened;
  }

  get counts(): Outcomes {
    return this.#ledger.outcomes();
  }

  get sideCounts(): SideOutcomes[] {
    return this.#ledger.sides();
  }

  /** Call it after each action. Another cut starts new counts for its sides. */
  followCuts(actions: readonly RunAction[]): void {
    if (this.sides.follow(actions)) this.#ledger.setPartitioned(this.sides.all.length > 0);
  }

  get staleTrend(): StaleTrend | undefined {
    return this.#ledger.staleTrend() ?? undefined;
  }

  restartTrend(): void {
    this.#ledger.restartTrend(performance.now());
  }

  /** The opening fill is no part of what shoppers saw, unless a fault has met it. */
  onFilled(): void {
    if (this.counts.from_ms === 0) this.countFrom(0);
  }

  hasSiblings(key: string): boolean {
    return this.#ledger.hasSiblings(key);
  }

  /** Restarts the counts at a new incident. */
  countFrom(ms: number): void {
    this.#ledger.countFrom(ms);
    this.examples.clear();
  }

  /** `unseen` has the stored writes that a read lacks, and that no writer has read. */
  onResponse(
    { op, key, value }: ClientRequest,
    began_ms: number,
    response: ClientResponse,
    isChange: boolean,
    unseen: readonly PageWrite[],
    via?: string,
  ): RequestOutcome {
    const side = this.sides.sideOf(via);
    const ofSide = this.sides.all[side ?? -1];
    if (response.outcome !== 'ok') {
      this.#ledger.onFailure(op === 'get', isChange, side);
      this.examples.onFailure(key, value, response.error ?? response.outcome);
      if (isChange) ofSide?.onFailure(key, value, response.error ?? response.outcome);
      return 'failed';
    }
    const { context = '', versions } = response;
    const clocks = versions.map(({ clock }) => clockText(clock));
    const values = versions.map(({ value }) => (typeof value === 'string' ? value : ''));
    const read = this.#ledger.onSuccess(
      op === 'get',
      key,
      began_ms,
      performance.now(),
      context,
      clocks,
      values,
      // Dotted versions know exactly what their writers saw, including those of other pages.
      this.versioning() === 'dotted' ? [] : unseen.map((write) => write.value),
      side,
    );
    if (read) this.examples.onRead(key, values, read);
    if (read) ofSide?.onRead(key, values, read);
    return read?.outcome ?? 'current';
  }

  onLoss({ key, value, context }: PageWrite): void {
    if (KEYS.includes(key)) this.examples.onLoss(key, value);
    this.#opened?.onLoss(key, context);
  }

  onDelete(key: string): void {
    this.#opened?.onDelete(key);
  }
}
