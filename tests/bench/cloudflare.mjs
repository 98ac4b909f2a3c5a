// What three Durable Objects would cost on Cloudflare, counted on a local workerd.
// It counts requests, which include alarms, and rows written and read for five minutes, and scales them to a day.
// It omits sockets without the secret: those wake no node, but one object is billed until their
// handshake times out.

import { bundleNode, bundleWorker, startWorkerd } from '../../tools/lib/edge.mjs';
import { dist } from '../../tools/lib/paths.mjs';
import { folder, Program, sleep } from '../edge/support/programs.mjs';
import { Client, freePort, SECRET } from '../edge/support/ring.mjs';
import { launchChromium } from './site.mjs';

const SETTLE_MS = 20_000;
/** The shoppers run for as long. */
const COUNTED_MS = 5 * 60_000;
const WAKE_PUTS = 900;
/** A ring sleeps within a minute of its last client. */
const ASLEEP_MS = 70_000;
const DAY_MS = 86_400_000;
const MESSAGES_PER_REQUEST = 20;

/** Counts for `COUNTED_MS`, which begin with `act`, and scales the result to `periodMs`. */
async function count(url, use, periodMs = DAY_MS, act = async () => {}) {
  const read = async () => (await fetch(`${url}/counts`)).json();
  const before = await read();
  await act();
  await sleep(COUNTED_MS);
  const after = await read();
  const scaled = (name) => Math.round(((after[name] - before[name]) * periodMs) / COUNTED_MS);
  const messages = scaled('messages');
  const requests = scaled('requests') + Math.round(messages / MESSAGES_PER_REQUEST);
  return { use, requests, messages, rows: scaled('rows'), rows_read: scaled('rows_read') };
}

async function withProcess(t, url) {
  const flags = ['--ring', 'edge', '--name', 'N', '--data', folder(t), '--join', url];
  const args = [await bundleNode(), ...flags, '--listen', `127.0.0.1:${await freePort()}`];
  const node = new Program(t, process.execPath, args, { DYNAMO_SECRET: SECRET });
  await sleep(SETTLE_MS);
  if (node.ended) throw new Error(node.out);
  return count(url, 'a day with one Node process');
}

async function withGets(t, url) {
  const headers = { Authorization: `Bearer ${SECRET}` };
  const get = async () => (await fetch(`${url}/rings/edge/keys/a`, { headers })).text();
  const timer = setInterval(get, 1_000);
  t.after(() => clearInterval(timer));
  await sleep(SETTLE_MS);
  return count(url, 'a day of one get a second');
}

/** A wake reads every node's journal, which has a row for each append. */
async function withWake(_, url) {
  const headers = { Authorization: `Bearer ${SECRET}` };
  const send = async (key, init) => {
    const response = await fetch(`${url}/rings/edge/keys/${key}`, { headers, ...init });
    const text = await response.text();
    if (!response.ok) throw new Error(text);
  };
  await fetch(`${url}/health`);
  await sleep(SETTLE_MS);
  for (let i = 0; i < WAKE_PUTS; i++) await send(`key-${i}`, { method: 'PUT', body: 'milk' });
  await sleep(ASLEEP_MS);
  return count(url, `one wake after ${WAKE_PUTS} puts`, COUNTED_MS, () => send('key-0'));
}

async function withPage(t, url) {
  const browser = await launchChromium();
  t.after(() => browser.close());
  const page = await browser.newPage();
  const via = `${url.replace('http', 'ws')}/rings/edge/socket`;
  await page.goto(`${url}/?live#ring=edge.${SECRET}&via=${via}`);
  await sleep(SETTLE_MS);
  const idle = await count(url, 'a day with one page');
  await page.getByText('Hosts and tools').click();
  await page.getByRole('button', { name: 'Start the shoppers' }).click();
  const shoppers = await count(url, 'one run of the shoppers', COUNTED_MS);
  // On this machine, they do not stop by themselves.
  await page.getByText('More actions').click();
  await page.getByRole('button', { name: 'Stop the shoppers' }).click();
  await sleep(SETTLE_MS);
  return [idle, shoppers, await count(url, 'a day with one page that shows all keys')];
}

/** Each use has its own ring, so they are counted at the same time. */
export async function measure() {
  const script = await bundleWorker('tests/bench/counting-worker.mjs', 'counting-worker');
  const onOwnRing = async (use) => {
    const ends = [];
    const t = { after: (end) => ends.unshift(end) };
    const bindings = { DYNAMO_SECRET: SECRET, RING: 'edge', NODES: 'A,B,C' };
    try {
      const { runtime, url } = await startWorkerd({
        script,
        folder: folder(t),
        bindings,
        site: dist,
      });
      t.after(() => runtime.dispose());
      await new Client(`${url}/rings/edge`).found();
      return await use(t, url);
    } finally {
      for (const end of ends) await end();
    }
  };
  return (await Promise.all([withProcess, withGets, withWake, withPage].map(onOwnRing))).flat();
}
