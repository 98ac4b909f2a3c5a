/** Turns the trace of one write, or of its hint, into steps with a sentence and a picture each. */

import type { HintTrace, TracedCopy, WriteTrace } from '../../engine/types';
import { count, duration, shortened, valueText } from '../../state/text';
import type { Spotlight } from '../../state/ui-state';
import { listOf } from '../../ui/health-words';

export interface Step {
  /** The virtual time at which the sentence is true. */
  at_ms: number;
  text: string;
  spotlight: Spotlight;
}

export interface Hint {
  holder: number;
  target: number;
  key: string;
}

type Name = (node: number) => string;
type Edge = Spotlight['edges'][number];

/** Returns the first hinted replica that the write has left on a fallback node. */
export function hintOf({ copies, key }: WriteTrace): Hint | null {
  const copy = copies.find((one) => one.hint_for !== null && one.acknowledged_ms !== null);
  return copy ? { holder: copy.node, target: copy.hint_for ?? -1, key } : null;
}

/** Returns when the first copies leave the coordinator: after its own is on the disk. */
function firstSent({ copies, coordinator, coordinated_ms }: WriteTrace): number {
  return copies.find(({ node }) => node !== coordinator)?.sent_ms ?? coordinated_ms;
}

/** `w` is the ring's W. */
export function writeSteps(trace: WriteTrace, w: number, name: Name): Step[] {
  const { key, via, coordinator, coordinated_ms, replicas, copies, finished_ms } = trace;
  const names = (nodes: readonly number[]) => listOf(nodes.map(name));
  const value = trace.value ? `“${shortened(valueText(trace.value))}”` : 'an empty value';
  const request = `A client writes ${value} to ${shortened(key)}.`;
  const list = `The key’s preference list starts with its ${count(replicas.length, 'replica')}: ${names(replicas)}.`;
  const step = (at_ms: number, text: string, edges: Edge[] = [], hasQuorum = false): Step => {
    const isIn = (node: number) =>
      copies.some((one) => one.node === node && (one.acknowledged_ms ?? Infinity) <= at_ms);
    const quorum = hasQuorum ? { need: w, nodes: trace.quorum.filter(isIn) } : undefined;
    return { at_ms, text, spotlight: { op: trace.op, edges, quorum } };
  };
  const failure = `The write ${trace.outcome === 'refused' ? 'is rejected' : 'fails'}: ${trace.why}.`;
  if (coordinator === null) {
    const received = `${request} ${name(via)} receives the request.`;
    return [
      step(trace.started_ms, received),
      step(trace.started_ms, list),
      step(finished_ms, failure),
    ];
  }

  const head = name(coordinator);
  const edgesAt = (at_ms: number): Edge[] =>
    copies
      .filter(({ node, sent_ms }) => node !== coordinator && sent_ms <= at_ms)
      .map(({ node, hint_for, acknowledged_ms }) => {
        const look = hint_for === null ? 'writing' : 'hinted';
        return { from: coordinator, to: node, look: acknowledged_ms === null ? 'blocked' : look };
      });
  const forward = via === coordinator ? [] : [{ from: via, to: coordinator, look: 'to-client' }];
  const route = forward.length
    ? `${name(via)} receives the request and forwards it to the coordinator, ${head}.`
    : `${head} receives the request and coordinates it.`;
  const sent = firstSent(trace);
  const first = copies.filter(({ sent_ms }) => sent_ms <= sent);
  const skipped = replicas.filter((node) => !first.some((copy) => copy.node === node));
  const later = (at_ms: number, text: string) =>
    step(Math.max(sent, at_ms), text, edgesAt(Math.max(sent, at_ms)), true);
  const outcome =
    trace.outcome === 'ok'
      ? `${names(trace.quorum)} acknowledged the write, so it succeeded (W = ${w}) after ${duration(finished_ms - trace.started_ms)}.`
      : failure;
  const events = [
    later(finished_ms, outcome),
    ...copies.flatMap((copy) => copySteps(trace, copy, name)).map(([at, text]) => later(at, text)),
  ].sort((one, other) => one.at_ms - other.at_ms);
  const stored = copies.filter(({ acknowledged_ms }) => acknowledged_ms !== null);
  const end = Math.max(finished_ms, ...stored.map(({ acknowledged_ms }) => acknowledged_ms ?? 0));
  const short = `No fallback node has a hint for it, so the write has ${stored.length} of ${replicas.length} copies.`;
  const others = first.map(({ node }) => node).filter((node) => node !== coordinator);
  const own =
    first.length > others.length ? 'keeps a copy, and sends the write' : 'sends the write';
  const sends = others.length ? `${own} to ${names(others)}` : 'keeps the only copy';
  return [
    step(coordinated_ms, `${request} ${route}`, forward),
    step(coordinated_ms, list, forward),
    later(
      sent,
      skipped.length
        ? `${head} suspects ${names(skipped)}, and skips ${skipped.length > 1 ? 'them' : 'it'}. It ${sends}.`
        : `${head} suspects none of the replicas. It ${sends}.`,
    ),
    ...events,
    ...(stored.length < replicas.length && !hintOf(trace) ? [later(end, short)] : []),
  ];
}

/** Returns when and how a fallback node replaces a silent node, and stores its hint. */
function copySteps(trace: WriteTrace, copy: TracedCopy, name: Name): [number, string][] {
  const { node, hint_for, sent_ms, acknowledged_ms } = copy;
  if (hint_for === null) return [];
  const [fallback, absent] = [name(node), name(hint_for)];
  const waited = duration(sent_ms - trace.coordinated_ms);
  const steps: [number, string][] = [];
  if (sent_ms > firstSent(trace)) {
    const text = `After ${waited}, the copy for ${absent} has no acknowledgement, so it goes to the fallback node ${fallback}.`;
    steps.push([sent_ms, text]);
  }
  if (acknowledged_ms !== null) {
    const text = `${fallback} stores a hinted replica of ${shortened(trace.key)} until it can reach ${absent}.`;
    steps.push([acknowledged_ms, text]);
  }
  return steps;
}

export function hintSteps(trace: HintTrace, { holder, target, key }: Hint, name: Name): Step[] {
  const [from, to] = [name(holder), name(target)];
  const step = (at_ms: number, text: string): Step => ({
    at_ms,
    text,
    spotlight: { op: -1, edges: [{ from: holder, to: target, look: 'hinted' }] },
  });
  return [
    step(
      trace.sent_ms,
      `${from} believes that ${to} is up, and sends it the hinted replica of ${shortened(key)}.`,
    ),
    step(trace.arrived_ms, `${to} merges it into its own replica.`),
    step(trace.deleted_ms, `${to} has acknowledged the handoff, so ${from} deletes its hint.`),
  ];
}
