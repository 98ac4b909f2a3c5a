//! The scenario: one JSON format for tests, lessons, links and the command line.
//!
//! Reading goes in two steps. [`mod@format`] gives the JSON its shape; here names get their
//! meaning, and what contradicts itself is refused. Every refusal says path, found and allowed.

mod board;
pub mod format;
mod guide;
mod labels;
mod newcomers;
pub mod place;
mod placement;
mod predicates;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod schema;
mod screens;
pub mod script;
pub mod settings;
mod tokens;
mod unknown_names;
pub(crate) mod warnings;

use crate::base::map::Map;
use crate::base::rng::Rng;
use crate::base::time::Instant;
use crate::data::view::{TOKENS_MAX, View};
use crate::settings::bad_input::{BadInput, plain, quoted};
use crate::settings::json::{Json, object};
use crate::settings::scalar::Text;
use crate::settings::{config, form, text};
use crate::sim::command::Entry;
use crate::sim::expect::Predicate;
use crate::sim::expect::Since;
use crate::sim::grammar::names::Names;
use crate::sim::grammar::resolver::OpInfo;
use crate::sim::grammar::resolver::Ops;
use crate::sim::grammar::resolver::Resolver;
use crate::sim::scenario::script::check_workloads;
use crate::sim::setup::Setup;
use crate::sim::verbs::join::JoinForm;
use crate::sim::verbs::{EntryForm, RequestForm};
use format::ScenarioForm;
use newcomers::Newcomers;
use placement::Placement;
use std::rc::Rc;

/// A scenario that can be played, and that can be written down again.
#[derive(Clone, Debug)]
pub struct Scenario {
    setup: Rc<Setup>,
    /// What the members know in the beginning, which decides where `key_for` finds a key.
    view: Rc<View>,
    names: Names,
    newcomers: Newcomers,
    ops: Ops,
    /// Where the JSON's script has each entry of the setup's, which is in the order of time.
    lines: Vec<usize>,
    /// As it was given, with the commands since then.
    json: Json,
    /// So many entries of the JSON's script came with it; the others are people's acts.
    given: usize,
}

impl Scenario {
    /// Reads a scenario, or says what is wrong with it.
    pub fn from_json(text: &str) -> Result<Scenario, BadInput> {
        Scenario::from_value(text::parse(text)?)
    }

    fn from_value(json: Json) -> Result<Scenario, BadInput> {
        build(form::read(&json)?, json)
    }

    pub fn given(&self) -> usize {
        self.given
    }

    /// Returns whether an entry of the setup's script came with the scenario.
    pub(crate) fn is_given(&self, index: usize) -> bool {
        self.lines[index] < self.given
    }

    /// The same, where only the first so many entries of the script came with it.
    pub fn given_first(mut self, given: usize) -> Scenario {
        self.given = given.min(self.lines.len());
        self
    }

    /// Returns the nodes, settings and script that determine the run.
    #[doc(hidden)]
    pub fn setup(&self) -> Rc<Setup> {
        self.setup.clone()
    }

    /// Returns when the run ends.
    pub fn until(&self) -> Instant {
        self.setup.until
    }

    /// Returns what is valid but probably unintended, such as two spellings of one zone.
    pub fn warnings(&self) -> Vec<String> {
        let unknown = self.unknown_names().into_iter().take(warnings::WARNINGS_MAX);
        unknown.map(|name| name.to_string()).chain(warnings::warnings(&self.json)).collect()
    }

    /// The path of an entry of the setup's script in the JSON, such as `script[3]`.
    pub fn path_of(&self, index: usize) -> String {
        format!("script[{}]", self.lines.get(index).copied().unwrap_or(index))
    }

    /// The scenario with one entry more, when that lets a node join that nobody heard of before:
    /// then everything is read anew, because nodes are numbered in the order in which they come.
    fn with_newcomer(&self, body: &Json, at: Instant) -> Result<Option<Scenario>, BadInput> {
        let form = command_form(body)?;
        let is_known = |join: &JoinForm| self.names.find(&join.name.0).is_ok();
        if form.join.as_ref().is_none_or(|join| is_known(join)) {
            return Ok(None);
        }
        let mut longer = self.clone();
        longer.append(body.clone(), at);
        let line = self.lines.len();
        let given = self.given;
        let longer = Scenario::from_value(longer.json).map_err(|refusal| refusal.within(line))?;
        Ok(Some(longer.given_first(given)))
    }

