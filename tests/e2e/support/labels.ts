/** Finds labels that cannot be read. */

/**
 * Lists the labels that overlap another label or a node, leave the stage, or overflow. It runs in
 * the browser, so it uses nothing from outside its body.
 */
export function labelFaults(stage: Element): string[] {
  const rect = (one: Element) => one.getBoundingClientRect();
  /** Firefox alone adds the stroke, with a margin, to the rectangle of an SVG element. */
  const withoutStroke = (one: Element): DOMRect => {
    if (!(one instanceof SVGGraphicsElement)) return rect(one);
    const { x, y, width, height } = one.getBBox();
    const { a, d, e, f } = one.getScreenCTM() ?? new DOMMatrix();
    return new DOMRect(a * x + e, d * y + f, a * width, d * height);
  };
  const name = (one: Element) => one.closest('[aria-label]')?.getAttribute('aria-label');
  const contains = (a: DOMRect, b: DOMRect) =>
    Math.min(b.left - a.left, a.right - b.right, b.top - a.top, a.bottom - b.bottom) > -1.5;
  const faults: string[] = [];
  const shown = (selector: string) =>
    [...stage.querySelectorAll(selector)].filter((one) =>
      one.checkVisibility({ visibilityProperty: true }),
    );
  const marks = '.detection :is(.suspicion, .news-age)';
  const labels = shown(
    `.label .plate, .centre, .graph .card, .holdings, .side .verdict, .telling text, ${marks}`,
  );
  for (const [i, label] of labels.entries()) {
    const a = rect(label);
    const frame = label.closest('svg.ring, .graph') ?? stage;
    if (!contains(rect(frame), a)) faults.push(`${name(label)} is clipped`);
    for (const text of label.closest('.label')?.querySelectorAll('text') ?? []) {
      if (!contains(a, rect(text))) faults.push(`${name(label)} overflows`);
    }
    for (const other of labels.slice(i + 1)) {
      const b = rect(other);
      const depth = Math.min(
        a.right - b.left,
        b.right - a.left,
        a.bottom - b.top,
        b.bottom - a.top,
      );
      if (depth > 1) faults.push(`${name(label)} overlaps ${name(other)}`);
    }
    const box = withoutStroke(label);
    // A mark stands on the edge of its node.
    for (const disc of label.matches(marks) ? [] : shown('.node .disc')) {
      const { left, top, width } = withoutStroke(disc);
      const [x, y] = [left + width / 2, top + width / 2];
      const gap = Math.hypot(
        Math.max(0, box.left - x, x - box.right),
        Math.max(0, box.top - y, y - box.bottom),
      );
      if (gap < width / 2 - 1) faults.push(`${name(label)} covers ${name(disc)}`);
    }
  }
  for (const control of stage.querySelectorAll(
    '.toolbar, .key-form, .task-controls, .lesson-time',
  )) {
    const drawing = stage.querySelector('svg.ring');
    // With `display: contents`, only its children have boxes.
    const boxes = [control, ...control.children].map(rect).filter(({ width }) => width > 0);
    if (drawing && boxes.some(({ top }) => top < rect(drawing).bottom - 1)) {
      faults.push(`${control.textContent} is on the drawing`);
    }
  }
  return faults;
}
