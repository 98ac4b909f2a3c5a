//! The queries of [`inspect`] as untyped JSON, kept for programs written against 0.3.

use crate::base::id::NodeId;
use crate::base::time::Instant;
use crate::inspect::{self, peer::PeerView};
use crate::sim::faults::Fault;
use crate::sim::json::Json;
use crate::sim::log::LogEvent;
use crate::sim::op::OpRecord;
use crate::sim::setup::Setup;
use crate::sim::timeline::beats::Beat;
use crate::sim::why::Why;
use crate::sim::world::World;

macro_rules! untyped {
    ($($module:ident { $($name:ident($($argument:ident: $type:ty),*);)* $(@ $item:item)? })*) => {$(
        #[doc = concat!("[`inspect::", stringify!($module), "`] with untyped results.")]
        pub mod $module {
            use super::*;
            $($item)?
            // Inline, so that they are compiled only for a program that calls them.
            $(#[inline] pub fn $name($($argument: $type),*) -> Json {
                Json::of(&inspect::$module::$name($($argument),*))
            })*
        }
    )*};
}

untyped! {
    beliefs { beliefs(world: &World); ages(world: &World); }
    lineage { lineage(world: &World, name: &str); }
    message { message(world: &World, id: u64); }
    sequence { sequence(world: &World, name: &str); }
    trees {
        trees(world: &World, name: &str, node: Option<NodeId>);
        @ pub use crate::inspect::trees::next_difference;
    }
    views {
        ring(world: &World, until_ms: f64, scenario_end_ms: f64);
        fault(setup: &Setup, fault: &Fault);
        key(world: &World, name: &str);
        node(world: &World, id: NodeId);
        op(world: &World, op: &OpRecord);
        event(world: &World, event: &LogEvent);
        beat(beat: &Beat);
        marks(world: &World, from: u64, max: usize);
        why(why: &Why);
        @ pub use crate::inspect::views::{Holder, holders};
    }
}

impl PeerView<'_> {
    pub fn ring(&self) -> Json {
        Json::of(&self.ring_view())
    }

    pub fn node(&self, index: usize) -> Option<Json> {
        self.node_view(index).as_ref().map(Json::of)
    }

    pub fn key(&self, name: &str) -> Json {
        Json::of(&self.key_view(name, &[]))
    }

    pub fn events(&self, from: u64, max: usize) -> Json {
        Json::of(&self.log(from, max))
    }

    pub fn state(&self, now: Instant) -> Json {
        Json::of(&self.state_view(now))
    }
}
