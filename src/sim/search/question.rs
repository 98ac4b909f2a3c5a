//! Reads what to search for, and refuses a search that is beyond the bounds.

use serde::Deserialize;
use serde_json::{Value, json};

use super::claim::Claim;
use crate::base::id::NodeId;
use crate::base::time::{Instant, Span};
use crate::settings::bad_input::{BadInput, plain, quoted};
use crate::settings::form;
use crate::settings::json::Json;
use crate::settings::word::Word as _;
use crate::sim::command::Entry;
use crate::sim::grammar::search::{ClaimForm, ClaimWord, FaultKind, SearchForm};
use crate::sim::op::OpRecord;
use crate::sim::scenario::Scenario;
use crate::sim::setup::Setup;
use crate::sim::verbs::Command;
use crate::sim::verbs::delete::Delete;
use crate::sim::world::World;

const NODES_MAX: usize = 6;
const REQUESTS_MAX: usize = 4;
const WINDOW_MAX: Span = Span::from_ms(5_000);
const AT_MOST_DEFAULT: u64 = 2;
const RUNS_DEFAULT: u64 = 1_000_000;
const RUNS_MAX: u64 = 1_000_000_000;

/// The flags of the command line, as typed. They override the scenario's `search` field.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct Options {
    pub claim: Option<String>,
    /// Separated by commas.
    pub faults: Option<String>,
    pub at_most: Option<String>,
    pub from_ms: Option<String>,
    pub runs_max: Option<String>,
    /// Continues after the first counterexample, so that the counts cover all runs.
    pub exhaustive: bool,
    /// Also tries the faults that cannot change the verdict. For testing the pruning.
    pub unpruned: bool,
}

pub struct Question {
    /// The scenario, with its script in the order of `start.setup().script`.
    pub json: Value,
    pub claim: Claim,
    pub kinds: Vec<FaultKind>,
    pub at_most: u32,
    pub runs_max: u64,
    pub is_exhaustive: bool,
    pub is_pruned: bool,
    pub from: Instant,
    /// The world just before `from`. Every run starts from a clone of it.
    pub start: World,
    /// The script indices of the requests at or after `from`.
    pub requests: Vec<usize>,
    /// The nodes that a request without `via` is tried through.
    pub members: Vec<NodeId>,
}

impl Question {
    pub fn read(text: &str, options: &Options) -> Result<Question, BadInput> {
        let mut scenario = Scenario::from_json(text)?;
        let mut json = as_value(&scenario);
        let blame = |error| options.blame(error);
        let mut search = json["search"].take();
        options.apply(&mut search);
        let form: SearchForm = form::read(&Json::of(&search)).map_err(blame)?;
        let kinds = kinds(&form).map_err(blame)?;
        let runs_max = runs_max(options)?;
        let until = scenario.setup().until;
        let from = start_time(&form, &scenario.setup()).map_err(blame)?;
        check_bounds(&scenario, from)?;
        let claim = match form.claim.unwrap_or_default() {
            ClaimForm::Named(word) => Claim::Named(word),
            ClaimForm::Predicate(_) => Claim::Predicate(search["claim"].take()),
        };
        let mut script = scenario.setup().script.clone();
        without_expects(&mut json, &mut script, from);
        if let Claim::Predicate(predicate) = &claim {
            let entry = scenario.add(&json!({ "expect": predicate }).to_string(), until);
            script.push(entry.map_err(|error| {
                let path = error.path.replacen("expect", "claim", 1);
                blame(BadInput::new(&path, error.found.clone(), error.allowed.clone()))
            })?);
        }
        let setup = scenario.setup().with_script(script);
        let requests = requests(&setup, from).collect();
        let mut start = World::without_log(setup);
        run_to_just_before(&mut start, from);
        Ok(Question {
            json,
            claim,
            kinds,
            at_most: form.at_most.map_or(AT_MOST_DEFAULT, |most| most.0) as u32,
            runs_max,
            is_exhaustive: options.exhaustive,
            is_pruned: !options.unpruned,
            from,
            members: start.truth().joined().map(|member| member.node).collect(),
            start,
            requests,
        })
    }

