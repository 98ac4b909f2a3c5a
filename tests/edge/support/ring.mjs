// A ring's clients, as curl would be one.

import assert from 'node:assert/strict';
import { assertDescribed } from './described.mjs';
import { until } from './programs.mjs';

export const SECRET = '00112233445566778899aabbccddeeff';
const REQUEST_MS = 15_000;

export { freePort } from '../../../tools/lib/ports.mjs';

/** One node, asked over HTTP. `url` ends in `/rings/RING`. Each answer has to be as described. */
export class Client {
  #api = null;

  constructor(url, secret = SECRET) {
    this.url = url;
    this.secret = secret;
  }

  async #described(answer) {
    this.#api ??= await fetch(new URL('/openapi.json', this.url))
      .then((response) => response.json())
      .catch(() => null);
    // A node that is killed has no time for that.
    if (this.#api?.openapi) assertDescribed(this.#api, answer);
  }

  async ask(method, path = '', { body, context, headers = {} } = {}) {
    const response = await fetch(this.url + path, {
      method,
      body,
      headers: {
        ...(this.secret ? { Authorization: `Bearer ${this.secret}` } : {}),
        ...(context ? { 'X-Dynamo-Context': context } : {}),
        ...headers,
      },
      signal: AbortSignal.timeout(REQUEST_MS),
    });
    const text = await response.text();
    const { status } = response;
    const answer = { method, path: new URL(response.url).pathname, status, text };
    // The tests' own way to end an object is nobody's else.
    if (path !== '/abort') await this.#described({ ...answer, headers: response.headers });
    return {
      status,
      text,
      headers: response.headers,
      context: response.headers.get('X-Dynamo-Context'),
    };
  }

  put(key, body, more) {
    return this.ask('PUT', `/keys/${encodeURIComponent(key)}`, { body, ...more });
  }

  get(key, more) {
    return this.ask('GET', `/keys/${encodeURIComponent(key)}`, more);
  }

  delete(key, more) {
    return this.ask('DELETE', `/keys/${encodeURIComponent(key)}`, more);
  }

  /** Founds the ring as `ring init` does, but without waiting for a member. */
  async found() {
    const { status, text } = await this.ask('POST', '/init?new_secret=true');
    assert.equal(status, 200, text);
    return this;
  }

  async view() {
    const { status, text } = await this.ask('GET');
    assert.equal(status, 200, text);
    return JSON.parse(text);
  }

  /** With what is there as its context: a put without one adds a sibling each time. */
  async #probe(key) {
    const { context } = await this.get(key);
    return this.put(key, 'x', { context });
  }

  /**
   * Waits until this node knows so many members, believes all of them up, sees no partition moving,
   * and takes puts for partitions all over the ring.
   */
  async whole(count, ms = 45_000) {
    let seen = 'nothing';
    const isWhole = async () => {
      const view = await this.view();
      seen = JSON.stringify(view);
      const beliefs = Object.values(view.beliefs);
      if (beliefs.length !== count - 1 || beliefs.some((belief) => belief !== 'up')) return false;
      if (JSON.parse((await this.ask('GET', '/members')).text).moving_partitions > 0) return false;
      const probes = Array.from({ length: 12 }, (_, i) => this.#probe(`probe ${i}`));
      const refused = (await Promise.all(probes)).filter(({ status }) => status !== 204);
      seen = `refused: ${refused.map(({ text }) => text)}; ${seen}`;
      return refused.length === 0;
    };
    const tried = () =>
      isWhole().catch((error) => {
        seen = String(error);
      });
    await until(tried, ms, () => `${count} members at ${this.url}; last seen ${seen}`);
  }
}

const JSON_PLEASE = { headers: { Accept: 'application/json' } };
export const gone = (error) => ({ status: 0, text: String(error) });

/** An answer with its values: one, or siblings. A put that was passed on twice has two. */
export async function read(client, key) {
  const found = await client.get(key, JSON_PLEASE).catch(gone);
  return { ...found, values: values(found) };
}

function values({ status, text }) {
  if (status === 200) return [text];
  return status === 300 ? JSON.parse(text).map((one) => atob(one.value_base64)) : [];
}
