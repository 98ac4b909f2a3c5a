/** Serves the page from a folder, on a local workerd. On Cloudflare, its static assets do that. */

import { getMimeType } from 'hono/utils/mime';

/** The build names these files by their content, so they never change. */
const HASHED = /^\/assets\//;

/** Returns the file for a request, or null if the page has none. `folder` is a disk service. */
export async function siteResponse(request: Request, folder: Fetcher): Promise<Response | null> {
  const { method } = request;
  if (method !== 'GET' && method !== 'HEAD') return null;
  const { pathname, search } = new URL(request.url);
  // Like Cloudflare, this also finds a page whose address omits `.html`.
  const paths = pathname.endsWith('/') ? [`${pathname}index.html`] : [pathname, `${pathname}.html`];
  for (const path of paths) {
    const found = await folder.fetch(`http://site${path}`, { method });
    // The service lists a folder as JSON, and gives every file this type.
    if (found.ok && found.headers.get('Content-Type') === 'application/octet-stream') {
      return fileResponse(path, found);
    }
    await found.body?.cancel();
    if (found.ok) {
      const Location = `./${pathname.split('/').at(-1)}/${search}`;
      return new Response(null, { status: 307, headers: { Location } });
    }
  }
  return null;
}

function fileResponse(path: string, file: Response): Response {
  const response = new Response(file.body, file);
  const { headers } = response;
  headers.set('Content-Type', getMimeType(path) ?? 'application/octet-stream');
  headers.set('X-Content-Type-Options', 'nosniff');
  headers.set('Cache-Control', HASHED.test(path) ? 'max-age=31536000, immutable' : 'no-cache');
  return response;
}
