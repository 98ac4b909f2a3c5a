/** Adds the manual to the site under `manual/`, in the build and in the development server. */

import { extname } from 'node:path';
import type { Connect, Plugin } from 'vite';
import { engineTag } from './engine-tag.ts';
import { renderManual } from './manual.ts';

const TYPES: Record<string, string> = {
  '.css': 'text/css; charset=utf-8',
  '.gif': 'image/gif',
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.json': 'application/json',
  '.png': 'image/png',
  '.svg': 'image/svg+xml',
};

const WITHOUT_SCRIPT =
  'You can read <a href="manual/how-dynamo-works.html">Dynamo in 15 minutes</a> without it.';

export const manual: Plugin = {
  name: 'manual',
  // Rendering takes about a second, which the bundler would report as a slow plugin.
  config: () => ({ build: { rolldownOptions: { checks: { pluginTimings: false } } } }),
  async generateBundle(_, bundle) {
    const files = await renderManual(engineTag(bundle, '../'));
    const element = Object.values(bundle).find(({ name }) => name === 'element')?.fileName;
    // Under fixed names, a cache could pair the scripts of one release with the engine of another.
    const assets = new Map<string, string>();
    for (const [path, text] of files) {
      if (!/\.(css|js)$/.test(path)) continue;
      const source = String(text).replace('../dynamo-playground.js', `../${element}`);
      const asset = this.emitFile({ type: 'asset', name: `later-manual-${path}`, source });
      assets.set(path, `../${this.getFileName(asset)}`);
      files.delete(path);
    }
    for (const [path, content] of files) {
      const source = path.endsWith('.html')
        ? String(content).replace(/(?<= (?:href|src)=")[^"]+/g, (url) => assets.get(url) ?? url)
        : content;
      this.emitFile({ type: 'asset', fileName: `manual/${path}`, source });
    }
  },
  // The page links to the manual only if it finds this tag, which the single file lacks.
  transformIndexHtml: (html) => ({
    html: html.replace('</noscript>', ` ${WITHOUT_SCRIPT}</noscript>`),
    tags: [
      { tag: 'link', attrs: { id: 'manual', rel: 'help', href: 'manual/' }, injectTo: 'head' },
    ],
  }),
  configureServer({ middlewares }) {
    middlewares.use(serveManual());
  },
};

/** Renders on request, so that the server starts no slower and a reload shows the latest edit. */
function serveManual(): Connect.NextHandleFunction {
  let files: ReturnType<typeof renderManual> | undefined;
  return async ({ url = '/' }, response, next) => {
    const [path = ''] = url.split('?');
    // The article imports the element under this name, which the build replaces.
    if (path === '/dynamo-playground.js') {
      response.setHeader('Content-Type', 'text/javascript');
      return response.end("export * from '/src/elsewhere.ts';\n");
    }
    if (path === '/manual') return response.writeHead(302, { Location: '/manual/' }).end();
    if (!path.startsWith('/manual/')) return next();
    const name = path.slice('/manual/'.length) || 'index.html';
    if (!files || name.endsWith('.html')) files = renderManual();
    try {
      const body = (await files).get(name);
      if (body === undefined) return response.writeHead(404).end('The manual has no such page.\n');
      response.writeHead(200, { 'Content-Type': TYPES[extname(name)] }).end(body);
    } catch (error) {
      next(error);
    }
  };
}
