// @ts-check
// Builds lib/: the package's command, its headless API and their types.

import { copyFileSync, readdirSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { bundleWorker } from './edge.mjs';
import { inRoot, root } from './paths.mjs';
import { tool } from './process.mjs';
import { Trouble } from './trouble.mjs';

const FOLDER = inRoot('lib');
const TYPED = ['www/src/shell/public.ts', 'www/api/sim.ts', 'www/api/client.ts'];

/** Needs dist/, which has the package's only copy of each wasm module. */
export async function buildCommand() {
  await rm(FOLDER, { recursive: true, force: true });
  await bundle('command', 'www/server/cli/commands/main.ts', { minify: true });
  await bundle('lab-worker', 'www/server/cli/lab/worker.ts', { minify: true });
  copyFileSync(await bundleWorker(), `${FOLDER}/edge-worker.mjs`);
  // Each is one file, so that a browser can import it without a bundler.
  for (const name of ['sim', 'client', 'node']) {
    await bundle(name, `www/api/${name}.ts`, { plugins: [modulesInDist], noExternal: /@noble/ });
  }
  const how = ['--ignoreConfig', '--strict', '--target', 'es2022', '--lib', 'esnext,dom'];
  const what = ['--declaration', '--emitDeclarationOnly', '--moduleResolution', 'bundler'];
  const where = ['--module', 'esnext', '--rootDir', 'www', '--outDir', 'lib/types'];
  if ((await tool('tsc', [...how, ...what, ...where, ...TYPED])) !== 0) {
    throw new Trouble('The types of the package could not be written; see above.');
  }
}

/**
 * @param {string} name
 * @param {string} entry
 * @param {{ minify?: boolean, plugins?: import('vite').Plugin[], noExternal?: RegExp }} options
 */
async function bundle(
  name,
  entry,
  { minify = false, plugins = [], noExternal = /quickjs|@exodus/ },
) {
  const { build } = await import('vite');
  await build({
    root,
    configFile: false,
    logLevel: 'warn',
    plugins,
    ssr: { noExternal },
    build: {
      ssr: true,
      outDir: FOLDER,
      emptyOutDir: false,
      copyPublicDir: false,
      target: 'es2022',
      minify,
      rolldownOptions: {
        input: { [name]: inRoot(entry) },
        external: ['ws'],
        output: { entryFileNames: '[name].mjs', chunkFileNames: `${name}-[name].mjs` },
      },
    },
  });
}

/**
 * Points the URL of each wasm module at its file in dist/.
 * @type {import('vite').Plugin}
 */
const modulesInDist = {
  name: 'modules-in-dist',
  renderChunk(code) {
    const assets = readdirSync(inRoot('dist/assets'));
    return code.replace(/new URL\("(?:\.\.\/pkg\/)?(\w+_bg)\.wasm"/g, (_, module) => {
      const file = assets.find((one) => one.startsWith(module) && one.endsWith('.wasm'));
      if (!file) throw new Trouble(`dist/assets has no ${module}.wasm; build the page first.`);
      return `new URL("../dist/assets/${file}"`;
    });
  },
};
