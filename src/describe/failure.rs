//! Describes a failed request.

use crate::base::prose::count;
use crate::protocol::config::Config;
use crate::protocol::message::{Failure, FailureReason};

/// Says why a request failed, as a clause.
pub fn of_failure(failure: &Failure, config: &Config) -> String {
    let Failure { reason, needed, reached } = *failure;
    match reason {
        FailureReason::TooFewHealthy => {
            let noun = if config.quorum.counts_stand_ins() { "node" } else { "primary replica" };
            if reached == 0 {
                return format!("the quorum is {needed}, but no {noun} appears to be up");
            }
            let nodes = count(reached, noun);
            let verb = if reached == 1 { "appears" } else { "appear" };
            format!("the quorum is {needed}, but only {nodes} {verb} to be up")
        }
        FailureReason::Timeout if reached == 0 => "no replica responded in time".into(),
        FailureReason::Timeout => {
            format!("{reached} of {} arrived in time", count(needed, "required response"))
        }
        FailureReason::Overloaded => "the coordinator is overloaded; try again later".into(),
        FailureReason::BadQuorum => {
            format!("a quorum of {needed} is out of range; use 1 to {}", config.n)
        }
        FailureReason::NotAMember => "the node is not a member of the ring".into(),
        FailureReason::NoPrimary => {
            "no primary replica could be asked, so the node cannot tell whether the key exists"
                .into()
        }
        FailureReason::TooLarge => "the key or the value is too large".into(),
        FailureReason::TooManySiblings => {
            "the key has too many concurrent versions; read it, then write with the context that \
             the read returns"
                .into()
        }
        FailureReason::DiskFull => "the disk is full; delete some keys or add a node".into(),
    }
}
