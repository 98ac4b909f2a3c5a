//! The guide of a scenario, step by step: where to look, what to ask, what to do. It never changes
//! what happens, so here only its form is checked.

use super::screens::{self, Screens};
use super::{predicates, settings};
use crate::settings::bad_input::{BadInput, plain};
use crate::settings::config_form::ConfigForm;
use crate::settings::form::{Form, list, object, refused};
use crate::settings::json::{Json, object};
use crate::settings::scalar::{Whole, number};
use crate::settings::terms::{KeyText, Moment, Name};
use crate::settings::word::words;
use crate::settings::{config, form};
use crate::sim::expect::Since;
use crate::sim::grammar::names::Names;
use crate::sim::grammar::questions::PredicateForm;
use crate::sim::grammar::resolver::Ops;
use crate::sim::verbs::EntryForm;

pub const STEPS_MAX: usize = 30;
/// What a person reads in one breath, and what fits on a wall.
pub(super) const SAY_WORDS: usize = 40;
const SHORT_WORDS: usize = 30;
const QUIZ_WORDS: usize = 60;
const WHY_WORDS: usize = 45;
const SOLUTION_MAX: usize = 50;
pub const SPEED_MS: (f64, f64) = (0.1, 10_000.0);

pub type GuideForm = Few<StepForm, 1, STEPS_MAX>;
pub(super) type Short = Words<SHORT_WORDS>;

words!(ViewWord {
    Ring = "ring",
    Sequence = "sequence",
    Membership = "membership",
    Merkle = "merkle",
    Tree = "tree",
    Versions = "versions",
    Charts = "charts",
    Compare = "compare",
    Placement = "placement",
    Growth = "growth",
    History = "history",
    Hashing = "hashing",
    Overlap = "overlap",
    Clocks = "clocks",
    Tail = "tail",
    Gossip = "gossip",
    Detector = "detector",
    Difference = "difference",
});

words!(ActionWord {
    Put = "put",
    Get = "get",
    Join = "join",
    Cut = "cut",
    Pause = "pause",
    Delete = "delete",
});

object! {
    StepForm, "an object with say and others" {
        /// The text of the step, in the guide and on the presenter screen.
        say: Words<SAY_WORDS>,
        /// The section of the paper.
        paper: Option<Section> = default,
        look: Option<LookForm> = default,
        /// The step jumps to this time before it runs. Default: where the previous step ended.
        from_ms: Option<Moment> = default,
        /// Restarts the run with these settings, which also apply to later steps.
        with: Option<Box<ConfigForm>> = default,
        /// The latest time at which the step ends.
        at_ms: Option<Moment> = default,
        /// The step ends after the first event at which this holds.
        until: Option<PredicateForm> = default,
        ask: Option<AskForm> = default,
        task as "do": Option<TaskForm> = default,
        /// How many times the task can be repeated with a new seed.
        try_again: Option<Whole<1, 5>> = default,
        quiz: Option<QuizForm> = default,
        /// The main points of the lesson, one per line.
        recap: Option<Few<Short, 2, 5>> = default,
        table: Option<TableForm> = default,
        /// What a reader can try here. A presentation omits it.
        prompt: Option<Short> = default,
        /// Screens that come before `say`, while the run waits at the step's start.
        before: Option<Screens> = default,
        /// Screens that follow once the step has ended.
        after: Option<Screens> = default,
    }

    /// The view to show, and the node, key or operation to select in it.
    LookForm, "an object with view, node, key, op, speed_ms, depth, clocks" {
        view: Option<ViewWord> = default,
        node: Option<Name> = default,
        key: Option<KeyText> = default,
        op: Option<Name> = default,
        /// The playback speed, in virtual milliseconds per second.
        speed_ms: Option<Speed> = default,
        /// The stage of a figure, or how far the Merkle view descends: 0 root to 3 keys.
        depth: Option<Whole<0, 3>> = default,
        /// Compares the vector clocks of the key's latest writes, column by column.
        clocks: Option<bool> = default,
    }

    /// A prediction, before the run shows what happens.
    AskForm, "an object with question, choices, right and wrong" {
        question: Short,
        choices: Few<ChoiceForm, 2, 4>,
        right: Short,
        wrong: Short,
        /// What the stage shows while the question is open. Default: the step's own `look`.
        look: Option<LookForm> = default,
    }

    ChoiceForm, "an object with text and when" {
        text: Short,
        /// At the end of the step this holds for exactly one of the choices.
        when: PredicateForm,
        /// Why this choice is wrong. A reader who chose it sees this before `wrong`.
        why: Option<Words<WHY_WORDS>> = default,
    }

