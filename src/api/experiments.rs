//! The results of experiments.

use super::{KeyView, OpView};

api! {
    /// The throughput of a ring of one size.
    pub struct Growth {
        pub machines: u32,
        pub clients: u32,
        pub ops_per_second: f64,
        pub per_machine: f64,
        pub mean_ms: f64,
        pub p999_ms: f64,
        /// Messages and requests handled per operation.
        pub inputs_per_op: f64,
        /// Mean utilisation, from 0 to 1.
        pub busy: f64,
    }

    /// A point in one of the paper's figures.
    pub struct PaperPoint {
        pub series: &'static str,
        pub at: String,
        pub measured: f64,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub published: Option<f64>,
    }

    /// Staleness measured in the simulator.
    pub struct StalePlayed {
        /// For each delay after a write: the number of reads, and how many were stale.
        pub gets: Vec<[u32; 2]>,
        pub get_ms: Vec<f64>,
        pub put_ms: Vec<f64>,
    }

    /// Staleness predicted by the WARS model.
    pub struct StaleModel {
        pub step_ms: f64,
        /// The probability of a stale read, at every quarter of a step.
        pub stale: Vec<f64>,
        #[serde(flatten)]
        pub figures: StaleFigures,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub published: Option<StaleFigures>,
    }

    pub struct StaleFigures {
        pub get_p999_ms: f64,
        pub put_p999_ms: f64,
        /// The delay after which 99.9% of reads are up to date.
        pub fresh_after_ms: f64,
    }

    /// The result of one run with random faults.
    pub struct Tried {
        pub seed: u64,
        pub events: u64,
        /// The number of client requests.
        pub asked: usize,
        pub refused: usize,
        pub unanswered: usize,
        /// The first request that failed.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub first: Option<FailedOp>,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub broken: Option<FailedCheck>,
    }

    pub struct FailedOp {
        pub op: String,
        pub at_ms: f64,
    }

    pub struct FailedCheck {
        pub check: &'static str,
        pub why: String,
        pub at_ms: f64,
    }

    /// Two runs, compared up to the same time.
    pub struct Comparison {
        pub ends: [RunEnd; 2],
        #[serde(skip_serializing_if = "Option::is_none")]
        pub parted: Option<Divergence>,
    }

    /// The newest operations of a run, and their keys.
    pub struct RunEnd {
        pub ops: Vec<OpView>,
        pub keys: Vec<KeyView>,
    }

    pub struct Divergence {
        pub at_ms: f64,
        /// The first event of each run that the other run lacks.
        pub only: [Option<UniqueEvent>; 2],
    }

    pub struct UniqueEvent {
        pub at_ms: f64,
        pub text: String,
        pub node: Option<u32>,
    }
}
