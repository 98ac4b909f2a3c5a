/** The address that a presenter screen shows: `/885146` redirects to `/#room=885146`. */

/** Accepts the code as people type it: `/885146`, `/885 146`, `/885-146/`. */
const SHORT_LINK = /^\/(\d{3})(?:%20|-)?(\d{3})\/?$/;

/** Returns the redirect for a short link, or null for any other path. */
export function redirectToClass(pathname: string): Response | null {
  const [, first, second] = SHORT_LINK.exec(pathname) ?? [];
  if (!first) return null;
  // A relative target keeps the scheme and host that the browser used, also behind a proxy.
  const headers = { Location: `/#room=${first}${second}`, 'Cache-Control': 'no-store' };
  return new Response(null, { status: 302, headers });
}
