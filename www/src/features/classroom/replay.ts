/**
 * Turns the record of a class's real ring into a scenario for the simulator. It lacks refused
 * requests, outages of up to three seconds, and the ends of very long texts.
 */

import type { Line } from '../../../shared/room-texts';
import type { Ring } from '../../engine/types';
import { PRESENTER } from './link';
import type { Recorder, Request } from './recorder';

/** The longest that a simulated request takes: with every node up, and with its timeout. */
const REQUEST_MS = { healthy: 100, degraded: 1100 };
/** Time after the last command for hinted handoff and repair. */
const SETTLE_MS = 10_000;

type Settings = Pick<Ring, 'n' | 'r' | 'w' | 'quorum'>;

interface Event {
  start: number;
  line: Line;
  request?: Request;
}

/** Returns null if no request was recorded. */
export function replayOf(recorder: Recorder, { n, r, w, quorum }: Settings, code: string) {
  // A refused request certainly had no effect, but the simulated ring might accept it.
  const requests = recorder.record.requests.filter(({ outcome }) => outcome !== 'refused');
  if (!requests.length) return null;
  const begin = Math.min(...requests.map(({ start }) => start));
  const { nodes, events } = membership(recorder, requests, begin);
  const script = schedule([...events, ...requestEvents(requests)], begin);
  const atMost = (number: number) => Math.min(number, nodes.length);
  return {
    version: 1,
    title: `Class ${code}: a replay on a simulated network`,
    seed: `class-${code}`,
    config: { nodes, n: atMost(n), r: atMost(r), w: atMost(w), quorum, profile: 'production' },
    script,
    until_ms: Number(script.at(-1)?.at_ms) + SETTLE_MS,
  };
}

/** Names the requests K1-p1, K1-g1 and so on, and refers to contexts by these names. */
function requestEvents(requests: readonly Request[]): Event[] {
  const named = new Map<string, { name: string; key: string }>();
  const counts = new Map<string, number>();
  return requests.map((request) => {
    const { id, node, kind, key, value, start } = request;
    const prefix = `${node}-${kind[0]}`;
    counts.set(prefix, (counts.get(prefix) ?? 0) + 1);
    const name = `${prefix}${counts.get(prefix)}`;
    const basis = kind === 'get' ? undefined : named.get(request.context ?? '');
    named.set(id, { name, key });
    const context = basis?.key === key ? basis.name : undefined;
    return { start, request, line: { [kind]: { as: name, key, value, context, via: node } } };
  });
}

/** Returns the ring's nodes, and their joins and outages. */
function membership(recorder: Recorder, requests: readonly Request[], begin: number) {
  const lifetimes = new Map(recorder.lifetimes().map((one) => [one.name, one]));
  const names = new Set([PRESENTER, ...lifetimes.keys(), ...requests.map(({ node }) => node)]);
  const events: Event[] = [];
  const nodes = [...names].sort().map((node) => {
    const own = requests.filter((request) => request.node === node);
    const { firstSeen = begin, outages = [] } = lifetimes.get(node) ?? {};
    const joined = Math.min(firstSeen, ...own.map(({ start }) => start));
    const isLate = node !== PRESENTER && joined > begin;
    if (isLate) events.push({ start: joined, line: { join: { name: node, via: PRESENTER } } });
    for (const outage of outages) {
      const { from, to = Number.POSITIVE_INFINITY, isCrash } = outage;
      // A node that served a request was running then, whatever its packets suggest.
      const served = own.filter((one) => one.outcome === 'ok' && one.end > from && one.start < to);
      const middle = (from + to) / 2;
      const start = Math.max(from, ...served.map((one) => (one.start < middle ? one.end + 1 : 0)));
      const end = Math.min(to, ...served.map((one) => (one.start < middle ? to : one.start)));
      if (end <= Math.max(begin, start)) continue;
      events.push({ start, line: { [isCrash ? 'crash' : 'pause']: { node } } });
      if (end === Number.POSITIVE_INFINITY) continue;
      events.push({ start: end, line: { [isCrash ? 'restart' : 'resume']: { node } } });
    }
    return isLate ? { name: node, member: false } : { name: node };
  });
  return { nodes, events };
}

/**
 * Assigns simulated times. The simulated network may be slower than the real one, so an event is
 * delayed until every request that preceded it in reality has completed in the simulation too.
 */
function schedule(events: Event[], begin: number): Line[] {
  let delay = 0;
  let isDegraded = false;
  let running: { request: Request; completed: number }[] = [];
  return events
    .sort((a, b) => a.start - b.start)
    .map(({ start, line, request }) => {
      const precedes = ({ request: one }: (typeof running)[number]) =>
        one.end <= start || one.id === request?.context;
      const real = Math.max(0, start - begin);
      const at_ms = Math.max(real + delay, ...running.filter(precedes).map((one) => one.completed));
      delay = at_ms - real;
      running = running.filter(({ completed }) => completed > at_ms);
      isDegraded ||= !request;
      const completed = at_ms + REQUEST_MS[isDegraded ? 'degraded' : 'healthy'];
      if (request) running.push({ request, completed });
      return { at_ms, ...line };
    });
}
