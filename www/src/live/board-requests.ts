/**
 * The requests of the whiteboard. The page has the names, contexts and whole values of its own, and
 * the nodes report who has responded. A request ends only once the picture has shown its end.
 */

import type { Reports } from '../engine/peer/reports';
import type { Answer, OpView } from '../engine/types';
import { ANN, BOB } from '../narrator/cart';
import type { ShownRequest } from '../state/in-flight';
import type { Client } from './acting/client';
import type { HeldRequest } from './acting/held-request';
import type { Replay } from './observing/replay';

export interface RequestSources {
  readonly reports: Reports | null;
  readonly replay: Replay;
  readonly client: Client;
  readonly held: HeldRequest | undefined;
  readonly holding: HeldRequest | undefined;
}

/** A request is reported within this time after its response, or never. */
const REPORTED_MS = 2_000;

/** Whether the events of a request are still to come. A fault may have kept them from being reported. */
function awaitsReports({ replay }: RequestSources, op: OpView): boolean {
  const { outcome, started_ms, latency_ms = 0 } = op;
  const isRecent =
    started_ms >= replay.endedAt && performance.now() < started_ms + latency_ms + REPORTED_MS;
  return outcome === 'pending' || (outcome === 'ok' && isRecent);
}

/** The response arrives before the nodes' reports do, and the caption must not run ahead. */
export function isYetToBeShown(ring: RequestSources, op: OpView): boolean {
  const { replay, client } = ring;
  const tag = client.tagOf(op);
  const isDue = awaitsReports(ring, op) || replay.awaits(tag);
  return isDue && replay.requests.every((one) => one.tag !== tag);
}

function exchangeOf({ replay, client }: RequestSources, op: OpView): string | undefined {
  const tag = client.tagOf(op);
  return replay.requests.find((one) => one.tag === tag)?.exchange;
}

/** Returns until when a request was held or under way. That is never while it is still being shown. */
function endOf(ring: RequestSources, request: OpView): number {
  const { held, client, replay } = ring;
  const own = client.requests.find(({ id }) => id === request.id);
  if (own && own === held?.op) return held.phase.is === 'over' ? held.phase.at : Infinity;
  const exchange = own ? exchangeOf(ring, own) : request.id;
  if (request.outcome === 'pending' || replay.isBusyWith(exchange ?? '')) return Infinity;
  return request.started_ms + (request.latency_ms ?? 0);
}

/** The nodes do not date their responses, so a time only tells whether one came before the reply. */
function datedAnswers(op: OpView, { answers, need }: OpView, isSloppy: boolean): Answer[] {
  const { outcome, started_ms, latency_ms = 0 } = op;
  let counted = 0;
  return answers.map((answer) => {
    const isLate = outcome === 'ok' && counted === need;
    if (!isLate && (isSloppy || !answer.stands_in_for)) counted += 1;
    const late_ms = Math.max(answer.at_ms, started_ms + latency_ms + 1);
    return { ...answer, at_ms: isLate ? late_ms : started_ms };
  });
}

/** `drawn` are the requests of the ring's picture, which are named after their exchanges. */
function asShown(ring: RequestSources, op: OpView, drawn: readonly OpView[]): OpView {
  const { r = 0, w = 0, quorum } = ring.reports?.view?.ring ?? {};
  const exchange = exchangeOf(ring, op);
  const shown = drawn.find(({ id }) => id === exchange);
  const isPlaying = ring.holding?.op === op || ring.replay.isBusyWith(exchange ?? '');
  const isPending = shown
    ? shown.outcome === 'pending' && (isPlaying || awaitsReports(ring, op))
    : isYetToBeShown(ring, op);
  const reported = shown && {
    coordinator: shown.coordinator,
    got: shown.got,
    answers: datedAnswers(op, shown, quorum === 'sloppy'),
  };
  const need = shown?.need || op.need || (op.kind === 'get' ? r : w);
  const all = { ...op, ...reported, need };
  return isPending ? { ...all, outcome: 'pending', latency_ms: undefined, versions: [] } : all;
}

/** The cards of Ann and Bob must not take the requests of another page for their own. */
function asForeign(op: OpView): OpView {
  return op.client === ANN || op.client === BOB ? { ...op, client: `Remote ${op.client}` } : op;
}

/** Returns the page's own requests among those of other clients, newest first. */
export function boardRequests(ring: RequestSources, drawn: readonly OpView[]): ShownRequest[] {
  const { requests } = ring.client;
  const exchanges = new Set(requests.map((op) => exchangeOf(ring, op)));
  const foreign = drawn.filter(({ id }) => !exchanges.has(id)).map(asForeign);
  return [...requests.map((op) => asShown(ring, op, drawn)), ...foreign]
    .map((op) => ({ ...op, shown_until_ms: endOf(ring, op) }))
    .sort((one, other) => other.started_ms - one.started_ms);
}
