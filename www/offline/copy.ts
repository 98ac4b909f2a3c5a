/** The offline copy: one cache for each release. */

import type { Release } from './release.ts';

declare const self: ServiceWorkerGlobalScope;

const PREFIX = `dynamo-playground ${self.registration.scope} `;
/** The page stores the engine here, because it has downloaded it already. */
const HANDOVER = 'dynamo-playground.handover';
/** Begins the name of a cache that collects a release's files until all have arrived. */
const PARTIAL = `${PREFIX}partial `;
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
  readonly #partialName: string;
  readonly paths: string[];

  constructor(private readonly release: Release) {
    this.#name = PREFIX + release.name;
    this.#partialName = PARTIAL + release.name;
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

  /** Completes the copy. If the host lacks one of the missing files, it rejects and adds none. */
  async fill(): Promise<void> {
    const present = await Promise.all(this.paths.map((path) => stored(path, this.#name)));
    if (!present.every(Boolean)) {
      const partial = await this.#openPartial();
      const files = await Promise.all(
        this.paths.map(async (path) => [path, await this.#obtain(path, partial)] as const),
      );
      // WebKit can ignore writes to the entries that a cache has lost, so this starts a new cache.
      await caches.delete(this.#name);
      const cache = await caches.open(this.#name);
      await Promise.all(files.map(([path, response]) => cache.put(path, response)));
    }
    // After a rollback, a superseded cache is current again.
    await (await caches.open(this.#name)).delete(TABS);
    await caches.delete(HANDOVER);
    await caches.delete(this.#partialName);
  }

  /** Also deletes the unfinished downloads of other releases. */
  async #openPartial(): Promise<Cache> {
    for (const name of await caches.keys()) {
      if (name.startsWith(PARTIAL) && name !== this.#partialName) await caches.delete(name);
    }
    return caches.open(this.#partialName);
  }

  async #obtain(path: string, partial: Cache): Promise<Response> {
    // Only a digest proves that another release's cache has the same content.
    for (const name of [this.#partialName, path in this.release.files ? undefined : this.#name]) {
      const local = await stored(path, name);
      if (local && (await this.owns(path, local))) return local;
    }
    // Whatever the open page requests meanwhile is more urgent.
    const response = await fetch(path, { cache: 'no-cache', priority: 'low' });
    if (!(await this.owns(path, response))) {
      throw new Error(`The host lacks this release’s ${path}. The next visit tries again.`);
    }
    // Firefox ends a service worker after a minute, so a slow link may need several visits.
    await partial.put(path, response.clone());
    return response;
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
