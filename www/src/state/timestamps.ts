/** Writes the timestamps of last write wins as times of day. */

/** A simulated ring's clocks start at zero, which people read as noon. */
const NOON_MS = 12 * 3_600_000;
/** A real node's timestamp, in milliseconds since 1970, is far above this. */
const SIMULATED_MAX_MS = 1e11;

/** For example "11:59:07.25". */
export function timeOfDay(timestamp_ms: number): string {
  const offset_ms =
    timestamp_ms < SIMULATED_MAX_MS
      ? NOON_MS
      : -60_000 * new Date(timestamp_ms).getTimezoneOffset();
  return new Date(Math.floor(timestamp_ms + offset_ms)).toISOString().slice(11, 22);
}
