//! What clients got for their requests.

api! {
    /// The outcome of a finished request. A write is *due* if it was acknowledged before the read
    /// began.
    #[derive(Copy, PartialEq, Eq)]
    #[serde(rename_all = "snake_case")]
    pub enum RequestOutcome {
        /// An acknowledged write, or a read to which nothing below applies.
        Current,
        /// A read that has every due write, and returned more than one version.
        Siblings,
        /// A read that lacks a due write.
        Stale,
        /// A read that lacks a due write, and returned no version.
        Missing,
        /// The request was refused, or timed out.
        Failed,
    }

    #[derive(Copy, Default, PartialEq, Eq)]
    pub struct OutcomeCounts {
        pub current: u32,
        pub siblings: u32,
        pub stale: u32,
        pub missing: u32,
        pub failed: u32,
    }

    #[derive(Copy, Default, PartialEq, Eq)]
    pub struct WriteCounts {
        pub acknowledged: u32,
        pub failed: u32,
    }

    /// The latency of the requests that succeeded. Each figure is at most 1% too high.
    #[derive(Copy, PartialEq)]
    pub struct LatencyPercentiles {
        pub median_ms: f64,
        pub p99_ms: f64,
    }

    /// The outcomes of the requests that have finished since `from_ms`.
    #[derive(Default, PartialEq)]
    pub struct Outcomes {
        pub from_ms: f64,
        pub reads: OutcomeCounts,
        /// Puts and deletes.
        pub writes: WriteCounts,
        /// The visits that meant to change a cart. One fails if its read or its write does.
        pub changes: WriteCounts,
        /// The stale and missing reads that lack only lost writes, so that no repair can help.
        pub reads_after_loss: u32,
        /// The reads that lack a due write which the writers of their versions never saw, and which
        /// some node still stores. Unlike `reads`, this judges every versioning alike.
        pub reads_lacking_stored_write: u32,
        /// The items that were in a cart again after their checkout or removal.
        pub items_returned: u32,
        /// The acknowledged writes that were lost with disks, or discarded by the versioning.
        pub writes_lost: u32,
        pub read_latency: Option<LatencyPercentiles>,
        pub write_latency: Option<LatencyPercentiles>,
    }

    /// The requests that arrived on one side of a network partition, and finished during it.
    #[derive(Default)]
    pub struct SideOutcomes {
        pub changes: WriteCounts,
        /// As in [`Outcomes::reads_lacking_stored_write`].
        pub stale_reads: u32,
        /// In a simulated run: the latest few, by their ordinals among all its stale reads.
        pub stale_examples: Vec<u32>,
        /// The same for the failed changes, among all failed requests.
        pub failed_examples: Vec<u32>,
    }

    /// The stale reads in the first 20 seconds after the latest action, and in the latest 20.
    pub struct StaleTrend {
        pub first: StaleShare,
        pub latest: StaleShare,
    }

    #[derive(Copy, Default)]
    pub struct StaleShare {
        /// As in [`Outcomes::reads_lacking_stored_write`].
        pub stale: u32,
        /// The reads that were answered.
        pub reads: u32,
    }

    /// The outcome of a read on a real ring.
    pub struct JudgedRead {
        pub outcome: RequestOutcome,
        /// The values of the due writes that it lacks.
        pub lacks: Vec<String>,
        /// Whether all of those are lost.
        pub is_after_loss: bool,
        /// The bought items that have come back.
        pub returned: Vec<String>,
    }

    /// The path of a request that has just finished. Nodes are given by their index.
    pub struct SampledRequest {
        pub id: String,
        pub is_read: bool,
        pub outcome: RequestOutcome,
        /// Rises from 0 to 1 while the request is in the sample.
        pub age: f64,
        /// The coordinator or, if there was none, the node that the client contacted.
        pub node: u32,
        /// The replicas and the fallback nodes that responded.
        pub replicas: Vec<u32>,
        pub fallbacks: Vec<u32>,
        /// The replicas that a fallback node replaced, or that a failed request did not hear from.
        pub unreached: Vec<u32>,
    }
}

impl RequestOutcome {
    /// Returns the outcome of a read that has succeeded.
    pub fn of_read(lacks_due_write: bool, versions: usize) -> RequestOutcome {
        match (lacks_due_write, versions) {
            (true, 0) => RequestOutcome::Missing,
            (true, _) => RequestOutcome::Stale,
            (false, 0 | 1) => RequestOutcome::Current,
            (false, _) => RequestOutcome::Siblings,
        }
    }
}

impl OutcomeCounts {
    pub fn add(&mut self, outcome: RequestOutcome) {
        *match outcome {
            RequestOutcome::Current => &mut self.current,
            RequestOutcome::Siblings => &mut self.siblings,
            RequestOutcome::Stale => &mut self.stale,
            RequestOutcome::Missing => &mut self.missing,
            RequestOutcome::Failed => &mut self.failed,
        } += 1;
    }

    pub fn add_all(&mut self, other: OutcomeCounts) {
        self.current += other.current;
        self.siblings += other.siblings;
        self.stale += other.stale;
        self.missing += other.missing;
        self.failed += other.failed;
    }
}
