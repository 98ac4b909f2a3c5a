// The two standard workloads natively and as wasm under Node, and the ratio of the two. With
// `frames`, what a frame costs the page; with `page`, what the page takes at rest; with `growth`,
// how cost grows with nodes and keys; with `ring`, what a real ring answers; with
// `peers`, what programs of others take for the two; with `load`, how long a first visit takes.

import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import { readFlags } from '../lib/flags.mjs';
import { ensurePage } from '../lib/page.mjs';
import { pkg, wasmFile } from '../lib/paths.mjs';
import { capture } from '../lib/process.mjs';
import { buildProgram, program } from '../lib/target.mjs';
import { Trouble } from '../lib/trouble.mjs';
import { ensureWasm } from '../lib/wasm.mjs';
import { provisionBuild } from '../provision/all.mjs';

const WORKLOADS = [
  { name: 'w1', what: 'W1 gossip', sizes: [100, 1000] },
  { name: 'w2', what: 'W2 store', sizes: [5, 50] },
];
// One long call stays in an engine's baseline code; a page advances in slices too.
const SLICE_MS = 100;
// Engines compile anew, aside, what has turned out to be played often.
const WARM_UP_MS = 1_000;
// As natively: of a play that is not much longer than some ticks the system tells too little.
const TICKS_MS = 50;
// Fails above this: what is aimed at is 1.35.
const RATIO_MAX = 1.6;

export default async function bench(args) {
  if (args[0] === 'frames') return frames(args.slice(1));
  if (args[0] === 'load') return load(args.slice(1));
  if (args[0] === 'page') return page(args.slice(1));
  if (args[0] === 'growth') return growth(args.slice(1));
  if (args[0] === 'ring') return ring(args.slice(1));
  if (args[0] === 'live') return live(args.slice(1));
  if (args[0] === 'peers') return peers(args.slice(1));
  if (args[0] === 'search') return search(args.slice(1));
  if (args[0] === 'history') return history(args.slice(1));
  const { json, runs } = options(args);
  await provisionBuild();
  await buildProgram();
  await ensureWasm({ optimised: true });
  const { native, ...modules } = await measureInTurn(runs);
  const rows = [];
  for (const [module, wasm] of Object.entries(modules)) {
    for (const { name, what, sizes } of WORKLOADS) {
      for (const [at, nodes] of sizes.entries()) {
        const [one, other] = [native[name][at], wasm[name][at]];
        const measured = { native: one, wasm: other, ratio: ratio(other, one) };
        rows.push({ module, workload: name, what, nodes, ...measured });
      }
    }
  }
  console.log(json ? JSON.stringify(rows) : table(rows));
  const other = rows.find(({ native, wasm }) => native.digest !== wasm.digest);
  if (other) throw new Trouble(`${other.what}, ${other.nodes} nodes: wasm and native runs differ`);
  const slow = rows.filter((row) => row.module === 'dynamo_swarm' && row.ratio > RATIO_MAX);
  for (const { what, nodes, ratio } of slow) {
    console.error(
      `✕ ${what}, ${nodes} nodes: ${ratio.toFixed(2)} times native, more than ${RATIO_MAX}`,
    );
  }
  return slow.length > 0 ? 1 : 0;
}

/** The page's main thread, by the size of its ring: `bench frames [--json]`. */
async function frames(args) {
  const isJson = args.includes('--json');
  const other = args.find((arg) => !['--json', '--yes'].includes(arg));
  if (other) throw new Trouble(`bench frames: found ${other}, allowed --json`, 2);
  await provisionBuild();
  // The module is in a worker: how well it is optimised shows in nothing that is measured here.
  await ensureWasm();
  const { measureFrames, tableOf } = await import('../../tests/bench/frames.mjs');
  const rows = await measureFrames();
  console.log(isJson ? JSON.stringify({ frames: rows }) : tableOf(rows));
  return 0;
}

/**
 * A first visit at 1.6 Mbit/s: `bench load [--json]`. Fails if a visit exceeds the budget.
 * @param {string[]} args
 */
async function load(args) {
  const { json } = readFlags(args, { json: { type: 'boolean' } });
  await provisionBuild();
  await ensurePage();
  const { BUDGET, measureLoad } = await import('../../tests/bench/load.mjs');
  const rows = await measureLoad();
  if (json) console.log(JSON.stringify({ load: rows }));
  else console.table(rows);
  const missed = rows.flatMap((row) =>
    Object.entries(BUDGET)
      .filter(([key, most]) => row[key] > most)
      .map(([key, most]) => `✕ ${key} with ${row.encoding}: ${row[key]}, at most ${most}`),
  );
  for (const line of missed) console.error(line);
  return missed.length > 0 ? 1 : 0;
}

