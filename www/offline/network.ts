/** Fetches the published version of a file, unless the offline copy would serve the visitor better. */

import { type OfflineCopy, stored } from './copy.ts';
import { assetsIn, WORKER_FILE } from './release.ts';

const STALL_MS = 3000;
/** The visitor must see a host's request to sign in. */
const SIGN_IN = [401, 403];

/** Returns the host's response, or the stored file after an error, a stall or half a deployment. */
export async function networkFirst(
  request: Request,
  path: string,
  copy: OfflineCopy,
): Promise<Response> {
  const stall = new AbortController();
  // The HTTP cache may hold a page whose assets the host has deleted.
  const fetching = fetch(request, { cache: 'no-cache', signal: stall.signal });
  fetching.catch(() => {});
  const fallback = await copy.read(path);
  if (!fallback) return fetching;
  const timer = setTimeout(() => stall.abort(), STALL_MS);
  try {
    const response = await fetching;
    if (response.type === 'opaqueredirect' || SIGN_IN.includes(response.status)) return response;
    if (!response.ok) return fallback;
    if (await copy.owns(path, response)) return response;
    clearTimeout(timer);
    return (await isDeployed(assetsIn(await response.clone().text()))) ? response : fallback;
  } catch {
    return fallback;
  } finally {
    clearTimeout(timer);
  }
}

const all = async (checks: Promise<boolean>[]): Promise<boolean> =>
  (await Promise.all(checks)).every(Boolean);

/** Whether the host has these assets and the rest of their release. Rejects if the network fails. */
async function isDeployed(assets: string[]): Promise<boolean> {
  if (assets.length === 0) return true;
  const options = { cache: 'no-store', signal: AbortSignal.timeout(STALL_MS) } as const;
  const exists = async (path: string) => {
    if (await stored(path)) return true;
    const { ok, headers } = await fetch(path, { ...options, method: 'HEAD' });
    // Some hosts send their home page for a missing file.
    return ok && !headers.get('Content-Type')?.startsWith('text/html');
  };
  // A slow link may not confirm a whole release in time, which is no reason to withhold it.
  const unconfirmed = () => true;
  const restExists = async () => {
    const listed = assetsIn(await (await fetch(WORKER_FILE, options)).text());
    const isSameRelease = assets.every((one) => listed.includes(one));
    const rest = isSameRelease ? listed.filter((one) => !assets.includes(one)) : [];
    return all(rest.map((one) => exists(one).catch(unconfirmed)));
  };
  return all([...assets.map(exists), restExists().catch(unconfirmed)]);
}
