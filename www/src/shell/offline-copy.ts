/** Registers the service worker, once its download of the whole site cannot delay the first screen. */

import { currentDownload } from '../engine/download';
import type { DynamoPlayground } from './playground';

const QUIET_MS = 1000;
/** The service worker reads and deletes the cache of this name. */
const HANDOVER = 'dynamo-playground.handover';

export async function storeOfflineCopy(): Promise<void> {
  await customElements.whenDefined('dynamo-playground');
  const element = document.querySelector<DynamoPlayground>('dynamo-playground');
  await Promise.allSettled([element?.playground.ready, currentDownload()?.bytes]);
  await untilQuiet(element?.shadowRoot);
  try {
    if (!(await navigator.serviceWorker.getRegistration())) await handOverEngine();
    const { active, installing, waiting } = await navigator.serviceWorker.register('./offline.js');
    // In Chromium, waking a worker that is being replaced delays its successor.
    if (installing || waiting) return;
    // The browser, or another site of this origin, may have deleted stored files.
    active?.postMessage('repair');
  } catch {
    // A frame may be forbidden to store anything. It then needs the network.
  }
}

/** Saves the service worker a second download where the HTTP cache has not kept the engine. */
async function handOverEngine(): Promise<void> {
  const download = currentDownload();
  const bytes = await download?.bytes;
  if (!download || !bytes) return;
  const headers = { 'Content-Type': 'application/wasm' };
  await (await caches.open(HANDOVER)).put(download.url, new Response(bytes, { headers }));
}

/** A view or a figure loads its scripts after the run has opened. */
async function untilQuiet(root: ShadowRoot | null | undefined): Promise<void> {
  const scripts = () =>
    performance.getEntriesByType('resource').filter(({ name }) => name.endsWith('.js')).length;
  let before: number;
  do {
    before = scripts();
    await new Promise((resolve) => setTimeout(resolve, QUIET_MS));
  } while (scripts() > before || root?.querySelector('.app[aria-busy=true]'));
}
