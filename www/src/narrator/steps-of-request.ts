/** Chooses the statements and the pictures of a request's steps, from either engine's calls. */

import type { OpKind, TracedCall, TracedRequest } from '../engine/types';
import { groupsOf } from '../state/groups';
import { quorumText } from '../state/request-names';
import type { Spotlight } from '../state/ui-state';
import { type NodesKind, type Recipient, type StepStatement, stepText } from './steps';

type Traced = Pick<TracedRequest, 'op' | 'need' | 'via' | 'forwards' | 'calls' | 'quorum'>;

/** A request, and the ring at its time. Nodes are given by their index in the picture. */
export interface RequestPath extends Traced {
  kind: OpKind;
  keyName: string;
  started_ms: number;
  end_ms: number;
  /** Without a coordinator, this is the last node that has received the request. */
  coordinator: number;
  replicas: number[];
  /** The replicas that the coordinator has skipped, because it suspected them. */
  skipped?: number[];
  /** The nodes that were sent a write, but have not reported storing it. */
  unreported?: number[];
  isSloppy: boolean;
  hasHandoff: boolean;
  /** The timeout for a replica. Real nodes omit it: their times give only the order of events. */
  timeout_ms?: number;
  nameOf(node: number): string;
  isDown(node: number): boolean;
  /** Returns whether the coordinator could reach a node, or undefined if that is unknown. */
  reaches(node: number): boolean | undefined;
  transport?(from: number, to: number): string;
}

export interface RequestStep {
  at_ms: number;
  statements: StepStatement[];
  /** Empty if there is no statement. */
  text: string;
  spotlight: Spotlight;
}

export const nodesOf = (calls: readonly TracedCall[]): number[] => calls.map(({ node }) => node);

/** Returns whether a response had arrived by some time, whether or not it was counted. */
export const hasResponded = ({ empty_ms, answered_ms }: TracedCall, at_ms: number): boolean =>
  (empty_ms ?? answered_ms ?? Infinity) <= at_ms;

export class RequestNarrator {
  constructor(readonly path: RequestPath) {}

  step(at_ms: number, statements: StepStatement[], picture?: Partial<Spotlight>): RequestStep {
    const spotlight = { ...this.picture(at_ms), ...picture };
    return { at_ms, statements, text: stepText(statements), spotlight };
  }

  names(nodes: readonly number[]): string[] {
    return [...new Set(nodes)].sort((a, b) => a - b).map(this.path.nameOf);
  }

  /** Returns a statement about some nodes, unless there are none. */
  about(is: NodesKind, nodes: readonly number[] = []): StepStatement[] {
    return nodes.length > 0 ? [{ is, nodes: this.names(nodes) }] : [];
  }

  answeredBy(at_ms = Infinity): TracedCall[] {
    return this.path.calls.filter(
      ({ answered_ms }) => answered_ms !== null && answered_ms <= at_ms,
    );
  }

  recipients(calls: readonly TracedCall[]): Recipient[] {
    const { kind, replicas, nameOf, transport } = this.path;
    const sorted = calls.toSorted((one, other) => one.node - other.node);
    return sorted.map(({ from, node, fallback_for, answered_ms }) => ({
      node: nameOf(node),
      // Only its response to a read tells which replica a fallback node replaces.
      isFallback:
        fallback_for !== null ||
        (kind === 'get' && answered_ms === null && !replicas.includes(node)),
      hintFor: fallback_for === null ? undefined : nameOf(fallback_for),
      transport: transport?.(from, node),
    }));
  }

  /** Draws the request as far as it has come by some time. */
  picture(at_ms: number): Spotlight {
    const { op, kind, need, via, coordinator, forwards, calls, quorum, isSloppy, end_ms } =
      this.path;
    const sent = (all: TracedCall[]) => all.filter(({ sent_ms }) => sent_ms <= at_ms);
    const edge = ({ from, node, lost_ms, is_refused }: TracedCall, look: string) =>
      from === node
        ? []
        : { from, to: node, look: lost_ms !== null || is_refused ? 'blocked' : look };
    const lookOf = ({ fallback_for }: TracedCall) =>
      kind === 'get' ? 'reading' : fallback_for === null ? 'writing' : 'hinted';
    const counts = ({ node, from, fallback_for }: TracedCall) =>
      quorum.length > 0
        ? quorum.includes(node)
        : from === coordinator && (isSloppy || fallback_for === null);
    const counted = nodesOf(this.answeredBy(Math.min(at_ms, end_ms)).filter(counts));
    return {
      op,
      edges: [
        ...sent(forwards).flatMap((call) => edge(call, 'to-client')),
        ...sent(calls).flatMap((call) => edge(call, lookOf(call))),
      ],
      marked: forwards.length + calls.length === 0 && via !== null ? [via] : [],
      quorum: { title: quorumText(kind, need), need, nodes: [...new Set(counted)] },
      asked: kind === 'get' ? nodesOf(sent(calls)).filter((node) => quorum.includes(node)) : [],
    };
  }