    TaskForm, "an object with task and hint" {
        task: Short,
        hint: Short,
        /// Script entries that solve the task. "Show me" runs them.
        solution: Option<Few<EntryForm, 1, SOLUTION_MAX>> = default,
        /// The parts of the task, shown as a checklist.
        progress: Option<Few<ProgressForm, 1, 6>> = default,
        /// After an attempt that did not solve the task, the first entry that holds is shown.
        feedback: Option<Few<FeedbackForm, 1, 4>> = default,
        /// Sentences with the controls that the task needs. They replace the request form.
        controls: Option<Few<ControlForm, 0, 4>> = default,
        /// What the solved task has shown.
        done: Option<Words<SAY_WORDS>> = default,
    }

    /// One command as a sentence. A `{field}` in it becomes a control for the reader's choice.
    ControlForm, "an object with action, say and others" {
        action: ActionWord,
        say: Short,
        /// The client that sends a request, or the node that joins.
        name: Option<Name> = default,
        /// The choices for `{key}`. Default: the key of the step's `look`.
        keys: Option<Few<KeyText, 1, 8>> = default,
        /// The choices for `{value}`; a put needs at least one.
        values: Option<Few<Short, 1, 8>> = default,
        /// The choices for `{via}`. Default: all nodes.
        via: Option<Few<Name, 1, 12>> = default,
    }

    ProgressForm, "an object with text and when" {
        text: Short,
        when: PredicateForm,
    }

    FeedbackForm, "an object with when and say" {
        when: PredicateForm,
        say: Words<SAY_WORDS>,
    }

    /// An exam-style question, whose answer does not depend on the run.
    QuizForm, "an object with question and choices" {
        question: Words<QUIZ_WORDS>,
        choices: Few<QuizChoiceForm, 2, 4>,
    }

    QuizChoiceForm, "an object with text, why and right" {
        text: Short,
        /// Why this choice is right or wrong.
        why: Words<WHY_WORDS>,
        /// True for exactly one of the choices.
        right: Option<bool> = default,
    }

    /// A table that is shown in place of the view.
    TableForm, "an object with columns and rows" {
        columns: Few<Short, 1, 4>,
        rows: Few<RowForm, 1, 8>,
    }

    RowForm, "an object with cells and lesson" {
        /// One for each column.
        cells: Few<Short, 1, 4>,
        /// The number of a built-in lesson to link to.
        lesson: Option<Whole<1, 99>> = default,
    }
}

/// A list of `LO` to `HI`.
#[derive(Clone, Debug, Default)]
pub struct Few<T, const LO: usize, const HI: usize>(pub Vec<T>);

impl<T: Form + Default, const LO: usize, const HI: usize> Form for Few<T, LO, HI> {
    fn read(&mut self, json: &Json) -> Result<(), BadInput> {
        let allowed = format!("a list of {LO} to {HI}");
        self.0 = list(json, &allowed)?;
        match self.0.len() {
            few if (LO..=HI).contains(&few) => Ok(()),
            many => Err(BadInput::new("", format!("a list of {many}"), allowed)),
        }
    }
}

/// Text of up to so many words, and at least one.
#[derive(Clone, Debug, Default)]
pub struct Words<const MAX: usize>(pub String);

impl<const MAX: usize> Form for Words<MAX> {
    fn read(&mut self, json: &Json) -> Result<(), BadInput> {
        let allowed = format!("text of 1 to {MAX} words");
        let Some(text) = json.as_str() else { return refused(json, allowed) };
        match shown_words(text) {
            few if (1..=MAX).contains(&few) => text.clone_into(&mut self.0),
            many => return Err(BadInput::new("", format!("text of {many} words"), allowed)),
        }
        Ok(())
    }
}

/// Counts the words that a reader sees: of `[[term|shown text]]`, only the shown text.
fn shown_words(text: &str) -> usize {
    let hidden = text.split("[[").skip(1).filter_map(|marked| {
        let (term, _) = marked.split_once("]]")?.0.split_once('|')?;
        Some(term.split_whitespace().count().saturating_sub(1))
    });
    text.split_whitespace().count() - hidden.sum::<usize>()
}

/// A section of the paper, such as 4.8.1.
#[derive(Clone, Debug, Default)]
pub struct Section(pub String);

