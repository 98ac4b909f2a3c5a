/** Brings something into sight within the element: the page around it stays where its reader is. */
export function reveal(thing: Element | null | undefined): void {
  const host = (thing?.getRootNode() as Partial<ShadowRoot> | undefined)?.host;
  for (let box = thing?.parentElement ?? null; thing && box;) {
    const [inner, outer] = [thing.getBoundingClientRect(), box.getBoundingClientRect()];
    // Scroll padding marks the part of the box that sticky controls cover.
    const covered =
      Number.parseFloat(getComputedStyle(box).scrollPaddingBottom) ||
      Number.parseFloat(getComputedStyle(thing).scrollMarginBottom) ||
      0;
    // A presentation can be scaled, whereas scroll positions are not.
    const scale = box.offsetWidth ? Math.round(outer.width) / box.offsetWidth : 1;
    const offset = (side: 'top' | 'bottom' | 'left' | 'right'): number =>
      (inner[side] - outer[side]) / scale;
    box.scrollTop += past(offset('top'), offset('bottom') + covered);
    box.scrollLeft += past(offset('left'), offset('right'));
    box = box === host ? null : ((box.parentElement ?? host ?? null) as HTMLElement | null);
  }
}

/** As little as shows it, and its beginning where it is larger than its box. */
const past = (before: number, after: number): number =>
  before < 0 ? before : Math.max(0, Math.min(before, after));
