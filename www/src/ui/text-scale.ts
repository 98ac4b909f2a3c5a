/**
 * Makes text follow the browser's default font size. `rem` would not do, because a host page can
 * change it. Stylesheets give font sizes in `var(--px)`, and drawings multiply by `textScale()`.
 */

import { adopt } from './adopt';

let scale = 1;
let probes = 0;

/** Returns the browser's default font size divided by 16 px. */
export const textScale = (): number => scale;

function measureScale(root: ShadowRoot): number {
  const probe = root.appendChild(document.createElement('span'));
  probe.style.font = 'medium sans-serif';
  // Chromium caches the result for an identical style, even after the setting has changed.
  probe.style.order = `${probes++}`;
  const size = Number.parseFloat(getComputedStyle(probe).fontSize);
  probe.remove();
  return size / 16 || 1;
}

/** Sets `--px` now, and again when the user returns from the browser's settings. */
export function followTextScale(root: ShadowRoot, changed: () => void, signal: AbortSignal): void {
  const apply = (): (() => void) => {
    scale = measureScale(root);
    return adopt(root, scale === 1 ? '' : `:host{--px:${scale}px}`);
  };
  let remove = apply();
  let applied = scale;
  const update = (): void => {
    if (measureScale(root) === applied) return;
    remove();
    remove = apply();
    applied = scale;
    changed();
  };
  window.addEventListener('focus', update, { signal });
  signal.addEventListener('abort', () => remove());
}