    /// Adds an entry, given without `at_ms`, after all that happen no later than `at`, and returns
    /// it. An operation without a name gets the next free one.
    pub fn add(&mut self, json: &str, at: Instant) -> Result<Entry, BadInput> {
        let mut body = text::parse(json)?;
        if let Some(longer) = self.with_newcomer(&body, at)? {
            let index = longer.lines.iter().position(|&line| line == self.lines.len());
            let entry = longer.setup.script[index.expect("it was just read")].clone();
            *self = longer;
            return Ok(entry);
        }
        let form = command_form(&body)?;
        let (entry, named) = self.resolve(&form, at)?;
        if let Some((name, info)) = named {
            if let Some(fields) = body.get_mut(form.word()?) {
                fields.set("as", name.as_str().into());
            }
            self.ops.insert(name, info);
        }
        self.append(body, at);
        let index = Rc::make_mut(&mut self.setup).insert(entry.clone());
        self.lines.insert(index, self.lines.len());
        Ok(entry)
    }

    /// Returns the error that [`Self::add`] would return, and adds nothing.
    pub(crate) fn check_entry(&mut self, json: &str, at: Instant) -> Result<(), BadInput> {
        let body = text::parse(json)?;
        if self.with_newcomer(&body, at)?.is_none() {
            self.resolve(&command_form(&body)?, at)?;
        }
        Ok(())
    }

    /// Forgets what people did later than `at`: whoever acts in the past has another future. What
    /// the scenario itself does stays.
    pub fn forget_after(&mut self, at: Instant) {
        let is_later = |entry: &Json| {
            let at_ms = entry.get("at_ms").and_then(Json::as_f64);
            at_ms.is_some_and(|at_ms| Instant::from_ms_f64(at_ms) > at)
        };
        let mut json = self.json.clone();
        let mut given = self.given;
        let mut line = 0;
        if let Some(script) = json.get_mut("script").and_then(Json::as_list_mut) {
            script.retain(|entry| {
                line += 1;
                line <= given || !is_later(entry)
            });
        }
        // An expect of the past may name an operation of the future that is no more: it goes too.
        loop {
            match Scenario::from_value(json.clone()) {
                Ok(shorter) => return *self = shorter.given_first(given),
                Err(refusal) => given -= usize::from(remove_entry(&mut json, &refusal) < given),
            }
        }
    }

    fn append(&mut self, body: Json, at: Instant) {
        let at_ms = at.as_ms_f64();
        let mut entry = object(vec![("at_ms", at_ms.into())]);
        if let Json::Object(fields) = body {
            fields.into_iter().for_each(|(name, json)| entry.set(&name, json));
        }
        if self.json.get("script").is_none_or(Json::is_null) {
            self.json.set("script", Json::List(Vec::new()));
        }
        if let Some(script) = self.json.get_mut("script").and_then(Json::as_list_mut) {
            script.push(entry);
        }
        let until = self.json.get("until_ms").and_then(Json::as_f64);
        if until.is_none_or(|until| until < at_ms) {
            self.json.set("until_ms", at_ms.into());
        }
    }

    /// A question of the guide, about the run as it is now; it counts from where its step began.
    pub fn goal(&self, json: &str, since: &Since) -> Result<Predicate, BadInput> {
        let form = form::read(&text::parse(json)?)?;
        predicates::goal(&form, &self.names, &self.ops, since)
    }

    /// The scenario with the commands so far.
    pub fn to_json(&self) -> String {
        let Ok(text) = serde_json::to_string_pretty(&self.json) else {
            unreachable!("JSON can be written");
        };
        text
    }

