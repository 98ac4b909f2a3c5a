// The test runner of wasm-bindgen, built from tools/runner: no tool of another version is taken.

import { exe, wasmTarget } from '../lib/paths.mjs';
import { must } from '../lib/process.mjs';
import { targetFolder } from '../lib/target.mjs';

/** Makes cargo find the runner on PATH. Cargo would split the runner's full path at its spaces. */
export const RUNNER_ON_PATH = `--config=target.${wasmTarget}.runner='wasm-bindgen-test-runner'`;

/** Gives the runner's path. Beside it stands `wasm-bindgen`, for wasm-pack. */
export async function provisionRunner() {
  await must('cargo', ['build', '-p', 'runner'], 'tools/runner failed to build; see above.');
  return `${targetFolder()}/debug/wasm-bindgen-test-runner${exe}`;
}
