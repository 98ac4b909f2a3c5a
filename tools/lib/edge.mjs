// The hosts of www/server as programs: bundled into target/edge, each beside copies of the modules.

import { copyFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { basename } from 'node:path';
import { renameWithRetriesSync } from '../../www/server/adapters/node/rename.mjs';
import { startWorkerd as start } from '../../www/server/cli/edge/workerd.mjs';
import { fingerprint } from './files.mjs';
import { inRoot, modules, root, wasmFile } from './paths.mjs';

const FOLDER = inRoot('target/edge');
const INPUTS = ['www', 'package.json', 'package-lock.json', 'tools/lib/edge.mjs'];
/** These packages have hundreds of modules, and a program starts sooner if it contains them. */
const IN_ONE_FILE = { noExternal: ['@exodus/bytes', 'hono', '@hono/node-server', 'zod'] };
/** Nobody plays hostile runs at the edge. */
const WASM = modules.filter(({ feature }) => feature !== 'swarm').map(wasmFile);

/** The program of `npm run node`. Returns its path. */
export function bundleNode() {
  return bundle('www/server/cli/commands/node-main.ts', 'node', { external: ['ws'] });
}

/** The package's command, for `npm run ring`. Returns its path. */
export function bundleCommand() {
  return bundle('www/server/cli/commands/main.ts', 'command', { external: ['ws'] });
}

/** What `npm start -- --lan` serves with. Gives its path. */
export function bundleLan() {
  return bundle('www/server/cli/lan.ts', 'lan', { external: ['ws'] });
}

/** Returns the path of the module that `npm run edge` shares with the package's command. */
export function bundleEdge() {
  return bundle('www/server/cli/edge/serve.ts', 'edge', { external: [] });
}

/** A worker for workerd, which wants modules as files of their own. Gives its path. */
export function bundleWorker(entry = 'www/server/adapters/workerd/worker.ts', name = 'worker') {
  const ssr = { target: 'webworker', noExternal: true };
  return bundle(entry, name, { external: [/^cloudflare:/], ssr, plugins: [MODULE_ASIDE] });
}

/** Whoever imports a module, from wherever, finds it beside the worker. */
const MODULE_ASIDE = {
  name: 'module-aside',
  enforce: 'pre',
  resolveId: (source) =>
    source.endsWith('.wasm') ? { id: basename(source), external: true } : null,
};

/** Bundles `entry`, unless the bundle was made from the same sources. Returns its path. */
async function bundle(entry, name, options) {
  // Several nodes may be started at once: what one of them loads is never half written.
  const outDir = `${FOLDER}/making-${process.pid}`;
  mkdirSync(outDir, { recursive: true });
  for (const file of WASM) copyFileSync(file, `${outDir}/${basename(file)}`);
  const written = WASM.map((file) => basename(file));
  const stamp = `${FOLDER}/${name}.stamp`;
  const inputs = fingerprint([entry, ...INPUTS]);
  if (!existsSync(stamp) || readFileSync(stamp, 'utf8') !== inputs) {
    await rm(stamp, { force: true });
    await compile(entry, name, outDir, options);
    writeFileSync(`${outDir}/${name}.stamp`, inputs);
    written.push(`${name}.mjs`, `${name}.stamp`);
  }
  for (const file of written) renameWithRetriesSync(`${outDir}/${file}`, `${FOLDER}/${file}`);
  await rm(outDir, { recursive: true });
  return `${FOLDER}/${name}.mjs`;
}

async function compile(entry, name, outDir, { external, ssr = IN_ONE_FILE, plugins = [] }) {
  const { build } = await import('vite');
  await build({
    root,
    configFile: false,
    logLevel: 'warn',
    plugins,
    ssr,
    build: {
      ssr: inRoot(entry),
      outDir,
      emptyOutDir: false,
      copyPublicDir: false,
      target: 'es2022',
      minify: false,
      rollupOptions: { external, output: { entryFileNames: `${name}.mjs`, codeSplitting: false } },
    },
  });
}

/** Starts a worker that `bundleWorker` has written, with the modules of this clone. */
export function startWorkerd(options) {
  const readModule = (name) => readFileSync(inRoot(`www/pkg/${name}_bg.wasm`));
  return start({ ...options, readModule });
}
