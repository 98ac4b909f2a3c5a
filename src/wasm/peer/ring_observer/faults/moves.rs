//! The replicas that a live ring's latest joins and removals move, as its checks show them.

use std::rc::Rc;

use crate::api::capacity::Rebalancing;
use crate::api::health::KeyMark;
use crate::base::blob::Position;
use crate::data::view::View;
use crate::incidents::rebalancing;

#[derive(Default)]
pub(super) struct Moves {
    /// Absent unless the latest check has listed the keys.
    pub latest: Option<Rebalancing>,
    /// The latest view in which no partition was moving.
    settled: Option<Rc<View>>,
    /// The settled view before the latest change of members.
    before: Option<Rc<View>>,
}

impl Moves {
    pub fn on_check(&mut self, view: &Rc<View>, keys: &[KeyMark]) {
        let members = |view: &View| Vec::from_iter(view.joined().map(|member| member.node));
        if self.settled.as_ref().is_some_and(|settled| members(settled) != members(view)) {
            self.before = self.settled.clone();
        }
        if !view.ring().is_moving() {
            self.settled = Some(view.clone());
        }
        let positions = &mut keys.iter().map(|mark| Position::of(mark.key.as_bytes()));
        let before = self.before.as_ref().filter(|_| !keys.is_empty());
        self.latest = before.and_then(|before| rebalancing::between(before, view, positions));
    }
}
