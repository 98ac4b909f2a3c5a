// Kills each real node during each hop of a held request, and the same node in the simulator.

import { beforeAll, expect, test } from 'vitest';
import { KILLS, REQUESTS, simulate } from '../e2e/support/simulated-kill';
import { loadModule } from '../stack/world.mjs';
import { ALL, caption, finish, holdersOf, pauseAfter, withCart } from './held.mjs';
import { flawsOfAccount, flawsOfClaims } from './witness.mjs';

beforeAll(loadModule);

const SAMPLE = ['put A 0', 'put A 2', 'put B 0', 'put C 1', 'get A 1', 'get B 0'];
const isInSample = ({ kind, node, hops }) => SAMPLE.includes(`${kind} ${node} ${hops}`);

test.each(ALL ? KILLS : KILLS.filter(isInSample))(
  'a request ends as simulated after the kill %j',
  ({ kind, node, hops }) =>
    withCart(async (one) => {
      if (kind === 'get') await one.press();
      const read = { do: 'read', command: { get: REQUESTS.get } };
      const op = await pauseAfter(one, hops, kind === 'get' ? read : undefined);
      const paused = one.ring.held.phase;
      expect(await one.run('kill', () => one.commands.fault(node, 'kill'))).toBeUndefined();
      expect(one.world.machine(node).isRunning).toBe(false);
      const phases = await finish(one);

      const real = { outcome: op.outcome, holders: holdersOf(one, 'milk') };
      expect(real).toEqual(simulate({ kind, node, hops }));
      const isUnanswered = node === 'A';
      expect(op.outcome).toBe(isUnanswered ? 'timeout' : 'ok');
      expect(phases.some(({ is }) => is === 'skipping')).toBe(isUnanswered);
      const later = phases.filter((phase) => phase !== paused);
      const senders = later.flatMap(({ flights = [] }) => flights.map(({ from }) => from));
      expect(senders).not.toContain(one.world.machine(node).id);

      // The account is true at once, because it has not waited for a replay.
      const { statement } = one.narration();
      expect(statement).toMatchObject({ is: 'account', facts: { request: { id: op.id } } });
      expect(flawsOfAccount(one.truth(), statement.facts), caption(one)).toEqual([]);
      for (const lie of [
        { is: 'absent', absent: { nodes: [node === 'F' ? 'E' : 'F'], how: 'down' } },
        { is: 'hints-lost', holders: ['B'], owners: ['C'], count: 1 },
      ])
        expect(flawsOfClaims(one.truth(), statement.facts, [lie])).toContain(`false: ${lie.is}`);
      expect(one.ring.run.snap.ops[0].outcome).toBe(op.outcome);
      await one.check();
    }),
);