  /** All of a node's attempts that were lost share one step. */
  #forwardSteps(): RequestStep[] {
    const { kind, forwards, calls, started_ms, timeout_ms = Infinity, nameOf } = this.path;
    const groups = groupsOf(forwards, (call) => (call.lost_ms === null ? call : call.from));
    return groups.map(([, attempts]) => {
      const { from, node, sent_ms, lost_ms } = attempts.at(-1) as TracedCall;
      const [own] = this.recipients(calls.filter((it) => it.from === node && it.node === node));
      const previous = forwards.findLast((call) => call.from === from && call.sent_ms < sent_ms);
      const hasTimedOut =
        previous && attempts.length === 1 && sent_ms - previous.sent_ms > timeout_ms / 2;
      const forward: StepStatement = {
        ...{ is: 'step-forwarded', kind, from: nameOf(from), to: this.names(nodesOf(attempts)) },
        isLost: lost_ms !== null,
        hintFor: own?.hintFor,
        transport: this.path.transport?.(from, node),
        retry: hasTimedOut
          ? { silent: [nameOf(previous.node)], after_ms: sent_ms - started_ms }
          : undefined,
      };
      return this.step(sent_ms, [forward]);
    });
  }

  suspicion(): StepStatement[] {
    const { coordinator, skipped = [], nameOf } = this.path;
    if (skipped.length === 0) return [];
    return [{ is: 'step-suspects', node: nameOf(coordinator), suspected: this.names(skipped) }];
  }

  /** Tells when and why the request has gone to which nodes, and which of them store hints. */
  routeSteps(): RequestStep[] {
    const { kind, keyName, coordinator, started_ms, timeout_ms, unreported, nameOf } = this.path;
    const calls = this.path.calls.filter(({ from }) => from === coordinator);
    // The first messages leave once the coordinator's own copy is on its disk.
    const first = (calls.find(({ node }) => node !== coordinator) ?? calls[0])?.sent_ms ?? 0;
    const rounds = groupsOf(calls, ({ sent_ms }) => Math.max(first, sent_ms));
    const sent = rounds.map(([at_ms, round]) => {
      const silent = calls.filter((call) => call.sent_ms < at_ms && !hasResponded(call, at_ms));
      const after_ms = timeout_ms === undefined ? undefined : at_ms - started_ms;
      const retry = at_ms > first ? { silent: this.names(nodesOf(silent)), after_ms } : undefined;
      const unconfirmed = nodesOf(round).filter((node) => unreported?.includes(node));
      return this.step(at_ms, [
        ...(retry ? [] : this.suspicion()),
        { is: 'step-sent', kind, from: nameOf(coordinator), to: this.recipients(round), retry },
        ...this.about('step-unreported', unconfirmed),
      ]);
    });
    const hints = this.answeredBy().flatMap(({ node, fallback_for, answered_ms }) => {
      if (kind === 'get' || fallback_for === null) return [];
      const hint = { node: nameOf(node), hintFor: nameOf(fallback_for), keyName };
      return this.step(Math.max(first, answered_ms ?? 0), [{ is: 'step-hint', ...hint }]);
    });
    return [...this.#forwardSteps(), ...sent, ...hints];
  }

  success(took_ms: number): StepStatement {
    const { kind, need, keyName, quorum } = this.path;
    const responders = this.names(quorum);
    return { is: 'step-succeeded', request: { kind, need }, keyName, responders, took_ms };
  }

  /** Says what fallback nodes have done for a write, and what a strict quorum would have done. */
  lessonOfHints(hasSucceeded: boolean): StepStatement[][] {
    const { need, replicas, isSloppy, hasHandoff, isDown, reaches } = this.path;
    const stored = this.answeredBy();
    const owners = stored.flatMap(({ fallback_for }) => fallback_for ?? []);
    if (owners.length === 0) return [];
    const absent = this.names(owners);
    const holders = this.names(nodesOf(stored.filter(({ fallback_for }) => fallback_for !== null)));
    const role: StepStatement[] = [
      { is: 'step-fallbacks', absent, areDown: owners.every(isDown), holders, isSloppy },
    ];
    if (!isSloppy || !hasSucceeded) return [role];
    const acknowledged = replicas.filter((node) => nodesOf(stored).includes(node)).length;
    if (acknowledged >= need)
      return [role, [{ is: 'step-strict-accepts', acknowledged, absent, hasHandoff }]];
    const answers = replicas.map(reaches);
    const reachable = answers.filter(Boolean).length;
    // A replica that was only slow might have completed a strict quorum.
    if (reachable >= need || answers.includes(undefined)) return [role];
    return [role, [{ is: 'step-strict-refuses', need, reachable }]];
  }
}
