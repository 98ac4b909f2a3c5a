//! What the commands `fill` and `reads` have done.

api! {
    /// The progress of one such command.
    pub struct BatchProgress {
        /// The numbers of its first and its last key.
        pub from: u32,
        pub to: u32,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub hot: Option<String>,
        pub began_ms: f64,
        pub requests: u32,
        pub succeeded: u32,
        pub failed: u32,
    }

    pub struct Batches {
        /// Every `fill` so far, oldest first.
        pub fills: Vec<BatchProgress>,
        /// The latest `reads`.
        pub reads: Option<BatchProgress>,
        /// By node: how many of those reads it has answered from its own store.
        pub answered: Vec<u32>,
    }
}
