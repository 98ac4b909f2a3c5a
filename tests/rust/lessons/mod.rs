//! Every lesson is played as its reader plays it. Each question has one true answer, the one that
//! its text calls right. A task ends by its solution, on other rings too; it does not end by
//! itself, and random acts rarely end it. `tests/fixtures/solutions/` has the right answers, and
//! the solutions of tasks that have no `do.solution`.

mod course;
mod visitor;

use std::fs;
use std::path::{Path, PathBuf};

use dynamo_playground::base::time::{Instant, Span};
use dynamo_playground::sim::expect::Since;
use dynamo_playground::sim::goal::{Reached, play_until};
use dynamo_playground::sim::scenario::Scenario;
use dynamo_playground::sim::timeline::Timeline;
use dynamo_playground::sim::world::answer::evaluate;
use serde_json::{Value, json};

/// Virtual time that a person has for a task.
const PATIENCE_MS: f64 = 60_000.0;
const FRESH_SEEDS: usize = 4;
const VISITORS: usize = 20;

fn tests() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests")
}

fn read(path: &Path) -> Value {
    let text = fs::read_to_string(path).unwrap_or_else(|error| panic!("{path:?}: {error}"));
    serde_json::from_str(&text).unwrap_or_else(|error| panic!("{path:?}: {error}"))
}

fn at(ms: f64) -> Instant {
    Instant::from_ms_f64(ms)
}

/// The scenario under these settings, with these acts of a person, perhaps on another ring.
fn run(lesson: &Value, config: &Value, acts: &[Value], seed: Option<&str>) -> Option<Timeline> {
    let mut scenario = lesson.clone();
    scenario["config"] = config.clone();
    if let Some(seed) = seed {
        scenario["seed"] = json!(seed);
    }
    let script = scenario["script"].as_array_mut().expect("a lesson has a script");
    script.extend(acts.iter().cloned());
    Scenario::from_json(&scenario.to_string()).ok().map(Timeline::new)
}

fn holds(timeline: &Timeline, predicate: &Value, since: &Since) -> bool {
    let when = timeline.scenario().goal(&predicate.to_string(), since).expect("it was checked");
    evaluate(&when, timeline.world()).0
}

/// A step, and what came before it.
struct Stage<'l> {
    lesson: &'l Value,
    step: &'l Value,
    config: Value,
    /// What a person did in the steps before.
    before: Vec<Value>,
    start_ms: f64,
    limit_ms: f64,
}

