/**
 * The service worker. An asset never changes, so any stored one will do. Every other file comes from
 * the host if possible. A page names its assets by their hashes, so releases cannot mix.
 */

import { OfflineCopy, stored } from './copy.ts';
import { networkFirst } from './network.ts';
import type { Release } from './release.ts';

declare const self: ServiceWorkerGlobalScope;
/** The build writes it before this script. */
declare const RELEASE: Release;

const copy = new OfflineCopy(RELEASE);

self.addEventListener('install', (event) => {
  event.waitUntil(copy.fill().then(() => self.skipWaiting()));
});

// The tab of a first visit needs the stored files too, once the host has a newer release.
self.addEventListener('activate', (event) => {
  event.waitUntil(Promise.all([copy.prune(), self.clients.claim()]));
});

self.addEventListener('message', (event) => {
  if (event.data === 'repair') event.waitUntil(copy.fill());
});

self.addEventListener('fetch', (event) => {
  const [{ request }, { scope }] = [event, self.registration];
  if (request.method !== 'GET' || !request.url.startsWith(scope)) return;
  const name = request.url.slice(scope.length).replace(/[?#].*/, '');
  if (name.startsWith('assets/')) {
    return event.respondWith(stored(name).then((asset) => asset ?? fetch(request)));
  }
  const spellings = /^(index\.html)?$/.test(name)
    ? ['./']
    : [name, `${name}.html`, `${name}index.html`];
  const path = spellings.find((one) => copy.paths.includes(one));
  if (path) event.respondWith(networkFirst(request, path, copy));
});
