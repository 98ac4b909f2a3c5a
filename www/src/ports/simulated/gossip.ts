/** Records gossip in a simulated run. A replay does that beside the run, so no digest changes. */

import { changesMembership, isCrash, nodeOf, ROUNDING_MS } from '../../engine/actions';
import { hasLeft } from '../../engine/members';
import type { Question } from '../../engine/protocol';
import type { GossipTrace } from '../../engine/types';
import type { App } from '../../state/app';
import type { GossipRecorder } from '../../state/shop/gossip';
import {
  areSameFaults,
  type Batch,
  type Change,
  type Faults,
  type GossipNode,
  type Recording,
  type Topic,
} from '../../state/shop/gossip';
import { givenTurns, tintsOf, turnsOf } from '../../ui/ring/turns';

/** A replay begins this much earlier than needed, to see the calls that are still under way. */
const LEAD_MS = 2_000;
/** A command takes effect just after the present, and moves the run there. */
const COMMAND_MS = 0.01;

export class SimulatedGossip implements GossipRecorder {
  #recording: Recording | undefined;

  constructor(private readonly app: Pick<App, 'run' | 'session' | 'playback'>) {}

  now(): number {
    return this.app.run.frame.now;
  }

  nodes(): GossipNode[] {
    const { snap } = this.app.run;
    if (!snap) return [];
    const [{ ring }, tints] = [snap, tintsOf(snap)];
    const turns = givenTurns(ring) ?? turnsOf(ring) ?? [];
    return ring.nodes
      .map(({ name, zone }, id) => ({
        id,
        name,
        zone,
        tint: tints?.[id] ?? id,
        hasLeft: hasLeft(ring, name),
      }))
      .sort((a, b) => (turns[a.id] ?? 0) - (turns[b.id] ?? 0));
  }

  latestChange(since_ms = 0): Change | undefined {
    const {
      kind,
      nodes: [about] = [],
      from_ms = 0,
    } = this.app.run.actions.findLast(changesMembership) ?? {};
    return about && from_ms >= since_ms
      ? { about, replay: { kind: kind === 'join' ? 'join' : 'leave', from_ms } }
      : undefined;
  }

  latestFailure(about?: string): Topic | undefined {
    const { actions, snap } = this.app.run;
    // A node that is down can also lose its disk, which is no new failure.
    const failure = actions.findLast((action) => {
      const { kind, fault, to_ms } = action;
      const isLasting = (isCrash(action) || kind === 'pause') && fault && to_ms === undefined;
      const node = nodeOf(action);
      return isLasting && snap && node === (about ?? node) && !hasLeft(snap.ring, node);
    });
    return (
      failure && { about: nodeOf(failure), replay: { kind: 'failure', from_ms: failure.from_ms } }
    );
  }

  record(about: number, from_ms: number): Recording {
    const { run } = this.app;
    let [script, faults]: [string?, Faults?] = [];
    let last: Batch = { entries: [], to_ms: Number.NEGATIVE_INFINITY };
    const recording: Recording = async (wanted_ms) => {
      const [least_ms, kept] = [last.to_ms + (script === run.kept ? 0 : COMMAND_MS), run.kept];
      const to_ms = Math.min(Math.max(least_ms, wanted_ms), run.frame.until);
      await this.#runTo(to_ms, recording);
      if (kept !== run.kept) return recording(to_ms + COMMAND_MS);
      if (to_ms === last.to_ms && script === run.kept) return last;
      // A replay does not know the commands that were issued after its start.
      const start_ms = Math.max(0, from_ms, last.to_ms - LEAD_MS);
      const start: Question | undefined =
        script === run.kept ? undefined : ['traceGossip', about, start_ms];
      script = run.kept;
      const { rules, ...trace } = await this.#replay(start, to_ms);
      const entries = trace.entries.filter((entry) => {
        if (start && entry.at_ms < last.to_ms - ROUNDING_MS) return false;
        if (entry.kind !== 'faults') return true;
        const isChange = !areSameFaults(faults, entry);
        faults = entry;
        return isChange;
      });
      last = { entries: [], to_ms, rules, hasEnded: to_ms >= run.frame.until };
      return { ...last, entries };
    };
    this.#recording = recording;
    return recording;
  }

  release(): void {
    this.#recording = undefined;
  }

  async #runTo(to_ms: number, recording: Recording): Promise<void> {
    while (recording === this.#recording && this.now() < to_ms - ROUNDING_MS)
      await this.app.playback.advance(to_ms);
  }

  async #replay(start: Question | undefined, to_ms: number): Promise<GossipTrace> {
    const { result } = await this.app.session.ask('replay', { slot: 'gossip', start, to_ms });
    return result === undefined ? this.#replay(undefined, to_ms) : (result as GossipTrace);
  }
}
