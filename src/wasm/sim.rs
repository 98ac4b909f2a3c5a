//! The class that the page's worker owns: a timeline behind plain calls.

use wasm_bindgen::prelude::*;

use crate::base::blob::Key;
use crate::base::id::NodeId;
use crate::base::time::Instant;
use crate::inspect::{
    actions, beliefs, history, lineage, message, placement, sequence, settings, trees, views,
};
use crate::settings::bad_input::quoted;
use crate::sim::expect::Since;
use crate::sim::faults;
use crate::sim::goal::{Reached, play_until};
use crate::sim::op::Outcome;
use crate::sim::plan::Plan;
use crate::sim::report::Report;
use crate::sim::scenario::warnings::warnings;
use crate::sim::scenario::{Scenario, place};
use crate::sim::timeline::{StepKind, Timeline, beats};
use crate::sim::why::About;
use crate::sim::world::World;
use crate::wasm::{frame, heap, said, to_js};

mod health;
mod replay;

/// A simulated world with its timeline. Times are milliseconds of virtual time.
#[wasm_bindgen]
pub struct Sim {
    timeline: Timeline,
    frame: Vec<f64>,
    /// Where the present step of a guide began.
    since: Since,
}

#[wasm_bindgen]
impl Sim {
    /// A world from the JSON text of a scenario; throws what is wrong with it.
    #[wasm_bindgen(constructor)]
    pub fn new(scenario: &str) -> Result<Sim, JsError> {
        let scenario = Scenario::from_json(scenario).map_err(said)?;
        let timeline = Timeline::new(scenario);
        Ok(Sim { timeline, frame: Vec::new(), since: Since::default() })
    }

    /// Like the constructor, for a run that nobody inspects or rewinds. It needs far less memory.
    #[wasm_bindgen(js_name = withoutHistory)]
    pub fn without_history(scenario: &str) -> Result<Sim, JsError> {
        let timeline = Timeline::without_history(Scenario::from_json(scenario).map_err(said)?);
        Ok(Sim { timeline, frame: Vec::new(), since: Since::default() })
    }

    /// Makes the module trap instead of growing its memory beyond `bytes`.
    #[wasm_bindgen(js_name = limitMemory)]
    pub fn limit_memory(bytes: usize) {
        heap::limit(bytes);
    }

    /// Returns whether an allocation has failed, which explains a trap.
    #[wasm_bindgen(js_name = isOutOfMemory)]
    pub fn is_out_of_memory() -> bool {
        heap::is_exhausted()
    }

    /// What is wrong with the text of a scenario, and where; see the module `place`.
    #[wasm_bindgen(unchecked_return_type = "ScenarioCheck")]
    pub fn check(scenario: &str) -> Result<JsValue, JsError> {
        to_js(&place::check(scenario))
    }

    /// Returns the unknown requests and nodes in the guide of a scenario that `check` accepts.
    #[wasm_bindgen(js_name = unknownNames, unchecked_return_type = "ScenarioError[]")]
    pub fn unknown_names(scenario: &str) -> Result<JsValue, JsError> {
        to_js(&place::unknown_names(scenario))
    }

    /// Returns what is probably unintended in a scenario that `check` accepts.
    pub fn warnings(scenario: &str) -> Vec<String> {
        crate::settings::text::parse(scenario).map_or(Vec::new(), |json| warnings(&json))
    }

    /// Another run takes this one's place: as far as both are alike, nothing is played again. The
    /// first `given` lines of its script came with it.
    pub fn turn(&mut self, scenario: &str, given: u32) -> Result<(), JsError> {
        let scenario = Scenario::from_json(scenario).map_err(said)?;
        self.timeline.turn_to(scenario.given_first(given as usize));
        Ok(())
    }

    /// So many of the script's lines came with the scenario; the others are people's acts.
    pub fn given(&self) -> u32 {
        self.timeline.scenario().given() as u32
    }

    /// A seed nobody has used: a duck and a number, from the platform's randomness.
    #[wasm_bindgen(js_name = freshSeed)]
    pub fn fresh_seed() -> Result<String, JsError> {
        let random = getrandom::u32().map_err(|error| JsError::new(&error.to_string()))?;
        let duck = DUCKS[(random % DUCKS.len() as u32) as usize];
        Ok(format!("{duck}-{}", random / DUCKS.len() as u32 % 100_000))
    }

