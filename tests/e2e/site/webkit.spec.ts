/** The page in Safari's engine, with its default compilers. Chromium is the reference for sizes. */

import { test as base, expect } from '@playwright/test';
import { WebKit, webKitSkipReason } from '../../../tools/lib/webkit.mjs';
import LESSON from '../../../www/content/lessons/13-two-people-one-cart.json' with { type: 'json' };
import STORY from '../../../www/content/scenarios/story.json' with { type: 'json' };
import { BrowserPair } from '../support/browser-pair';
import { LAPTOP, PHONE } from '../support/drawing';
import { startErrorProxy } from '../support/error-proxy';

const SIZES = [LAPTOP, PHONE];
/** By then, the story has had a crash, a handoff and a network partition. */
const SIBLINGS_READ_MS = 51_000;
const STATUS = '[data-testid=status]';

const test = base.extend<{ pair: BrowserPair }>({
  pair: async ({ page, baseURL }, use) => {
    const errors = new Set<string>();
    const webkit = await WebKit.launch();
    const proxy = await startErrorProxy(baseURL ?? '', (error) => errors.add(error));
    await use(new BrowserPair(webkit, page, proxy.url));
    await webkit.close();
    proxy.close();
    expect([...errors], 'page errors in WebKit').toEqual([]);
  },
});

test.skip(webKitSkipReason() !== undefined, webKitSkipReason());
// Each test drives two browsers, and WebKit starts workers slowly on a busy machine.
test.slow();

async function choose(pair: BrowserPair, action: string, node: string): Promise<void> {
  await pair.click(`Node ${node},`, '[data-node]');
  await pair.click(`${action} ${node}`, '.node-menu button');
}

/** Both browsers then show the same moment of the same run. */
const pauseAt = (pair: BrowserPair, ms: number) =>
  pair.run(({ playground }, at: number) => playground.pause().then(() => playground.seek(at)), ms);

/** The page lists all its views and figures when it is asked for an unknown one. */
async function viewsOf(pair: BrowserPair): Promise<string[]> {
  await pair.run((host) => host.setAttribute('view', '?'));
  const message = await pair.chromium.getByText('view: found ?').innerText();
  const views = message.replace(/.* allowed /, '').split(', ');
  expect(views).toEqual(expect.arrayContaining(['ring', 'sequence', 'hashing']));
  return views;
}

/** Waits until `act` has replaced the view, and the new one has its data. */
async function changeView(pair: BrowserPair, act: () => Promise<unknown>): Promise<void> {
  await pair.run((host) => Reflect.set(host, 'old', host.shadowRoot.querySelector('main > *')));
  await act();
  await pair.until('another view', (host) => !Reflect.get(host, 'old').isConnected);
  // The engine responds in order, so the view's queries are then complete.
  await pair.run((host) => host.playground.digest());
}

/** Begins at the present size, which saves a layout. */
async function checkAtEachSize(pair: BrowserPair, state: string): Promise<void> {
  await pair.until(
    `${state} to finish`,
    (host) => !host.shadowRoot.querySelector('[aria-busy=true]'),
  );
  const [width] = await pair.run((host) => host.clientWidth);
  for (const size of width === PHONE.width ? [PHONE, LAPTOP] : SIZES) {
    if (size.width !== width) await pair.resize(size);
    await pair.check(state);
  }
}

const textsOf = (pair: BrowserPair, selector: string) =>
  pair.chromium.locator(selector).allTextContents();

test('every view and figure opens in WebKit', async ({ pair }) => {
  await pair.open('');
  await pair.run((host, scenario: object) => host.playground.load(scenario), {
    ...STORY,
    guide: undefined,
  });
  await pauseAt(pair, SIBLINGS_READ_MS);
  const [first = '', ...others] = await viewsOf(pair);
  for (const view of [...others, first]) {
    await changeView(pair, () => pair.run((host, id) => host.setAttribute('view', id), view));
    await checkAtEachSize(pair, view);
    for (const stage of await textsOf(pair, '.stages [aria-pressed=false]')) {
      await pair.click(stage, '.stages button');
      await pair.find('.stages [aria-pressed=true]', stage);
      await checkAtEachSize(pair, `${view}-${stage}`);
    }
  }
  // The view of a table is empty outside a lesson.
  const lesson = JSON.stringify({
    ...LESSON,
    guide: LESSON.guide.filter((step) => 'table' in step),
  });
  await pair.run((host, text) => host.setAttribute('scenario', text), lesson);
  await pair.find('.step-table table');
  await checkAtEachSize(pair, 'filled-table');
});

