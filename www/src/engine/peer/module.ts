/** The module of a real node. A page fetches and compiles it once for all its workers. */

import init from '../../../pkg/dynamo_peer.js';
import { once } from '../reply';
import { unstartedText } from '../trap';

/** Also instantiates it for the page, which needs it to observe nodes. */
export const peerModule = once(async (): Promise<WebAssembly.Module> => {
  try {
    const response = await fetch(new URL('../../../pkg/dynamo_peer_bg.wasm', import.meta.url));
    if (!response.ok)
      throw new Error(`The server answered ${response.status} for ${response.url}.`);
    const module = await WebAssembly.compile(await response.arrayBuffer());
    await init({ module_or_path: module });
    return module;
  } catch (error) {
    throw new Error(unstartedText(error));
  }
});
