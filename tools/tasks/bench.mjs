// @ts-check
// `npm run bench -- [NAME] [FLAGS]`. A benchmark is one file in tests/bench, and one row here.

import { pathToFileURL } from 'node:url';
import { readFlags } from '../lib/flags.mjs';
import { buildCommand } from '../lib/package.mjs';
import { ensurePage, ensureQuickPage } from '../lib/page.mjs';
import { inRoot } from '../lib/paths.mjs';
import { buildProgram } from '../lib/target.mjs';
import { Trouble } from '../lib/trouble.mjs';
import { ensureWasm } from '../lib/wasm.mjs';
import { provisionBuild } from '../provision/all.mjs';

const releaseModules = () => ensureWasm({ optimised: true });

/**
 * The file exports `measure(flags)`. It may export `tableOf(result)`, and `complaints(result)`,
 * which lists the limits that were exceeded.
 * @type {Record<string, { needs: (() => Promise<unknown>)[], flags?: string[], key?: string }>}
 */
const BENCHMARKS = {
  workloads: { needs: [buildProgram, releaseModules], flags: ['runs'] },
  peers: { needs: [buildProgram], flags: ['runs'] },
  growth: { needs: [buildProgram] },
  scaling: { needs: [ensurePage, buildCommand], flags: ['only'] },
  search: { needs: [buildProgram, releaseModules] },
  history: { needs: [releaseModules] },
  faults: { needs: [releaseModules], key: 'faults' },
  shop: { needs: [releaseModules], key: 'shop' },
  rush: { needs: [releaseModules], key: 'rush' },
  ring: { needs: [releaseModules], key: 'ring' },
  health: { needs: [releaseModules], key: 'health' },
  zones: { needs: [releaseModules], key: 'zones' },
  joins: { needs: [releaseModules], flags: ['baseline', 'runs'] },
  against: { needs: [releaseModules], flags: ['baseline'] },
  hall: { needs: [ensureWasm], key: 'hall' },
  links: { needs: [releaseModules] },
  live: { needs: [ensurePage], flags: ['baseline', 'baseline-site'] },
  'live-shop': { needs: [ensurePage], flags: ['minutes'] },
  'live-faults': { needs: [ensurePage] },
  'live-start': { needs: [ensurePage], flags: ['browser', 'nodes'] },
  'live-recovery': { needs: [ensurePage] },
  whiteboard: { needs: [ensurePage] },
  'whiteboard-data': { needs: [ensurePage] },
  hundred: { needs: [ensurePage], flags: ['baseline', 'runs', 'nodes'] },
  gossip: { needs: [ensurePage], flags: ['nodes'] },
  cloudflare: { needs: [ensureQuickPage] },
  paste: { needs: [releaseModules], key: 'paste' },
  frames: { needs: [ensureWasm], key: 'frames' },
  page: { needs: [ensureWasm], key: 'page' },
  article: { needs: [ensurePage], key: 'article' },
  load: { needs: [ensurePage], flags: ['runs', 'site'], key: 'load' },
  'first-click': { needs: [ensurePage], flags: ['runs', 'baseline'] },
};

/** @param {string[]} args */
export default async function bench(args) {
  const [name, ...rest] = /^\w/.test(args[0] ?? '') ? args : ['workloads', ...args];
  if (!Object.hasOwn(BENCHMARKS, name)) {
    throw new Trouble(`bench: found ${name}, allowed ${Object.keys(BENCHMARKS).join(', ')}`, 2);
  }
  const { needs, flags: names = [], key } = BENCHMARKS[name];
  const options = Object.fromEntries(names.map((flag) => [flag, { type: 'string' }]));
  const flags = readFlags(rest, { json: { type: 'boolean' }, ...options });
  const runs = Number(flags.runs ?? 5);
  if (!(Number.isInteger(runs) && runs >= 1 && runs <= 100)) {
    throw new Trouble(`--runs: found ${flags.runs}, allowed 1 to 100`, 2);
  }
  for (const prepare of [provisionBuild, ...needs]) await prepare();
  const benchmark = await import(pathToFileURL(inRoot(`tests/bench/${name}.mjs`)).href);
  const result = await benchmark.measure({ ...flags, runs });
  if (result === undefined) return 0;
  if (flags.json) console.log(JSON.stringify(key ? { [key]: result } : result));
  else if (benchmark.tableOf) console.log(benchmark.tableOf(result));
  else if (typeof result === 'string') console.log(result);
  else console.table(result);
  const complaints = benchmark.complaints?.(result) ?? [];
  for (const complaint of complaints) console.error(`✕ ${complaint}`);
  return complaints.length > 0 ? 1 : 0;
}
