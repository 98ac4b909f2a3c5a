//! The animation frame of a real node.

use crate::base::time::Instant;
use crate::inspect::peer::PeerView;
use crate::wasm::frame::{self, FrameHead};

impl PeerView<'_> {
    /// The numbers of an animation frame; nothing is in flight that this node could know of.
    pub fn frame(&self, now: Instant, out: &mut Vec<f64>) {
        out.clear();
        out.resize(frame::HEADER, 0.0);
        out[FrameHead::Layout as usize] = frame::LAYOUT;
        out[FrameHead::Now as usize] = now.as_ms_f64();
        out[FrameHead::Handled as usize] = self.host.counts().taken as f64;
        out[FrameHead::NextEvent as usize] = self.host.next_notice() as f64;
        out[FrameHead::Nodes as usize] = self.members.len() as f64;
        out[FrameHead::Revision as usize] = self.host.next_notice() as f64;
        let view = self.host.view();
        for member in &self.members {
            let is_own = member.node == self.host.id();
            let is_suspected = !is_own && view.is_suspected(member.node);
            let own = |count: usize| if is_own { count as f64 } else { 0.0 };
            // In the order of `FrameNode`.
            out.extend([
                if is_suspected { frame::SUSPECTED } else { 0.0 },
                1.0,
                own(view.store().len()),
                own(view.hints().len()),
                0.0,
                0.0,
                0.0,
                0.0,
            ]);
        }
    }
}
