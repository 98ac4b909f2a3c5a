//! Times the recovery from one fault while another lasts, so that the ring cannot become healthy.

use super::census::Census;
use crate::api::health::{PartialRecovery, RingHealth};
use crate::base::id::NodeId;
use crate::base::time::Instant;
use crate::incidents::repairs::Need;
use crate::sim::world::World;

#[derive(Clone, Debug, Default)]
pub(super) struct PartialMeter {
    pub latest: Option<PartialRecovery>,
    /// The nodes that were down, and the cuts, at the previous check.
    faults: usize,
}

impl PartialMeter {
    /// `dated` is the date of a recovery that ends now.
    pub fn on_check(
        &mut self,
        world: &World,
        (census, health): (&Census, &RingHealth),
        at: Instant,
        dated: Instant,
    ) {
        let faults = health.outstanding.down.len() + world.cuts().len();
        if faults < std::mem::replace(&mut self.faults, faults) {
            // It continues one that is unfinished.
            let open = self.latest.filter(|it| it.to_ms.is_none());
            self.latest = open.or(Some(PartialRecovery { from_ms: at.as_ms_f64(), to_ms: None }));
        }
        if let Some(PartialRecovery { from_ms, to_ms: to_ms @ None }) = &mut self.latest
            && !world.can_deliver_hints()
            && !world.can_copy_keys(census)
        {
            let has_had_work = at.as_ms_f64() > *from_ms;
            *to_ms = Some(if has_had_work { dated.as_ms_f64() } else { *from_ms });
        }
    }
}

impl World {
    fn are_in_touch(&self, from: NodeId, to: NodeId) -> bool {
        self.machine(from).is_up() && self.can_reach(from, to)
    }

    fn can_deliver_hints(&self) -> bool {
        let can_deliver = |holder| {
            self.hint_store(holder).targets().any(|(target, _)| self.are_in_touch(holder, target))
        };
        self.repairs().hinted_handoff && self.participants().any(can_deliver)
    }

    /// Returns whether anti-entropy can give a running replica a key that no hint will bring.
    fn can_copy_keys(&self, census: &Census) -> bool {
        let mut short = census.impaired.notable().filter(|(_, health)| health.need == Need::Copy);
        self.repairs().anti_entropy
            && short.any(|(key, health)| {
                let replicas = self.replicas_of(key).iter();
                let mut sources = replicas.filter(|node| !health.lacking.contains(node));
                sources.any(|&from| health.lacking.iter().any(|&to| self.are_in_touch(from, to)))
            })
    }
}
