/** The addresses of a playground that may be embedded in another page. */

/** Returns the full playground's URL: this page's, or else the element's `site` attribute. */
export function siteOf(host: Element): URL | null {
  if (host.hasAttribute('page')) return new URL(location.href);
  const site = host.getAttribute('site');
  try {
    return site ? new URL(site, document.baseURI) : null;
  } catch {
    return null;
  }
}

/** Identifies an element among those of its page: by its id, or else by its position. */
export function nameOf(host: Element): string {
  const all = [...document.querySelectorAll('dynamo-playground')] as Element[];
  return encodeURIComponent(host.id) || String(all.indexOf(host) + 1);
}

/** Returns the URL that opens a `#run=…` fragment: on the site, or in this element. */
export function urlOfRun(host: Element, fragment: string): string {
  const site = siteOf(host);
  return new URL(site ? fragment : `${fragment}&element=${nameOf(host)}`, site ?? location.href)
    .href;
}
