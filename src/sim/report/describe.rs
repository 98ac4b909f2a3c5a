//! Conversions to [`api`] types that the report and the page's queries share.

use crate::api::{self, Decimal, Entries};
use crate::base::id::NodeId;
use crate::describe::notice::Names;
use crate::sim::machine::MachineState;
use crate::sim::network::Cut;
use crate::sim::op::Outcome;
use crate::sim::world::World;

/// Returns a node's suspicion level of each other node.
pub fn phis(world: &World, node: NodeId) -> Entries<Decimal> {
    let phis = world.view(node).into_iter().flat_map(|view| view.phis(world.now()));
    Entries(phis.map(|(other, phi)| (world.name(other), Decimal(f64::from(phi) / 1e3))).collect())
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

impl From<&Cut> for api::Cut {
    fn from(cut: &Cut) -> api::Cut {
        api::Cut {
            from: cut.from().map(|node| node.0).collect(),
            to: cut.to().map(|node| node.0).collect(),
            one_way: cut.one_way,
        }
    }
}
