/**
 * Time from top to bottom. What happens stands in proportion; a silence takes no more than a strip,
 * so that 100 ms of waiting do not press five messages into one line.
 */

export type Span = readonly [from: number, to: number];

export interface Piece {
  from: number;
  to: number;
  top: number;
  bottom: number;
  /** A silence that is drawn shorter than it was. */
  short: boolean;
}

/** The most that a silence takes. */
const SILENCE_PX = 40;
/** With many of them, all together take no more than this part. */
const SILENCES = 0.4;

/** Busy and silent stretches by turns, from the first moment to the last. */
function stretches(busy: readonly Span[]): { span: Span; silent: boolean }[] {
  const sorted = [...busy].sort((a, b) => a[0] - b[0]);
  const found: { span: Span; silent: boolean }[] = [];
  for (const [from, to] of sorted) {
    const last = found.at(-1);
    if (last && from <= last.span[1]) last.span = [last.span[0], Math.max(last.span[1], to)];
    else {
      if (last) found.push({ span: [last.span[1], from], silent: true });
      found.push({ span: [from, to], silent: false });
    }
  }
  return found;
}

/** Lays time out between two heights. */
export function piecesOf(busy: readonly Span[], top: number, bottom: number): Piece[] {
  const all = stretches(busy);
  const long = ({ span }: { span: Span }) => span[1] - span[0];
  const height = Math.max(1, bottom - top);
  const silences = all.filter(({ silent }) => silent).length;
  const strip = Math.min(SILENCE_PX, (height * SILENCES) / Math.max(1, silences));
  const short = new Set<object>();
  let perMs = 0;
  // With each silence that is cut short the others get more room, until none is too long.
  for (let before = -1; before < short.size;) {
    before = short.size;
    const rest = all.filter((one) => !short.has(one)).reduce((sum, one) => sum + long(one), 0);
    perMs = (height - short.size * strip) / Math.max(rest, 1e-6);
    for (const one of all) if (one.silent && long(one) * perMs > strip) short.add(one);
  }
  let y = top;
  return all.map((one) => {
    const isShort = short.has(one);
    const from = y;
    y += isShort ? strip : long(one) * perMs;
    return { from: one.span[0], to: one.span[1], top: from, bottom: y, short: isShort };
  });
}

/** How far down a moment stands; before the first and after the last it stays at the end. */
export function yOf(pieces: readonly Piece[], ms: number): number {
  const piece = pieces.find(({ to }) => ms <= to) ?? pieces.at(-1);
  if (!piece) return 0;
  const part = (ms - piece.from) / Math.max(piece.to - piece.from, 1e-9);
  return piece.top + Math.max(0, Math.min(1, part)) * (piece.bottom - piece.top);
}

const STEPS = [1, 2, 5];
const TICK_PX = 48;

/** Round moments, as many as have room; none within a silence that is cut short. */
export function ticksOf(pieces: readonly Piece[]): number[] {
  const shown = pieces.filter(({ short, top, bottom }) => !short && bottom > top);
  const widest = shown.sort((a, b) => b.bottom - b.top - (a.bottom - a.top))[0];
  if (!widest) return [];
  // Labels show whole milliseconds, so a finer step would repeat them.
  const least = Math.max(1, (TICK_PX * (widest.to - widest.from)) / (widest.bottom - widest.top));
  const tens = 10 ** Math.floor(Math.log10(least));
  const step = (STEPS.find((one) => one * tens >= least) ?? 10) * tens;
  const ticks: number[] = [];
  let last = Number.NEGATIVE_INFINITY;
  for (const { from, to } of shown.sort((a, b) => a.from - b.from)) {
    for (let n = Math.ceil(from / step); n * step <= to; n++) {
      const y = yOf(pieces, n * step);
      if (y - last < TICK_PX * 0.6) continue;
      ticks.push(n * step);
      last = y;
    }
  }
  return ticks;
}
