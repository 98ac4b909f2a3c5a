//! The result of a run, and of checking a scenario.

use super::{Decimal, Entries, LazyEntries, NodeState, Outcome, Value, Version};

api! {
    /// What `run --json` prints and the element's `state()` returns.
    pub struct WorldState<'a> {
        pub digest: String,
        pub now_ms: Decimal,
        pub events: u64,
        pub ops: LazyEntries<'a, WorldOp<'a>>,
        pub nodes: LazyEntries<'a, WorldNode<'a>>,
        pub counters: Entries<u64>,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub load: Option<LoadView>,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub without_effect: Option<Vec<IgnoredCommand<'a>>>,
        pub invariants: Vec<Invariant<'a>>,
        pub expects: Vec<Expectation<'a>>,
    }

    /// An operation. Only simulated rings report `started_ms` and `replicas`.
    pub struct WorldOp<'a> {
        pub outcome: Outcome,
        /// Always text in a scenario.
        #[cfg_attr(target_arch = "wasm32", tsify(type = "string"))]
        pub key: Value,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub coordinator: Option<&'a str>,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub started_ms: Option<f64>,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub latency_ms: Option<f64>,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub versions: Option<Vec<Version>>,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub replicas: Option<Vec<WorldReplica<'a>>>,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub error: Option<&'a str>,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub definite: Option<bool>,
    }

    pub struct WorldReplica<'a> {
        pub node: &'a str,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub stands_in_for: Option<&'a str>,
    }

    /// A node. The page omits `members`, `suspects` and `phi` in large rings.
    pub struct WorldNode<'a> {
        pub state: NodeState,
        pub keys: Entries<Vec<Version>>,
        pub hints: Vec<WorldHint<'a>>,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub members: Option<Vec<&'a str>>,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub suspects: Option<Vec<&'a str>>,
        pub partitions: usize,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub merkle_root: Option<String>,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub queue: Option<usize>,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub phi: Option<Entries<Decimal>>,
    }

    pub struct WorldHint<'a> {
        #[serde(rename = "for")]
        pub target: &'a str,
        /// Always text in a scenario.
        #[cfg_attr(target_arch = "wasm32", tsify(type = "string"))]
        pub key: Value,
    }

    pub struct IgnoredCommand<'a> {
        pub at_ms: Decimal,
        pub why: &'a str,
    }

    pub struct Invariant<'a> {
        pub name: &'a str,
        pub class: &'a str,
        pub paper: &'a str,
        pub ok: bool,
        /// Absent if the run never exercised the invariant.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub armed_since_ms: Option<Decimal>,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub count: Option<u64>,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub broken: Option<Violation<'a>>,
    }

    pub struct Violation<'a> {
        pub at_ms: Decimal,
        pub event: u64,
        pub what: &'a str,
    }

    pub struct Expectation<'a> {
        pub at_ms: Decimal,
        pub ok: bool,
        pub why: &'a str,
    }

    /// What the workloads measured.
    pub struct LoadView {
        pub reads: Latencies,
        pub writes: Latencies,
        pub refused: u64,
        pub timed_out: u64,
        /// Requests that were never sent because too many were in flight.
        pub dropped: u64,
        pub ops_per_second: f64,
        /// How many reads returned one, two, three and more versions.
        pub versions: Vec<u64>,
        pub own_writes_missed: u64,
        pub items_returned: u64,
        pub items_lost: u64,
    }

    /// The times are null if `count` is 0.
    pub struct Latencies {
        pub count: u64,
        pub mean_ms: Option<f64>,
        pub p99_ms: Option<f64>,
        pub p999_ms: Option<f64>,
        pub max_ms: Option<f64>,
    }

    /// Workload latencies over time.
    pub struct LatencySeries {
        pub width_ms: f64,
        pub slices: Vec<LatencySlice>,
    }

    pub struct LatencySlice {
        pub at_ms: f64,
        pub reads: Latencies,
        pub writes: Latencies,
    }

    /// The result of checking a scenario's text. Ranges count UTF-16 code units.
    #[serde(untagged)]
    pub enum ScenarioCheck {
        Valid(ValidScenario),
        Invalid(ScenarioError),
    }

    pub struct ValidScenario {
        /// The scenario as strict JSON.
        pub scenario: String,
        /// The range of each script entry in the original text.
        pub lines: Vec<[usize; 2]>,
    }

    pub struct ScenarioError {
        pub path: String,
        pub found: String,
        pub allowed: String,
        pub place: [usize; 2],
        /// The nearest allowed value, if a number is out of range.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub nearest: Option<String>,
    }
}
