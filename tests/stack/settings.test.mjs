// Rings whose settings change, or whose nodes differ in their settings or releases.

import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { Peer } from '../../www/pkg/dynamo_peer.js';
import { conflictText } from '../../www/src/features/live/problems';
import { direct } from './clients.mjs';
import { RING } from './machines.mjs';
import { converge, ring, runCase } from './run.mjs';
import { CHOICES } from './settings.mjs';
import { loadModule, replace } from './world.mjs';

const KEYS = Array.from({ length: 24 }, (_, i) => `stored-${i}`);

beforeAll(loadModule);

const send = async (world, machine, requests) =>
  (await world.scheduler.settle(Promise.all(requests.map(direct(machine))))).value;
const fill = (world) =>
  send(
    world,
    world.machines[0],
    KEYS.map((key) => ({ kind: 'put', key, value: key })),
  );
const gets = (keys, r) => keys.map((key) => ({ kind: 'get', key, r }));

async function restart(world, machine, config) {
  machine.thread.end();
  world.config = config;
  machine.start();
  await world.scheduler.pass(500);
}

test.each([{ w: 3 }, { r: 1 }])(
  'while the nodes change to %j in turn, no stored key is reported as missing',
  (change) =>
    runCase(ring(8), async ({ world }) => {
      await fill(world);
      const config = { ...world.config, ...change };
      for (const [i, changed] of world.machines.entries()) {
        await restart(world, changed, config);
        // Before and after the nodes suspect each other.
        for (const ms of i % 2 === 0 ? [0, 12_000] : [0]) {
          await world.scheduler.pass(ms);
          for (const [j, machine] of world.machines.entries()) {
            const reads = await send(world, machine, gets(KEYS));
            expect(reads.filter(({ outcome, values }) => outcome === 'ok' && !values[0])).toEqual(
              [],
            );
            const ownGroup = j <= i ? i + 1 : 7 - i;
            const isCutOff = /cut off.*the settings differ/.test(machine.status().problem);
            expect(isCutOff).toBe(ownGroup <= 4);
            if (isCutOff) expect(reads[0].error).toBe(machine.status().problem);
          }
        }
      }
    }),
);

test('one node with other settings leaves the others serving, and all name it', () =>
  runCase(ring(5), async ({ world }) => {
    const [{ config }, [first, , , , odd]] = [world, world.machines];
    await restart(world, odd, { ...config, w: 3 });
    await world.scheduler.pass(30_000);
    const reads = await send(world, first, gets(KEYS));
    expect(reads.filter(({ outcome }) => outcome !== 'ok')).toEqual([]);
    const reason = 'the settings differ: w is 2 on A, but 3 on E';
    expect(first.status()).toMatchObject({ problem: null, conflicts: [{ name: 'E', reason }] });
    expect(conflictText((await world.openPage()).members)).toBe(
      `A cannot connect to E: ${reason}.`,
    );
    const [put] = await send(world, odd, [{ kind: 'put', key: 'k', value: 'v' }]);
    expect(put.outcome).toBe('refused');
    // A node that has stopped is merely down.
    odd.thread.end();
    await world.scheduler.pass(10_000);
    expect(first.status().conflicts).toEqual([]);
    await restart(world, odd, config);
  }));

test('a node that the ring refuses knows why', () =>
  runCase(ring(3), async ({ world }) => {
    const { config } = world;
    world.config = { ...config, quorum: 'strict' };
    world.addServer({ runtime: 'process', seeds: ['A'] });
    await world.scheduler.pass(10_000);
    const reason = 'the settings differ: quorum is sloppy on A, but strict on D';
    expect(world.machine('D').status().problem).toContain(`waiting for A, but ${reason}`);
    expect(world.machine('A').status()).toMatchObject({ problem: null, conflicts: [{ reason }] });
    await restart(world, world.machine('D'), config);
  }));

test('nodes of an incompatible later release are named, in refusals and on the page', () =>
  runCase(ring(4), async ({ world }) => {
    const later = world.machines.slice(2);
    const isLater = (peer) => later.some(({ id }) => id === peer.node());
    const { hello, greet, report } = Peer.prototype;
    const asLaterRelease = {
      hello() {
        return isLater(this) ? hello.call(this).with(5, 99) : hello.call(this);
      },
      greet(bytes) {
        if (isLater(this)) throw new Error('incompatible release: update all nodes');
        return greet.call(this, bytes);
      },
      report(...query) {
        return { ...report.apply(this, query), ...(isLater(this) && { wire_version: 99 }) };
      },
    };
    const restore = replace(Object.entries(asLaterRelease).map((one) => [Peer.prototype, ...one]));
    onTestFinished(restore);
    for (const machine of later) await restart(world, machine, world.config);
    await world.scheduler.pass(5_000);
    const [{ host, thread }] = world.machines;
    const reason = 'incompatible release: A runs an older one than C; update all nodes';
    expect(world.machines[0].status().problem).toContain(`cannot connect to C, D (${reason})`);
    const removal = thread.run(() => host.operator.remove(later[0].id, false));
    expect((await world.scheduler.settle(removal)).value.refusal).toContain(reason);
    expect(conflictText((await world.openPage()).members)).toBe(
      'A and B run an older release, and cannot connect to the other nodes. Update all nodes.',
    );
    restore();
  }));

