//! Records how news of one node spreads, and the faults that it meets.

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use std::mem::take;

use crate::api::gossip::{GossipFaults, GossipTrace};
use crate::base::id::NodeId;
use crate::gossip_log::rules_of;
use crate::sim::machine::MachineState;
use crate::sim::network::Cut;
use crate::sim::world::World;
use crate::sim::world::health::{GossipTap, Tap};

/// A replay stops at this many events, until they have been taken.
const EVENTS_MAX: usize = 50_000;

pub(crate) struct GossipRecorder {
    about: NodeId,
    trace: GossipTrace,
    machines: Vec<MachineState>,
    cuts: Vec<Cut>,
}

impl GossipRecorder {
    pub fn new(world: &World, about: NodeId) -> GossipRecorder {
        let rules = rules_of(world.config());
        let trace = GossipTrace { rules, events: Vec::new(), faults: Vec::new() };
        GossipRecorder { about, trace, machines: Vec::new(), cuts: Vec::new() }
    }

    /// Returns what has been recorded since the last call, so that a replay can go on for ever.
    pub fn take(&mut self) -> GossipTrace {
        let GossipTrace { rules, events, faults } = &mut self.trace;
        GossipTrace { rules: *rules, events: take(events), faults: take(faults) }
    }

    pub(super) fn is_full(&self) -> bool {
        self.trace.events.len() >= EVENTS_MAX
    }

    pub(super) fn start(&mut self, world: &World, tap: &mut Tap) {
        tap.gossip = Some(Box::new(GossipTap::starting(world, self.about)));
        self.record(world, tap);
        tap.clear();
    }

    pub(super) fn record(&mut self, world: &World, tap: &Tap) {
        self.trace.events.extend(tap.gossip.iter().flat_map(|gossip| &gossip.events));
        let machines = || world.machines.iter().map(|machine| machine.state);
        if machines().eq(self.machines.iter().copied()) && world.cuts() == self.cuts {
            return;
        }
        (self.machines, self.cuts) = (machines().collect(), world.cuts().to_vec());
        self.trace.faults.push(GossipFaults {
            at_ms: world.now.as_ms_f64(),
            machines: machines().map(Into::into).collect(),
            cuts: self.cuts.iter().map(Into::into).collect(),
        });
    }
}
