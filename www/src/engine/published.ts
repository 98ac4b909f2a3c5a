/**
 * Asks the host whether it still publishes this build. Two files keep their names across releases,
 * the site's page and the element's script, and each names its build.
 */

import { BUILD } from './report';

const ELEMENT_SCRIPT = /\/dynamo-playground\.js(\?|$)/;

/** Returns undefined on the site's own page, and where a bundler has included the element. */
function elementScript(): string | undefined {
  const tags = Array.from(globalThis.document?.scripts ?? [], ({ src }) => src);
  const imports = performance.getEntriesByType('resource').map(({ name }) => name);
  return [...tags, ...imports].find((url) => ELEMENT_SCRIPT.test(url));
}

/** Whether a reload would load another build. False if the host does not respond. */
export async function isSuperseded(signal?: AbortSignal): Promise<boolean> {
  try {
    const response = await fetch(elementScript() ?? location.href, { cache: 'no-cache', signal });
    return response.ok && !(await response.text()).includes(BUILD);
  } catch {
    return false;
  }
}

/**
 * Call it when a file has failed to load. A reload takes the element's script from the HTTP cache,
 * where it may lead to deleted files, so this replaces it there.
 */
export function refreshElementScript(): void {
  if (elementScript()) void isSuperseded();
}
