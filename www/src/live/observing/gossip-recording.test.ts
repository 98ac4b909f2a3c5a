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

test('a call from a node that has restarted, but not reported, is not taken for gossip', () => {
  const recording = new GossipRecording(1, []);
  report(recording, 1, undefined, 1);
  recording.onFaults(faults(300, { 1: 'crashed' }));
  const call = { caller: 1, heartbeat };
  const events = [350, 5_000].map((at_ms) => ({
    kind: 'heartbeat',
    node: 2,
    from: 1,
    call,
    at_ms,
    heartbeat,
  }));
  vi.spyOn(performance, 'now').mockReturnValue(9_000);
  recording.onReport(2, { incarnation: 1, node: { now_ms: 9_000 }, gossip: { events } }, 9_000);
  const heard = recording.read([2]).entries.filter(({ node }) => node === 2);
  // The first message left before the kill.
  expect(heard.map((it) => it.call)).toEqual([call, undefined]);
});
