// A visitor's own key, through the same client on simulated and on real nodes.

import { createHash } from 'node:crypto';
import { beforeAll, describe, expect, test } from 'vitest';
import { ShopPanels } from '../../www/src/features/shop/panels';
import { openedShop } from '../../www/src/features/shop/test-support';
import { sentenceOf } from '../../www/src/features/shop/words';
import { plainText } from '../../www/src/state/node-marks';
import { EAST_CUT_OFF, kill, restart, traffic } from '../../www/src/state/shop.test-support';
import { focusOf } from '../../www/src/ui/ring/focus';
import { headline } from '../../www/src/ui/shop/health-words';
import { loadModule } from '../stack/world.mjs';
import { dispatch, rendered } from './controls.mjs';
import { EAST, EDGE, shown, withShop } from './shop.mjs';

beforeAll(loadModule);

const KEY = ' café <b> ';

const RINGS = {
  async simulated(visit) {
    const { app, ring, page, play } = await openedShop();
    await visit({
      shop: ring,
      page,
      view: app.run,
      pass: play,
      run: (act) => act(),
      stopShoppers: () => ring.act([traffic(0)]),
    });
  },
  real: (visit) =>
    withShop({}, async (one) => {
      await shown(one, 'Kill E');
      const run = async (act) => expect(await one.run('act', act)).toBeUndefined();
      await visit({
        shop: one.shop,
        page: one.page,
        view: one.ring.run,
        pass: (ms) => one.world.scheduler.pass(ms),
        run,
        stopShoppers: () => one.ring.shoppers.stop(),
      });
    }),
};