impl Form for Section {
    fn read(&mut self, json: &Json) -> Result<(), BadInput> {
        let is_number =
            |part: &str| matches!(part.as_bytes(), [b'0'..=b'9'] | [b'1'..=b'9', b'0'..=b'9']);
        match json.as_str() {
            Some(text) if text.split('.').all(is_number) => text.clone_into(&mut self.0),
            _ => return refused(json, "a section of the paper, such as \"4.6\""),
        }
        Ok(())
    }
}

#[derive(Clone, Copy, Debug, Default)]
pub struct Speed(pub f64);

impl Form for Speed {
    fn read(&mut self, json: &Json) -> Result<(), BadInput> {
        self.0 = number(json, "a number", SPEED_MS.0, SPEED_MS.1)?;
        Ok(())
    }
}

/// Holds each step against those before it.
pub struct Checker<'s> {
    pub names: &'s Names,
    pub ops: &'s Ops,
    pub until_ms: f64,
    /// The settings in force, laid over each other step by step.
    config: Json,
    /// Where the last step ended at the earliest.
    reached_ms: f64,
}

impl<'s> Checker<'s> {
    /// `scenario` is as it was given.
    pub fn new(names: &'s Names, ops: &'s Ops, until_ms: f64, scenario: &Json) -> Checker<'s> {
        let config = scenario.get("config").filter(|config| !config.is_null());
        let config = config.cloned().unwrap_or_else(|| object(Vec::new()));
        Checker { names, ops, until_ms, config, reached_ms: 0.0 }
    }

    /// Refuses a step that contradicts itself, or what came before it. `given` is its JSON.
    pub fn check(&mut self, step: &StepForm, given: Option<&Json>) -> Result<(), BadInput> {
        exclude_each_other(step)?;
        if step.with.is_some() {
            self.reached_ms = 0.0;
            self.lay_over(given.and_then(|step| step.get("with")))?;
        }
        for (name, moment) in [("from_ms", step.from_ms), ("at_ms", step.at_ms)] {
            let Some(moment) = moment else { continue };
            if !(self.reached_ms..=self.until_ms).contains(&moment.0) {
                let (from, until) = (plain(self.reached_ms), plain(self.until_ms));
                let allowed = format!("{from} (the time reached so far) to {until} (until_ms)");
                return Err(BadInput::new(name, plain(moment.0), allowed));
            }
            // A step that has a goal may end long before its last moment.
            if name == "from_ms" || step.until.is_none() {
                self.reached_ms = moment.0;
            }
        }
        if let Some(until) = &step.until {
            self.question(until).map_err(|refusal| refusal.under("until"))?;
        }
        for (index, choice) in step.ask.iter().flat_map(|ask| ask.choices.0.iter().enumerate()) {
            let asked = self.question(&choice.when);
            asked.map_err(|refusal| refusal.under("when").at(index).under("ask.choices"))?;
        }
        if let Some(task) = &step.task {
            self.check_task(task).map_err(|refusal| refusal.under("do"))?;
        }
        if let Some(quiz) = &step.quiz {
            check_quiz(quiz).map_err(|refusal| refusal.under("quiz"))?;
        }
        if let Some(table) = &step.table {
            check_table(table).map_err(|refusal| refusal.under("table"))?;
        }
        screens::check(step)
    }

    fn check_task(&self, task: &TaskForm) -> Result<(), BadInput> {
        let progress = task.progress.iter().flat_map(|items| &items.0).map(|item| &item.when);
        let feedback = task.feedback.iter().flat_map(|items| &items.0).map(|item| &item.when);
        let progress = progress.enumerate().map(|item| ("progress", item));
        let feedback = feedback.enumerate().map(|item| ("feedback", item));
        for (field, (index, when)) in progress.chain(feedback) {
            self.question(when).map_err(|refusal| refusal.under("when").at(index).under(field))?;
        }
        for (index, control) in task.controls.iter().flat_map(|all| all.0.iter().enumerate()) {
            check_control(control).map_err(|refusal| refusal.at(index).under("controls"))?;
        }
        let mut earliest_ms = self.reached_ms;
        for (index, entry) in task.solution.iter().flat_map(|all| all.0.iter().enumerate()) {
            let at_ms = self.solution_time(entry, earliest_ms);
            earliest_ms = at_ms.map_err(|refusal| refusal.at(index).under("solution"))?;
        }
        Ok(())
    }

    /// Returns the time of a solution's entry. Its names are resolved only when it runs, because
    /// the script may by then contain the solution itself, or the reader's own commands.
    fn solution_time(&self, entry: &EntryForm, earliest_ms: f64) -> Result<f64, BadInput> {
        entry.word()?;
        match entry.at_ms.map(|at| at.0) {
            Some(at_ms) if (earliest_ms..=self.until_ms).contains(&at_ms) => Ok(at_ms),
            found => {
                let (from, until) = (plain(earliest_ms), plain(self.until_ms));
                let allowed = format!("{from} (the time reached so far) to {until} (until_ms)");
                Err(BadInput::new("at_ms", found.map_or("nothing".into(), plain), allowed))
            }
        }
    }

    fn question(&self, form: &PredicateForm) -> Result<(), BadInput> {
        predicates::goal(form, self.names, self.ops, &Since::default()).map(|_| ())
    }

    /// The ring has to be possible under the new settings too.
    fn lay_over(&mut self, with: Option<&Json>) -> Result<(), BadInput> {
        if let Some(Json::Object(fields)) = with {
            fields.iter().for_each(|(name, json)| self.config.set(name, json.clone()));
        }
        let form: ConfigForm = form::read(&self.config)?;
        let sound = settings::nodes(&form);
        let sound = sound.and_then(|(nodes, _)| config::config(&form, nodes.len(), 0));
        sound.map(|_| ()).map_err(|refusal| {
            let path = refusal.path.strip_prefix("config.").unwrap_or(&refusal.path);
            BadInput::new(path, refusal.found.clone(), refusal.allowed.clone()).under("with")
        })
    }
}

