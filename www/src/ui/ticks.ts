/** The time axis that the timeline and the comparison share. */

/** Axis marks: about eight of them, at whole seconds. */
export function ticksOf(span: number): number[] {
  const step = span / 8;
  return Array.from({ length: 7 }, (_, i) => (i + 1) * step);
}
