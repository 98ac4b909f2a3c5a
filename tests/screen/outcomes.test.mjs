// What the live ring says that its shoppers saw, against a ledger of their own. The ledger knows
// nothing of vector clocks: a write's past is what its shopper had read.

import { beforeAll, expect, test } from 'vitest';
import { Peer } from '../../www/pkg/dynamo_peer.js';
import { DEFAULT_SETTINGS } from '../../www/shared/ring-settings.ts';
import { RING } from '../stack/machines.mjs';
import { loadModule } from '../stack/world.mjs';
import { withVisit } from './visit.mjs';

beforeAll(loadModule);

/** Returns those of a key's writes that some journal has. */
function stored({ machines }, key, writes) {
  if (writes.length === 0) return [];
  const ids = machines.flatMap(({ name, disk }) => {
    const peer = new Peer(JSON.stringify({ ...RING, name }), disk.bytes);
    const versions = peer.report([key], 0, '').named[0].copies.flatMap(({ versions }) => versions);
    peer.free();
    return versions.map(({ version }) => version.id);
  });
  return writes.filter(({ id }) => ids.includes(id));
}

/** Returns a list that receives the outcome of each request of the page. */
function record({ ring, world }, isLastWriteWins) {
  const { reports } = ring;
  const [outcomes, carts, call] = [[], {}, reports.call.bind(reports)];
  const judge = ({ op, key, value }, response) => {
    carts[key] ??= { writes: [], read: [] };
    const cart = carts[key];
    const isOk = response?.outcome === 'ok';
    if (op === 'put') {
      const [made] = response?.versions ?? [];
      const write = { value, isOk, id: made?.id };
      write.past = new Set([write, ...cart.read]);
      cart.writes.push(write);
      return { is: isOk ? 'writes.acknowledged' : 'writes.failed' };
    }
    if (!isOk) return { is: 'reads.failed' };
    const writeOf = (version) =>
      cart.writes.find(({ id }) => id === version.id) ??
      cart.writes.findLast((write) => write.value === version.value);
    cart.read = response.versions.flatMap((version) => [...writeOf(version).past]);
    const { length } = response.versions;
    const unseen = cart.writes.filter((write) => write.isOk && !cart.read.includes(write));
    // A discarded write counts as lost instead, but the page finds that out by polling.
    const kept = isLastWriteWins ? stored(world, key, unseen) : unseen;
    const listed = ring.observer.unreadWrites(key);
    const missed = unseen.filter((it) => kept.includes(it) || listed.includes(it.id));
    const isLate = kept.length === 0;
    if (missed.length > 0) return { is: length ? 'reads.stale' : 'reads.missing', missed, isLate };
    return { is: length > 1 ? 'reads.siblings' : 'reads.current', missed };
  };
  reports.call = (node, type, request, ...rest) => {
    const result = call(node, type, request, ...rest);
    const note = (response) => {
      // A request can end in the very instant in which the counts restart.
      const [{ from_ms }, { versions } = {}] = [ring.outcomes.counts, response];
      outcomes.push({ ...judge(request, response), from_ms, key: request.key, versions });
    };
    if (type === 'request') result.then(note, () => note());
    return result;
  };
  return outcomes;
}

const valuesIn = (text = '') =>
  [...text.matchAll(/“(.*?)”|an empty cart/g)].map(([, value = '']) => value.replaceAll(' ', ''));

/** Each count lists its latest requests, with what they read and which due write they missed. */
function checkExamples({ examples }, requests) {
  for (const kind of ['current', 'siblings', 'stale', 'missing', 'failed']) {
    const latest = requests
      .filter(({ is }) => is.endsWith(kind))
      .slice(-4)
      .reverse();
    examples.toggle(kind);
    expect(examples.shown.examples.map(({ key }) => key)).toEqual(latest.map(({ key }) => key));
    for (const [i, { versions, missed }] of kind === 'failed' ? [] : latest.entries()) {
      const [read, due] = examples.shown.examples[i].text.split('. ').map(valuesIn);
      if (versions.length <= 3) expect(read).toEqual(versions.map(({ value }) => value));
      if (missed.length <= 3) expect(due.at(-1)).toBe(missed.at(-1)?.value);
    }
  }
}

const RINGS = [
  ['worker', {}, ['reads.stale', 'reads.missing', 'reads.siblings']],
  ['durable-object', { quorum: 'strict' }, ['reads.failed']],
  ['worker', { r: 1, w: 1, versioning: 'last-write-wins' }, ['reads.stale']],
];

