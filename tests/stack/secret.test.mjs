// No link between nodes and observers carries the ring's secret, or leads to another member than
// the one that was dialled.

import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { RING } from './machines.mjs';
import { Network } from './network.mjs';
import { ring, runCase } from './run.mjs';
import { loadModule, replace } from './world.mjs';

beforeAll(loadModule);

/** Returns the lists to which all messages are added from now on. A channel's name counts too. */
function record() {
  const recorded = { channel: [], socket: [] };
  const { carries } = Network.prototype;
  function recording(sender, receiver, data) {
    if (sender.name) recorded.channel.push(Buffer.from(sender.name), Buffer.from(data));
    else recorded.socket.push(Buffer.from(data));
    return carries.call(this, sender, receiver, data);
  }
  onTestFinished(replace([[Network.prototype, 'carries', recording]]));
  return recorded;
}

test.each([
  ['worker', ['channel']],
  ['process', ['channel', 'socket']],
  ['durable-object', ['channel', 'socket']],
])('a %s ring that a tab joins and watches sends no secret', async (hosts, transports) => {
  const recorded = record();
  await runCase(ring(3, { hosts }), async ({ world }) => {
    await world.openPage();
    world.addWorker({ config: world.config });
    await world.scheduler.pass(5_000);
  });
  for (const transport of transports) {
    const bytes = Buffer.concat(recorded[transport]);
    const has = (part) => bytes.includes(part);
    const hello = transport === 'socket' || hosts === 'worker' ? ['DYNH', 'DYNF'] : [];
    expect([...hello, '"report"'].filter((part) => !has(part))).toEqual([]);
    const { secret } = RING;
    expect([Buffer.from(secret, 'hex'), secret, secret.toUpperCase()].filter(has)).toEqual([]);
  }
});

test('a program that forwards a stopped member’s port to another member gets no link', () =>
  runCase(ring(3), async ({ world }) => {
    const [a, b, c] = world.machines;
    const { listeners } = world.network;
    c.thread.end();
    listeners.set(c.address, listeners.get(b.address));
    await world.scheduler.pass(10_000);
    const reason = 'expected the node C at this address, but found B';
    expect(world.lines.join('\n')).toContain(`A: cannot connect to ${c.address}: ${reason}`);
    expect(a.host.links.nodes()).toEqual([b.id]);
    c.start();
  }));
