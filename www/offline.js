// The page without a network. Where the build writes this file it puts `RELEASE` before it: a name,
// and of each file of the release its digest.
//
// A release is kept whole or not at all: each file is held against its digest, as a host that is
// being updated, or a proxy, may still have one of the release before.

const OURS = `dynamo-playground ${registration.scope} `;
const NAME = OURS + RELEASE.name;
const HOME = './';

addEventListener('install', (event) => event.waitUntil(keep()));
// The tab of a first visit needs the stored files too, once the host has a newer release.
addEventListener('activate', (event) => event.waitUntil(Promise.all([forget(), clients.claim()])));
addEventListener('fetch', (event) => {
  const { method, url } = event.request;
  if (method === 'GET' && url.startsWith(registration.scope)) event.respondWith(answer(event));
});

async function keep() {
  const cache = await caches.open(NAME);
  const files = Object.entries(RELEASE.files);
  await cache.addAll(
    files.map(([path, integrity]) => new Request(path, { integrity, cache: 'no-cache' })),
  );
  // The next page that is opened is of this release.
  await skipWaiting();
}

/** Pages that are open may still ask for parts of the release before: it stays for one more. */
async function forget() {
  const all = await caches.keys();
  const others = all.filter((name) => name.startsWith(OURS) && name !== NAME);
  await Promise.all(others.slice(0, -1).map((name) => caches.delete(name)));
}

async function answer({ request }) {
  const { scope } = registration;
  const [address] = request.url.split(/[?#]/);
  const isHome = address === scope || address === `${scope}index.html`;
  const asked = isHome ? new URL(HOME, scope).href : request;
  const here = await caches.open(NAME);
  // Files of other releases have names of their own.
  const kept = (await here.match(asked)) ?? (isHome ? null : await caches.match(asked));
  if (!kept) return fetch(request);
  // Some hosts redirect `x.html` to `x`, and a browser refuses to navigate to a stored redirect.
  return kept.redirected ? new Response(kept.body, kept) : kept;
}
