/**
 * Continues a story from one of its steps, with a fault that did not happen. The fault goes to a
 * fork of the run, so the same request meets it, and the real run stays as it is.
 */

import { joined } from '../../account/sentences';
import { whatIfTitle } from '../../account/title';
import type { Command } from '../../engine/actions';
import type { KeyTrace, TracedRequest } from '../../engine/types';
import type { App } from '../../state/app';
import { changesOf, latestNode } from '../../state/changes';
import { endOf, Facts } from './facts';
import type { Replayer } from './replayer';
import { pictureOf, requestSteps } from './request-steps';
import { staged } from './staging';
import { momentOf, type Step, type Story, step } from './story';
import { tracedAccount } from './traced-account';
import { BEFORE_MS } from './version-steps';

type Deps = Pick<App, 'run' | 'session' | 'excursions'>;

/** Each fault keeps a copy of the world. */
const FAULTS_MAX = 8;
/** The trace grows by this much at a time, until the request has settled. */
const STRIDE_MS = 250;

/** Returns the time of the last thing that a request has done so far. */
function lastEventOf({ trace }: Facts, request: TracedRequest): number {
  if (request.is_read) return endOf(request);
  const stored = trace.changes.filter(
    ({ reason, versions }) =>
      reason === 'write' && versions.some((one) => request.versions.includes(one)),
  );
  // A later write's sibling changes the same copy again.
  const first = stored.filter((one) => one === stored.find(({ node }) => node === one.node));
  const calls = [...request.forwards, ...request.calls];
  return Math.max(
    endOf(request),
    ...first.map(({ at_ms }) => at_ms),
    ...calls.map(({ sent_ms, answered_ms }) => answered_ms ?? sent_ms),
  );
}

/** Whether the client has its result, and the coordinator has stopped waiting for replicas. */
function hasSettled(facts: Facts, request: TracedRequest): boolean {
  if (request.finished_ms === null) return false;
  const { to_ms } = facts.trace;
  const isAwaited = request.calls.some(({ answered_ms }) => answered_ms === null);
  const patience_ms = isAwaited && !request.is_read ? facts.moment.config.replica_timeout_ms : 0;
  return to_ms > lastEventOf(facts, request) + patience_ms;
}

/** Traces the step's request from its start until it has settled. Without one, it traces an instant. */
async function traceOn(
  app: Deps,
  replayer: Replayer,
  key: string,
  { at_ms, request: wanted }: Step,
) {
  const moment = momentOf(app);
  const limit_ms = Math.min(app.run.frame.until, at_ms + 2 * moment.timeout_ms);
  const start = ['traceKey', key, wanted ? wanted.started_ms - BEFORE_MS : at_ms] as const;
  for (let to_ms = moment.now; ; to_ms = Math.min(limit_ms, to_ms + STRIDE_MS)) {
    const trace = await replayer.run<KeyTrace>(to_ms === moment.now ? start : undefined, to_ms);
    const facts = new Facts(trace, moment);
    const request = facts.request(wanted?.op ?? null);
    if (!request || to_ms >= limit_ms || hasSettled(facts, request)) {
      const last_ms =
        request?.finished_ms === null ? to_ms : request && lastEventOf(facts, request);
      return { facts, request, at_ms: Math.max(moment.now, last_ms ?? 0) };
    }
  }
}

/** Returns what became of a step's request, or of its key, without any what-if. */
async function realityOf(app: Deps, replayer: Replayer, key: string, from: Step) {
  const { facts, ...traced } = await traceOn(app, replayer, key, from);
  const isInFlight = traced.at_ms > facts.moment.now;
  const account = await tracedAccount(app.session, facts, { ...traced, isInFlight });
  // What the client heard, and who stores the write. The story has told the rest.
  return { isInFlight, text: account.required.slice(0, isInFlight ? 2 : 1).join(' ') };
}

/**
 * Forks the run, which stands at the story's step `at`, and returns the story as it goes on there.
 * Returns null if `isWanted` turns false. The caller discards the fork if this throws.
 */
export async function whatIf(
  app: Deps,
  replayer: Replayer,
  { story, at, commands }: { story: Story; at: number; commands: readonly Command[] },
  isWanted: () => boolean,
): Promise<Story | null> {
  const { run, session, excursions } = app;
  const [{ key, branch }, from] = [story, story.steps[at]];
  const depth = (branch?.depth ?? 0) + 1;
  if (depth > FAULTS_MAX)
    throw new Error(`A what-if takes at most ${FAULTS_MAX} faults. Go back to the story first.`);
  if (!from) return null;
  const real = branch?.real ?? (await realityOf(app, replayer, key, from));
  if (!isWanted()) return null;
  const [json = '', ...further] = commands.map((command) => JSON.stringify(command));
  // Nothing may come between the two calls, or the fault could reach the real run.
  await Promise.all([
    excursions.fork(Math.min(from.at_ms, from.request?.started_ms ?? Infinity) - BEFORE_MS),
    session.move('command', { json, further }),
  ]);
  if (!isWanted()) return null;
  const moves = [
    ...(branch?.moves ?? []),
    ...commands.map((it) => ({ ...it, at_ms: run.frame.now })),
  ];
  const title = whatIfTitle(run, moves);
  const node = latestNode(changesOf(run.actions, moves), moves, run.snap?.ring.nodes.length ?? 0);
  const { facts, request, at_ms } = await traceOn(app, replayer, key, from);
  const { now } = facts.moment;
  const { isInFlight } = real;
  const account = await tracedAccount(session, facts, { at_ms, request, isInFlight, node });
  if (!isWanted()) return null;

  const cast = [...(from.spotlight.cast ?? []), ...(node ? [run.nodeIndex(node)] : [])];
  const pictured = (ms: number, text: string): Step =>
    step(ms, text, { ...(request && isInFlight && pictureOf(facts, request, ms)), cast });
  const goesOn = request && at_ms > now && isInFlight;
  const opening = `${title} Follow the same ${request?.is_read ? 'read' : 'write'}.`;
  const steps = goesOn
    ? [
        pictured(now, opening),
        ...requestSteps(facts, request, at_ms).filter((it) => it.at_ms > now),
      ]
    : [];
  const text = joined(account);
  const reality = text.includes(real.text) ? 'The same, without the fault.' : real.text;
  const ending = { ...pictured(goesOn ? at_ms : now, text), reality };
  const shown = facts.copiesAt(now).flatMap(({ versions }) => versions);
  const sequel = staged(facts, { title, key, steps: [...steps, ending] }, shown).steps;
  return {
    title,
    key,
    steps: [
      ...story.steps.slice(0, at + 1),
      ...sequel.map((one) => ({ ...one, request: from.request })),
    ],
    branch: { origin: story, at, depth, moves, real },
  };
}