impl Stage<'_> {
    /// Plays the step with these acts; answers the run where the step ended, and how it did.
    fn play(&self, timeline: &mut Timeline) -> (Since, Reached) {
        timeline.advance(at(self.start_ms), u64::MAX);
        let since = Since::now(timeline.world());
        let limit = at(self.limit_ms);
        let Some(until) = self.step.get("until") else {
            timeline.advance(limit, u64::MAX);
            return (since, Reached::Moment);
        };
        let goal = timeline.scenario().goal(&until.to_string(), &since).expect("it was checked");
        let reached = play_until(timeline, &goal, limit, u64::MAX);
        (since, reached)
    }

    fn is_met(&self, acts: &[Value], seed: Option<&str>) -> bool {
        let run = run(self.lesson, &self.config, acts, seed);
        run.is_some_and(|mut timeline| self.play(&mut timeline).1 == Reached::Goal)
    }

    /// Checks that the solution ticks every item of the checklist at some time, and that the list
    /// is not complete before the reader acts.
    fn of_progress(&self, acts: &[Value]) -> Vec<String> {
        let Some(items) = self.step["do"]["progress"].as_array() else { return Vec::new() };
        let mut start = run(self.lesson, &self.config, acts, None).expect("the solution is good");
        start.advance(at(self.start_ms), u64::MAX);
        let since = Since::now(start.world());
        let mut end = start.clone();
        self.play(&mut end);
        let is_ticked = |item: &&Value| {
            let goal = start.scenario().goal(&item["when"].to_string(), &since);
            let goal = goal.expect("it was checked");
            holds(&end, &item["when"], &since)
                || play_until(&mut start.clone(), &goal, end.world().now(), u64::MAX)
                    == Reached::Goal
        };
        let unticked = items.iter().filter(|item| !is_ticked(item));
        let mut wrong: Vec<String> =
            unticked.map(|item| format!("the solution never ticks {}", item["text"])).collect();
        if items.iter().all(|item| holds(&start, &item["when"], &since)) {
            wrong.push("its checklist is complete from the start".into());
        }
        wrong
    }

    /// What is wrong with a task, for which `solution` is a way.
    fn of_task(&self, solution: &[Value]) -> Vec<String> {
        let mut wrong = Vec::new();
        if self.is_met(&self.before, None) {
            wrong.push("it ends by itself".into());
        }
        let again = self.step["try_again"].as_u64().unwrap_or(0) as i32;
        let seeds: Vec<String> = (0..FRESH_SEEDS).map(|seed| format!("fresh-{seed}")).collect();
        if again > 0 {
            let count =
                |acts: &[Value]| seeds.iter().filter(|&seed| self.is_met(acts, Some(seed))).count();
            let (solved, idle) = (count(solution), count(&[]));
            if solved + 1 < FRESH_SEEDS || idle > 0 {
                wrong.push(format!("on {FRESH_SEEDS} fresh seeds: solved {solved}, idle {idle}"));
            }
        }
        if is_list(self.lesson) {
            return wrong;
        }
        let visits = (0..VISITORS).filter(|&visitor| {
            let nodes = run(self.lesson, &self.config, &[], None).expect("it was read before");
            let acts = visitor::acts(visitor as u64, nodes.scenario(), self.start_ms);
            self.is_met(&[self.before.clone(), acts].concat(), None)
        });
        let rate = visits.count() as f64 / VISITORS as f64;
        if rate > 0.1 || (again > 0 && (0..=again).map(|_| rate).product::<f64>() > 0.01) {
            wrong.push(format!("random acts end it in {rate} of all visits"));
        }
        wrong
    }
}

/// A guide without moments is a tour: whoever tries things out gets on in it.
fn is_list(lesson: &Value) -> bool {
    let steps = lesson["guide"].as_array().expect("a guide");
    let is_timed = |step: &Value| {
        [&step["from_ms"], &step["at_ms"], &step["look"]["speed_ms"]]
            .iter()
            .any(|it| it.is_number())
    };
    !steps.iter().any(is_timed)
}

/// Plays all steps with the solutions; complains about each that does not do what it says.
fn complaints(name: &str, lesson: &Value, solutions: &Value) -> Vec<String> {
    let mut found = Vec::new();
    let mut config = lesson.get("config").cloned().unwrap_or_else(|| json!({}));
    let (mut acts, mut now_ms) = (Vec::new(), 0.0);
    let mut timeline = run(lesson, &config, &acts, None).expect("the lesson is good");
    for (place, step) in lesson["guide"].as_array().expect("a guide").iter().enumerate() {
        let number = (place + 1).to_string();
        let own = step["do"]["solution"].as_array().or(solutions["tasks"][&number].as_array());
        let own = own.cloned().unwrap_or_default();
        if let Some(with) = step["with"].as_object() {
            with.iter().for_each(|(field, value)| config[field] = value.clone());
            now_ms = 0.0;
        }
        let start_ms = step["from_ms"].as_f64().unwrap_or(now_ms);
        let open = if step.get("until").is_some() { PATIENCE_MS } else { 0.0 };
        let limit_ms = step["at_ms"].as_f64().unwrap_or(start_ms + open);
        let before = acts.clone();
        let stage = Stage { lesson, step, config: config.clone(), before, start_ms, limit_ms };
        if step.get("with").is_some() || !own.is_empty() {
            acts.extend(own.iter().cloned());
            timeline = run(lesson, &config, &acts, None).expect("the solution is good");
        }
        let mut complain = |what: String| found.push(format!("{name}, step {number}: {what}"));
        let (since, reached) = stage.play(&mut timeline);
        if step.get("until").is_some() && reached != Reached::Goal {
            complain("its until never holds".into());
        }
        if step.get("do").is_some() {
            stage.of_task(&own).into_iter().for_each(&mut complain);
            stage.of_progress(&acts).into_iter().for_each(&mut complain);
        }
        if let Some(choices) = step["ask"]["choices"].as_array() {
            let holds = |choice: &Value| holds(&timeline, &choice["when"], &since);
            let true_ones: Vec<usize> =
                (1..).zip(choices).filter(|(_, choice)| holds(choice)).map(|(at, _)| at).collect();
            let right = solutions["answers"][&number].as_u64().unwrap_or(0) as usize;
            if true_ones != [right] {
                complain(format!("the answers {true_ones:?} are true, the text means {right}"));
            }
        }
        now_ms = timeline.world().now().as_ms_f64();
    }
    found
}

