// The page as one HTML file that needs neither a server nor a network: one classic script, as a
// browser loads no module from a disk, with the workers and the modules inside.

import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { inRoot, modules, wasmFile } from './paths.mjs';

/** A worker from a file of its own becomes one from a text in the script. */
const WORKER = /new Worker\(\s*new URL\('([^']+)', import\.meta\.url\),\s*\{[^}]*\},?\s*\)/g;

const workersWithin = {
  name: 'workers-within',
  enforce: 'pre',
  transform(code, id) {
    if (!id.includes('/www/src/') || !WORKER.test(code)) return null;
    const imports = [];
    const told = code.replace(WORKER, (_, path) => {
      const name = `Within${imports.length}`;
      imports.push(`import ${name} from '${path}?worker&inline';`);
      return `new ${name}()`;
    });
    return { code: `${imports.join('\n')}\n${told}`, map: null };
  },
};

/** Eight letters that stand for what the module is. */
const build8 = () =>
  createHash('sha256')
    .update(readFileSync(wasmFile(modules[0])))
    .digest('hex')
    .slice(0, 8);

/** The file's text. */
export async function singlePage() {
  const { build } = await import('vite');
  const [{ output }] = await build({
    root: inRoot('www'),
    configFile: false,
    logLevel: 'warn',
    plugins: [workersWithin],
    worker: { format: 'iife', plugins: () => [workersWithin] },
    // A script without an address has none to tell its build by.
    define: { 'import.meta.url': JSON.stringify(`https://single.invalid/-${build8()}.js`) },
    build: {
      write: false,
      copyPublicDir: false,
      target: 'es2022',
      // A library has everything in it that else would be a file beside it.
      lib: { entry: inRoot('www/src/main.ts'), formats: ['iife'], name: 'dynamo' },
    },
  });
  const [{ code }, ...others] = output;
  if (others.length > 0)
    throw new Error(`the single-file build left extra files: ${others.map((one) => one.fileName)}`);
  return page(readFileSync(inRoot('www/index.html'), 'utf8'), code);
}

/** What leads to other files goes; the script comes in. */
export function page(html, code) {
  // In a script these would end it, or begin a comment.
  const script = code.replaceAll('</script', '<\\/script').replaceAll('<!--', '<\\!--');
  const style = readFileSync(inRoot('www/src/document.css'), 'utf8');
  return html
    .replace(/<link rel="stylesheet"[^>]*>/, () => `<style>${style}</style>`)
    .replace(/\s*<link\s+rel="(manifest|apple-touch-icon)"[^>]*>/g, '')
    .replace(/\s*<meta\s+(property="og:|name="twitter:)[^>]*>/g, '')
    .replace(/<script type="module"[^>]*><\/script>/, () => `<script>${script}</script>`);
}
