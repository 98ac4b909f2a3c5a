/// <reference types="vitest/config" />
import { fileURLToPath } from 'node:url';
import { defineConfig, normalizePath, type Plugin } from 'vite';
import { elsewhere } from './elsewhere.ts';
import { site } from './publish.ts';
import { testProjects } from './test-projects.ts';

/** With forward slashes on Windows too, like Vite's module ids. */
const here = (path: string): string => normalizePath(fileURLToPath(new URL(path, import.meta.url)));

/** What is loaded when somebody asks for it goes by this name, and is weighed apart. */
const LATER = 'assets/later-[name]-[hash].js';
const FIRST = 'assets/[name]-[hash].js';
/** The workers that every ring starts. */
const FIRST_WORKERS = /\/(engine\/worker|painter-worker)\.ts$/;
/** These belong to the site's page or to the embedded element, not to both. */
const ENTRY_FILES =
  /\/www\/(index\.html|src\/(main\.ts|elsewhere\.ts|document\.css))|modulepreload/;

/** Of these, and no other texts, a line's end and indent may become one space. */
const MARKUP = new Set(['html', 'svg', 'css']);

/** Templates are indented for who reads the source; a browser is told without. */
const unindented: Plugin = {
  name: 'unindented',
  apply: 'build',
  enforce: 'post',
  transform(code, id) {
    if (!id.startsWith(here('src/'))) return null;
    const pieces: { start: number; end: number }[] = [];
    JSON.stringify(this.parse(code), (_, node) => {
      if (node?.type === 'TaggedTemplateExpression' && MARKUP.has(node.tag.name)) {
        pieces.push(...node.quasi.quasis);
      }
      return node;
    });
    let told = code;
    for (const { start, end } of pieces.sort((one, other) => other.start - one.start)) {
      const piece = code.slice(start, end).replace(/\n\s+/g, ' ');
      told = told.slice(0, start) + piece + told.slice(end);
    }
    return { code: told, map: null };
  },
};

/** Lets a bundle drop the enums of a wasm module's bindings that it does not use. */
const pureEnums = (): Plugin => ({
  name: 'pure-enums',
  apply: 'build',
  transform: (code, id) =>
    id.startsWith(here('pkg/')) && id.endsWith('.js')
      ? { code: code.replaceAll('= Object.freeze(', '= /* @__PURE__ */ Object.freeze('), map: null }
      : null,
});

/** The oldest supported browsers. Lightning CSS expects the major version in the third byte. */
const OLDEST = { chrome: 117 << 16, firefox: 126 << 16, safari: 17 << 16 };

/** A build rewrites newer CSS, such as `light-dark()`, while it minifies. `npm start` needs this. */
const loweredCss: Plugin = {
  name: 'lowered-css',
  apply: 'serve',
  config: () => ({ css: { transformer: 'lightningcss', lightningcss: { targets: OLDEST } } }),
};

export default defineConfig({
  root: here('.'),
  // Relative addresses, so that the built page works under any sub-path of any static host.
  base: './',
  plugins: [unindented, pureEnums(), loweredCss, ...elsewhere, ...site],
  cacheDir: here('../node_modules/.vite'),
  build: {
    outDir: here('../dist'),
    emptyOutDir: true,
    // Safari 16.0 cannot run the element, but must parse it to show the minimum versions.
    target: ['es2022', 'safari16'],
    cssTarget: 'es2022',
    modulePreload: {
      // A list of chunks inside a script is wrong once another project has bundled that script.
      resolveDependencies: (_, chunks, { hostType }) => (hostType === 'html' ? chunks : []),
    },
    rolldownOptions: {
      output: {
        // One file for all that the first screen needs: each further file costs a round trip.
        codeSplitting: {
          groups: [{ name: 'core', tags: ['$initial'], test: (id) => !ENTRY_FILES.test(id) }],
        },
        chunkFileNames: ({ name }) => (['element', 'core'].includes(name) ? FIRST : LATER),
      },
    },
  },
  // The wasm module is loaded inside a module worker.
  worker: {
    format: 'es',
    plugins: () => [pureEnums()],
    rolldownOptions: {
      output: {
        entryFileNames: ({ facadeModuleId: id }) => (FIRST_WORKERS.test(id ?? '') ? FIRST : LATER),
        chunkFileNames: LATER,
      },
    },
  },
  // The scan does not follow workers. A package that is found late can make the page reload.
  optimizeDeps: { entries: ['index.html', 'src/**/*worker.ts'] },
  server: { host: '127.0.0.1', port: 5173 },
  preview: { host: '127.0.0.1' },
  // Without `css`, Vitest imports every stylesheet as an empty string.
  test: {
    environment: 'node',
    css: true,
    // The default leaves one core idle, which is half of a small machine.
    maxWorkers: '100%',
    testTimeout: 60_000,
    projects: testProjects(here('.')),
  },
});
