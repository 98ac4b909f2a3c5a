//! The results of the counterexample search.

api! {
    #[derive(Copy, PartialEq, Eq)]
    #[serde(rename_all = "lowercase")]
    pub enum SearchVerdict {
        /// No run within the bounds breaks the claim.
        None,
        Found,
        /// The limit on runs was reached first.
        Stopped,
        /// No run could have broken the claim.
        Untested,
    }

    /// What was searched. A verdict says nothing about runs outside these bounds.
    pub struct SearchBounds {
        pub faults: Vec<&'static str>,
        pub at_most: u32,
        pub from_ms: f64,
        pub until_ms: f64,
        pub nodes: u32,
        pub requests: u32,
        pub runs_max: u64,
    }

    /// One fault of a counterexample.
    pub struct SearchFault {
        pub kind: &'static str,
        pub at_ms: f64,
        pub text: String,
    }

    pub struct Counterexample {
        /// The node that each request is sent to, as one sentence.
        pub requests: String,
        pub faults: Vec<SearchFault>,
        /// How the claim is broken.
        pub violation: String,
        /// The run as an ordinary scenario, with a guide and an `expect` of the violation.
        #[cfg_attr(target_arch = "wasm32", tsify(type = "Record<string, unknown>"))]
        pub scenario: serde_json::Value,
        pub digest: String,
    }

    pub struct SearchResult {
        pub verdict: SearchVerdict,
        /// The verdict with its bounds, for people.
        pub summary: String,
        #[cfg_attr(target_arch = "wasm32", tsify(type = "string | Record<string, unknown>"))]
        pub claim: serde_json::Value,
        pub bounds: SearchBounds,
        /// Every run with up to this many faults was tried, and none broke the claim.
        pub complete_up_to: Option<u32>,
        pub runs_by_faults: Vec<u64>,
        /// Runs that could have broken the claim.
        pub runs_tested: u64,
        pub runs_with_failed_request: u64,
        /// Runs that broke the claim: at most 1, unless the search was exhaustive.
        pub runs_broken: u64,
        #[serde(flatten)]
        pub found: Option<Counterexample>,
    }

    pub struct SearchProgress {
        /// The number of faults in the runs that are being tried.
        pub faults: u32,
        /// Units of work with this number of faults.
        pub done: u64,
        pub total: u64,
        /// With any number of faults.
        pub runs: u64,
        pub is_finished: bool,
        pub text: String,
    }
}
