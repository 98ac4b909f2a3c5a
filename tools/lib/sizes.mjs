// What the site weighs on its way to a reader, and the limits it is held to.

import { readFileSync } from 'node:fs';
import { brotliCompressSync, gzipSync } from 'node:zlib';
import { filesUnder } from './files.mjs';
import { inRoot } from './paths.mjs';

const KIB = 1024;
const LATER = /(^|\/)(later-[^/]*|offline\.js|manual\/[^/]*)$/;
// These caps catch accidents. The real budget is the load time: `npm run bench -- load`.
export const LIMITS = [
  { what: 'each wasm module', ending: '.wasm', packing: 'brotli', limit: 660 * KIB, each: true },
  {
    what: 'first-load JavaScript',
    ending: '.js',
    isLater: false,
    packing: 'gzip',
    limit: 180 * KIB,
  },
  {
    what: 'each script loaded later',
    ending: '.js',
    isLater: true,
    packing: 'gzip',
    limit: 200 * KIB,
    each: true,
  },
];

/** Prints a table of dist/ and gives the exit status: 1 when a limit is broken. */
export function reportSizes() {
  const html = readFileSync(inRoot('dist/index.html'), 'utf8');
  const files = filesUnder('dist').map((path) => ({
    ...weigh(path),
    isLater: loadsLater(path, html),
  }));
  console.log(`\n${'KiB'.padStart(54)}${'gzip'.padStart(9)}${'brotli'.padStart(9)}`);
  const manual = files.filter(({ path }) => path.startsWith('dist/manual/'));
  const rows = [...files.filter((file) => !manual.includes(file)), total('dist/manual/', manual)];
  for (const { path, raw, gzip, brotli } of rows) {
    console.log(`${path.padEnd(45)}${[raw, gzip, brotli].map(kib).join('')}`);
  }
  const verdicts = LIMITS.map((limit) => judge(limit, files));
  console.log('');
  for (const { isKept, text } of verdicts) console.log(`${isKept ? '✓' : '✕'} ${text}`);
  return verdicts.every(({ isKept }) => isKept) ? 0 : 1;
}

/**
 * The build names every shared chunk later-*, including those that the page preloads. Workers count
 * as first load unless they have that name.
 * @param {string} path
 * @param {string} html The text of index.html.
 */
export function loadsLater(path, html) {
  return LATER.test(path) && !html.includes(path.replace('dist/', './'));
}

/** Nothing to weigh is a failure too: a limit on a file that is not there guards nothing. */
export function judge({ what, ending, isLater, packing, limit, each = false }, files) {
  const chosen = files.filter(
    (file) => file.path.endsWith(ending) && (isLater === undefined || file.isLater === isLater),
  );
  const weights = chosen.map((file) => file[packing]);
  const size = each ? Math.max(...weights, 0) : weights.reduce((sum, one) => sum + one, 0);
  const isKept = chosen.length > 0 && size <= limit;
  const text = `${what}: ${kib(size).trim()} KiB ${packing}, at most ${limit / KIB} KiB`;
  return { isKept, text };
}

function total(path, files) {
  const sum = (packing) => files.reduce((bytes, file) => bytes + file[packing], 0);
  return { path, raw: sum('raw'), gzip: sum('gzip'), brotli: sum('brotli') };
}

function weigh(path) {
  const bytes = readFileSync(inRoot(path));
  return {
    path,
    raw: bytes.length,
    gzip: gzipSync(bytes, { level: 9 }).length,
    // Brotli is slow, and only the limit of the modules needs it.
    brotli: path.endsWith('.wasm') ? brotliCompressSync(bytes).length : Number.NaN,
  };
}

function kib(bytes) {
  return (Number.isNaN(bytes) ? '' : (bytes / KIB).toFixed(1)).padStart(9);
}
