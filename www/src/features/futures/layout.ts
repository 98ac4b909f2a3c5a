/** Where 400 dots stand: the answer yes in rows, and the answer no in rows of its own below. */

export interface Dots {
  columns: number;
  /** From one dot to the next. */
  pitch: number;
  /** Where the two heads stand, and where their first rows do. */
  yes: number;
  no: number;
}

/** For a head above its rows. */
export const HEAD_PX = 40;
const PITCH_MAX = 20;

/** As large as fits: no dot is smaller than the others, and none is left out. */
export function dotsIn(width: number, height: number, runs: number, yes: number): Dots {
  const rowsOf = (columns: number) => Math.ceil(runs / columns) + 1;
  let columns = Math.max(1, Math.ceil(width / PITCH_MAX));
  const pitchOf = () => Math.min(PITCH_MAX, width / columns);
  while (columns < runs && rowsOf(columns) * pitchOf() > height - 2 * HEAD_PX) columns += 1;
  const pitch = pitchOf();
  const rows = Math.ceil(yes / columns);
  return { columns, pitch, yes: HEAD_PX, no: 2 * HEAD_PX + rows * pitch };
}