    /// Lets time pass up to `to_ms`, at most `max_events` of it. True when it got there.
    pub fn advance(&mut self, to_ms: f64, max_events: u32) -> bool {
        self.timeline.advance(Instant::from_ms_f64(to_ms), u64::from(max_events))
    }

    /// Like `command`, for several commands with no event between them.
    pub fn commands(&mut self, all: Vec<String>) -> Result<String, JsError> {
        let all: Vec<&str> = all.iter().map(String::as_str).collect();
        Ok(self.timeline.commands(&all).map_err(said)?.unwrap_or_default())
    }

    /// A step of a guide begins: its questions count from now on.
    #[wasm_bindgen(js_name = beginStep)]
    pub fn begin_step(&mut self) {
        self.since = Since::now(self.world());
    }

    /// As `advance`, and stops after the event that meets the goal, a predicate as in a script.
    /// Answers `goal` or `moment`, or `budget` when neither came within so many events.
    #[wasm_bindgen(js_name = playUntil)]
    pub fn play_until(
        &mut self,
        goal: &str,
        to_ms: f64,
        max_events: u32,
    ) -> Result<String, JsError> {
        let goal = self.timeline.scenario().goal(goal, &self.since).map_err(said)?;
        let to = Instant::from_ms_f64(to_ms);
        let reached = play_until(&mut self.timeline, &goal, to, u64::from(max_events));
        let word = match reached {
            Reached::Goal => "goal",
            Reached::Moment => "moment",
            Reached::Budget => "budget",
        };
        Ok(word.into())
    }

    /// Returns when the goal will be met if nobody acts, or nothing if not by `to_ms`.
    pub fn foresee(&self, goal: &str, to_ms: f64) -> Result<Option<f64>, JsError> {
        const EVENTS_MAX: u64 = 50_000;
        let goal = self.timeline.scenario().goal(goal, &self.since).map_err(said)?;
        let mut ahead = self.timeline.clone();
        let reached = play_until(&mut ahead, &goal, Instant::from_ms_f64(to_ms), EVENTS_MAX);
        Ok((reached == Reached::Goal).then(|| ahead.world().now().as_ms_f64()))
    }

    /// Whether a predicate is so now.
    pub fn holds(&mut self, question: &str) -> Result<bool, JsError> {
        let question = self.timeline.scenario().goal(question, &self.since).map_err(said)?;
        Ok(self.timeline.holds(&question))
    }

    /// One `event`, `message` or gossip `round` on. False when nothing is left to happen.
    pub fn step(&mut self, kind: &str) -> Result<bool, JsError> {
        let kind = match kind {
            "event" => StepKind::Event,
            "message" => StepKind::Message,
            "round" => StepKind::Round,
            _ => {
                let why = format!("step: found {}, allowed event, message or round", quoted(kind));
                return Err(JsError::new(&why));
            }
        };
        Ok(self.timeline.step(kind))
    }

    /// Goes to a moment, back or on. The digest there is that of a straight run.
    pub fn seek(&mut self, ms: f64) {
        self.timeline.seek(Instant::from_ms_f64(ms));
    }

    /// Like `seek`, but stops after `max_events`. Returns whether it has arrived.
    pub fn approach(&mut self, ms: f64, max_events: u32) -> bool {
        self.timeline.approach(Instant::from_ms_f64(ms), u64::from(max_events))
    }

    /// One entry of a script, without `at_ms`, now. Answers the operation's name, or nothing.
    pub fn command(&mut self, json: &str) -> Result<String, JsError> {
        let name = self.timeline.command(json).map_err(said)?;
        Ok(name.unwrap_or_default())
    }

    /// Returns what a `join` or `leave` command would move if it ran now.
    #[wasm_bindgen(unchecked_return_type = "Plan")]
    pub fn plan(&self, json: &str) -> Result<JsValue, JsError> {
        let after = self.timeline.after_change(json).map_err(said)?;
        to_js(&Plan::between(self.world(), &after).view(&|node| after.node_name(node)))
    }

