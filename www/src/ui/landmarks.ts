/**
 * In a page of its own the element has the page's landmarks. Among others it is a part of a page
 * that has its own: one `main`, and no two regions of one name.
 */

const LANDMARKS = 'main, header, nav, aside, section[aria-label], section[aria-labelledby]';

export function withoutLandmarks(root: ParentNode): void {
  for (const part of root.querySelectorAll(`:is(${LANDMARKS}):not([role])`)) part.role = 'group';
}
