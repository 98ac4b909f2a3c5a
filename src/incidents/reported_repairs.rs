//! Follows the repair of each key of a live ring, also while some of its replicas cannot be asked.

use std::collections::BTreeMap;

use super::repairs::{Need, Replica};
use crate::base::blob::Key;
use crate::base::id::NodeId;

/// The replicas that needed a copy of each key, as of the latest check.
#[derive(Debug, Default)]
pub struct ReportedRepairs(BTreeMap<Key, Vec<NodeId>>);

impl ReportedRepairs {
    /// Returns what a key needs as far as its repair goes, and records who lacks it.
    ///
    /// A replica that is down makes the whole key's need unknown, which would end its repair
    /// uncounted. So the replicas that lacked the key in the `earlier` check decide: the repair is
    /// done once they have it, and still waits while they are the ones that cannot be asked.
    pub fn need(&mut self, earlier: &Self, key: &Key, replicas: &[(NodeId, Replica)]) -> Need {
        let need_of = |it: &(NodeId, Replica)| Need::of([it.1].into_iter());
        let need = Need::of(replicas.iter().map(|it| it.1));
        if need == Need::Copy {
            let lacking = replicas.iter().filter(|it| need_of(it) == Need::Copy);
            self.0.insert(key.clone(), lacking.map(|it| it.0).collect());
            return need;
        }
        let Some(lacked) = earlier.0.get(key).filter(|_| need > Need::Restart) else { return need };
        let own = Vec::from_iter(replicas.iter().filter(|it| lacked.contains(&it.0)).map(need_of));
        // A removal has given the key other replicas.
        if own.len() < lacked.len() {
            return need;
        }
        match own.into_iter().max() {
            Some(Need::Unknown) => {
                self.0.insert(key.clone(), lacked.clone());
                Need::Copy
            }
            Some(Need::Nothing) => Need::Nothing,
            _ => need,
        }
    }
}
