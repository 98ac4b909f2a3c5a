//! Why, also for what has left the log's window: the run is played again up to there.

use crate::sim::timeline::Timeline;
use crate::sim::why::{About, Why, makers, subject, why};
use crate::sim::world::World;

/// Grounds further back than so many events are not looked for.
const BACK_MAX: u64 = 200_000;
/// What lies so near before an event is nearly always all that led to it.
const BACK: u64 = 10_000;

impl Timeline {
    /// As [`why`], of the whole run.
    pub fn why(&self, about: &About) -> Why {
        let told = why(&self.world, about);
        if !told.is_cut_short {
            return told;
        }
        match about {
            About::Event(id) => self.why_long_ago(*id).unwrap_or(told),
            About::Key(key) if !makers(&self.world, key).is_empty() => {
                let puts = makers(&self.world, key).into_iter();
                let asked = puts.filter_map(|put| self.why_long_ago(put)?.sentences.pop());
                let mut sentences: Vec<_> = asked.collect();
                sentences.sort_by_key(|sentence| sentence.event);
                Why { sentences, is_cut_short: false }
            }
            _ => match self.last_subject(about) {
                Some(id) => self.why_long_ago(id).unwrap_or(told),
                None => told,
            },
        }
    }

    /// The newest event that a question is about: the windows of the checkpoints overlap.
    fn last_subject(&self, about: &About) -> Option<u64> {
        let past =
            self.checkpoints.all().iter().rev().filter(|past| past.now() <= self.world.now());
        let known = [&self.world].into_iter().chain(past).find_map(|past| subject(past, about));
        known.map(|event| event.id)
    }

    fn why_long_ago(&self, id: u64) -> Option<Why> {
        let mut back = BACK;
        loop {
            let world = self.again(id.saturating_sub(back), id)?;
            let told = why(&world, &About::Event(id));
            if !told.is_cut_short || back >= id.min(BACK_MAX) {
                return Some(told);
            }
            back *= 5;
        }
    }

    /// The run up to this event, with a log of everything from `first` on.
    fn again(&self, first: u64, last: u64) -> Option<World> {
        let is_before = |past: &&World| past.log().next_id() <= first;
        let past = self
            .checkpoints
            .all()
            .iter()
            .rev()
            .find(is_before)
            .or(self.checkpoints.all().first())?;
        let mut world = past.clone();
        world.set_setup(self.scenario.setup());
        world.log_mut().forget_nothing();
        while world.log().next_id() <= last && world.step() {}
        Some(world)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::id::NodeId;
    use crate::base::time::{Instant, Span};
    use crate::sim::scenario::Scenario;
    #[cfg(target_arch = "wasm32")]
    use wasm_bindgen_test::wasm_bindgen_test as test;

    #[test]
    fn what_has_left_the_log_is_explained_as_it_was_then() {
        let text = r#"{ "version": 1, "seed": "mallard-42", "config": { "nodes": 6 }, "script": [
            { "at_ms": 200, "put": { "key": "cart:ann", "value": "milk", "via": "A" } },
            { "at_ms": 900, "crash": { "node": "B" } } ], "until_ms": 3600000 }"#;
        let mut timeline = Timeline::new(Scenario::from_json(text).expect("the scenario is good"));
        let at = |ms| Instant::ZERO + Span::from_ms(ms);
        timeline.advance(at(60_000), u64::MAX);
        let belief = About::Belief { node: NodeId(0), whom: NodeId(1) };
        let asked = [About::Op(0), belief];
        let early = asked.each_ref().map(|about| timeline.why(about));
        assert!(early.iter().all(|told| !told.sentences.is_empty()), "{early:?}");
        timeline.advance(at(2_400_000), u64::MAX);
        assert!(why(timeline.world(), &asked[0]).sentences.is_empty(), "the log has forgotten it");
        assert_eq!(asked.each_ref().map(|about| timeline.why(about)), early);
    }
}
