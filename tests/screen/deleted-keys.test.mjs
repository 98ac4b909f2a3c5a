// What the live page shows and writes for keys that are deleted, missing or out of reach.

import { beforeAll, expect, test } from 'vitest';
import { perform } from '../../www/src/features/live/narration';
import { summaryOf } from '../../www/src/live/observing/node-summary';
import { plainText } from '../../www/src/state/node-marks';
import { ownKeyAccount } from '../../www/src/ui/key-form/key-account';
import { KeyClient } from '../../www/src/ui/key-form/key-client';
import { resultText } from '../../www/src/ui/key-form/key-words';
import { copyStatements } from '../../www/src/ui/ring/label-statements';
import { loadModule } from '../stack/world.mjs';
import { CART, settingsOf, withVisit } from './visit.mjs';

beforeAll(loadModule);

const RING = { seed: 0, hosts: 'worker', settings: settingsOf(0) };

/** Returns a form's client, and a function that sends through it and returns the error, if any. */
function formOf(one) {
  const client = new KeyClient(one.port);
  const send = async (...request) => {
    let error;
    await one.run('send', () => client.send(...request).catch(({ message }) => (error = message)));
    await one.world.scheduler.pass(6_000);
    return error;
  };
  return { client, send };
}

const summaries = ({ ring }) => ring.members.map((it) => summaryOf(it, CART, ring.reports));

test('a tombstone beside a value is no sibling, and no read lacks it', () =>
  withVisit(RING, async (one) => {
    const { client, send } = formOf(one);
    const account = () => plainText(ownKeyAccount(one.port, CART));
    await send('put', CART, 'milk');
    client.chosenName = 'Bob';
    await send('put', CART, 'tea');
    await send('delete', CART);
    expect(account()).toMatch(/^Bob’s delete succeeded, but it had not seen the version “milk”/);
    await send('get', CART);
    expect(account()).not.toMatch(/sibling|concurrent|lacks|stale|tombstone/);

    const { run } = one.ring;
    const alone = { state: 'current', versions: [{ value: 'milk' }] };
    expect(copyStatements(run, run.snap.key)).toMatchObject([alone, alone, alone]);
    const copies = summaries(one).flatMap(({ copies }) => copies);
    expect(copies.map(({ versions }) => versions.length)).toEqual([1, 1, 1]);

    await send('delete', CART);
    const stores = summaries(one).filter(({ copies }) => copies.length > 0);
    expect(stores.map(({ keys, deletedKeys }) => `${keys} ${deletedKeys}`)).toEqual(
      Array(3).fill('0 1'),
    );
  }));

test('a delete of a key that is not found writes nothing', () =>
  withVisit(RING, async (one) => {
    expect(await formOf(one).send('delete', CART)).toMatch(/^Nothing was deleted/);
    const context = one.ring.client.requests[0].id;
    await one.run('script', () => one.commands.run({ delete: { key: CART, context } }));
    await one.world.scheduler.pass(3_000);
    expect(one.ring.client.requests[0]).toMatchObject({ kind: 'delete', outcome: 'ok' });
    expect(summaries(one).flatMap(({ copies }) => copies)).toEqual([]);
  }));

test('without a replica, a visitor’s get and delete fail, but Ann can read her cart', () =>
  withVisit(RING, async (one) => {
    const { ring, commands, world } = one;
    const { client, send } = formOf(one);
    for (const name of one.truth().replicas)
      await one.run('kill', () => commands.fault(name, 'kill'));
    await world.scheduler.pass(20_000);
    await send('get', CART);
    expect(resultText(client.requests[0], [], 'dotted')).toMatch(/^The request failed: .*replica/);
    expect(plainText(ownKeyAccount(one.port, CART))).not.toMatch(/returned nothing|repeat/);
    expect(await send('delete', CART)).toMatch(/could not be read first/);
    expect(client.requests.map(({ kind }) => kind)).toEqual(['get', 'get']);

    await one.run('read', () => perform(one.port, { do: 'read', command: { get: { key: CART } } }));
    await world.scheduler.pass(20_000);
    expect(ring.client.requests[0]).toMatchObject({ client: 'Ann', outcome: 'ok', versions: [] });
  }));
