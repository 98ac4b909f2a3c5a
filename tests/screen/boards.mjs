// The whiteboard on either engine, with what its nodes really store.

import { Peer } from '../../www/pkg/dynamo_peer.js';
import { Sim } from '../../www/pkg/dynamo_playground.js';
import { FAULT_MS } from '../../www/shared/observer/fault-time';
import { seenIn, Witness } from '../../www/src/account/oracle-witness.test-support';
import { Board } from '../../www/src/features/whiteboard/board';
import { openBoard } from '../../www/src/features/whiteboard/test-support';
import { partitionOf, restartsAt } from '../../www/src/live/observing/members';
import { LiveRing } from '../../www/src/live/ring';
import { NEW_WHITEBOARD, restoreWhiteboard } from '../../www/src/state/whiteboard-runs';
import { RING } from '../stack/machines.mjs';
import { Thread } from '../stack/scheduler.mjs';
import { cutPower, reload } from './shop.mjs';
import { truthOf } from './simulation.mjs';
import { settingsOf, withVisit } from './visit.mjs';

/** The longest time for which the picture of real nodes may be behind. It shows a request slowly. */
export const LAG_MS = 60_000;

export const isAtRest = ({ ring }) => !ring.holding && !ring.replay.isRunning;

/** Connects a whiteboard to a visit, as the page does. */
function connectBoard(one) {
  const { ring, port } = one;
  return one.run('open the whiteboard', () => {
    one.board = new Board(port);
    const update = () => one.board.update({ followsRequests: false, needsKey: false });
    ring.on('reported', update);
    ring.ui.on('select', update);
    ring.update();
  });
}

export const withBoard = (options, act) =>
  withVisit(
    { seed: 0, hosts: 'worker', hasLetterTokens: true, settings: settingsOf(0), ...options },
    (one) => connectBoard(one).then(() => act(one, one.board)),
  );

/** Returns how many keys a real node's journal has. */
function keysIn({ name, disk }) {
  const peer = new Peer(JSON.stringify({ ...RING, name }), disk.bytes);
  const { keys, deleted_keys } = peer.report([], 0, '');
  peer.free();
  return keys + deleted_keys;
}

/** A second simulator runs the whiteboard's scenario from its start. */
function replayedTruth({ kept, frame }, key) {
  const sim = new Sim(kept);
  sim.seek(frame.now);
  const snap = { state: sim.state(), ring: sim.ring(), key: sim.key(key), ops: sim.ops() };
  const seen = seenIn(sim, key);
  const restarted = new Set(seen.actions.flatMap(({ nodes }) => nodes));
  const truth = { ...truthOf(snap, sim.settings().versioning), restarted };
  sim.free();
  return { ...truth, witness: (request, ring) => new Witness({ ...seen, ring }, request?.id) };
}

/** Returns the changes of a key's copies that no write has made, from a replay by a second simulator. */
function replayedChanges({ kept, frame }, key) {
  const sim = new Sim(kept);
  sim.seek(frame.now);
  const names = sim.ring().nodes.map(({ name }) => name);
  const replay = sim.traceKey(key, 0);
  while (!replay.advance(frame.now, 1e6));
  const { changes } = replay.result();
  replay.free();
  sim.free();
  return changes
    .filter(({ reason }) => reason !== 'write')
    .map(({ at_ms, node, hint_for, reason, peer, versions }) => ({
      ...{ at_ms, reason, isRemoved: versions.length === 0 },
      ...{ node: names[node], hintFor: names[hint_for], peer: names[peer] },
    }));
}

/**
 * Each calls `visit` with a page. Its `settle` returns whether a check has come true in the time
 * that the engine's picture may lag. `closeTab` is absent if no node can run in another tab.
 * `extendFaults` keeps the faults of a server's nodes from ending by themselves.
 */
export const BOARDS = {
  async simulated({ n, versioning }, visit) {
    let tab = await openBoard();
    const config = { ...NEW_WHITEBOARD.config, versioning };
    if (versioning) await restoreWhiteboard(tab.app, { ...NEW_WHITEBOARD, config }, 1000);
    await tab.board.setN(n);
    await visit({
      get board() {
        return tab.board;
      },
      run: (_, act) => Promise.resolve(act()).then(tab.settle),
      pass: (ms) => tab.wait(ms),
      settle: async (isTrue) => isTrue(),
      truth: (key) => replayedTruth(tab.app.run, key),
      changes: (key) => replayedChanges(tab.app.run, key),
      stores() {
        const sim = new Sim(tab.app.run.kept);
        sim.seek(tab.app.run.frame.now);
        const nodes = Object.entries(sim.state().nodes);
        sim.free();
        return Object.fromEntries(
          nodes.map(([name, { keys }]) => [name, Object.keys(keys).length]),
        );
      },
      async reload() {
        const { kept, frame } = tab.app.run;
        tab.app.session.stop();
        tab = await openBoard();
        await restoreWhiteboard(tab.app, JSON.parse(kept), frame.now);
      },
    });
    tab.app.session.stop();
  },

  real: ({ seed, n, hosts, versioning = 'dotted' }, visit) =>
    withBoard(
      {
        seed,
        hosts,
        settings: { ...settingsOf(0), versioning, n, r: Math.min(2, n), w: Math.min(2, n) },
      },
      (first) => {
        let one = first;
        const { world } = one;
        const { scheduler } = world;
        async function closeTab() {
          const thread = new Thread(scheduler, 'other tab');
          thread.session = 'other';
          const join = { kind: 'join', link: one.ring.link, isClass: false };
          const { value: other } = await scheduler.settle(
            thread.run(() => new LiveRing(join, () => {})),
          );
          await scheduler.until(() => one.ring.member(other.ownName)?.state === 'up', 20_000, 100);
          await scheduler.pass(10_000);
          cutPower(world, () => thread.end());
          // The page can only tell that the node has stopped responding.
          one.faults.add(`pause ${other.ownName}`);
          await scheduler.pass(10_000);
        }
        return visit({
          get board() {
            return one.board;
          },
          get isFull() {
            return world.isFull;
          },
          run: (what, act) => one.run(what, act),
          pass: (ms) => scheduler.pass(Math.max(ms, 100)),
          settle: (isTrue) => scheduler.until(() => isAtRest(one) && isTrue(), LAG_MS, 500),
          async extendFaults() {
            const { commands, ring } = one;
            const endsSoon = (at_ms) => at_ms < performance.now() + FAULT_MS;
            for (const { name } of ring.members.filter((it) => it.state === 'killed'))
              if (endsSoon(restartsAt(ring.member(name)))) await commands.extendKill(name);
            if (endsSoon(partitionOf(ring.members)?.endsAt)) await commands.extendPartition();
          },
          onCut(side) {
            one.side = side;
          },
          truth: (key, hidden) => one.truth(key, hidden),
          stores: () => Object.fromEntries(world.machines.map((it) => [it.name, keysIn(it)])),
          closeTab: hosts === 'worker' ? closeTab : undefined,
          async reload() {
            one = Object.assign(await reload(one), { log: one.log });
            await connectBoard(one);
          },
        });
      },
    ),
};
