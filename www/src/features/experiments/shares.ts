/** Shares of what was counted, and times, as the staleness panel says them. */

export type Counted = readonly [all: number, found: number];

/** Half the width of 95% of a normal distribution, in standard deviations. */
const Z = 1.96;

/** Where the true share lies with 95%: Wilson's interval, which also holds for none of all. */
export function interval([all, found]: Counted): [low: number, high: number] {
  if (!all) return [0, 1];
  const share = found / all;
  const middle = share + Z ** 2 / (2 * all);
  const half = Z * Math.sqrt((share * (1 - share)) / all + Z ** 2 / (4 * all ** 2));
  const within = 1 + Z ** 2 / all;
  return [Math.max(0, (middle - half) / within), Math.min(1, (middle + half) / within)];
}

export interface Times {
  mean: number;
  p99: number;
  p999: number;
}

export function times(all: readonly number[]): Times {
  const sorted = Float64Array.from(all).sort();
  const at = (part: number) => sorted[Math.max(0, Math.ceil(sorted.length * part) - 1)] ?? 0;
  const sum = sorted.reduce((total, time) => total + time, 0);
  return { mean: sum / Math.max(1, sorted.length), p99: at(0.99), p999: at(0.999) };
}

/** By how many percent the one is more than the other, with its sign. */
export function more(one: number, other: number | undefined): string {
  if (!other) return '–';
  const percent = (100 * (one / other - 1)).toFixed(1);
  return `${percent.startsWith('-') ? `−${percent.slice(1)}` : `+${percent}`}%`;
}
