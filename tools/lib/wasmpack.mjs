// wasm-pack itself: in its three modes, or as it is asked for. `.ci/run` asks for it; `npm test`
// takes the shorter road to the same tests.

import { dirname } from 'node:path';
import { demandCargoTool, findCargoTool, pathWith } from '../provision/cargotools.mjs';
import { provisionRunner, RUNNER_ON_PATH } from '../provision/runner.mjs';
import { judge, PATIENCE } from './engines.mjs';
import { heading } from './parts.mjs';
import { tee, which } from './process.mjs';
import { Trouble } from './trouble.mjs';

const MODES = [['--node'], ['--headless', '--chrome'], ['--headless', '--firefox']];

/** `npm test -- wasm-pack`, or one mode: `npm test -- wasm-pack --headless --chrome`. */
export async function wasmPack(args = []) {
  const modes = (args.length > 0 ? [args] : MODES).map((mode) => [...mode, ...driversFor(mode)]);
  const program = await demandCargoTool('wasm-pack');
  // wasm-pack takes wasm-bindgen from PATH when it is of the right version: ours is, always.
  const PATH = pathWith(dirname(await provisionRunner()));
  const lines = [];
  let failed = 0;
  for (const mode of modes) {
    const name = `wasm-pack test ${mode.slice(0, 2).join(' ')}`;
    heading(name);
    // Options for cargo go after wasm-pack's own, and before those for the tests.
    const end = mode.includes('--') ? mode.indexOf('--') : mode.length;
    const line = ['test', ...mode.toSpliced(end, 0, RUNNER_ON_PATH)];
    const { code, out } = await tee(program, line, { env: { ...PATIENCE, PATH } });
    const { isGood, text } = judge(code, out);
    if (!isGood) failed = 1;
    lines.push(`${isGood ? '✓' : '✕'} ${name.padEnd(36)} ${text}`);
  }
  heading('wasm-pack');
  console.log(lines.join('\n'));
  return failed;
}

const DRIVERS = { '--chrome': 'chromedriver', '--firefox': 'geckodriver' };

/** Arguments that name the drivers which a mode needs and does not name itself. */
export function driversFor(mode, find = driver) {
  return Object.entries(DRIVERS)
    .filter(([browser, name]) => mode.includes(browser) && !mode.includes(`--${name}`))
    .flatMap(([, name]) => [`--${name}`, find(name)]);
}

function driver(name) {
  const path = which(name) ?? findCargoTool(name);
  if (path) return path;
  throw new Trouble(
    `${name} was not found. Install it, or wasm-pack would download an unpinned version.`,
  );
}
