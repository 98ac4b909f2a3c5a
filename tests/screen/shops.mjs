// The simulated and the real shop behind one interface, with what their nodes really store.

import { SlowMotion } from '../../www/src/features/recovery/slow-motion';
import { ShopPanels } from '../../www/src/features/shop/panels';
import { openedShop } from '../../www/src/features/shop/test-support';
import { traffic } from '../../www/src/state/shop.test-support';
import { fromJournal, shown, withShop } from './shop.mjs';

/** Each calls `visit` with its shop. `nodes` returns each node's name, state and hints. */
export const SHOPS = {
  async simulated(visit) {
    const { app, ring, page, play } = await openedShop();
    app.playback.setRate(1000);
    app.ui.recovery = new SlowMotion(app);
    await visit({
      shop: ring,
      page,
      view: app.run,
      panels: new ShopPanels(ring, { ...page, recovery: () => app.ui.recovery }),
      player: app.ui.recovery,
      pass: play,
      run: async (act) => act(),
      stopShoppers: () => ring.act([traffic(0)]),
      nodes: () =>
        Object.entries(app.run.snap.state.nodes).map(([name, { state, hints }]) => ({
          name,
          isUp: state !== 'crashed',
          hints,
        })),
    });
  },
  real: (visit) =>
    withShop({}, async (one) => {
      await shown(one, 'Kill E');
      await visit({
        shop: one.shop,
        page: one.page,
        view: one.ring.run,
        panels: one.panels,
        player: one.ring.recovery,
        beforeUpdate(listener) {
          const { health, observer } = one.ring;
          const onMembers = observer.onMembers.bind(observer);
          observer.onMembers = (...members) => {
            listener(health.situation());
            return onMembers(...members);
          };
        },
        pass: (ms) => one.world.scheduler.pass(ms),
        run: (act) => one.run('act', act),
        stopShoppers: () => one.ring.shoppers.stop(),
        nodes: () =>
          one.world.machines.map((machine) => ({
            name: machine.name,
            isUp: machine.isRunning,
            get hints() {
              return fromJournal(machine, (peer) => peer.state().hints);
            },
          })),
      });
    }),
};