    pub(super) fn setup(&self) -> &Setup {
        self.start.setup()
    }

    /// The script indices of the requests whose entry node the search chooses.
    pub fn open_requests(&self) -> impl DoubleEndedIterator<Item = usize> {
        let is_open = |&index: &usize| {
            request_of(&self.setup().script[index]).is_some_and(|(_, via)| via.is_none())
        };
        self.requests.iter().copied().filter(is_open)
    }

    /// Whether a run can stop when its last request has ended, because the claim is about replies.
    pub fn ends_with_requests(&self) -> bool {
        self.is_pruned && matches!(self.claim, Claim::Named(word) if word != ClaimWord::Kept)
    }

    /// The requests that had not ended when the search started.
    pub fn searched<'w>(&self, world: &'w World) -> impl Iterator<Item = &'w OpRecord> + use<'w> {
        let from = self.from;
        world.ops().iter().filter(move |op| op.finished.is_none_or(|end| end >= from))
    }

    /// Returns when the last of those ended, if all have.
    pub fn end_of_requests(&self, world: &World) -> Option<Instant> {
        self.searched(world).try_fold(self.from, |end, op| Some(end.max(op.finished?)))
    }

    /// Runs, in steps of `events`, until the last request has ended or the run has. Returns when.
    pub fn run_requests(&self, world: &mut World, events: u64) -> Instant {
        let until = self.setup().until;
        if let Some(&last) = self.requests.last() {
            world.run_to(self.setup().script[last].at, u64::MAX);
        }
        loop {
            if let Some(end) = self.end_of_requests(world) {
                // The other events of that instant still offer faults.
                world.run_to(end, u64::MAX);
                return end;
            }
            if world.run_to(until, events) {
                return until;
            }
        }
    }

    /// The number of ways to choose the entry nodes.
    pub fn routes(&self) -> u64 {
        self.open_requests().map(|_| self.members.len() as u64).product()
    }
}

