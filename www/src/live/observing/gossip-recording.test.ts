import { afterEach, expect, test, vi } from 'vitest';
import { GossipRecording } from './gossip-recording';

afterEach(() => vi.restoreAllMocks());

const heartbeat = { incarnation: 2, number: 7 };
const faults = (at_ms, down) => ({ kind: 'faults', at_ms, down, cuts: [] });

/** The node has heard at 100 ms. Its clock is off by minutes, and its report takes `late_ms`. */
function report(recording, node, from, late_ms) {
  const clock = node * 60_000;
  const events = [{ kind: 'heartbeat', node, about: 1, from, heartbeat, at_ms: clock + 100 }];
  vi.spyOn(performance, 'now').mockReturnValue(200 + late_ms);
  recording.onReport(
    node,
    { incarnation: 1, node: { now_ms: clock + 200 }, gossip: { events } },
    190,
  );
}

const order = ({ entries }) =>
  entries.map(({ node, kind, at_ms }) => `${node ?? kind} at ${at_ms}`);

test('a teller comes before its hearer, however late it reports', () => {
  const recording = new GossipRecording(1, []);
  report(recording, 3, 2, 1);
  report(recording, 2, 1, 50);
  expect(order(recording.read([1, 2, 3]))).toEqual([]);
  report(recording, 1, undefined, 400);
  expect(order(recording.read([1, 2, 3]))).toEqual(['1 at 101', '2 at 101', '3 at 101']);
});

test('news from a node that was down waits until the page has seen it return', () => {
  const recording = new GossipRecording(1, [faults(0, { 1: 'crashed' })]);
  report(recording, 2, 1, 1);
  expect(order(recording.read([2]))).toEqual(['faults at 0']);
  report(recording, 1, undefined, 20);
  recording.onFaults(faults(400, {}));
  expect(order(recording.read([1, 2]))).toEqual(['faults at 101', '1 at 101', '2 at 101']);
});
