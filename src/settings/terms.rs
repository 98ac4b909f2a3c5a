//! What stands in a scenario again and again: names, keys, moments, numbers.

use super::form::object;
use super::scalar::{Between, Fraction, INTERVAL_MS_MAX, Millis, Shape, Text, Whole};
use crate::data::limits;

pub const UNTIL_MS_MAX: u64 = limits::UNTIL_MS_MAX;
pub const KEY_BYTES_MAX: usize = limits::KEY_BYTES_MAX;
const NAME_BYTES_MAX: usize = 64;
const COUNT_MAX: u64 = 9_007_199_254_740_991;

pub type Name = Text<1, NAME_BYTES_MAX>;
pub type ZoneText = Text<0, NAME_BYTES_MAX>;
pub type KeyText = Text<1, KEY_BYTES_MAX>;
/// What a future is called.
pub type ChanceWord = Text<1, NAME_BYTES_MAX>;
pub type Interval = Millis<1, INTERVAL_MS_MAX>;
/// A number that is no time; the same is read.
pub type Exponent = Millis<0, 4>;
pub type Moment = Millis<0, UNTIL_MS_MAX>;
pub type Quorum = Whole<1, { limits::REPLICAS_MAX as u64 }>;
pub type Count = Whole<0, COUNT_MAX>;

object! {
    /// Network latency, loss, duplication and corruption. In a script, omitted fields keep their
    /// current values.
    NetworkForm, "an object with latency_ms, loss, duplicate, corrupt and others" {
        /// The one-way latency of a message, as [low, high] in milliseconds. Default: [1, 10].
        latency_ms: Option<Between> = default,
        /// The latency distribution of a write from coordinator to replica, overriding
        /// `latency_ms`. The probabilities must add up to 1. An empty list removes the override.
        put_ms: Option<Vec<PartForm>> = default,
        /// Like `put_ms`, for write acknowledgements.
        put_answer_ms: Option<Vec<PartForm>> = default,
        /// Like `put_ms`, for read requests.
        get_ms: Option<Vec<PartForm>> = default,
        /// Like `put_ms`, for read responses.
        get_answer_ms: Option<Vec<PartForm>> = default,
        /// Extra latency for messages between zones. Default: 0.
        between_zones_ms: Option<Millis<0, INTERVAL_MS_MAX>> = default,
        /// The probability that a message is lost. Default: 0.
        loss: Option<Fraction> = default,
        /// The probability that a message arrives twice. Default: 0.
        duplicate: Option<Fraction> = default,
        /// The probability that a message is corrupted, so that its receiver discards it. Default:
        /// 0.
        corrupt: Option<Fraction> = default,
    }

    /// One component of a latency distribution. Give either `pareto` or `exponential`.
    PartForm, "an object with p, and with pareto or exponential" {
        /// The probability of this component.
        p: Fraction,
        pareto: Option<ParetoForm> = default,
        exponential: Option<ExponentialForm> = default,
    }

    /// A Pareto distribution: the latency exceeds x ms with probability (xm / x)^alpha.
    ParetoForm, "an object with xm and alpha" {
        /// The minimum latency, in milliseconds.
        xm: Shape,
        /// The shape: smaller values give a longer tail.
        alpha: Shape,
    }

    /// An exponential distribution with a mean of 1 / lambda ms.
    ExponentialForm, "an object with lambda" {
        /// The rate per millisecond.
        lambda: Shape,
    }
}
