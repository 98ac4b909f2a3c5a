// The account of a delete on real nodes, which hide a tombstone that stands beside a value.

import { beforeAll, expect, test } from 'vitest';
import { accountOf } from '../../www/src/account/account';
import { factsOf } from '../../www/src/account/facts';
import { loadModule } from '../stack/world.mjs';
import { CART, settingsOf, withVisit } from './visit.mjs';
import { flawsOfAccount } from './witness.mjs';

beforeAll(loadModule);

test('a delete that a concurrent value survives is neither gone nor superseded', () =>
  withVisit({ seed: 0, hosts: 'worker', settings: settingsOf(0) }, async (one) => {
    const { run, client } = one.ring;
    const send = async (kind, request) => {
      await one.run(kind, () => one.commands.request({ kind, key: CART, ...request }).done);
      await one.world.scheduler.pass(6_000);
      return client.requests[0];
    };
    const milk = await send('put', { client: 'Ann', value: 'milk' });
    const before = run.snap.key;
    await send('put', { client: 'Bob', value: 'jam' });
    const request = await send('delete', { client: 'Ann', context: milk.id });
    const facts = factsOf(run, run.snap, { request, requests: client.requests, unreported: [] });
    const survived =
      /^Ann’s delete succeeded, but it had not seen the version “jam”, which ., . and . still store\.$/;
    expect(accountOf(facts)).toMatch(survived);
    expect(flawsOfAccount(one.truth(), facts)).toEqual([]);

    // One replica has missed Bob's write, and so shows the tombstone.
    const [first, ...rest] = facts.view.holders;
    const view = { ...facts.view, holders: [{ ...first, versions: request.versions }, ...rest] };
    expect(accountOf({ ...facts, view })).toMatch(/“jam”, which . and . still store\.$/);
    const unanswered = { ...facts, view, request: { ...request, outcome: 'timeout' } };
    expect(accountOf(unanswered)).toMatch(
      /Yet . stores its tombstone\. .* the concurrent version “jam”/,
    );
    // The delete had seen this value, so it has not survived but come back.
    expect(accountOf({ ...facts, view: before })).not.toContain('had not seen');
  }));