impl Options {
    fn flags(&self) -> [(&'static str, &Option<String>); 4] {
        [
            ("claim", &self.claim),
            ("faults", &self.faults),
            ("at_most", &self.at_most),
            ("from_ms", &self.from_ms),
        ]
    }

    fn apply(&self, search: &mut Value) {
        if search.is_null() {
            *search = json!({});
        }
        for (field, text) in self.flags() {
            let Some(text) = text else { continue };
            search[field] = match field {
                "faults" => text.split(',').map(str::trim).collect(),
                _ => serde_json::from_str(text).unwrap_or_else(|_| text.as_str().into()),
            };
        }
    }

    /// Names the flag, or else the field of the scenario, that an error in `search` comes from.
    fn blame(&self, error: BadInput) -> BadInput {
        let is_flag = |(field, text): &(&str, &Option<String>)| {
            text.is_some() && error.path.starts_with(field)
        };
        match self.flags().into_iter().find(is_flag) {
            None => error.under("search"),
            Some((field, _)) => {
                let path = format!("--{}{}", field.replace('_', "-"), &error.path[field.len()..]);
                BadInput::new(&path, error.found.clone(), error.allowed.clone())
            }
        }
    }
}

/// Returns the name and the entry node of a put, get or delete.
pub(super) fn request_of(entry: &Entry) -> Option<(&str, Option<NodeId>)> {
    match entry.command()? {
        Command::Put(put) | Command::Delete(Delete(put)) => Some((&put.name, put.via)),
        Command::Get(get) => Some((&get.name, get.via)),
        _ => None,
    }
}

/// Runs everything before `time`, so that a command can still be added at `time`.
pub fn run_to_just_before(world: &mut World, time: Instant) {
    if let Some(before) = time.0.checked_sub(1) {
        world.run_to(Instant(before), u64::MAX);
    }
}

fn as_value(scenario: &Scenario) -> Value {
    serde_json::from_str(&scenario.to_json()).expect("a scenario is written as valid JSON")
}

fn requests(setup: &Setup, from: Instant) -> impl Iterator<Item = usize> {
    let script = &setup.script;
    (0..script.len()).filter(move |&i| script[i].at >= from && request_of(&script[i]).is_some())
}

/// Returns the kinds in a fixed order, without repeats.
fn kinds(form: &SearchForm) -> Result<Vec<FaultKind>, BadInput> {
    match &form.faults {
        None => Ok(vec![FaultKind::Crash]),
        Some(kinds) if kinds.is_empty() => Err(BadInput::new(
            "faults",
            "an empty list",
            "one or more of crash, wipe, cut, drop, delay",
        )),
        Some(kinds) => {
            Ok(FaultKind::MEANINGS.iter().copied().filter(|kind| kinds.contains(kind)).collect())
        }
    }
}

fn runs_max(options: &Options) -> Result<u64, BadInput> {
    let Some(text) = &options.runs_max else { return Ok(RUNS_DEFAULT) };
    text.parse().ok().filter(|runs| (1..=RUNS_MAX).contains(runs)).ok_or_else(|| {
        BadInput::new("--runs-max", quoted(text), format!("a whole number from 1 to {RUNS_MAX}"))
    })
}

fn start_time(form: &SearchForm, setup: &Setup) -> Result<Instant, BadInput> {
    let Some(from_ms) = form.from_ms else {
        let first = requests(setup, Instant::ZERO).next().map_or(0, |i| setup.script[i].at.0);
        return Ok(Instant(first.saturating_sub(Span::from_ms(1).0)));
    };
    let from = Instant::from_ms_f64(from_ms.0);
    if from > setup.until {
        let allowed = format!("a number from 0 to {} (until_ms)", setup.until);
        return Err(BadInput::new("from_ms", plain(from_ms.0), allowed));
    }
    Ok(from)
}

fn check_bounds(scenario: &Scenario, from: Instant) -> Result<(), BadInput> {
    let setup = scenario.setup();
    if setup.nodes.len() > NODES_MAX {
        let found = format!("{} nodes", setup.nodes.len());
        return Err(BadInput::new("config.nodes", found, format!("up to {NODES_MAX} in a search")));
    }
    for (index, step @ Entry { at, .. }) in setup.script.iter().enumerate() {
        let Some(command) = step.command() else { continue };
        let is_loading = command.load().is_some_and(|load| *at + load.lasts > from);
        let found = match command {
            Command::Shop(_) if is_loading => "a shop that is open",
            _ if is_loading => "a workload that ends",
            Command::Join(_) if *at >= from => "a join",
            Command::Leave(_) if *at >= from => "a leave",
            _ => continue,
        };
        let found = format!("{found} after the search starts at {from} ms");
        let allowed = "workloads, joins and leaves only before search.from_ms";
        return Err(BadInput::new(&scenario.path_of(index), found, allowed));
    }
    let count = requests(&setup, from).count();
    if count > REQUESTS_MAX {
        let found = format!("{count} requests after the search starts at {from} ms");
        let allowed = format!("up to {REQUESTS_MAX}; put the others before search.from_ms");
        return Err(BadInput::new("script", found, allowed));
    }
    if setup.until > from + WINDOW_MAX {
        let allowed = format!(
            "up to {}, which is {WINDOW_MAX} ms after the search starts (search.from_ms)",
            from + WINDOW_MAX
        );
        return Err(BadInput::new("until_ms", setup.until.to_string(), allowed));
    }
    Ok(())
}

/// Sorts the JSON script like the setup's. From both it removes the expects that faults may break.
fn without_expects(json: &mut Value, script: &mut Vec<Entry>, from: Instant) {
    let time = |line: &Value| Instant::from_ms_f64(line["at_ms"].as_f64().unwrap_or_default());
    let mut lines = json["script"].as_array().cloned().unwrap_or_default();
    lines.sort_by_key(time);
    let stays = |entry: &Entry| entry.at < from || entry.command().is_some();
    let pairs = lines.into_iter().zip(&*script);
    json["script"] = pairs.filter(|(_, entry)| stays(entry)).map(|(line, _)| line).collect();
    script.retain(stays);
}
