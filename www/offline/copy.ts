/** The offline copy: one cache for each release. */

import type { Release } from './release.ts';

declare const self: ServiceWorkerGlobalScope;

const PREFIX = `dynamo-playground ${self.registration.scope} `;
/** The page stores the engine here, because it has downloaded it already. */
const HANDOVER = 'dynamo-playground.handover';
/** In a superseded cache: the ids of the tabs that were open when it was superseded. */
const TABS = '.tabs';

/** Searches every cache unless one is named. Storage that fails counts as empty. */
export const stored = (path: string, cacheName?: string): Promise<Response | undefined> =>
  caches.match(path, { cacheName }).catch(() => undefined);

async function digestOf(response: Response): Promise<string> {
  const digest = await crypto.subtle.digest('SHA-256', await response.arrayBuffer());
  return `sha256-${btoa(String.fromCharCode(...new Uint8Array(digest)))}`;
}

export class OfflineCopy {
  readonly #name: string;
  readonly paths: string[];

  constructor(private readonly release: Release) {
    this.#name = PREFIX + release.name;
    this.paths = Object.keys({ ...release.files, ...release.pages });
  }

  /** Returns a stored file, but no page that lacks one of its assets. */
  async read(path: string): Promise<Response | undefined> {
    const needed = [path, ...(this.release.pages[path] ?? [])];
    const [file, ...assets] = await Promise.all(needed.map((one) => stored(one, this.#name)));
    if (!file || !assets.every(Boolean)) return undefined;
    // Some hosts redirect `x.html` to `x`, and a browser refuses to navigate to a stored redirect.
    return file.redirected ? new Response(file.body, file) : file;
  }

  /** Whether a response is this release's version of the file. */
  async owns(path: string, response: Response): Promise<boolean> {
    if (!response.ok) return false;
    const assets = this.release.pages[path];
    if (!assets) return (await digestOf(response.clone())) === this.release.files[path];
    const html = await response.clone().text();
    return assets.every((asset) => html.includes(asset));
  }

  /** Completes the copy. If the host lacks one of the missing files, it rejects and stores none. */
  async fill(): Promise<void> {
    const present = await Promise.all(this.paths.map((path) => stored(path, this.#name)));
    if (!present.every(Boolean)) {
      const files = await Promise.all(
        this.paths.map(async (path) => [path, await this.#obtain(path)] as const),
      );
      // WebKit can ignore writes to the entries that a cache has lost, so this starts a new cache.
      await caches.delete(this.#name);
      const cache = await caches.open(this.#name);
      await Promise.all(files.map(([path, response]) => cache.put(path, response)));
    }
    // After a rollback, a superseded cache is current again.
    await (await caches.open(this.#name)).delete(TABS);
    await caches.delete(HANDOVER);
  }

  async #obtain(path: string): Promise<Response> {
    // Only a digest proves that another cache has the same content.
    const local = await stored(path, path in this.release.files ? undefined : this.#name);
    if (local && (await this.owns(path, local))) return local;
    // Whatever the open page requests meanwhile is more urgent.
    const response = await fetch(path, { cache: 'no-cache', priority: 'low' });
    if (await this.owns(path, response)) return response;
    throw new Error(`The host lacks this release’s ${path}. The next visit tries again.`);
  }

  /** Deletes the releases that no open tab can be running, except the one just superseded. */
  async prune(): Promise<void> {
    const open = (await self.clients.matchAll({ includeUncontrolled: true })).map(({ id }) => id);
    for (const name of await caches.keys()) {
      if (!name.startsWith(PREFIX) || name === this.#name) continue;
      const cache = await caches.open(name);
      const tabs: string[] | undefined = await (await cache.match(TABS))?.json();
      if (!tabs) await cache.put(TABS, new Response(JSON.stringify(open)));
      else if (!tabs.some((id) => open.includes(id))) await caches.delete(name);
    }
  }
}