    /// Resolves the names in an entry. The scenario is the same afterwards.
    fn resolve(&mut self, form: &EntryForm, at: Instant) -> Result<(Entry, Named), BadInput> {
        let (ring, ops) = (self.view.ring(), &mut self.ops);
        let n = self.setup.config.n;
        let mut placement = Placement::new(ring, &self.names, self.setup.numbering.as_ref());
        let mut named = None;
        if let Some(key) = script::key_of(form, &self.names, &mut placement, n)? {
            let Some((verb, request)) = form.request() else {
                unreachable!("what has a key is a request")
            };
            let name = match request.name {
                Some(Text(name)) if ops.get(name).is_some() => {
                    return Err(name_taken(verb, name, "an earlier operation"));
                }
                Some(Text(name)) => name.clone(),
                None => ops.free_name(request.letter),
            };
            let info = OpInfo { key, at, line: self.lines.len() };
            ops.insert(name.clone(), info.clone());
            named = Some((name, info));
        }
        let name = named.as_ref().map(|(name, _)| name.as_str());
        let action = script::action(form, &Resolver { names: &self.names, ops, n, name });
        if let Some(name) = name {
            ops.remove_last(name);
        }
        let action = action?;
        self.newcomers.check(&action, &self.names, (at, self.lines.len()))?;
        let entry = Entry { at, action };
        if entry.command().is_some_and(|command| command.load().is_some()) {
            check_workloads(self.setup.script.iter().chain([&entry]))?;
        }
        Ok((entry, named))
    }
}

/// An operation's name, with what the script says of it.
type Named = Option<(String, OpInfo)>;

/// Takes out the entry that a refusal is about, and says where it stood.
fn remove_entry(json: &mut Json, refusal: &BadInput) -> usize {
    let line = refusal.path.strip_prefix("script[").and_then(|rest| rest.split(']').next());
    let line = line.and_then(|line| line.parse::<usize>().ok());
    let script = json.get_mut("script").and_then(Json::as_list_mut);
    match (line, script) {
        (Some(line), Some(script)) if line < script.len() => {
            script.remove(line);
            line
        }
        _ => unreachable!("what was read once is refused for its script only: {refusal}"),
    }
}

fn command_form(json: &Json) -> Result<EntryForm, BadInput> {
    let form: EntryForm = form::read(json)?;
    if let Some(at) = form.at_ms {
        let allowed = "no at_ms, because a command takes effect immediately";
        return Err(BadInput::new("at_ms", plain(at.0), allowed));
    }
    form.word()?;
    Ok(form)
}

fn build(form: ScenarioForm, json: Json) -> Result<Scenario, BadInput> {
    if let Some(labels) = &form.position_labels {
        let checked = labels::check(labels, form.config.hash_space);
        checked.map_err(|refusal| refusal.under("position_labels"))?;
    }
    let (nodes, mut names) = settings::nodes(&form.config)?;
    let seed = form.seed.as_ref().map_or(String::new(), |seed| seed.0.clone());
    let salt = Rng::stream(&seed, "tokens").next_u64();
    let numbering = tokens::numbering(&form.config, &nodes)?;
    let (config, partitioning) = config::config(&form.config, nodes.len(), salt)?;
    let n = config.n;
    let mut setup = Setup {
        title: form.title.as_ref().map_or(String::new(), |title| title.0.clone()),
        seed,
        config: Rc::new(config),
        nodes,
        partitioning: numbering.as_ref().map_or(partitioning, |given| given.scale.partitioning()),
        numbering,
        network: settings::network(&form.config)?,
        disk_latency: settings::disk_latency(&form.config),
        service: settings::service(&form.config),
        queue_max: settings::queue_max(&form.config),
        load_shedding: form.config.load_shedding.unwrap_or(false),
        coordination: settings::coordination(&form.config),
        script: Vec::new(),
        until: Instant::from_ms_f64(form.until_ms.0),
    };
    few_tokens(&setup)?;
    let view = setup.view();
    let ring = view.ring();
    let founders = setup.founders().count();
    let short = ring.partitions().map(|p| ring.homes(p).len());
    if let Some(short) = short.into_iter().find(|&len| len < n.min(founders)) {
        let found = format!("{}, owned by {short} nodes", ring.partition_count());
        let allowed = format!("enough partitions for at least {n} nodes to own one (N is {n})");
        return Err(BadInput::new("config.partitioning.partitions", found, allowed));
    }
    let entries = &form.script.0;
    let moments = moments(entries, setup.until)?;
    let newcomers = Newcomers::read(entries, &moments, &mut names, &mut setup)?;
    few_tokens(&setup)?;
    let op_names = operation_names(entries)?;
    let mut placement = Placement::new(ring, &names, setup.numbering.as_ref());
    let mut ops = Ops::default();
    for (line, entry) in entries.iter().enumerate() {
        let key = script::key_of(entry, &names, &mut placement, n);
        let key = key.map_err(|refusal| refusal.at(line).under("script"))?;
        if let (Some(key), Some(name)) = (key, &op_names[line]) {
            ops.insert(name.clone(), OpInfo { key, at: moments[line], line });
        }
    }
    let mut script = Vec::with_capacity(entries.len());
    for (line, entry) in entries.iter().enumerate() {
        let name = op_names[line].as_deref();
        let action = script::action(entry, &Resolver { names: &names, ops: &ops, n, name });
        let action = action.and_then(|action| {
            newcomers.check(&action, &names, (moments[line], line)).map(|()| action)
        });
        let action = action.map_err(|refusal| refusal.at(line).under("script"))?;
        script.push((line, Entry { at: moments[line], action }));
        if script.last().and_then(|(_, entry)| entry.command()?.load()).is_some() {
            let few = check_workloads(script.iter().map(|(_, entry)| entry));
            few.map_err(|refusal| refusal.at(line).under("script"))?;
        }
    }
    let mut checker = guide::Checker::new(&names, &ops, form.until_ms.0, &json);
    for (line, step) in form.guide.iter().flat_map(|guide| guide.0.iter().enumerate()) {
        let given = json.get("guide").and_then(|guide| guide.element(line));
        let sound = checker.check(step, given);
        sound.map_err(|refusal| refusal.at(line).under("guide"))?;
    }
    script.sort_by_key(|(_, entry)| entry.at);
    let lines = script.iter().map(|(line, _)| *line).collect();
    setup.script = script.into_iter().map(|(_, entry)| entry).collect();
    let setup = Rc::new(setup);
    let given = entries.len();
    Ok(Scenario { setup, view: Rc::new(view), names, newcomers, ops, lines, json, given })
}

