/** Renders the index, every file that its links lead to, the lessons' code and the examples. */

/// <reference path="./eleventy.d.ts" />
import { readdirSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { build, type Rolldown } from 'vite';
import catalogue from '../content/catalogue.json' with { type: 'json' };
import { PASSAGES_FILE } from '../shared/passage.ts';
import { articleLayout } from './article-layout.ts';
import {
  ARTICLE,
  contentsOf,
  manualLayout,
  type PageData,
  SEARCH,
  searchLayout,
} from './layouts.ts';
import { coursePassages, withPassages } from './passages.ts';
import {
  anchorOf,
  isPage,
  isPicture,
  listing,
  publishedAs,
  ROOT,
  readText,
  relink,
} from './sources.ts';

const STYLES = {
  'manual.css': ['www/site/manual.css', 'www/src/ui/theme-menu.css'],
  'article.css': ['www/src/ui/tints.css', 'www/site/article.css'],
};
const SCRIPTS = ['article', 'search', 'theme'];
/** The users' pages. The index and the changelog only repeat their topics. */
const SEARCHED = /^(README|docs\/(getting-started|guides|reference|design)\/.+)\.md$/;
const EXAMPLES = 'www/content/scenarios';

/** The files of `manual/`, by name. `engineTag` goes into the article's head. */
export async function renderManual(engineTag = ''): Promise<Map<string, string | Uint8Array>> {
  const files = new Map<string, string | Uint8Array>();
  const pages = new Map<string, string>();
  // A set's iterator also visits what is added meanwhile.
  const reached = new Set([
    'docs/README.md',
    ...catalogue.code.map(({ file }) => file),
    ...readdirSync(join(ROOT, EXAMPLES)).map((name) => `${EXAMPLES}/${name}`),
  ]);
  for (const path of reached) {
    if (isPicture(path)) files.set(publishedAs(path), readFileSync(join(ROOT, path)));
    else if (isPage(path)) {
      const { markdown, targets } = relink(path, readText(path));
      pages.set(publishedAs(path), markdown);
      for (const target of targets) reached.add(target);
    } else pages.set(publishedAs(path), listing(path));
  }
  const searched = new Set([...reached].filter((path) => SEARCHED.test(path)).map(publishedAs));
  const passages = coursePassages();
  for (const { url, content } of await runEleventy(pages, engineTag)) {
    const name = url.slice(1) || 'index.html';
    const page = searched.has(name) ? withPassages(name, content) : undefined;
    files.set(name, page?.html ?? content);
    passages.push(...(page?.passages ?? []));
  }
  files.set(PASSAGES_FILE, JSON.stringify(passages)).set(SEARCH, searchLayout());
  for (const [name, paths] of Object.entries(STYLES)) files.set(name, paths.map(readText).join(''));
  for (const name of SCRIPTS) files.set(`${name}.js`, await bundle(name));
  return files;
}

async function bundle(name: string): Promise<string> {
  const entry = join(ROOT, `www/site/${name}.ts`);
  const built = await build({
    configFile: false,
    logLevel: 'warn',
    build: {
      write: false,
      copyPublicDir: false,
      target: 'es2022',
      lib: { entry, name, formats: ['iife'] },
    },
  });
  return (built as [Rolldown.RolldownOutput])[0].output[0].code;
}

/** `pages` has the Markdown of each page, by its published name. */
async function runEleventy(pages: ReadonlyMap<string, string>, engineTag: string) {
  const { default: Eleventy, IdAttributePlugin } = await import('@11ty/eleventy');
  const contents = contentsOf(pages.get(publishedAs('docs/README.md')) ?? '');
  // Eleventy wants folders relative to the working directory. It reads and writes neither.
  const input = relative('.', join(ROOT, 'www/site')).replaceAll('\\', '/') || '.';
  const eleventy = new Eleventy(input, `${input}/_site`, {
    configPath: false,
    quietMode: true,
    config(config) {
      // Even in quiet mode, Eleventy prints the timings of plugins above this threshold.
      config.benchmarks.config.setMinimumThresholdMs(60_000);
      config.setTemplateFormats(['md', '11ty.js']);
      config.addPlugin(IdAttributePlugin, { slugify: anchorOf });
      config.addTemplate('_includes/article.11ty.js', {
        render: (data: PageData) => articleLayout(data, engineTag),
      });
      config.addTemplate('_includes/manual.11ty.js', {
        render: (data: PageData) => manualLayout(data, contents),
      });
      for (const [name, markdown] of pages) {
        config.addTemplate(`${name}.md`, markdown, {
          permalink: name,
          layout: name === ARTICLE ? 'article.11ty.js' : 'manual.11ty.js',
          title: /^# (.*)/.exec(markdown)?.[1] ?? name,
          // Without this, Eleventy would treat braces in the text as Liquid.
          templateEngineOverride: 'md',
        });
      }
    },
  });
  return eleventy.toJSON();
}
