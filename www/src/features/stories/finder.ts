/** Finds the story of a count, a key or a request, by replaying as little of the run as it needs. */

import type { Example, KeyTrace, LostWrite, OpView, TracedRequest } from '../../engine/types';
import type { ExampleKind } from '../../state/shop/stories';
import { endOf, Facts } from './facts';
import {
  destroyedWrite,
  destruction,
  discardedWrite,
  type Hint,
  handoffStory,
  healthyStory,
  hintStory,
  stateStory,
} from './key-stories';
import { mergeStory } from './merge-story';
import { type Draft, plainestOf } from './plainest';
import type { Replayer } from './replayer';
import { followedWrite, NOT_OLDER, requestStory, returnedItem, staleRead } from './request-stories';
import { staged } from './staging';
import type { Moment, Story } from './story';

/** The counts after and before an example. */
type Numbers = Pick<Example, 'ordinal' | 'earlier'> & { plain?: number[] };
export type Numbered = Story & Numbers;
type Candidate = Draft<Numbered> & Numbers;

/** How far a followed write or hint may lie ahead. */
export const AHEAD_MS = 30_000;

type Tell<T> = (facts: Facts) => T;
type FollowedWrite = Story & { hint?: Hint };

interface WantedWrite {
  /** The nodes at which it may have arrived. */
  via?: readonly number[];
  /** Fewer than W replicas are reachable. */
  lacksQuorum: boolean;
  /** Its value is not empty, and its key has no hint yet. */
  isPlain: boolean;
}

/** A write that follows a stale read makes a sibling, which outweighs other complications. */
const AFTER_STALE_READ = 10;
/** How many of the latest reads with siblings are searched for a merge. */
const MERGES_TRIED = 60;

/** Returns a draft of a story that is complete already. */
const draftOf = <T extends Story>(story: T | null): (Draft<T> & T) | null =>
  story && { ...story, least: story.complications ?? 0, complete: async () => story };

const staging =
  (tell: Tell<Story | null>): Tell<Story | null> =>
  (facts) => {
    const story = tell(facts);
    return story && staged(facts, story);
  };

export class Finder {
  constructor(
    private readonly replayer: Replayer,
    readonly moment: Moment,
  ) {}

  /** Returns the example that has raised a count to `ordinal`, by default the latest. */
  async example(
    kind: ExampleKind,
    ordinal?: number,
    isByVersioning = false,
  ): Promise<Numbered | null> {
    return (await this.candidate(kind, ordinal, isByVersioning))?.complete() ?? null;
  }

  /** Like `example`, but replays only the seconds around the request. */
  async candidate(
    kind: ExampleKind,
    ordinal?: number,
    isByVersioning = false,
  ): Promise<Candidate | null> {
    if (kind === 'lost') return draftOf(await this.#lostWrite(ordinal));
    const found = await this.replayer.run<Example | null>(
      ['findExample', kind, ordinal, isByVersioning],
      this.moment.now,
    );
    if (!found) return null;
    const draft = await this.#request(found, ({ op }) => op === found.op, kind === 'returned');
    const numbers = { ordinal: found.ordinal, earlier: found.earlier, plain: found.plain };
    const complete = async () => {
      const story = await draft.complete();
      return story && { ...story, ...numbers };
    };
    return { ...numbers, least: draft.least, complete };
  }

  /** Returns the plainest of an example and a few before it, whose ordinals exceed `floor`. */
  plainest(kind: ExampleKind, latest: Candidate, floor: number): Promise<Numbered | null> {
    const before = ({ earlier }: Numbers) => {
      const next =
        latest.plain?.find((ordinal) => floor < ordinal && ordinal <= earlier) ?? earlier;
      return next > floor ? this.candidate(kind, next) : null;
    };
    // An empty answer counts against every such read, unless the write that it lacks is lost.
    const isEmpty = kind === 'missing' && this.moment.report.lost.length === 0;
    return plainestOf(latest, before, isEmpty ? NOT_OLDER : 0);
  }

  /** Explains a request of the script, or a failed one of a workload. */
  async request(view: OpView): Promise<Story | null> {
    const draft = await this.#request(view, ({ name, started_ms, is_read }) =>
      name === null
        ? started_ms === view.started_ms && is_read === (view.kind === 'get')
        : name === view.id,
    );
    return draft.complete();
  }