/** What the page takes while hardly anything happens: `bench page [--json]`. */
async function page(args) {
  const isJson = args.includes('--json');
  const other = args.find((arg) => !['--json', '--yes'].includes(arg));
  if (other) throw new Trouble(`bench page: found ${other}, allowed --json`, 2);
  await provisionBuild();
  await ensureWasm();
  const { measurePage, tableOf } = await import('../../tests/bench/page.mjs');
  const rows = await measurePage();
  console.log(isJson ? JSON.stringify({ page: rows }) : tableOf(rows));
  return 0;
}

/** Puts to a ring of Node processes, and to a bare server beside it: `bench ring [--json]`. */
async function ring(args) {
  const isJson = args.includes('--json');
  const other = args.find((arg) => !['--json', '--yes'].includes(arg));
  if (other) throw new Trouble(`bench ring: found ${other}, allowed --json`, 2);
  await provisionBuild();
  await ensureWasm({ optimised: true });
  const { measureRing, tableOf } = await import('../../tests/bench/ring.mjs');
  const rows = await measureRing();
  console.log(isJson ? JSON.stringify({ ring: rows }) : tableOf(rows));
  return 0;
}

/**
 * The live ring: `bench live [--baseline PROGRAM] [--baseline-site URL]`. Prints one line of JSON
 * for each measurement.
 * @param {string[]} args
 */
async function live(args) {
  const text = { type: 'string' };
  const flags = readFlags(args, { baseline: text, 'baseline-site': text });
  const baseline = { program: flags.baseline, site: flags['baseline-site'] };
  await ensurePage();
  const { measureLive } = await import('../../tests/bench/live.mjs');
  await measureLive(baseline, (row) => console.log(JSON.stringify(row)));
  return 0;
}

/**
 * The linearizability check of the History view: `bench history`.
 * @param {string[]} args
 */
async function history(args) {
  readFlags(args, {});
  await provisionBuild();
  await ensureWasm({ optimised: true });
  const { measureHistory } = await import('../../tests/bench/history.mjs');
  console.log(measureHistory());
  return 0;
}

/** The counterexample search and the puzzles: `bench search [--json]`. Needs Linux. */
async function search(args) {
  const other = args.find((arg) => !['--json', '--yes'].includes(arg));
  if (other) throw new Trouble(`bench search: found ${other}, allowed --json`, 2);
  if (process.platform !== 'linux') throw new Trouble('bench search needs the /proc of Linux', 2);
  await provisionBuild();
  await buildProgram();
  await ensureWasm({ optimised: true });
  const { complaints, measureSearch, tableOf } = await import('../../tests/bench/search.mjs');
  const measured = await measureSearch(program());
  console.log(args.includes('--json') ? JSON.stringify(measured) : tableOf(measured));
  for (const complaint of complaints(measured)) console.error(`✕ ${complaint}`);
  return complaints(measured).length > 0 ? 1 : 0;
}

/** How cost grows: writes the numbers, the plot and the table; takes some minutes. */
async function growth(args) {
  const other = args.find((arg) => arg !== '--yes');
  if (other) throw new Trouble(`bench growth: found ${other}, allowed no arguments`, 2);
  await provisionBuild();
  await buildProgram();
  const { measureGrowth, tableOf } = await import('../../tests/bench/growth.mjs');
  console.log(tableOf(measureGrowth(program())));
  return 0;
}

/** The workloads here and in programs of others: `bench peers [--json] [--runs N]`. */
async function peers(args) {
  const { json, runs } = options(args.filter((arg) => arg !== '--yes'));
  await provisionBuild();
  await buildProgram();
  const { complaints, measurePeers, tableOf } = await import('../../tests/bench/peers.mjs');
  const measured = await measurePeers(runs);
  console.log(json ? JSON.stringify(measured) : tableOf(measured));
  const found = complaints(measured.rows);
  for (const complaint of found) console.error(`✕ ${complaint}`);
  return found.length > 0 ? 1 : 0;
}

