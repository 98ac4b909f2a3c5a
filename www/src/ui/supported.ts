/** Detects a browser that is too old. This file must run in such a browser. */

const TOO_OLD =
  'This browser is too old for the Dynamo playground. It needs Chrome or Edge 117, Firefox 126, ' +
  'or Safari 17 (iOS 17), or a later version.';

/** Tests the newest features that the page cannot do without. */
export const isSupported = (): boolean =>
  typeof DecompressionStream === 'function' &&
  'adoptedStyleSheets' in document &&
  // Stands for Safari 17: SIMD is reported to give wrong results in 16.4 and some later versions.
  'popover' in HTMLElement.prototype &&
  (typeof IDBFactory === 'undefined' || 'databases' in IDBFactory.prototype) &&
  CSS.supports('grid-template-rows', 'subgrid') &&
  CSS.supports('selector(:has(a))') &&
  CSS.supports('color', 'color-mix(in srgb, red, red)');

/** Replaces the content of every playground in the document with the minimum versions. */
export function showTooOld(): void {
  if (document.readyState === 'loading') {
    document.addEventListener('DOMContentLoaded', showTooOld);
  }
  for (const host of Array.from(document.querySelectorAll('dynamo-playground'))) {
    host.setAttribute('role', 'alert');
    host.textContent = TOO_OLD;
  }
}