test.each(RINGS)('the counts equal the ledger (%s, %o)', (hosts, changes, expected) => {
  const settings = { ...DEFAULT_SETTINGS, ...changes };
  return withVisit({ seed: 1, hosts, settings }, async (one) => {
    const { ring, commands, world } = one;
    const isLastWriteWins = settings.versioning === 'last-write-wins';
    const ledger = record(one, isLastWriteWins);
    const step = async (what, act, ms) => {
      await one.run(what, act);
      await world.scheduler.pass(ms);
    };
    const check = (faultAt) => {
      const { outcomes } = ring.health.situation().report;
      expect(outcomes.from_ms - faultAt).toSatisfy((ms) => ms >= 0 && ms < 2000);
      const requests = ledger.filter(({ from_ms }) => from_ms === outcomes.from_ms);
      const since = requests.map(({ is }) => is);
      for (const kind of ['reads', 'writes']) {
        for (const [name, shown] of Object.entries(outcomes[kind])) {
          const path = `${kind}.${name}`;
          expect(shown, path).toBe(since.filter((is) => is === path).length);
        }
      }
      const lacking = since.filter((is) => /stale|missing/.test(is)).length;
      expect(outcomes.reads_lacking_stored_write).toBe(lacking - outcomes.reads_after_loss);
      // The page learns of a discarded write by polling, so about 5% of these reads come too early.
      // That is a mean, which a correct run of 160 reads exceeds every other time. The bound is
      // therefore one standard deviation higher.
      const late = requests.filter(({ isLate }) => isLate).length;
      expect(late).toBeLessThanOrEqual(0.05 * lacking + Math.sqrt(0.05 * lacking));
      // Half of the visits would have gone on to write.
      const { changes, reads, writes } = outcomes;
      expect(changes.acknowledged).toBe(writes.acknowledged);
      expect(Math.abs(changes.failed - writes.failed - reads.failed / 2)).toBeLessThanOrEqual(
        2.5 * Math.sqrt(reads.failed),
      );
      checkExamples(ring.outcomes, requests);
      return { outcomes, since };
    };
    await step('shop', () => ring.startShoppers(), 4000);
    let faultAt = performance.now();
    await step('split', () => commands.partition([...'ABC'], [...'DEF']), 20_000);
    await step('heal', () => commands.heal(), 8000);
    const { outcomes, since } = check(faultAt);
    expect(since).toEqual(expect.arrayContaining(expected));
    expect([outcomes.writes_lost > 0, outcomes.reads_after_loss]).toEqual([isLastWriteWins, 0]);
    expect(outcomes.writes_lost).toBe(ring.health.situation().report.health.discarded);
    if (Object.keys(changes).length > 0) return;
    expect(outcomes.items_returned).toBeGreaterThan(0);
    ring.outcomes.examples.toggle('returned');
    expect(ring.outcomes.examples.shown.examples[0].text).toMatch(
      /“[^”]*\b(\w+)\b.*Already bought: \1/,
    );
    expect(ring.health.situation().report.siblings.length).toBeGreaterThan(0);

    faultAt = performance.now();
    const each = (act) => () => Promise.all([...'ABCD'].map(act));
    await step(
      'erase',
      each((node) => commands.fault(node, 'lose-disk')),
      1000,
    );
    await step(
      'restart',
      each((node) => commands.restart(node)),
      12_000,
    );
    const later = check(faultAt).outcomes;
    expect(later.writes_lost).toBeGreaterThanOrEqual(ring.losses.lost.length);
    expect(later.reads_after_loss).toBeGreaterThan(0);
  });
});

test('the counts restart at a disk loss, although the worker has reported it while it still ran', () =>
  withVisit({ seed: 1, hosts: 'worker', settings: DEFAULT_SETTINGS }, async (one) => {
    const { ring, commands, world } = one;
    await one.run('shop', () => ring.startShoppers());
    await world.scheduler.pass(4000);
    const call = ring.reports.call.bind(ring.reports);
    ring.reports.call = async (node, type, ...rest) => {
      const result = await call(node, type, ...rest);
      const isAwaitingTermination = type === 'report' && result.name === 'C' && result.node;
      return isAwaitingTermination ? { ...result, killed: { isDiskLost: true } } : result;
    };
    await world.scheduler.pass(300);
    expect(ring.health.situation().erased).toEqual([]);
    const faultAt = performance.now();
    await one.run('erase', () => commands.fault('C', 'lose-disk'));
    await world.scheduler.pass(2000);
    const { erased, report } = ring.health.situation();
    expect(erased).toEqual(['C']);
    expect(report.outcomes.from_ms).toBeGreaterThanOrEqual(faultAt);
  }));

test('a discarded write is known by its id, although its rival has the same value', () => {
  const settings = { ...DEFAULT_SETTINGS, versioning: 'last-write-wins' };
  return withVisit({ seed: 1, hosts: 'worker', settings }, async ({ ring, world }) => {
    const put = async (client, metadata) => {
      const [{ id, name }] = ring.members;
      const request = { kind: 'put', key: 'list', value: 'milk', metadata, via: name, client };
      const { op } = ring.client.send(request, (it) => ring.reports.call(id, 'request', it));
      await world.scheduler.pass(6_000);
      return op.versions[0].id;
    };
    const first = await put('Ann');
    const second = await put('Bob');
    const third = await put('Eve', { source: 'phone' });
    expect(ring.losses.discarded).toMatchObject([
      { id: first, client: 'Ann' },
      { id: second, client: 'Bob' },
    ]);
    expect(ring.observer.unreadWrites('list')).toEqual([third]);
  });
});
