// The test runner of wasm-bindgen, built from tools/runner: no tool of another version is taken.

import { exe, wasmTarget } from '../lib/paths.mjs';
import { must } from '../lib/process.mjs';
import { targetFolder } from '../lib/target.mjs';

/**
 * Returns the option that makes cargo find the runner on PATH. Cargo would split the runner's full
 * path at its spaces. For Node, it unsets the variable that .cargo/config.toml sets.
 * @param {{ inBrowser: boolean }} engine
 */
export function runnerOption({ inBrowser }) {
  const prefix = inBrowser ? '' : 'env -u WASM_BINDGEN_USE_BROWSER ';
  return `--config=target.${wasmTarget}.runner='${prefix}wasm-bindgen-test-runner'`;
}

/** Gives the runner's path. Beside it stands `wasm-bindgen`, for wasm-pack. */
export async function provisionRunner() {
  await must('cargo', ['build', '-p', 'runner'], 'tools/runner failed to build; see above.');
  return `${targetFolder()}/debug/wasm-bindgen-test-runner${exe}`;
}