/// Random tokens have a limit together; nodes that join and leave again count too.
fn few_tokens(setup: &Setup) -> Result<(), BadInput> {
    match setup.tokens() {
        tokens if tokens <= TOKENS_MAX as u64 => Ok(()),
        tokens => {
            let (path, found) = ("config.partitioning.tokens_per_node", format!("{tokens} in all"));
            Err(BadInput::new(path, found, format!("up to {TOKENS_MAX} tokens in all")))
        }
    }
}

/// When each entry happens: each has a moment and one action.
fn moments(entries: &[EntryForm], until: Instant) -> Result<Vec<Instant>, BadInput> {
    let moment =
        |(line, entry): (usize, &EntryForm)| {
            let path = format!("script[{line}]");
            entry.word().map_err(|refusal| refusal.under(&path))?;
            let allowed = || format!("a number from 0 to {until} (until_ms)");
            let at_ms = format!("{path}.at_ms");
            let given = entry.at_ms.ok_or_else(|| BadInput::new(&at_ms, "nothing", allowed()))?;
            match Instant::from_ms_f64(given.0) {
                at if at <= until => Ok(at),
                _ => Err(BadInput::new(&at_ms, plain(given.0), allowed())
                    .with_nearest(until.as_ms_f64())),
            }
        };
    entries.iter().enumerate().map(moment).collect()
}

/// What each request is called: its own name, or the next free p1, g1 and so on.
fn operation_names(entries: &[EntryForm]) -> Result<Vec<Option<String>>, BadInput> {
    let mut taken: Map<String, usize> = Map::default();
    for (line, entry) in entries.iter().enumerate() {
        if let Some((verb, RequestForm { name: Some(Text(name)), .. })) = entry.request()
            && taken.insert(name.clone(), line).is_some()
        {
            let refusal = name_taken(verb, name, "another operation");
            return Err(refusal.at(line).under("script"));
        }
    }
    let mut next: Map<char, u64> = Map::default();
    let mut name = |entry: &EntryForm| {
        let (_, request) = entry.request()?;
        let next = next.or_insert_with(request.letter, || 1);
        let free = || next_free(request.letter, next, |name| taken.contains_key(name));
        Some(request.name.as_ref().map_or_else(free, |Text(name)| name.clone()))
    };
    Ok(entries.iter().map(&mut name).collect())
}

fn next_free(letter: char, next: &mut u64, is_taken: impl Fn(&str) -> bool) -> String {
    loop {
        let name = format!("{letter}{next}");
        *next += 1;
        if !is_taken(&name) {
            return name;
        }
    }
}

fn name_taken(verb: &str, name: &str, by: &str) -> BadInput {
    BadInput::new(
        &format!("{verb}.as"),
        quoted(name),
        format!("a name that {by} does not already use"),
    )
}

#[cfg(test)]
mod tests;
