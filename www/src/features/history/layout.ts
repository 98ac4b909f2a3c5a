/** Places a history on an axis that keeps the order of its moments, but not their distances. */

import type { History, HistoryMoment, HistoryRequest, HistoryState } from '../../engine/types';
import { noteText, requestText, stateText } from './words';

/** Widths in em: of a character, around a label, and between two moments. */
const [CHARACTER, PADDING, GAP] = [0.62, 1, 0.45];
/** The room for an arrow, and the size of a bar's second line. */
const [ARROW, NOTE_SCALE] = [1.8, 0.8];
/** A stored value gets room for this many characters, and more only if there is some. */
const STATE_CHARACTERS = 11;
/** If the clients need more lanes than this, they share them. */
const OWN_LANES_MAX = 5;

export interface Span {
  /** Fractions of the width. */
  left: number;
  right: number;
}

export interface Bar extends Span {
  /** Among all requests for the key. */
  index: number;
  request: HistoryRequest;
  lane: number;
  /** The second line. In a shared lane it names the client. */
  note: string;
  /** Where a read met each replica of its quorum. */
  visits: { node: number; at: number }[];
}

export interface Layout {
  /** The least width at which all labels fit, in em. */
  width: number;
  /** The client of each lane. A client with overlapping requests has several. */
  lanes: (string | null)[];
  /** Whether each lane holds the requests of any client. */
  isShared: boolean;
  bars: Bar[];
  rows: { node: number; segments: (Span & { state: HistoryState })[] }[];
}

const [START, NOW] = [-Infinity, Infinity];
const NOTHING: HistoryState = {
  from: { ms: 0, event: 0 },
  values: [],
  is_hint: false,
  is_down: false,
  disk: 'intact',
};

const endOf = ({ end }: HistoryRequest): number => end?.event ?? NOW;
const widthOf = (characters: number): number => characters * CHARACTER + PADDING;
const barWidth = (one: HistoryRequest, note: string): number =>
  widthOf(Math.max(requestText(one).length, note.length * NOTE_SCALE));

interface Lane {
  client: string | null;
  requests: HistoryRequest[];
}

/** Puts the requests into as many lanes as are in progress at once. */
function pack(requests: readonly HistoryRequest[], client: string | null): Lane[] {
  const lanes: Lane[] = [];
  for (const request of requests) {
    const free = lanes.find((lane) => lane.requests.every((it) => endOf(it) < request.start.event));
    if (free) free.requests.push(request);
    else lanes.push({ client, requests: [request] });
  }
  return lanes;
}

/** Gives each client lanes of its own. */
function ownLanes(requests: readonly HistoryRequest[]): Lane[] {
  const clients = [...new Set(requests.map(({ client }) => client))];
  // The numbered clients of a workload keep their order while the window moves.
  const number = (client: string | null) => Number(/^Client (\d+)$/.exec(client ?? '')?.[1] ?? 0);
  const of = (client: string | null) => requests.filter((one) => one.client === client);
  return clients.sort((a, b) => number(a) - number(b)).flatMap((one) => pack(of(one), one));
}

function stateWidth(state: HistoryState): number {
  if (state === NOTHING) return 0;
  const characters = stateText(state).length + 1;
  return widthOf(state.is_down ? characters : Math.min(STATE_CHARACTERS, characters));
}

/** Returns the least position of each moment, given the least distances between some of them. */
function positionsOf(moments: number[], spans: [from: number, to: number, width: number][]) {
  const positions = new Map<number, number>();
  let last = -GAP;
  for (const moment of [...new Set([START, ...moments, NOW])].sort((a, b) => a - b)) {
    last += GAP;
    for (const [from, to, width] of spans) {
      if (to === moment) last = Math.max(last, (positions.get(from) ?? 0) + width);
    }
    positions.set(moment, last);
  }
  return positions;
}

export function layOut({ requests, nodes, first }: History): Layout {
  const begins = requests[0]?.start.event ?? 0;
  // A state begins after the events that caused it, and before the next event.
  const changeAt = ({ event }: HistoryMoment) => (event <= begins ? START : event - 0.5);
  const rows = nodes.map(({ node, states }) => {
    const all = states[0] && changeAt(states[0].from) === START ? states : [NOTHING, ...states];
    const segments = all.map((state, i) => {
      const next = all[i + 1];
      return { state, from: changeAt(state.from), to: next ? changeAt(next.from) : NOW };
    });
    return { node, segments };
  });
  const own = ownLanes(requests);
  const isShared = own.length > OWN_LANES_MAX;
  const lanes = isShared ? pack(requests, null) : own;
  const noteOf = (one: HistoryRequest): string =>
    isShared && one.client ? `${one.client}: ${noteText(one)}` : noteText(one);
  const spans = [
    ...requests.map((one) => [one.start.event, endOf(one), barWidth(one, noteOf(one))]),
    ...requests.flatMap(({ start, violation }) => {
      const newer = requests[(violation?.newer ?? -1) - first];
      return newer ? [[endOf(newer), start.event, ARROW]] : [];
    }),
    ...rows.flatMap(({ segments }) =>
      segments.map(({ state, from, to }) => [from, to, stateWidth(state)]),
    ),
  ] as [number, number, number][];
  // A visit lies inside its request, also where the coordinator reads its own copy at once.
  const visitAt = ({ event }: HistoryMoment) => event + 0.25;
  const visits = requests.flatMap(({ replicas }) => replicas.map(({ at }) => visitAt(at)));
  const positions = positionsOf([...spans.flatMap((span) => span.slice(0, 2)), ...visits], spans);
  const width = positions.get(NOW) ?? 1;
  const x = (moment: number) => (positions.get(moment) ?? 0) / width;
  return {
    width,
    lanes: lanes.map(({ client }) => client),
    isShared,
    bars: requests.map((request, i) => ({
      index: first + i,
      request,
      lane: lanes.findIndex((lane) => lane.requests.includes(request)),
      note: noteOf(request),
      left: x(request.start.event),
      right: x(endOf(request)),
      visits: request.replicas.map(({ node, at }) => ({ node, at: x(visitAt(at)) })),
    })),
    rows: rows.map(({ node, segments }) => ({
      node,
      segments: segments.map(({ state, from, to }) => ({ state, left: x(from), right: x(to) })),
    })),
  };
}
