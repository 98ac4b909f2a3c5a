//! What a run's script has done, and the settings that it runs under.

use super::Quorum;
use super::observer::FlagOrWord;

api! {
    #[derive(Copy, PartialEq, Eq)]
    #[serde(rename_all = "kebab-case")]
    pub enum ActionKind {
        /// A crash that keeps the disk.
        Kill,
        /// A crash that loses the disk.
        Erase,
        /// A crash that restores the disk from its backup.
        Restore,
        Pause,
        Slow,
        Skew,
        FullDisk,
        FailingDisk,
        SlowDisk,
        Cut,
        Clog,
        /// One message is dropped or held.
        Message,
        Latency,
        Loss,
        Duplicates,
        Damage,
        Join,
        Leave,
        Restart,
        Resume,
        RepairDisk,
        Reconnect,
        Heal,
        Workload,
        Shop,
        Traffic,
        Switch,
    }

    /// The effect of a command other than a request. A command without an effect has none.
    pub struct RunAction {
        pub kind: ActionKind,
        /// Its node, or one side of the links that it affects. Empty if it affects the whole ring.
        pub nodes: Vec<String>,
        /// The other side of those links.
        pub others: Vec<String>,
        pub from_ms: f64,
        /// Absent while the end is unknown. Equal to `from_ms` for an action without a duration.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub to_ms: Option<f64>,
        /// If the node was removed during its fault: when the fault stopped mattering to the ring.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub removed_ms: Option<f64>,
        /// Whether the user issued it. Otherwise it came with the scenario.
        pub is_own: bool,
        /// If it begins a fault: a label, such as "E crashed".
        #[serde(skip_serializing_if = "Option::is_none")]
        pub fault: Option<String>,
        /// For a shop or a change of traffic: the shoppers' settings from then on.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub shop: Option<ShopSettings>,
    }

    /// The fields of a `shop` command.
    pub struct ShopSettings {
        pub carts: u32,
        pub requests_per_second: u32,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub away: Option<f64>,
    }

    /// The settings in force, with the names and values of a scenario's `config`.
    pub struct RunSettings {
        #[cfg_attr(target_arch = "wasm32", tsify(type = r#""paper" | "production""#))]
        pub profile: &'static str,
        pub n: usize,
        pub r: usize,
        pub w: usize,
        pub quorum: Quorum,
        #[cfg_attr(
            target_arch = "wasm32",
            tsify(type = r#""vector-clock" | "record-clock" | "dotted" | "last-write-wins""#)
        )]
        pub versioning: &'static str,
        pub clock_entries_max: usize,
        #[cfg_attr(target_arch = "wasm32", tsify(type = r#""server" | "client""#))]
        pub coordination: &'static str,
        pub client_poll_ms: Option<f64>,
        pub forward_puts: bool,
        pub safe_recovery: bool,
        #[cfg_attr(target_arch = "wasm32", tsify(type = r#""gossip" | "local""#))]
        pub failure_detection: &'static str,
        #[cfg_attr(target_arch = "wasm32", tsify(type = r#"boolean | "blocking""#))]
        pub read_repair: FlagOrWord,
        pub hinted_handoff: bool,
        pub anti_entropy: bool,
        pub gossip_interval_ms: f64,
        pub handoff_interval_ms: f64,
        pub anti_entropy_interval_ms: f64,
        pub request_timeout_ms: f64,
        pub replica_timeout_ms: f64,
        pub suspect_after_ms: f64,
        /// Null if tombstones are kept for good.
        pub reap_after_ms: Option<f64>,
        pub suspect_phi: Option<f64>,
        pub write_buffer: usize,
        pub write_buffer_flush_ms: f64,
        pub durable_replica: bool,
        pub admission_control: bool,
        pub admission_p99_ms: f64,
        pub service_ms: f64,
        pub queue_max: usize,
        pub load_shedding: bool,
        pub balance_zones: bool,
    }
}