  async key(key: string): Promise<Story | null> {
    const { now, report, isShop } = this.moment;
    const loss = report.lost.find((one) => one.key === key);
    const state = report.keys.find((one) => one.key === key)?.state ?? 'lost';
    // Under last write wins, a later write hides the loss from the key's state.
    if (loss && (state === 'lost' || state === 'replicated'))
      return this.#ofLoss(
        loss,
        staging((facts) => destroyedWrite(facts, loss)),
      );
    const facts = await this.#trace(key, now, now);
    return this.#extending(
      facts,
      staging((it) => stateStory(it) ?? (isShop ? healthyStory(it) : null)),
    );
  }

  async hint(hint: Hint): Promise<Story | null> {
    const { now } = this.moment;
    return this.#extending(
      await this.#trace(hint.key, now, now),
      staging((facts) => hintStory(facts, hint)),
    );
  }

  /** Returns one of the next writes that a fault will affect if nobody acts, and a hint that it leaves. */
  nextWrite(via?: readonly number[]): Promise<FollowedWrite | null> {
    return this.#plainestWrite(this.moment.now, { lacksQuorum: false, isPlain: false, via });
  }

  /**
   * Like `nextWrite`, but prefers a write that needs a fallback node, and then one that adds to a
   * key without a hint. Late in a fault every key has one, so it also looks back as far as `after_ms`.
   */
  async clearestWrite(after_ms: number): Promise<FollowedWrite | null> {
    const { now, isSloppy, actions, timeout_ms } = this.moment;
    const withoutQuorum = { lacksQuorum: true, isPlain: false };
    const lacksQuorum =
      isSloppy && (await this.#findWrite(now, now + AHEAD_MS, withoutQuorum)) !== null;
    const changes = actions.map(({ from_ms, to_ms }) => (to_ms <= now ? to_ms : from_ms));
    // The first writes after a fault wait for timeouts.
    const past_ms = Math.max(after_ms, Math.max(0, ...changes) + timeout_ms);
    const plain = { lacksQuorum, isPlain: true };
    return (
      (await this.#plainestWrite(now, plain)) ??
      (past_ms < now ? await this.#plainestWrite(past_ms, plain) : null) ??
      this.#plainestWrite(now, { lacksQuorum, isPlain: false })
    );
  }

  async #plainestWrite(from_ms: number, wanted: WantedWrite): Promise<FollowedWrite | null> {
    const after = async (ms: number) =>
      draftOf(await this.#writeIn(ms, from_ms + AHEAD_MS, wanted));
    const first = await after(from_ms);
    return first && plainestOf(first, ({ steps }: Story) => after(steps.at(-1)?.at_ms ?? 0));
  }

  #findWrite(from_ms: number, to_ms: number, { lacksQuorum, isPlain }: WantedWrite) {
    return this.replayer.run<Example | null>(
      ['findWrite', from_ms + 1e-3, lacksQuorum, isPlain],
      to_ms,
    );
  }

  async #writeIn(
    from_ms: number,
    to_ms: number,
    wanted: WantedWrite,
  ): Promise<FollowedWrite | null> {
    const { timeout_ms } = this.moment;
    const found = await this.#findWrite(from_ms, to_ms, wanted);
    if (!found) return null;
    const { key, op, started_ms } = found;
    const facts = await this.#trace(key, started_ms - timeout_ms, started_ms + 2 * timeout_ms);
    const write = facts.request(op);
    const call = write?.calls.find((one) => one.fallback_for !== null && one.answered_ms !== null);
    const hint = call && { holder: call.node, target: call.fallback_for ?? -1, key };
    if (!write) return null;
    if (wanted.via?.includes(write.via ?? -1) === false)
      return this.#writeIn(started_ms, to_ms, wanted);
    const { complications = 0, ...story } = staged(facts, followedWrite(facts, write));
    const isMisled = wanted.isPlain && Boolean(facts.request(write.context_of)?.lacks.length);
    return { ...story, hint, complications: complications + (isMisled ? AFTER_STALE_READ : 0) };
  }

  /** Returns a plain merge of a cart that was changed on both sides of a partition, if possible a typical one. */
  async merge(): Promise<Story | null> {
    const { now, timeout_ms } = this.moment;
    let ordinal: number | undefined;
    let latest: Story | null = null;
    for (let tried = 0; tried < MERGES_TRIED && ordinal !== 0; tried++) {
      const read: Example | null = await this.replayer.run(
        ['findExample', 'siblings', ordinal, false],
        now,
      );
      if (!read) break;
      const { key, op, started_ms } = read;
      const facts = await this.#trace(key, started_ms, Math.min(now, started_ms + 2 * timeout_ms));
      const story = await this.#extending(facts, (it) => mergeStory(it, op));
      if (story?.isTypical) return story;
      latest ??= story;
      ordinal = read.earlier;
    }
    return latest;
  }

  async nextHandoff(hint: Hint): Promise<Story | null> {
    const { now } = this.moment;
    return staging((facts) => handoffStory(facts, hint))(
      await this.#trace(hint.key, now, now + AHEAD_MS),
    );
  }

  async #lostWrite(wanted?: number): Promise<Numbered | null> {
    const { lost, discarded, outcomes } = this.moment.report;
    const all = [...lost, ...discarded].sort((one, other) => one.at_ms - other.at_ms);
    const recent = all.filter(({ at_ms }) => at_ms >= outcomes.from_ms);
    const writes = recent.length > 0 ? recent : all;
    const ordinal = wanted ?? writes.length;
    const write = writes[ordinal - 1];
    if (!write) return null;
    const tell = lost.includes(write) ? destroyedWrite : discardedWrite;
    const story = await this.#ofLoss(
      write,
      staging((facts) => tell(facts, write)),
    );
    return story ? { ...story, ordinal, earlier: ordinal - 1 } : null;
  }

  async #ofLoss<T>(write: LostWrite, tell: Tell<T>): Promise<T> {
    const facts = await this.#trace(
      write.key,
      write.at_ms - 2 * this.moment.timeout_ms,
      write.at_ms,
    );
    return this.#extending(facts, tell);
  }

  async #request(
    { key, started_ms }: Pick<Example, 'key' | 'started_ms'>,
    isIt: (request: TracedRequest) => boolean,
    isReturn = false,
  ): Promise<Draft> {
    const { now, timeout_ms, report } = this.moment;
    const first = await this.#trace(
      key,
      started_ms - timeout_ms,
      Math.min(now, started_ms + timeout_ms + 1),
    );
    // A write may have been lost an hour ago. That gets a short replay of its own.
    const write = report.lost.find((one) => one.key === key && one.at_ms < started_ms);
    const lostVersion = (facts: Facts, request?: TracedRequest) =>
      write &&
      request?.lacks.find(
        (one) =>
          facts.trace.versions[one]?.id === write.id &&
          facts.holdersOf(one, endOf(request)).length === 0,
      );
    const isAfterLoss = write && lostVersion(first, first.trace.requests.find(isIt)) !== undefined;
    const loss = isAfterLoss && (await this.#ofLoss(write, (facts) => destruction(facts, write)));
    const tell = (facts: Facts) => {
      const request = facts.trace.requests.find(isIt);
      if (!request?.outcome) return null;
      if (loss && request.unseen === null)
        return staleRead(facts, request, { ...loss, version: lostVersion(facts, request) ?? -1 });
      return (isReturn ? returnedItem : requestStory)(facts, request);
    };
    // Staging is left out, because its complications depend on where the story begins.
    const least = tell(first)?.complications ?? 0;
    return { least, complete: () => this.#extending(first, staging(tell)) };
  }

  async #trace(key: string, from_ms: number, to_ms: number): Promise<Facts> {
    return new Facts(
      await this.replayer.run<KeyTrace>(['traceKey', key, from_ms], to_ms),
      this.moment,
    );
  }

  /** Repeats `tell` on traces that begin earlier, until it has found all that it asks for. */
  async #extending<T>(facts: Facts, tell: Tell<T>): Promise<T> {
    const [result, { key, from_ms, to_ms }] = [tell(facts), facts.trace];
    if (facts.needed_ms >= from_ms) return result;
    const longer = await this.#trace(key, facts.needed_ms, to_ms);
    return longer.trace.is_truncated ? result : this.#extending(longer, tell);
  }
}
