//! Conversions to [`api`] types that the report and the page's queries share.

use crate::api::{self, Decimal, Entries};
use crate::base::blob::Position;
use crate::base::id::NodeId;
use crate::data::partitioning::Ends;
use crate::data::ring::Ring;
use crate::data::version::{Clock, Content, Version};
use crate::sim::machine::MachineState;
use crate::sim::op::Outcome;
use crate::sim::words::Names;
use crate::sim::world::World;

pub fn versions(names: &dyn Names, versions: &[Version]) -> Vec<api::Version> {
    versions.iter().map(|one| version(names, one)).collect()
}

pub fn version(names: &dyn Names, version: &Version) -> api::Version {
    let Content { value, metadata, is_tombstone } = &*version.content;
    api::Version {
        value: (!is_tombstone).then(|| value[..].into()),
        deleted: is_tombstone.then_some(true),
        clock: clock(names, &version.clock),
        metadata: (!metadata.is_empty()).then(|| Entries(metadata.clone())),
    }
}

pub fn clock(names: &dyn Names, clock: &Clock) -> Entries<u64> {
    Entries(clock.counters().map(|(actor, counter)| (names.actor_name(actor), counter)).collect())
}

/// Returns a node's suspicion level of each other node.
pub fn phis(world: &World, node: NodeId) -> Entries<Decimal> {
    let phis = world.view(node).into_iter().flat_map(|view| view.phis(world.now()));
    Entries(phis.map(|(other, phi)| (world.name(other), Decimal(f64::from(phi) / 1e3))).collect())
}

/// Returns where each partition ends, as a fraction of the circle, unless all are the same size.
pub fn ends(ring: &Ring) -> Option<Vec<f64>> {
    let Ends::At(ends) = ring.ends() else { return None };
    Some(ends.iter().map(|&end| Position(u128::from(end) << 64).turn()).collect())
}

/// Returns the error of a failed operation, and whether the operation certainly had no effect.
pub fn failure(outcome: &Outcome) -> Option<(&str, bool)> {
    match outcome {
        Outcome::Refused(error) => Some((error, true)),
        Outcome::Timeout(error) => Some((error, false)),
        Outcome::Pending | Outcome::Ok => None,
    }
}

impl From<&Outcome> for api::Outcome {
    fn from(outcome: &Outcome) -> Self {
        match outcome {
            Outcome::Pending => Self::Pending,
            Outcome::Ok => Self::Ok,
            Outcome::Refused(_) => Self::Refused,
            Outcome::Timeout(_) => Self::Timeout,
        }
    }
}

impl From<MachineState> for api::NodeState {
    fn from(state: MachineState) -> Self {
        match state {
            MachineState::Up => Self::Up,
            MachineState::Crashed => Self::Crashed,
            MachineState::Paused => Self::Paused,
            MachineState::Left => Self::Left,
        }
    }
}
