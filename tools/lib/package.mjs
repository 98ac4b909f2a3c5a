// What `npm pack` puts into the package besides the page: the command, and the element's types.

import { rmSync } from 'node:fs';
import { inRoot, root } from './paths.mjs';
import { tool } from './process.mjs';
import { Trouble } from './trouble.mjs';

const FOLDER = inRoot('lib');

/** Writes lib/. The modules are among the page's files, where the command finds them. */
export async function buildCommand() {
  const { build } = await import('vite');
  rmSync(FOLDER, { recursive: true, force: true });
  await build({
    root,
    configFile: false,
    logLevel: 'warn',
    build: {
      ssr: true,
      outDir: FOLDER,
      copyPublicDir: false,
      target: 'es2022',
      minify: true,
      rolldownOptions: {
        input: { command: inRoot('www/server/cli/commands/main.ts') },
        external: ['ws'],
        output: { entryFileNames: '[name].mjs', chunkFileNames: '[name].mjs' },
      },
    },
  });
  const how = ['--ignoreConfig', '--strict', '--target', 'es2022', '--lib', 'es2023,dom'];
  const what = ['--declaration', '--emitDeclarationOnly', '--moduleResolution', 'bundler'];
  const where = ['--module', 'esnext', '--rootDir', 'www', '--outDir', 'lib/types'];
  if ((await tool('tsc', [...how, ...what, ...where, 'www/src/shell/public.ts'])) !== 0) {
    throw new Trouble('The types of the element could not be written; see above.');
  }
}
