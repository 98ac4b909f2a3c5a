/** Answers questions about the trace of one key, and notes when an answer lies before the trace. */

import type { Finding, KeyTrace, TracedChange, TracedRequest } from '../../engine/types';
import { KeyHistory } from '../../state/outlook/key-history';
import type { Moment } from './story';

export const distinct = <T>(items: readonly T[]): T[] => [...new Set(items)];

export class Facts extends KeyHistory {
  /** The earliest time that a question so far has needed. */
  needed_ms: number;

  constructor(
    trace: KeyTrace,
    readonly moment: Moment,
  ) {
    super(trace);
    this.needed_ms = trace.from_ms;
  }

  /** Asks for a trace that includes the requests around a time, or else is twice as long. */
  need(at_ms: number): undefined {
    const { from_ms, to_ms } = this.trace;
    const wanted = at_ms - 2 * this.moment.timeout_ms;
    this.needed_ms = Math.max(
      0,
      Math.min(this.needed_ms, wanted < from_ms ? wanted : 2 * from_ms - to_ms - 1),
    );
  }

  /** Returns what the engine has established. Nothing else may rule a cause out. */
  findings<Kind extends Finding['is']>(kind: Kind): (Finding & { is: Kind })[] {
    return this.trace.findings.filter((it): it is Finding & { is: Kind } => it.is === kind);
  }

  request(op: number | null): TracedRequest | undefined {
    return this.trace.requests.find((one) => one.op === op);
  }

  writeOf(version: number): TracedRequest | undefined {
    const { requests, versions } = this.trace;
    const write = requests.find((one) => !one.is_read && one.versions.includes(version));
    return write ?? this.need(versions[version]?.stamp_ms ?? 0);
  }

  /** Returns the request whose context a write has passed. */
  sourceOf({ context_of, started_ms }: TracedRequest): TracedRequest | undefined {
    return context_of === null ? undefined : (this.request(context_of) ?? this.need(started_ms));
  }

  holdersOf(version: number, at_ms: number): number[] {
    return distinct(this.copiesOf(version, at_ms).map(({ node }) => node));
  }

  /** Returns the changes up to a time after which a copy no longer passed a test. */
  endings(test: (versions: number[]) => boolean, to_ms: number): TracedChange[] {
    const passing = new Set<string>();
    return this.trace.changes.filter(({ at_ms, node, hint_for, versions }) => {
      if (test(versions)) passing.add(`${node} ${hint_for}`);
      else return passing.delete(`${node} ${hint_for}`) && at_ms <= to_ms;
      return false;
    });
  }

  /** Returns the changes up to a time by which a crash has destroyed a copy of a version. */
  lossesOf(version: number, to_ms: number): TracedChange[] {
    return this.endings((versions) => this.has(versions, version), to_ms).filter(({ reason }) =>
      ['lost_disk', 'backup', 'crash'].includes(reason),
    );
  }

  /** Returns the items of some versions of a cart. */
  itemsOf(versions: readonly number[]): string[] {
    return distinct(versions.flatMap((one) => itemsIn(this.trace.versions[one]?.value)));
  }
}

export const itemsIn = (value?: string | null): string[] => value?.split(',').filter(Boolean) ?? [];

export const endOf = ({ finished_ms, started_ms }: TracedRequest): number =>
  finished_ms ?? started_ms;