describe.each(Object.keys(RINGS))('on %s nodes', (kind) => {
  test('a key is stored, gets siblings across a partition, and is never a cart', () =>
    RINGS[kind](async ({ shop, page, view, pass, run }) => {
      const { client } = page.keyForm;
      const put = (...content) => run(() => client.send('put', KEY, ...content));
      const get = () => run(() => client.send('get', KEY)).then(() => client.requests[0].versions);
      const act = (ms, commands) => run(() => shop.act(commands)).then(() => pass(ms));
      await run(() => client.send('get', 'never written'));
      await put('', { é: '<i> ' });
      await pass(10_000);
      const replicas = client.replicasOf(KEY);
      expect(shop.viewOf(KEY).position).toBe(createHash('md5').update(KEY).digest('hex'));
      const drawn = focusOf(view, KEY).op.answers.map(({ node }) => node);
      expect(drawn.sort()).toEqual([...replicas].sort());
      expect(await get()).toMatchObject([{ value: '', metadata: { é: '<i> ' } }]);
      expect(shop.situation()).toMatchObject({
        noun: 'cart',
        report: { keys: { length: 120 }, health: { keys: { replicated: 120 } } },
      });

      await act(3_000, [EAST_CUT_OFF]);
      expect(client.sides.map(({ label }) => label)).toEqual(['West and Central', 'East']);
      await put('draft');
      await put('left', { a: '1' });
      client.chosenSide = 'C';
      await put('right', { b: '2' });
      expect(client.requests[0].via).toBe(replicas.find((node) => EAST.includes(node)));
      await act(8_000, [{ reconnect: {} }]);
      expect((await get()).map(({ value }) => value).sort()).toEqual(['left', 'right']);
      const right = client.requests[0].versions.find(({ value }) => value === 'right');
      await run(() => client.keep(client.requests[0], right));
      expect(await get()).toMatchObject([{ value: 'right', metadata: { b: '2' } }]);

      await act(
        4_000,
        replicas.map((node) => kill(node, 'lose')),
      );
      expect(client.nodes).toHaveLength(9);
    }));

  test('while the form is open, the sentence is the account of its key', () =>
    RINGS[kind](async ({ shop, page, pass, run }) => {
      const form = page.keyForm;
      const panels = new ShopPanels(shop, page);
      const said = async (act) => {
        await run(act);
        await pass(6_000);
        return plainText(panels.prompt().text);
      };
      expect(await said(() => form.proposeMerge({ key: 'config', versions: [] }))).toMatch(
        /^No node (stores|has reported a copy of) config\.$/,
      );
      const [x, y, z] = form.client.replicasOf('config');
      expect(await said(() => form.client.send('put', 'config', 'v'))).toBe(
        `Your write succeeded. ${x}, ${y} and ${z} store it.`,
      );
      expect(await said(() => form.client.send('get', 'config'))).toMatch(
        /^Your read returned “v”/,
      );
      expect(await said(() => shop.act([kill(x)]))).toBe(
        `${x}, ${y} and ${z} store the newest version of config. ${x} is down, but ${y} and ${z} can still serve it.`,
      );
      expect(await said(() => form.client.send('put', 'config', 'w'))).toMatch(
        new RegExp(
          `^Your write succeeded without ${x}. ${y} and ${z} store it, and . keeps a hint until ${x} returns`,
        ),
      );
      form.isOpen = false;
      expect(await said(() => form.ring.show(''))).not.toMatch(/Your|config/);
    }));

  test('the loss of a visitor’s write is reported, and is no lost cart', () =>
    RINGS[kind](async ({ shop, page, pass, run, stopShoppers }) => {
      const { client } = page.keyForm;
      const act = (ms, commands) => run(() => shop.act(commands)).then(() => pass(ms));
      const until = async (word) => {
        for (let i = 0; i < 60 && headline(shop.situation()).word !== word; i++) await pass(1_000);
      };
      // Without shoppers, East has no write of a cart that the others lack.
      await run(() => stopShoppers());
      await pass(3_000);
      await act(3_000, [EAST_CUT_OFF]);
      client.chosenSide = 'C';
      await run(() => client.send('put', 'config ', 'mine'));
      await pass(2_000);
      await act(
        3_000,
        EAST.map((node) => kill(node, 'lose')),
      );
      await act(4_000, [{ reconnect: {} }]);
      await act(
        2_000,
        EAST.map((node) => restart(node)),
      );
      await until('Recovered');
      expect(sentenceOf(shop.situation())).toBe(
        'The ring is whole again, but your key “config␣” lost acknowledged writes for good after C, F, I and L lost their disks.',
      );
      expect(headline(shop.situation()).loss).toBe('1 of your keys lost');
      expect(shop.situation().report.lost).toEqual([]);
      const [keyField] = rendered(page.keyForm.template()).controls;
      dispatch(keyField, 'input', { target: { value: 'config ' } });
      await run(() => client.send('get', 'config '));
      expect(rendered(page.keyForm.template()).text).toMatch(
        /not found.*write of this key was lost/,
      );

      await act(3_000, [kill('A')]);
      await act(2_000, [restart('A')]);
      await until('Recovered');
      expect(sentenceOf(shop.situation()), 'a later fault has lost nothing').not.toContain(
        'config',
      );
    }));
});

test('a server’s ring leaves out only the keys that this page has put, and a put keeps its metadata', () =>
  withShop(EDGE, async (one) => {
    const { ring, shop, world, form } = one;
    const act = (ms, work) => one.run('act', work).then(() => world.scheduler.pass(ms));
    const counted = () => `${ring.situation.report.health.keys.replicated} ${ring.situation.noun}`;
    await act(4_000, () => form.send('put', KEY, 'x'));
    expect(counted()).toBe('1 key');
    await act(5_000, () => ring.startShoppers());
    await act(3_000, () => ring.shoppers.stop());
    expect(counted()).toBe('120 cart');

    await act(500, () => ring.show(KEY));
    const [replica] = form.replicasOf(KEY);
    const { keys } = ring.member(replica).observed.report.node;
    await act(4_000, () => shop.act([kill(replica, 'lose')]));
    expect(ring.situation.report.recovery.repairs.waiting).toBe(keys - 1);
    await act(30_000, () => shop.act([restart(replica)]));
    await act(0, () =>
      ring.reports.call(ring.members[0].id, 'request', { op: 'put', key: 'order' }),
    );
    await act(4_000, () => form.send('get', 'order'));
    expect(counted()).toBe('121 key');

    const metadata = { colour: 'red, green' };
    await act(500, () => one.commands.run({ put: { key: 'scripted', value: 'x', metadata } }));
    await act(0, () => form.send('get', 'scripted'));
    expect(form.requests[0].versions).toMatchObject([{ value: 'x', metadata }]);
  }));