    /// The present as numbers; the layout is that of the module `frame`.
    pub fn frame(&mut self) -> js_sys::Float64Array {
        let until_ms = self.timeline.scenario().setup().until.as_ms_f64();
        frame::fill(self.timeline.world(), until_ms, &mut self.frame);
        js_sys::Float64Array::from(self.frame.as_slice())
    }

    /// Returns the virtual time.
    pub fn now(&self) -> f64 {
        self.world().now().as_ms_f64()
    }

    /// Returns when the scenario ends.
    pub fn until(&self) -> f64 {
        self.timeline.scenario().until().as_ms_f64()
    }

    /// 16 hex digits.
    pub fn digest(&self) -> String {
        format!("{:016x}", self.world().digest())
    }

    /// The result so far: the same object that the command line prints.
    ///
    /// It comes over as one text: name by name, a ring of a thousand nodes that each know a
    /// thousand others would take a second.
    #[wasm_bindgen(unchecked_return_type = "WorldState")]
    pub fn state(&self) -> Result<JsValue, JsError> {
        let json = Report::new(self.world()).to_json();
        js_sys::JSON::parse(&json).map_err(|_| JsError::new("the report is not valid JSON"))
    }

    /// The same, but not what each node believes of the others.
    #[wasm_bindgen(unchecked_return_type = "WorldState")]
    pub fn glance(&self) -> Result<JsValue, JsError> {
        to_js(&Report::new(self.world()).at_a_glance())
    }

    #[wasm_bindgen(unchecked_return_type = "Ring")]
    pub fn ring(&self) -> Result<JsValue, JsError> {
        let setup = self.timeline.scenario().setup();
        let end_ms = setup.script.last().map_or(0.0, |entry| entry.at.as_ms_f64());
        to_js(&views::ring(self.world(), setup.until.as_ms_f64(), end_ms))
    }

    #[wasm_bindgen(unchecked_return_type = "KeyView")]
    pub fn key(&self, name: &str) -> Result<JsValue, JsError> {
        to_js(&views::key(self.world(), name))
    }

    /// Where the versions of a key come from; see the module `lineage`.
    #[wasm_bindgen(unchecked_return_type = "Lineage")]
    pub fn lineage(&self, key: &str) -> Result<JsValue, JsError> {
        to_js(&lineage::lineage(self.world(), key))
    }

    /// Returns `size` of a key's requests, with what its replicas stored meanwhile and the verdict
    /// on the whole history. They are those around the index `focus`, or else those from the index
    /// `first` on, or else the newest.
    #[wasm_bindgen(unchecked_return_type = "History")]
    pub fn history(
        &self,
        key: &str,
        size: usize,
        focus: Option<usize>,
        first: Option<usize>,
    ) -> Result<JsValue, JsError> {
        to_js(&history::history(self.world(), key, size, focus, first))
    }

    /// Returns the busiest keys, beginning with those that are known to have a violation.
    #[wasm_bindgen(js_name = historyKeys, unchecked_return_type = "string[]")]
    pub fn history_keys(&self) -> Result<JsValue, JsError> {
        to_js(&history::keys(self.world()))
    }

    /// The Merkle trees of two homes of a key, this node among them if it is one; see the module
    /// `trees`.
    #[wasm_bindgen(unchecked_return_type = "Trees | null")]
    pub fn trees(&self, key: &str, node: Option<u32>) -> Result<JsValue, JsError> {
        to_js(&trees::trees(self.world(), key, node.map(NodeId)))
    }

    /// Returns the nodes whose copy of a key is only in their write buffer.
    pub fn buffering(&self, key: &str) -> Vec<u32> {
        views::buffering(self.world(), key)
    }

    /// Counts the keys that one more node would move; null if no node can join.
    #[wasm_bindgen(unchecked_return_type = "PlacementComparison | null")]
    pub fn placement(&self) -> Result<JsValue, JsError> {
        to_js(&placement::placement(&self.timeline))
    }

    /// The next key after this one that is not the same at all its homes; nothing where all are.
    #[wasm_bindgen(js_name = nextDifference)]
    pub fn next_difference(&self, key: &str) -> Option<String> {
        trees::next_difference(self.world(), key)
    }

