// @ts-check
// Runs the worker on a local workerd, as `wrangler.toml` describes it.

import { readFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';

/** When this changes, so does what workerd does. The same date stands in `wrangler.toml`. */
const COMPATIBILITY_DATE = '2026-04-01';
/** The wasm modules that the worker imports. */
const MODULES = ['dynamo_playground', 'dynamo_peer'];

/**
 * Returns the runtime, and the address that it serves.
 * @param {object} options
 * @param {string} options.script The worker's bundle.
 * @param {(name: string) => Buffer} options.readModule
 * @param {number} [options.port]
 * @param {string} options.folder Keeps what the objects store.
 * @param {Record<string, string>} options.bindings
 * @param {string} [options.site] The folder of the page to serve.
 */
export async function startWorkerd({ script, readModule, port = 0, folder, bindings, site }) {
  const { Miniflare } = await import('miniflare');
  const root = dirname(resolve(script));
  const runtime = new Miniflare({
    host: '127.0.0.1',
    port,
    // By default, Miniflare downloads sample request metadata from Cloudflare.
    cf: false,
    modulesRoot: root,
    modules: [
      { type: 'ESModule', path: join(root, 'worker.mjs'), contents: readFileSync(script) },
      ...MODULES.map((name) => ({
        type: /** @type {const} */ ('CompiledWasm'),
        path: join(root, `${name}_bg.wasm`),
        contents: new Uint8Array(readModule(name)),
      })),
    ],
    compatibilityDate: COMPATIBILITY_DATE,
    durableObjects: {
      WORLD: { className: 'WorldObject', useSQLite: true },
      NODE: { className: 'NodeObject', useSQLite: true },
      ROOMS: { className: 'RoomsObject', useSQLite: true },
    },
    durableObjectsPersist: folder,
    bindings,
    ...(site && { assets: { directory: site, routerConfig: { has_user_worker: true } } }),
  });
  const url = await runtime.ready;
  return { runtime, url: url.origin };
}
