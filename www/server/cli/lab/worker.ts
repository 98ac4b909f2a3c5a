/** The thread that grades, so that the watchdog can end it. */

import { parentPort, workerData } from 'node:worker_threads';
import { initSync, Sim } from '../../../pkg/dynamo_playground.js';
import { runJob } from '../../../shared/lab/job.ts';
import { readModule, readWasm } from '../../adapters/node/modules.ts';

async function load() {
  initSync({ module: readModule('dynamo_playground') });
  const quickJs = new Uint8Array(readWasm('emscripten-module'));
  return { simulator: Sim, wasmModule: await WebAssembly.compile(quickJs) };
}

void runJob(workerData, load, (message) => parentPort?.postMessage(message));
