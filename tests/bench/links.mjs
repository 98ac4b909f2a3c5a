// Hinted handoff and a join of Node processes over slow links, while small requests go on.

import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { Member } from '../edge/support/members.mjs';
import { ring, settled, statusWhen } from '../edge/support/operator.mjs';
import { folder } from '../edge/support/programs.mjs';
import { freePort } from '../edge/support/ring.mjs';
import { withCleanup } from './against.mjs';

const VALUE = 'x'.repeat(100_000);
/** The number of values for each bandwidth in Mbit/s. */
const VALUES = new Map([
  [2, 200],
  [10, 600],
]);
const BYTES_RATIO_MAX = 1.3;
const TIME_RATIO_MAX = 1.5;

/** TCP relays that limit each direction of each connection. */
class Relays {
  mbit = Infinity;
  /** The bytes that each direction has carried while it was limited. */
  carried = [];

  /** Returns the port of a new relay to `port`. */
  async to(t, port) {
    const relay = createServer({ noDelay: true }, (client) => {
      const server = connect({ port, host: '127.0.0.1', noDelay: true });
      this.#pipe(client, server);
      this.#pipe(server, client);
    });
    t.after(() => void relay.close());
    await once(relay.listen(0, '127.0.0.1'), 'listening');
    return relay.address().port;
  }

  #pipe(source, sink) {
    const index = this.carried.push(0) - 1;
    let [freeAt, queue] = [0, Promise.resolve()];
    source.on('error', () => {}).on('close', () => sink.destroy());
    source.on('data', (data) => {
      if (this.mbit < Infinity) this.carried[index] += data.length;
      const due = Math.max(freeAt, performance.now()) + data.length / (this.mbit * 125);
      freeAt = due;
      queue = queue.then(async () => {
        if (due > performance.now()) await sleep(due - performance.now());
        sink.write(data);
      });
    });
  }
}

/** Sends small puts and gets to the clients in turn. Returns a function that stops and sums up. */
function keepAsking(clients) {
  const requests = [];
  const ask = async (i) => {
    const [client, began] = [clients[(i >> 1) % clients.length], performance.now()];
    const { status } = await (i % 2 ? client.get(`small-${i - 1}`) : client.put(`small-${i}`, 'x'));
    return { status, ms: performance.now() - began };
  };
  const timer = setInterval(() => requests.push(ask(requests.length)), 50);
  return async () => {
    clearInterval(timer);
    const all = await Promise.all(requests);
    const failed = all.filter(({ status }) => status >= 500).length;
    return {
      requests: all.length,
      failed,
      slowest_ms: Math.round(Math.max(...all.map(({ ms }) => ms))),
    };
  };
}

async function recover(t, what, mbit) {
  const [relays, data, members] = [new Relays(), folder(t), []];
  let join;
  for (const name of 'ABCD') {
    const port = await freePort();
    const relay = await relays.to(t, port);
    members.push(
      new Member(t, name, { data, port, join, flags: ['--advertise', `127.0.0.1:${relay}`] }),
    );
    join ??= relay;
  }
  const [last, clients] = [members[3], members.map(({ client }) => client)];
  const founders = what === 'join' ? 3 : 4;
  for (const member of members.slice(0, founders)) await member.start();
  await settled(clients.slice(0, founders));
  await last.process?.stop();
  for (let i = 0; i < VALUES.get(mbit); i++) await clients[i % 3].put(`large-${100 + i}`, VALUE);
  await sleep(2_000);

  relays.mbit = mbit;
  await last.start();
  const began = performance.now();
  await statusWhen(last.client, ({ keys, unheard }) => keys > 0 && unheard.length === 0);
  const stopAsking = keepAsking(clients);
  await settled(clients);
  for (const client of clients) await statusWhen(client, ({ hints }) => hints === 0);
  const seconds = (performance.now() - began) / 1000;
  const requests = await stopAsking();
  await ring(clients[0], ['health', '--wait', '60']);

  const journal = readFileSync(`${last.data}/journal`, 'latin1');
  const needed = new Set(journal.match(/large-\d{3}/g)).size * VALUE.length;
  const sent = relays.carried.reduce((sum, bytes) => sum + bytes);
  // The busiest link decides. Its share of the overhead is not time that the links need.
  const least = (Math.max(...relays.carried) * (needed / sent)) / (mbit * 125_000);
  const round = (number) => Number(number.toFixed(2));
  const ratios = { bytes_ratio: round(sent / needed), time_ratio: round(seconds / least) };
  return { what, mbit, mb: needed / 1e6, seconds: round(seconds), ...ratios, ...requests };
}

export async function measure() {
  const rows = [];
  for (const mbit of VALUES.keys()) {
    for (const what of ['handoff', 'join'])
      rows.push(await withCleanup((t) => recover(t, what, mbit)));
  }
  return rows;
}

export function complaints(rows) {
  return rows.flatMap(({ what, mbit, bytes_ratio, time_ratio, failed }) =>
    [
      bytes_ratio > BYTES_RATIO_MAX && `${bytes_ratio} times the bytes, limit ${BYTES_RATIO_MAX}`,
      time_ratio > TIME_RATIO_MAX && `${time_ratio} times the time, limit ${TIME_RATIO_MAX}`,
      failed > 0 && `${failed} small requests failed`,
    ].flatMap((problem) => (problem ? `${what} at ${mbit} Mbit/s: ${problem}` : [])),
  );
}
