/** For unit tests: the real simulator on the test's own thread. */

import { initSync } from '../../pkg/dynamo_playground.js';
import wasm from '../../pkg/dynamo_playground_bg.wasm?url&inline';
import { Engine } from '../engine/client';
import { Here } from '../engine/here';
import { createApp } from './app';
import { UiState } from './ui-state';

initSync({ module: await (await fetch(wasm)).arrayBuffer() });

export const SCENARIO = {
  version: 1,
  seed: 'test',
  until_ms: 10_000,
  script: [
    { at_ms: 1000, put: { key: 'k', value: 'v', via: 'A' } },
    { at_ms: 2000, crash: { node: 'C' } },
  ],
};

/** The page's state with `SCENARIO` open. `crash` makes the engine's worker fail. */
export async function openApp() {
  let port: Here;
  const app = createApp(new UiState(), (onFatal) => {
    port = new Here();
    return new Engine(onFatal, () => port as unknown as Worker);
  });
  await app.actions.load(SCENARIO);
  return { ...app, crash: (message: string) => port.onerror?.({ message } as ErrorEvent) };
}