/** Returns the error with which a node refuses to start, or nothing. */
function refusalOf(bytes, config) {
  try {
    new Peer(JSON.stringify({ ...RING, name: 'A', config }), bytes).free();
  } catch (error) {
    return error.message;
  }
}

test.each(CHOICES.versioning)('a %s ring permits only changes that lose nothing', (versioning) =>
  runCase(ring(3, { modes: { versioning } }), async ({ world }) => {
    const { disk } = world.machines[0];
    const empty = disk.bytes;
    await fill(world);
    for (const bytes of [empty, disk.bytes]) {
      const refusals = CHOICES.versioning.map((to) => refusalOf(bytes, { versioning: to }));
      const permitted = CHOICES.versioning.filter((_, i) => !refusals[i]);
      expect(permitted).toEqual(
        versioning === 'vector-clock' ? ['dotted', versioning] : [versioning],
      );
      const advice = new RegExp(`uses ${versioning},.*ring export.*ring import`);
      for (const refusal of refusals.filter(Boolean)) expect(refusal).toMatch(advice);
    }
  }),
);

test('a change to dotted can be undone until the node has stored a dotted version', () =>
  runCase(ring(3, { modes: { versioning: 'vector-clock' } }), async ({ world }) => {
    await fill(world);
    const [before, [{ disk }]] = [world.config, world.machines];
    for (const one of world.machines)
      await restart(world, one, { ...before, versioning: 'dotted' });
    await converge(world);
    expect(refusalOf(disk.bytes, before)).toBeUndefined();
    await fill(world);
    expect(refusalOf(disk.bytes, before)).toContain('this ring uses dotted');
  }));

const RELEASED = JSON.parse(
  gunzipSync(
    readFileSync(new URL('../fixtures/released/versionings-5231e89.json.gz', import.meta.url)),
  ),
);

/** Returns the journal as releases before 0.5.0 wrote it: without a record of the versioning. */
function withoutModes(bytes) {
  const parts = [bytes.subarray(0, 28)];
  for (let at = 28; at < bytes.length; at += 8 + bytes.readUInt32LE(at)) {
    if (bytes[at + 8] !== 100) parts.push(bytes.subarray(at, at + 8 + bytes.readUInt32LE(at)));
  }
  return Buffer.concat(parts);
}

test.each(
  Object.keys(RELEASED).flatMap((history) => [
    [history, '0.5.0'],
    [history, '0.4.0'],
  ]),
)('a ring that ran as %s under %s opens whole, and can be copied', (history, release) => {
  const read = (text) =>
    (release === '0.5.0' ? (bytes) => bytes : withoutModes)(Buffer.from(text, 'base64'));
  const journals = Object.fromEntries(
    Object.entries(RELEASED[history]).map(([name, text]) => [name, read(text)]),
  );
  const versionings = history.split(' to ');
  const modes = { versioning: versionings.at(-1) };
  // Without a flag, only plain vector clocks that no record confirms are converted.
  const peer = new Peer(JSON.stringify({ ...RING, name: 'A' }), journals.A);
  const isConverted = history === 'vector-clock' && release === '0.4.0';
  expect(peer.settings().versioning).toBe(isConverted ? 'dotted' : modes.versioning);
  peer.free();
  return runCase(ring(3, { hosts: 'durable-object', journals, modes }), async ({ world }) => {
    // Only a refill from the released data is left to answer.
    for (const machine of [...world.machines]) {
      machine.thread.end();
      await machine.disk.cut(0);
      machine.start();
      await converge(world);
    }
    const old = Array.from({ length: 10 }, (_, i) => `old-${i}`);
    const reads = await send(world, world.machines[0], gets([...old, 'both'], 3));
    const both = versionings[0] === 'last-write-wins' ? ['<2001>'] : ['<2000>', '<2001>'];
    expect(reads.map(({ items }) => items.sort())).toEqual([
      ...old.map((_, i) => [`<${1000 + i}>`]),
      both,
    ]);
    if (modes.versioning === 'last-write-wins') return;
    await send(world, world.machines[2], [{ kind: 'put', key: 'both', value: '<2002>' }]);
    const [{ items }] = await send(world, world.machines[0], gets(['both'], 3));
    expect(items.sort()).toEqual([...both, '<2002>']);
  });
});