test('in WebKit, a killed node of Explore recovers, and each view shows it', async ({ pair }) => {
  await pair.open('?explore');
  let now = 0;
  const advance = (ms: number) => {
    now += ms;
    return pauseAt(pair, now);
  };
  await advance(3_000);
  for (const size of SIZES) {
    await pair.resize(size);
    await choose(pair, 'Kill', 'E');
    await pair.find(STATUS, 'Degraded');
    await advance(2_000);
    await pair.check('explore-degraded');
    await choose(pair, 'Restart', 'E');
    await pair.find(STATUS, 'Recover');
    await advance(5_000);
    await pair.find(STATUS, 'Recovered');
    await pair.check('explore-recovered');
  }
  await pair.click('Shoppers', '[role=tab]');
  await pair.click('Counts', '.outcomes summary');
  await pair.click('the current cart', '.outcomes span');
  await pair.find('.story-count', '1 of');
  await pair.click('History', '.story-side summary');
  await pair.find('.strip-legend', 'replica');
  await checkAtEachSize(pair, 'explore-story');
  await pair.click('Back', '.story-exit');
  await pair.find('.shop-caption', 'Every cart');
  for (const tab of (await textsOf(pair, '[role=tab][id^=sheet]')).reverse()) {
    await pair.click(tab, '[role=tab]');
    await pair.check(`explore-${tab}`);
  }
  const views = await textsOf(pair, '.view-list [aria-current=false] b');
  expect(views).toContain('Compare');
  for (const view of views) {
    await pair.click('View:', 'summary');
    const isFolded = await pair.chromium
      .locator('.view-list')
      .getByText(view, { exact: true })
      .isHidden();
    if (isFolded) await pair.click('More views');
    await changeView(pair, () => pair.click(view, '.view-list b'));
    await checkAtEachSize(pair, `explore-${view}`);
  }
});

test('a cut-off data centre leads to the table, and a rush to more nodes, in WebKit', async ({
  pair,
}) => {
  await pair.open('?explore');
  await pair.resize(LAPTOP);
  await pair.find(STATUS, 'Healthy');
  await pauseAt(pair, 10_000);
  await pair.click('Try 1', 'summary');
  await pair.click('Serve a holiday rush', '.task-menu b');
  await pair.click('Start the rush');
  await pair.find('.shop-caption', 'How much');
  await pauseAt(pair, 16_000);
  await pair.click('Grow the ring');
  await pair.find('.shop-caption', '15 nodes');
  await pauseAt(pair, 24_000);
  await pair.find('.shop-caption', 'by 15');
  await pair.check('explore-rush');
  await pair.click('East', '.zone-card b');
  await pair.click('Cut off', '.zone-card[open] button');
  await pair.find('.side-title', 'Seen from East');
  await pair.check('explore-two-rings');
  await pair.click('Compare designs');
  await pair.find('.trade-off', 'Compared with');
  await pair.check('explore-table');
});

test('a killed worker of the live ring recovers in WebKit', async ({ pair }) => {
  await pair.open('?live');
  // On a busy machine, real nodes time out and suspect each other, so the two rings may differ.
  const check = (state: string) => pair.check(state, { isSameState: false });
  const openHosts = (size: typeof PHONE) =>
    size === PHONE ? pair.click('Hosts', '[role=tab]') : pair.click('Hosts and tools', 'summary');
  await pair.find('.board-exchange');
  await pair.until('a ring that stores a write', async ({ playground }) => {
    const { ops, nodes } = await playground.state();
    if (JSON.stringify(nodes).includes('milk')) return true;
    if (Object.values(ops).some(({ outcome }) => outcome === 'pending')) return false;
    // It rejects while no node reports.
    await playground.command({ put: { key: 'cart:ann', value: 'milk' } }).catch(() => {});
    return false;
  });
  for (const size of SIZES) {
    await pair.resize(size);
    await choose(pair, 'Kill', 'C');
    await pair.find('.board-caption', 'is down');
    await check('live-degraded');
    await openHosts(size);
    await pair.find(STATUS, 'Degraded');
    await choose(pair, 'Restart', 'C');
    await pair.find(STATUS, 'Recovered');
    await check('live-recovered');
  }
  await pair.resize(LAPTOP);
  await pair.open('?live=shop');
  await pair.find('.request-outcome');
  await pair.click('More actions', 'summary');
  await pair.click('Stop the shoppers');
  for (const size of [PHONE, LAPTOP]) {
    await pair.resize(size);
    await check('live-shoppers');
  }
});

for (const size of SIZES) {
  test(`the first minute runs in WebKit at ${size.width} pixels`, async ({ pair }) => {
    await pair.open('');
    await pair.resize(size);
    for (const step of [
      'Add milk',
      'Kill C',
      'Add eggs',
      'Kill B too',
      'Add jam',
      'Restart both',
    ]) {
      await pair.find('.go', step);
      await pair.check(`before ${step}`);
      // One animated step shows that they work.
      const dynamoAnimations = step === 'Add milk' && size === PHONE ? 'play' : 'skip';
      await pair.run((_, mode) => void Object.assign(globalThis, mode), { dynamoAnimations });
      await pair.click(step, '.go');
    }
    await pair.find('.caption', 'hinted handoff');
    await pair.check('handoff');
  });
}

test('in WebKit, a visitor puts and gets a key', async ({ pair }) => {
  await pair.open('?explore');
  await pair.resize(LAPTOP);
  await pauseAt(pair, 3_000);
  await pair.click('Put or get your own key');
  await pair.find('.key-form');
  await pair.run((host) => {
    for (const input of host.shadowRoot.querySelectorAll('.key-form textarea')) {
      Object.assign(input, { value: 'é=1' }).dispatchEvent(new Event('input'));
    }
  });
  await pair.click('Put', '.key-form button');
  await pair.find('.result', 'was saved');
  await pair.click('Get', '.key-form button');
  await pair.find('.result', 'vector clock');
  await pair.check('own-key');
});
