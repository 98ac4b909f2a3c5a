// What the page says of a live ring's removals, of another tab, and of a visitor's own requests.

import { beforeAll, expect, test } from 'vitest';
import { NoResponse } from '../../www/shared/observer/calls';
import { Reports } from '../../www/src/engine/peer/reports';
import { Guide } from '../../www/src/features/live/guide';
import { isShared } from '../../www/src/features/live/header';
import { whatIfOffer } from '../../www/src/features/live/what-if';
import { plainText } from '../../www/src/state/node-marks';
import { ownKeyAccount } from '../../www/src/ui/key-form/key-account';
import { Thread } from '../stack/scheduler.mjs';
import { loadModule } from '../stack/world.mjs';
import { CART, settingsOf, withVisit } from './visit.mjs';

beforeAll(loadModule);

const RING = { seed: 0, hosts: 'worker', settings: settingsOf(0) };

/** Returns the texts that a template shows in its placeholders. */
const textsOf = (part) =>
  typeof part === 'string'
    ? [part]
    : (Array.isArray(part) ? part : (part?.values ?? [])).flatMap(textsOf);

test('after each removal, the caption names only the transfer that this removal has caused', () =>
  withVisit(RING, async (one) => {
    await one.press();
    await one.world.scheduler.pass(5_000);
    for (let round = 0; round < 3; round++) {
      const before = one.truth().replicas;
      await one.run('remove', () => one.commands.remove(before[0]));
      await one.world.scheduler.pass(15_000);
      const { recoveries } = one.narration().statement.repaired;
      const gained = one.truth().replicas.filter((name) => !before.includes(name));
      expect(recoveries.map(({ to }) => to)).toEqual(gained);
      for (const { from } of recoveries) expect([...before, undefined]).toContain(from);
    }
  }));

test.each(['cart', 'shop'])(
  'the %s tells of a killed node’s pending removal, and offers no restart',
  (kind) =>
    withVisit(RING, async (one) => {
      const { ring, commands, shop, world } = one;
      const guide = new Guide(one.port, { backButton() {}, note() {} });
      const footer = () => {
        const { caption, main, offersRemedy } = guide.guidance();
        return [plainText(caption), ...textsOf(main), offersRemedy('Restart') ? 'Restart' : ''];
      };
      await one.press();
      const name = one.truth().replicas.find((it) => it !== 'A');
      if (kind === 'shop') await one.run('shop', () => ring.follow({ kind }));
      await world.scheduler.pass(5_000);
      const screen = () =>
        kind === 'shop'
          ? [one.hosts.interruption()?.text, ...shop.repairs().map(({ label }) => label)].join(' ')
          : footer().join(' ');
      await one.run('kill', () => commands.fault(name, 'kill'));
      await one.run('remove', () => void commands.remove(name));
      let looks = 0;
      for (; ring.member(name) && looks < 400; looks++) {
        expect(screen()).toContain(`Removing ${name}.`);
        expect(screen()).not.toContain('Restart');
        await world.scheduler.pass(50);
      }
      expect([looks > 20, ring.member(name)]).toEqual([true, undefined]);
      await world.scheduler.pass(1_000);
      expect(screen()).not.toContain('Removing');
    }),
);

test('the ring counts as shared for as long as another tab watches it', () =>
  withVisit(RING, async (one) => {
    const { ring, world } = one;
    const state = () => [isShared(ring), Boolean(whatIfOffer(one.port, one.narration()))];
    const options = { dialsVia: true, wants: () => true, onSteps() {}, onChange() {} };
    const other = new Thread(world.scheduler, 'other tab').run(
      () => new Reports(ring.link, options),
    );
    await world.scheduler.pass(3_000);
    await one.press();
    await world.scheduler.pass(10_000);
    expect([ring.held.phase.reason, ...state()]).toEqual(['watched', true, false]);
    (await other).stop();
    await world.scheduler.pass(5_000);
    expect(state()).toEqual([false, true]);
  }));

test('the account of a visitor’s key calls all of the visitor’s requests theirs', () =>
  withVisit(RING, async (one) => {
    const { ring, form, world } = one;
    await one.run('put', () => form.send('put', CART, 'tea'));
    await world.scheduler.pass(3_000);
    const call = ring.reports.call.bind(ring.reports);
    ring.reports.call = async (node, type, args, ...rest) => {
      const response = await call(node, type, args, ...rest);
      if (args.op === 'put') throw new NoResponse('the response was lost');
      return response;
    };
    await one.run('a put that times out', () => form.send('put', CART, 'jam'));
    await world.scheduler.pass(5_000);
    await one.run('get', () => form.send('get', CART, ''));
    await world.scheduler.pass(5_000);
    const account = plainText(ownKeyAccount(one.port, CART));
    expect(account).toMatch(/Your read .* your write/);
  }));
