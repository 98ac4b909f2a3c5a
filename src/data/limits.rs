//! The limits that more than one layer enforces. Each is defined only here.
//!
//! The build copies them to `www/shared/generated/limits.ts` for the HTTP API and the page, so each
//! must be a plain number.

/// The longest key, in bytes.
pub const KEY_BYTES_MAX: usize = 1_024;
/// The largest value together with its metadata, in bytes.
pub const VALUE_BYTES_MAX: usize = 1_048_576;
/// The most siblings of one key.
pub const SIBLINGS_MAX: usize = 256;
/// The most entries of a vector clock.
pub const CLOCK_ENTRIES_MAX: usize = 256;
/// The most entries of the history that a dotted record keeps beside its versions.
pub const HISTORY_ENTRIES_MAX: usize = 3_072;
/// The largest N, and so the largest R and W.
pub const REPLICAS_MAX: usize = 16;
/// The largest frame or packet: a value with its key, clocks and metadata, and some room.
pub const FRAME_BYTES_MAX: usize = 1_310_720;
/// The most keys in one page of an export.
pub const PAGE_KEYS_MAX: u32 = 1_000;
/// The largest scenario file, in bytes: 500 MiB, which is about the longest string of JavaScript.
pub const SCENARIO_BYTES_MAX: u64 = 524_288_000;
/// The longest simulated run, in milliseconds.
pub const UNTIL_MS_MAX: u64 = 36_000_000;
/// The most positions in a hash space with given numbers.
pub const POSITIONS_MAX: u32 = 4_096;
