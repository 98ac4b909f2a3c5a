// Generated from src/data/limits.rs by the build. Do not edit.

/** The longest key, in bytes. */
export const KEY_BYTES_MAX = 1_024;
/** The largest value together with its metadata, in bytes. */
export const VALUE_BYTES_MAX = 1_048_576;
/** The most siblings of one key. */
export const SIBLINGS_MAX = 256;
/** The most entries of a vector clock. */
export const CLOCK_ENTRIES_MAX = 256;
/** The most entries of the history that a dotted record keeps beside its versions. */
export const HISTORY_ENTRIES_MAX = 3_072;
/** The largest N, and so the largest R and W. */
export const REPLICAS_MAX = 16;
/** The largest frame or packet: a value with its key, clocks and metadata, and some room. */
export const FRAME_BYTES_MAX = 1_310_720;
/** The most keys in one page of an export. */
export const PAGE_KEYS_MAX = 1_000;
/** The largest scenario file, in bytes: 500 MiB, which is about the longest string of JavaScript. */
export const SCENARIO_BYTES_MAX = 524_288_000;
/** The longest simulated run, in milliseconds. */
export const UNTIL_MS_MAX = 36_000_000;
/** The most positions in a hash space with given numbers. */
export const POSITIONS_MAX = 4_096;
