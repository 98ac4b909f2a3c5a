/** Passes the shoppers' requests to the engine's ledger, which decides their outcomes. */

import { OutcomeLedger } from '../../../pkg/dynamo_peer.js';
import type { ClientRequest, ClientResponse } from '../../../shared/observer/protocol';
import type { Outcomes } from '../../engine/types';
import { clockText } from '../../state/text';
import type { Write } from './ledger';
import { CARTS, cartKey } from './shoppers';

export class LiveOutcomes {
  /** Whether shoppers have sent any request. */
  hasRequests = false;
  #opened: OutcomeLedger | undefined;
  #from_ms = 0;

  /** `versioning` is asked for once the ring has reported. */
  constructor(private readonly versioning: () => string) {}

  get #ledger(): OutcomeLedger {
    this.#opened ??= new OutcomeLedger(
      Array.from({ length: CARTS }, (_, cart) => cartKey(cart)),
      this.versioning(),
    );
    return this.#opened;
  }

  get counts(): Outcomes {
    return this.#ledger.outcomes();
  }

  hasSiblings(key: string): boolean {
    return this.#ledger.hasSiblings(key);
  }

  /** Restarts the counts at a new fault. */
  countFrom(ms: number): void {
    if (ms > this.#from_ms) this.#ledger.countFrom(ms);
    this.#from_ms = ms;
  }

  /** `response` is null if the request has failed. */
  onResponse({ op, key }: ClientRequest, began_ms: number, response: ClientResponse | null): void {
    this.hasRequests = true;
    if (!response) {
      this.#ledger.onFailure(op === 'get');
      return;
    }
    const { context = '', versions } = response;
    const clocks = versions.map(({ clock }) => clockText(clock));
    const values = versions.map(({ value }) => (typeof value === 'string' ? value : ''));
    this.#ledger.onSuccess(op === 'get', key, began_ms, performance.now(), context, clocks, values);
  }

  onLoss({ key, context }: Write): void {
    this.#opened?.onLoss(key, context);
  }

  onDelete(key: string): void {
    this.#opened?.onDelete(key);
  }
}