    #[wasm_bindgen(unchecked_return_type = "NodeView")]
    pub fn node(&self, index: u32) -> Result<JsValue, JsError> {
        let count = self.world().node_count();
        if index as usize >= count {
            let why = format!("node: found {index}, allowed 0 to {}", count - 1);
            return Err(JsError::new(&why));
        }
        to_js(&views::node(self.world(), NodeId(index)))
    }

    #[wasm_bindgen(unchecked_return_type = "OpView")]
    pub fn op(&self, name: &str) -> Result<JsValue, JsError> {
        let world = self.world();
        let Some(op) = world.op(name) else {
            return Err(no_op(name));
        };
        to_js(&views::op(world, op))
    }

    /// A message by the event with which it was sent; null once it has arrived.
    #[wasm_bindgen(unchecked_return_type = "MessageView | null")]
    pub fn message(&self, id: f64) -> Result<JsValue, JsError> {
        to_js(&message::message(self.world(), id.max(0.0) as u64))
    }

    /// An operation's messages, by its name; the newest operation's, where none has that name.
    #[wasm_bindgen(unchecked_return_type = "Sequence | null")]
    pub fn sequence(&self, name: &str) -> Result<JsValue, JsError> {
        to_js(&sequence::sequence(self.world(), name))
    }

    /// The newest fifty, newest first.
    #[wasm_bindgen(unchecked_return_type = "OpView[]")]
    pub fn ops(&self) -> Result<JsValue, JsError> {
        to_js(&views::ops(self.world()))
    }

    /// The newest operations of loads that were refused or had no answer in time, newest first.
    #[wasm_bindgen(js_name = failedLoadOps, unchecked_return_type = "OpView[]")]
    pub fn failed_load_ops(&self) -> Result<JsValue, JsError> {
        const SHOWN: usize = 5;
        let world = self.world();
        let failed = world
            .load()
            .newest()
            .filter(|op| matches!(op.outcome, Outcome::Refused(_) | Outcome::Timeout(_)));
        to_js(&failed.take(SHOWN).map(|op| views::op(world, op)).collect::<Vec<_>>())
    }

    #[wasm_bindgen(unchecked_return_type = "Belief[]")]
    pub fn beliefs(&self) -> Result<JsValue, JsError> {
        to_js(&beliefs::beliefs(self.world()))
    }

    /// How long the answers to loads took over time; see the module `course` of the loads.
    #[wasm_bindgen(unchecked_return_type = "LatencySeries")]
    pub fn course(&self) -> Result<JsValue, JsError> {
        to_js(&self.world().load().course.view())
    }

    /// How long ago each node last heard of each other; see the module `beliefs`.
    #[wasm_bindgen(unchecked_return_type = "(number | null)[][]")]
    pub fn ages(&self) -> Result<JsValue, JsError> {
        to_js(&beliefs::ages(self.world()))
    }

    /// Returns what the script has done up to `until_ms`, by default up to now.
    #[wasm_bindgen(unchecked_return_type = "RunAction[]")]
    pub fn actions(&self, until_ms: Option<f64>) -> Result<JsValue, JsError> {
        let until = until_ms.map_or(self.world().now(), Instant::from_ms_f64);
        to_js(&actions::actions(&self.timeline, until))
    }

    /// Returns the incidents up to `until_ms`, by default up to now.
    #[wasm_bindgen(unchecked_return_type = "Incident[]")]
    pub fn incidents(&self, until_ms: Option<f64>) -> Result<JsValue, JsError> {
        let until = until_ms.map_or(self.world().now(), Instant::from_ms_f64);
        to_js(&actions::incidents(&self.timeline, until))
    }

    #[wasm_bindgen(unchecked_return_type = "RunSettings")]
    pub fn settings(&self) -> Result<JsValue, JsError> {
        to_js(&settings::settings(self.world().setup()))
    }

    /// Returns the faults up to `until_ms`, by default up to now, in the order in which they began.
    #[wasm_bindgen(unchecked_return_type = "Fault[]")]
    pub fn faults(&self, until_ms: Option<f64>) -> Result<JsValue, JsError> {
        let setup = self.timeline.scenario().setup();
        let until = until_ms.map_or(self.world().now(), Instant::from_ms_f64);
        let faults = faults::faults(&setup, until);
        to_js(&faults.iter().map(|one| views::fault(&setup, one)).collect::<Vec<_>>())
    }

