/** Checks that controls can be pressed where they are drawn. */

import type { Page } from '@playwright/test';

export const outOfReach = (page: Page, within = '*'): Promise<string[]> =>
  page.locator('dynamo-playground').first().evaluate(unreachableControls, within);

/**
 * Lists the controls that cannot be pressed, are cut off, or have no room for their text. It runs
 * in the browser, so it uses nothing from outside its body.
 */
export async function unreachableControls(host: Element, within = '*'): Promise<string[]> {
  const root = host.shadowRoot;
  if (!root) throw new Error('there is no page');
  // The new size is measured in one frame and drawn in the next.
  for (let i = 0; i < 3; i++) await new Promise(requestAnimationFrame);

  const around = (it: Element): Element[] => {
    const next = it.parentNode === root ? host : it.parentElement;
    return next ? [next, ...around(next)] : [];
  };
  /** Scrolls as people can: what is hidden beyond an edge that does not scroll stays there. */
  const reveal = (it: Element, outer: readonly Element[]) => {
    for (const one of outer) {
      const { overflowX, overflowY, scrollPaddingLeft, scrollPaddingBottom } =
        getComputedStyle(one);
      const [box, edge] = [it.getBoundingClientRect(), one.getBoundingClientRect()];
      const past = (low: number, high: number) => (low < 0 ? low : Math.max(0, high));
      const left = edge.left + (Number.parseFloat(scrollPaddingLeft) || 0);
      const bottom = edge.bottom - (Number.parseFloat(scrollPaddingBottom) || 0);
      if (/auto|scroll/.test(overflowY))
        one.scrollTop += past(box.top - edge.top, box.bottom - bottom);
      if (/auto|scroll/.test(overflowX))
        one.scrollLeft += past(box.left - left, box.right - edge.right);
    }
  };
  const cutOff = (box: DOMRect, outer: readonly Element[]): number => {
    const clips = outer.filter((one) => getComputedStyle(one).overflow !== 'visible');
    const edges = [
      ...clips.map((one) => one.getBoundingClientRect()),
      host.getBoundingClientRect(),
    ];
    return Math.max(
      ...edges.flatMap((edge) => [edge.left - box.left, box.right - edge.right]),
      ...edges.flatMap((edge) => [edge.top - box.top, box.bottom - edge.bottom]),
    );
  };

  const wrong: string[] = [];
  const find = 'button, input, select, textarea, summary, [role=slider], .node, .key';
  for (const control of root.querySelectorAll<HTMLElement>(find)) {
    if (!control.checkVisibility({ visibilityProperty: true }) || !control.closest(within))
      continue;
    const sign = control.querySelector('.disc, .dot, .dia, [data-mark]');
    const outer = around(control);
    reveal(control, outer);
    const box = (sign ?? control).getBoundingClientRect();
    const name = control.ariaLabel ?? (control.innerText || control.outerHTML.slice(0, 60));
    const say = (what: string) => wrong.push(`${name.trim().replaceAll(/\s+/g, ' ')}: ${what}`);
    const middle = { x: (box.left + box.right) / 2, y: (box.top + box.bottom) / 2 };
    // Not only its middle is to be free: an end that lies below something else misleads.
    const points = sign ? [middle.x] : [middle.x, box.left + 3, box.right - 3];
    const hits = points.map((x) => root.elementFromPoint(x, middle.y));
    const other = hits.find((hit) => !hit || !(control.contains(hit) || hit.contains(control)));
    const over = cutOff(box, outer);
    if (over > 1.5) say(`${over.toFixed(0)} px cut off`);
    else if (other !== undefined) say(`covered by ${other?.outerHTML.slice(0, 60)}`);
    const isWritten = control.matches('button, input:not([type=range], [readonly])');
    // The title of an earlier run can have any length, and ends in an ellipsis.
    const mayBeCut = control.matches('.elsewhere button');
    if (isWritten && !mayBeCut && control.scrollWidth > control.clientWidth + 1)
      say('its words have no room');
  }
  return [...new Set(wrong)];
}