fn assert_sound(path: &Path) {
    let name = path.file_stem().expect("a name").to_string_lossy();
    let solutions = read(&tests().join(format!("fixtures/solutions/{name}.json")));
    let found = complaints(&name, &read(path), &solutions);
    assert!(found.is_empty(), "{}", found.join("\n"));
}

/// The files of a folder that are scenarios, in the order of names.
fn files(folder: &str) -> Vec<PathBuf> {
    let entries =
        fs::read_dir(tests().join("../www/content").join(folder)).expect("a readable folder");
    let paths = entries.map(|entry| entry.expect("a readable entry").path());
    let mut paths: Vec<PathBuf> =
        paths.filter(|path| path.extension().is_some_and(|kind| kind == "json")).collect();
    paths.sort();
    paths
}

#[test]
fn every_lesson_agrees_with_its_solution() {
    let lessons = files("lessons");
    assert!(lessons.len() >= 13, "{lessons:?}");
    std::thread::scope(|scope| {
        for path in &lessons {
            scope.spawn(|| assert_sound(path));
        }
    });
}

#[test]
fn the_scenarios_with_a_guide_tell_what_happens_in_them() {
    let narrated: Vec<PathBuf> =
        files("scenarios").into_iter().filter(|path| read(path).get("guide").is_some()).collect();
    assert!(narrated.len() >= 11, "{narrated:?}");
    narrated.iter().for_each(|path| assert_sound(path));
}

#[test]
fn a_guide_changes_nothing_that_happens() {
    let lesson = read(&files("lessons")[0]);
    let mut bare = lesson.clone();
    bare.as_object_mut().expect("an object").remove("guide");
    let digest = |scenario: &Value| {
        let mut timeline = run(scenario, &scenario["config"], &[], None).expect("it is good");
        timeline.advance(Instant::ZERO + Span::from_ms(9_000), u64::MAX);
        timeline.world().digest()
    };
    assert_eq!(digest(&lesson), digest(&bare));
    let scenario = Scenario::from_json(&lesson.to_string()).expect("it is good");
    let written: Value = serde_json::from_str(&scenario.to_json()).expect("it is JSON");
    assert_eq!(written["guide"], lesson["guide"], "a run that is handed on keeps its guide");
}

#[test]
fn the_check_of_predictions_agrees_with_the_solutions_on_every_choice() {
    for path in files("lessons") {
        let mut lesson = read(&path);
        let solutions = read(&tests().join("fixtures/solutions").join(path.file_name().unwrap()));
        let mut expected = Vec::new();
        for (index, step) in lesson["guide"].as_array_mut().unwrap().iter_mut().enumerate() {
            let Some(ask) = step.get_mut("ask") else { continue };
            let choices = ask["choices"].as_array_mut().unwrap();
            let right =
                solutions["answers"][(index + 1).to_string()].as_u64().unwrap() as usize - 1;
            let wrong = usize::from(right == 0);
            let (from, to, count) = match index % 3 {
                0 => (wrong, right, 0),
                1 => (right, wrong, 2),
                _ => continue,
            };
            choices[to]["when"] = choices[from]["when"].clone();
            expected.push(format!("guide[{index}], step {}: {count}", index + 1));
        }
        let warnings = Scenario::from_json(&lesson.to_string()).unwrap().check_predictions();
        let found: Vec<_> = warnings.iter().filter_map(|it| it.split(" choices").next()).collect();
        assert_eq!(found, expected, "{path:?}");
    }
}
