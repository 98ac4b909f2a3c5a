// @ts-check
// Writes the configuration of a local workerd, which mirrors `wrangler.toml`. Its schema is the file
// `workerd.capnp` in the npm package workerd.

import { existsSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';

/** Every workerd from this date on behaves as on this date. `wrangler.toml` has the same one. */
const COMPATIBILITY_DATE = '2026-04-01';
/** The file of the worker's bundle, beside the configuration. */
export const SCRIPT = 'worker.mjs';
/** The wasm modules that the worker imports. Each is `NAME_bg.wasm`, beside the configuration. */
export const WASM_MODULES = ['dynamo_playground', 'dynamo_peer'];
/** The class of each Durable Object binding. */
const CLASSES = { WORLD: 'WorldObject', NODE: 'NodeObject', ROOMS: 'RoomsObject' };

/**
 * Returns the configuration as Cap'n Proto text. It reads `DYNAMO_SECRET` from the environment.
 * @param {{ port: number, folder: string, bindings: Record<string, string>, site?: string }} options
 */
export function configText({ port, folder, bindings, site }) {
  const modules = [
    `(name = "${SCRIPT}", esModule = embed "${SCRIPT}")`,
    ...WASM_MODULES.map((name) => `(name = "${name}_bg.wasm", wasm = embed "${name}_bg.wasm")`),
  ];
  const variables = Object.entries(bindings).map(([name, value]) =>
    name === 'DYNAMO_SECRET'
      ? `(name = "${name}", fromEnvironment = "${name}")`
      : `(name = "${name}", json = ${quote(JSON.stringify(value))})`,
  );
  const objects = Object.entries(CLASSES).map(
    ([name, className]) => `(name = "${name}", durableObjectNamespace = "${className}")`,
  );
  // The unique key names the objects' folder and decides their ids, so stored data depends on it.
  const namespaces = Object.values(CLASSES).map(
    (name) => `(className = "${name}", uniqueKey = "-${name}", enableSql = true)`,
  );
  const siteBinding = site ? ['(name = "SITE", service = "site")'] : [];
  const services = [
    `(name = "worker", worker = (
      modules = [${modules}],
      compatibilityDate = "${COMPATIBILITY_DATE}",
      bindings = [${[...variables, ...objects, ...siteBinding]}],
      durableObjectNamespaces = [${namespaces}],
      durableObjectStorage = (localDisk = "objects")
    ))`,
    `(name = "objects", disk = (path = ${quote(resolve(folder))}, writable = true))`,
    // By default, a worker could not dial the ring's nodes on this machine or in its network. Some
    // VPNs use the reserved block.
    `(name = "internet", network = (
      allow = ["public", "private", "240.0.0.0/4"],
      tlsOptions = (trustBrowserCas = true, trustedCertificates = [${extraCertificates().map(quote)}])
    ))`,
    ...(site ? [`(name = "site", disk = (path = ${quote(resolve(site))}))`] : []),
  ];
  return `using Workerd = import "/workerd/workerd.capnp";
const config :Workerd.Config = (
  services = [${services}],
  sockets = [(name = "http", address = "127.0.0.1:${port}", http = (), service = "worker")]
);
`;
}

/** Returns the certificates that Node trusts besides its own, so that workerd trusts them too. */
function extraCertificates() {
  const file = process.env.NODE_EXTRA_CA_CERTS;
  const text = file && existsSync(file) ? readFileSync(file, 'utf8') : '';
  return text.match(/-----BEGIN CERTIFICATE-----.+?-----END CERTIFICATE-----/gs) ?? [];
}

/**
 * Returns a string literal. Cap'n Proto has no `\u` escape, so this escapes the bytes of UTF-8.
 * @param {string} text
 */
const quote = (text) => `"${encodeURIComponent(text).replaceAll('%', '\\x')}"`;
