// Opens the real shop in a browser whose workers start when a test lets them.

import { ShopHosts } from '../../www/src/features/live/shop';
import { SHOP_RING } from '../../www/src/live/hosting/stored';
import { LiveRing } from '../../www/src/live/ring';
import { RealPort } from '../../www/src/ports/real/port';
import { Thread } from '../stack/scheduler.mjs';
import { replace, World } from '../stack/world.mjs';
import { browserGlobals } from './browser.mjs';

/** `onStart` gets each worker, its node's options, and the function that lets it start. */
export async function withStart(nodes, onStart, act) {
  const world = new World({ seed: 0, hosts: 'worker', size: nodes, quorum: [3, 2, 2] });
  const restore = replace([...world.globals(), ...browserGlobals(world, true)]);
  const { scheduler, network } = world;
  const { postMessage } = Worker.prototype;
  Worker.prototype.postMessage = function (message) {
    const start = () => postMessage.call(this, message);
    if (message.call === 'start') onStart(this, message.args, start);
    else start();
  };
  const stored = JSON.parse(localStorage.getItem(SHOP_RING.storedAs));
  localStorage.setItem(SHOP_RING.storedAs, JSON.stringify({ ...stored, nodes }));
  const thread = new Thread(scheduler, 'page');
  const run = async (work) => (await scheduler.settle(thread.run(work))).value;
  try {
    const ring = await run(() => new LiveRing({ kind: 'own', isShop: true }, () => {}));
    thread.cleanups.add(() => ring.stop());
    const [sizes, desktop] = [[], { hasWindows: () => false }];
    const chooseSize = (size) => sizes.push(size);
    const shop = new RealPort(ring, { desktop });
    const hosts = new ShopHosts(shop, {}, chooseSize);
    const prompt = () => hosts.interruption();
    await act({ ring, shop, scheduler, network, run, sizes, prompt });
  } finally {
    world.end();
    await scheduler.clock.tickAsync(0);
    restore();
  }
}
