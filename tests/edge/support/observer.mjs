// @ts-check
// The page's observer, under Node.

import { runnerImport } from 'vite';
import { inRoot } from '../../../tools/lib/paths.mjs';
import { startPeer } from '../../wasm/support/load.mjs';
import { until } from './programs.mjs';

/**
 * Imports a TypeScript module of the product.
 * @param {string} path
 * @returns {Promise<any>}
 */
export const load = async (path) =>
  (await runnerImport(inRoot(path), { configFile: false })).module;

export const { Peer } = startPeer();
const { Observer } = await load('www/shared/observer/observer.ts');
export const { dial } = await load('www/server/adapters/node/sockets.ts');
export const { observerHello } = await load('www/shared/links/envelope.ts');

/**
 * Connects an observer to one node. Returns the observer and the node's id.
 * @param {import('node:test').TestContext} t
 * @param {string} address The node's socket.
 * @param {string} secret
 */
export async function observe(t, address, secret) {
  let refusal = '';
  const onRefusal = (/** @type {string} */ _, /** @type {string} */ reason) => {
    refusal = reason;
  };
  const observer = new Observer({ Peer, secret, connect: dial, onLink() {}, onRefusal });
  t.after(() => observer.close());
  observer.links.want([{ name: '', address }]);
  const isLinked = () => observer.links.nodes().length > 0;
  await until(isLinked, 30_000, () => `a link to ${address}. ${refusal}`);
  return { observer, node: observer.links.nodes()[0] };
}
