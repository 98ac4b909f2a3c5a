/** What a node shows, in the shapes that the page reads. It is this node's belief throughout. */

import type { Peer } from '../../../pkg/dynamo_peer.js';
import { FrameHead } from '../../../pkg/frame.js';
import { type Ask, MARKS_MAX, type Snapshot, type Spot } from '../protocol';
import type { RealView } from '../real';
import type { Belief, KeyView, PeerRing, WorldState } from '../types';
import type { Requests } from './requests';
import type { Traffic } from './traffic';

export type ShownPeer = Peer;

const RECENT = 80;
const STRIDE = 8;
const MESSAGES = 5;
const IN_FLIGHT = 6;
const REVISION = 9;
const UNTIL = 11;

/** The numbers of an animation frame: `revision` changes when the JSON is worth reading again. */
export function frameOf(peer: ShownPeer, revision: number, traffic: Traffic): Float64Array {
  const quiet = peer.frame();
  // The ring's JSON is dear at sixty frames a second.
  const nodes = traffic.isQuiet ? [] : peer.ring().nodes;
  const rows = traffic.take((node) => nodes.findIndex((one) => one.id === node));
  const frame = new Float64Array(quiet.length + rows.length * STRIDE);
  frame.set(quiet);
  for (const [i, row] of rows.entries()) frame.set(row, quiet.length + i * STRIDE);
  frame[MESSAGES] = rows.length;
  frame[IN_FLIGHT] = rows.length;
  frame[REVISION] = revision;
  frame[UNTIL] = Number.POSITIVE_INFINITY;
  return frame;
}

export function snapshotOf(
  peer: ShownPeer,
  ask: Ask,
  requests: Requests,
  real: RealView,
): Snapshot {
  const frame = peer.frame();
  const next = frame[FrameHead.NextEvent] ?? 0;
  const ring = peer.ring();
  const state = stateOf(peer, ring, requests, real.name);
  const spots: Record<string, Spot> = {};
  for (const key of ask.spots) spots[key] = spotOf(peer.keyView(key), ring.n);
  const ops = requests.views();
  return {
    revision: 0,
    now: frame[FrameHead.Now] ?? 0,
    state,
    ring,
    ops,
    beliefs: beliefsOf(ring, state.nodes[real.name]?.suspects ?? []),
    recent: peer.events(Math.max(0, next - RECENT), RECENT),
    marks: peer.events(ask.marksFrom, MARKS_MAX),
    marksTo: next,
    faults: [],
    loads: [],
    failed: [],
    key: ask.key ? peer.keyHistory(ask.key, ...requests.writesOf(ask.key)) : null,
    node: ask.node >= 0 && ask.node < ring.nodes.length ? peer.nodeView(ask.node) : null,
    spots,
    real,
  };
}

/** Of the others there are names alone: what they hold, they know. */
export function stateOf(
  peer: ShownPeer,
  ring: PeerRing,
  requests: Requests,
  me: string,
): WorldState {
  const own = peer.state();
  const nodes: WorldState['nodes'] = {};
  for (const { name, index } of ring.nodes) {
    const partitions = ring.owners.filter((owner) => owner === index).length;
    nodes[name] = { state: 'up', keys: {}, hints: [], members: [], suspects: [], partitions };
  }
  const hints = own.hints.map(({ key, ...hint }) => ({
    ...hint,
    key: typeof key === 'string' ? key : key.base64,
  }));
  nodes[me] = { ...own, hints, state: 'up' };
  const now_ms = peer.frame()[1] ?? 0;
  const ops: WorldState['ops'] = {};
  for (const { id, outcome, key, versions } of requests.views())
    ops[id] = { outcome, key, versions };
  const nothing = { digest: '', events: 0, counters: {}, invariants: [], expects: [] };
  return { ...nothing, now_ms, nodes, ops };
}

function spotOf(view: KeyView, n: number): Spot {
  const listed = view.walk.filter((step) => step.place !== undefined && step.place <= n);
  const list = listed.map((step) => step.node);
  return { angle: view.angle, partition: view.partition, first: list[0] ?? -1, list };
}

/** Whom this node suspects. Nobody here knows the truth, so nobody is called wrong. */
function beliefsOf(ring: PeerRing, suspects: readonly string[]): Belief[] {
  const { self } = ring;
  if (self === null) return [];
  return ring.nodes
    .filter(({ name }) => suspects.includes(name))
    .map(({ index }) => ({
      about: index,
      truth: 'up',
      others: 1,
      wrong: 0,
      by: [{ node: self, belief: 'suspect', wrong: false }],
    }));
}
