/**
 * What makes the built page a site: it works without a network, its links have a preview, and a
 * class does not wait for what draws.
 */

import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import {
  build,
  type HtmlTagDescriptor,
  type LibraryOptions,
  type Plugin,
  type Rolldown,
  runnerImport,
} from 'vite';
import { assetsIn, type Release, WORKER_FILE } from './offline/release.ts';
import { engineTag } from './site/engine-tag.ts';
import { manual } from './site/plugin.ts';

const PICTURE = './preview.png';
/** Every page that the search can find is stored for offline use, but no picture or source listing. */
const ONLINE_ONLY = /^manual\/(source-.*|.*\.(gif|png))$/;

/** Whoever posts a link names no page that its picture could be relative to. */
const preview: Plugin = {
  name: 'preview',
  apply: 'build',
  transformIndexHtml(html) {
    const { SITE_URL: site } = process.env;
    if (!site) return html;
    return {
      html: html.replace(`content="${PICTURE}"`, `content="${new URL(PICTURE, site)}"`),
      tags: [{ tag: 'meta', attrs: { property: 'og:url', content: site }, injectTo: 'head' }],
    };
  },
};

/** `src/ui/repository.ts` reads this tag. */
export const repository = {
  name: 'repository',
  transformIndexHtml(): HtmlTagDescriptor[] {
    const { SITE_REPOSITORY: href } = process.env;
    const attrs = { id: 'repository', rel: 'vcs-git', href };
    return href ? [{ tag: 'link', attrs, injectTo: 'head' }] : [];
  },
} satisfies Plugin;

/** Bundles a script into one file that imports nothing. */
async function standalone(path: string, target: string): Promise<string> {
  const entry = fileURLToPath(new URL(path, import.meta.url));
  const lib: LibraryOptions = { entry, formats: ['iife'], name: 'script' };
  const built = await build({
    configFile: false,
    logLevel: 'warn',
    build: { write: false, copyPublicDir: false, target, lib },
  });
  return (built as [Rolldown.RolldownOutput])[0].output[0].code;
}

/** Writes the service worker beside a built page, with the list of the files that it stores. */
export async function writeOffline(folder: string): Promise<void> {
  const { files, pages }: Omit<Release, 'name'> = { files: {}, pages: {} };
  const whole = createHash('sha256');
  for (const path of readdirSync(folder, { recursive: true, encoding: 'utf8' }).sort()) {
    const name = path.replaceAll('\\', '/');
    // Only who posts a link asks for the picture.
    if (!/\.\w+$/.test(name) || name === WORKER_FILE || `./${name}` === PICTURE) continue;
    if (ONLINE_ONLY.test(name)) continue;
    const bytes = readFileSync(join(folder, path));
    const digest = `sha256-${createHash('sha256').update(bytes).digest('base64')}`;
    // Some hosts lead from the page's file to its folder.
    if (name.endsWith('.html')) pages[name === 'index.html' ? './' : name] = assetsIn(`${bytes}`);
    else files[name] = digest;
    whole.update(name + digest);
  }
  const release: Release = { name: whole.digest('hex').slice(0, 16), files, pages };
  const text = await standalone('./offline/worker.ts', 'es2022');
  writeFileSync(join(folder, WORKER_FILE), `const RELEASE = ${JSON.stringify(release)};\n${text}`);
}

let folder = '';
const offline: Plugin = {
  name: 'offline',
  apply: 'build',
  configResolved: ({ root, build }) => {
    folder = resolve(root, build.outDir);
  },
  closeBundle: () => writeOffline(folder),
};

/** The first script has a file that imports nothing: a strict policy forbids it within the page. */
const first: Plugin = {
  name: 'first',
  apply: 'build',
  async buildStart() {
    // Browsers that are too old for the page must parse this script, which tells them so.
    const source = await standalone('./src/first.ts', 'es2017');
    this.emitFile({ type: 'asset', name: 'first.js', source });
  },
  transformIndexHtml(html, { bundle = {} }) {
    const file = Object.keys(bundle).find((name) => name.includes('first-'));
    // The script reads the element, so that comes first.
    const tags = [
      engineTag(bundle, './'),
      `<script async fetchpriority="high" src="./${file}"></script>`,
    ];
    return html.replace('<link', (link) => [...tags, link].join('\n    '));
  },
};

const themeScript = (): Promise<string> => standalone('./src/early-theme.ts', 'es2017');

/** A script that blocks the first paint. It loads beside the stylesheet, which does so anyway. */
const earlyTheme: Plugin = {
  name: 'early-theme',
  async renderStart() {
    this.emitFile({ type: 'asset', name: 'theme.js', source: await themeScript() });
  },
  async transformIndexHtml(html, { bundle }) {
    const file = bundle && Object.keys(bundle).find((name) => name.startsWith('assets/theme-'));
    const tag = bundle ? `<script src="./${file}">` : `<script>${await themeScript()}`;
    return html.replace('<link', (link) => `${tag}</script>\n    ${link}`);
  },
};

type FirstFrame = typeof import('./src/state/first-frame.ts');

/** Stores the first screen's data in the page. A data block is allowed under any script policy. */
const firstFrame: Plugin = {
  name: 'first-frame',
  apply: 'build',
  async transformIndexHtml() {
    const here = (path: string) => fileURLToPath(new URL(path, import.meta.url));
    const { module } = await runnerImport<FirstFrame>(here('./src/state/first-frame.ts'));
    const wasm = readFileSync(here('./pkg/dynamo_playground_bg.wasm'));
    const { id, text } = await module.computeFirstFrame(wasm);
    const attrs = { id, type: 'application/json' };
    return [{ tag: 'script', attrs, children: text, injectTo: 'body' }];
  },
};

export const site = [preview, repository, manual, offline, first, earlyTheme, firstFrame];
