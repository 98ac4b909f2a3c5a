/** The width by which the element chooses its layout. */

/**
 * Includes the scrollbar, as the stylesheets' container queries do. Otherwise a scrollbar could
 * select the phone's layout, which needs none, and the two layouts would alternate in each frame.
 */
export function layoutWidth(host: HTMLElement): number {
  const { borderLeftWidth, borderRightWidth } = getComputedStyle(host);
  const borders = Number.parseFloat(borderLeftWidth) + Number.parseFloat(borderRightWidth);
  return host.offsetWidth - borders;
}