    /// Events of the log from this id on that are still in its window, oldest first.
    #[wasm_bindgen(unchecked_return_type = "LogEvent[]")]
    pub fn events(&self, from_id: f64, max: u32) -> Result<JsValue, JsError> {
        let world = self.world();
        let events = world.log().since(from_id.max(0.0) as u64).take(max as usize);
        to_js(&events.map(|event| views::event(world, event)).collect::<Vec<_>>())
    }

    /// What a timeline shows of the events from this id on, the newest of them.
    #[wasm_bindgen(unchecked_return_type = "LogEvent[]")]
    pub fn marks(&self, from_id: f64, max: u32) -> Result<JsValue, JsError> {
        to_js(&views::marks(self.world(), from_id.max(0.0) as u64, max as usize))
    }

    /// When a counter of the result last rose, in milliseconds; nothing while it is zero.
    #[wasm_bindgen(js_name = lastCounted)]
    pub fn last_counted(&self, name: &str) -> Option<f64> {
        self.timeline.last_counted(name).map(Instant::as_ms_f64)
    }

    /// Returns the next step, or null if nothing happens until someone acts.
    #[wasm_bindgen(unchecked_return_type = "BeatView | null")]
    pub fn beat(&self) -> Result<JsValue, JsError> {
        let beat = beats::next(self.world());
        to_js(&beat.as_ref().map(views::beat))
    }

    /// Explains an event in up to five sentences, or in none if it has left the log.
    #[wasm_bindgen(js_name = whyEvent, unchecked_return_type = "Why")]
    pub fn why_event(&self, id: f64) -> Result<JsValue, JsError> {
        self.why(&About::Event(id.max(0.0) as u64))
    }

    /// Why an operation ended as it did, or has not.
    #[wasm_bindgen(js_name = whyOp, unchecked_return_type = "Why")]
    pub fn why_op(&self, name: &str) -> Result<JsValue, JsError> {
        match self.world().op_number(name) {
            Some(op) => self.why(&About::Op(op)),
            None => Err(no_op(name)),
        }
    }

    /// Why a node holds a hint for another.
    #[wasm_bindgen(js_name = whyHint, unchecked_return_type = "Why")]
    pub fn why_hint(&self, holder: u32, target: u32, key: &str) -> Result<JsValue, JsError> {
        let (holder, target) = (NodeId(holder), NodeId(target));
        self.why(&About::Hint { holder, target, key: Key::new(key.as_bytes()) })
    }

    /// Why a node believes of another what it does.
    #[wasm_bindgen(js_name = whyBelief, unchecked_return_type = "Why")]
    pub fn why_belief(&self, node: u32, whom: u32) -> Result<JsValue, JsError> {
        self.why(&About::Belief { node: NodeId(node), whom: NodeId(whom) })
    }

    /// Why a key has the versions it has.
    #[wasm_bindgen(js_name = whyKey, unchecked_return_type = "Why")]
    pub fn why_key(&self, key: &str) -> Result<JsValue, JsError> {
        self.why(&About::Key(Key::new(key.as_bytes())))
    }

    fn why(&self, about: &About) -> Result<JsValue, JsError> {
        to_js(&views::why(&self.timeline.why(about)))
    }

    /// The scenario with every command so far in its script.
    pub fn scenario(&self) -> String {
        self.timeline.scenario().to_json()
    }

    fn world(&self) -> &World {
        self.timeline.world()
    }
}

fn no_op(name: &str) -> JsError {
    JsError::new(&format!("there is no operation named {}", quoted(name)))
}

/// Dabbling and diving ducks, for seeds that people can say aloud.
const DUCKS: [&str; 16] = [
    "mallard",
    "teal",
    "pintail",
    "gadwall",
    "wigeon",
    "shoveler",
    "garganey",
    "pochard",
    "scaup",
    "goldeneye",
    "smew",
    "eider",
    "merganser",
    "shelduck",
    "mandarin",
    "bufflehead",
];