fn check_control(control: &ControlForm) -> Result<(), BadInput> {
    let fields: &[&str] = match control.action {
        ActionWord::Put if control.values.is_none() => {
            return Err(BadInput::new("values", "nothing", "the values that the put can write"));
        }
        ActionWord::Join if control.name.is_none() => {
            return Err(BadInput::new("name", "nothing", "the name of the node that joins"));
        }
        ActionWord::Put => &["{key}", "{value}", "{context}", "{via}"],
        ActionWord::Get => &["{key}", "{via}"],
        ActionWord::Delete => &["{key}", "{context}", "{via}"],
        ActionWord::Join => &["{via}"],
        ActionWord::Cut if !control.say.0.contains("{nodes}") => {
            return Err(BadInput::new("say", "no {nodes}", "a sentence with {nodes}"));
        }
        ActionWord::Cut => &["{nodes}"],
        ActionWord::Pause => &[],
    };
    let text = &control.say.0;
    let mut used = text
        .match_indices('{')
        .filter_map(|(at, _)| text[at..].find('}').map(|length| &text[at..=at + length]));
    let allowed = if fields.is_empty() { "text without fields".into() } else { fields.join(", ") };
    match used.find(|field| !fields.contains(field)) {
        Some(field) => Err(BadInput::new("say", field, allowed)),
        None => Ok(()),
    }
}

fn check_quiz(quiz: &QuizForm) -> Result<(), BadInput> {
    match quiz.choices.0.iter().filter(|choice| choice.right == Some(true)).count() {
        1 => Ok(()),
        count => {
            let found = format!("{count} right choices");
            Err(BadInput::new("choices", found, "exactly one with \"right\": true"))
        }
    }
}

pub(super) fn check_table(table: &TableForm) -> Result<(), BadInput> {
    let columns = table.columns.0.len();
    let mut rows = table.rows.0.iter().map(|row| row.cells.0.len()).enumerate();
    let Some((index, cells)) = rows.find(|&(_, cells)| cells != columns) else { return Ok(()) };
    let allowed = format!("a list of {columns}, one for each column");
    Err(BadInput::new("cells", format!("a list of {cells}"), allowed).at(index).under("rows"))
}

fn exclude_each_other(step: &StepForm) -> Result<(), BadInput> {
    let refuse = |found: &str, allowed: &str| Err(BadInput::new("", found, allowed));
    let is_open = step.at_ms.is_none() && step.until.is_none();
    match (&step.ask, &step.task) {
        (Some(_), _) if step.quiz.is_some() => refuse("ask and quiz", "only one of them"),
        (_, Some(_)) if step.quiz.is_some() => refuse("do and quiz", "only one of them"),
        _ if step.quiz.is_some() && !is_open => {
            refuse("quiz in a step that runs", "quiz without at_ms and until, or ask")
        }
        (Some(_), Some(_)) => refuse("ask and do", "only one of them"),
        (Some(_), None) if is_open => {
            refuse("ask without an end", "ask with at_ms or until, when the answer is revealed")
        }
        (None, Some(_)) if step.until.is_none() => {
            refuse("do without until", "do with until, which says when the task is solved")
        }
        (_, None) if step.try_again.is_some() => {
            refuse("try_again without do", "try_again only in a task (do)")
        }
        _ => Ok(()),
    }
}