function options(args) {
  const known = { json: { type: 'boolean' }, runs: { type: 'string', default: '5' } };
  try {
    const { values } = parseArgs({ args, options: known });
    const runs = Number(values.runs);
    if (!(Number.isInteger(runs) && runs >= 1 && runs <= 100)) {
      throw new Error(`--runs: found ${values.runs}, allowed 1 to 100`);
    }
    return { json: values.json ?? false, runs };
  } catch (error) {
    throw new Trouble(error.message, 2);
  }
}

const ratio = (one, other) => one.ns_per_message / other.ns_per_message;

/**
 * Returns the fastest results of the native program and of each module. They take turns, because
 * the speed of a virtual machine can change by half within seconds.
 * @param {number} rounds
 */
async function measureInTurn(rounds) {
  const best = {};
  for (let round = 0; round < rounds; round++) {
    const results = { native: measuredNatively() };
    for (const name of ['dynamo_swarm', 'dynamo_playground']) {
      results[name] = await measuredAsWasm({ name }, round === 0 ? WARM_UP_MS : 0);
    }
    for (const [engine, workloads] of Object.entries(results)) {
      best[engine] ??= workloads;
      for (const { name } of WORKLOADS) {
        best[engine][name] = best[engine][name].map((old, at) => faster(old, workloads[name][at]));
      }
    }
  }
  return best;
}

/** Keeps the first round's memory, because a module's memory never shrinks. */
function faster(old, next) {
  return ratio(next, old) < 1 ? { ...next, memory_mib: old.memory_mib } : old;
}

function measuredNatively() {
  const { ok, out, err } = capture(program(), ['bench', '--json', '--runs', '1']);
  if (!ok) throw new Trouble(`bench failed natively: ${err}`);
  return JSON.parse(out);
}

async function measuredAsWasm(module, warmUpMs) {
  const face = await import(pathToFileURL(`${pkg}/${module.name}.js`).href);
  const { memory } = face.initSync({ module: readFileSync(wasmFile(module)) });
  const measured = {};
  for (const { name, sizes } of WORKLOADS) {
    measured[name] = sizes.map((nodes) => measure(face.Bench, memory, name, nodes, warmUpMs));
  }
  return measured;
}

/** Measures one run, after at least one that warms up. */
function measure(Bench, memory, workload, nodes, warmUpMs) {
  const isWarmAt = performance.now() + warmUpMs;
  do play(Bench, workload, nodes);
  while (performance.now() < isWarmAt);
  const run = play(Bench, workload, nodes);
  return {
    nodes,
    digest: run.digest,
    messages: run.messages,
    ns_per_message: (run.took * 1e6) / run.messages,
    ops_per_second: (run.operations * 1e3) / run.took,
    virtual_per_real: Bench.lastsMs(workload) / run.took,
    // Memory of a module never shrinks, so a smaller workload may show what a larger one took.
    memory_mib: memory.buffer.byteLength / 2 ** 20,
  };
}

function play(Bench, workload, nodes) {
  const lasts = Bench.lastsMs(workload);
  const played = new Bench(workload, nodes);
  const [began, before] = [performance.now(), onProcessor()];
  for (let ms = SLICE_MS; ms <= lasts; ms += SLICE_MS) played.runTo(ms);
  const [passed, had] = [performance.now() - began, onProcessor() - before];
  const [messages, operations, violations] = played.counted();
  if (violations > 0) throw new Trouble(`${workload}, ${nodes} nodes: ${violations} violations`);
  const digest = played.digest();
  played.free();
  return { took: had > TICKS_MS ? had : passed, messages, operations, digest };
}

/** How long this thread has had a processor, in milliseconds, where the system tells it. */
function onProcessor() {
  try {
    return Number(readFileSync('/proc/self/schedstat', 'utf8').split(' ')[0]) / 1e6;
  } catch {
    return Number.NaN;
  }
}

function table(rows) {
  const title =
    '             nodes  native ns  wasm ns  ratio  wasm virtual/real  wasm MiB  module';
  const lines = rows.map(({ module, what, nodes, native, wasm, ratio }) =>
    [
      what.padEnd(10),
      `${nodes}`.padStart(8),
      native.ns_per_message.toFixed(0).padStart(11),
      wasm.ns_per_message.toFixed(0).padStart(9),
      ratio.toFixed(2).padStart(7),
      wasm.virtual_per_real.toFixed(1).padStart(19),
      wasm.memory_mib.toFixed(1).padStart(10),
      `  ${module}`,
    ].join(''),
  );
  return [title, ...lines].join('\n');
}
