//! Checks the text of the course against its runs: each figure that a step quotes, and the feedback
//! that a likely mistake receives.

use dynamo_playground::sim::expect::Since;
use dynamo_playground::sim::report::Report;
use dynamo_playground::sim::timeline::Timeline;
use serde_json::{Value, json};

use super::{PATIENCE_MS, Stage, at, files, holds, read, run};

struct Lesson(Value);

impl Lesson {
    fn number(number: usize) -> Lesson {
        Lesson(read(&files("lessons")[number - 1]))
    }

    fn steps(&self) -> &[Value] {
        self.0["guide"].as_array().expect("a guide")
    }

    /// The run under the settings of a step, which is counted from 1.
    fn run_of(&self, step: usize, acts: &[Value]) -> Timeline {
        let mut config = self.0["config"].clone();
        for with in self.steps()[..step].iter().filter_map(|step| step["with"].as_object()) {
            with.iter().for_each(|(field, value)| config[field] = value.clone());
        }
        run(&self.0, &config, acts, None).expect("a valid scenario")
    }

    /// The state of the run at the end of a step, as `run --json` prints it.
    fn after(&self, number: usize) -> Value {
        let step = &self.steps()[number - 1];
        let start_ms = step["from_ms"].as_f64().unwrap_or(0.0);
        let limit_ms = step["at_ms"].as_f64().unwrap_or(start_ms + PATIENCE_MS);
        let (config, before) = (Value::Null, Vec::new());
        let mut timeline = self.run_of(number, &[]);
        Stage { lesson: &self.0, step, config, before, start_ms, limit_ms }.play(&mut timeline);
        serde_json::from_str(&Report::new(timeline.world()).to_json()).expect("a JSON report")
    }

    /// The state at the end of a step, had the step not changed the settings.
    fn before_change(&self, number: usize) -> Value {
        let mut unchanged = self.0.clone();
        unchanged["guide"][number - 1]["with"] = json!({});
        Lesson(unchanged).after(number)
    }

    #[track_caller]
    fn says(&self, step: usize, phrase: String) {
        let text = self.steps()[step - 1].to_string();
        assert!(text.contains(&phrase), "step {step} should say \"{phrase}\": {text}");
    }

    /// The feedback on these commands, sent half a second apart in the lesson's task.
    fn feedback_on(&self, commands: &Value) -> String {
        let index = self.steps().iter().position(|step| step["do"].is_object()).expect("a task");
        let step = &self.steps()[index];
        let start_ms = step["do"]["solution"][0]["at_ms"].as_f64().expect("a solution");
        let mut acts = commands.as_array().expect("a list").clone();
        for (place, act) in acts.iter_mut().enumerate() {
            act["at_ms"] = json!(start_ms + 500.0 * place as f64);
        }
        let mut timeline = self.run_of(index + 1, &acts);
        timeline.advance(at(start_ms - 1.0), u64::MAX);
        let since = Since::now(timeline.world());
        timeline.advance(at(start_ms + 500.0 * acts.len() as f64 + 1000.0), u64::MAX);
        assert!(!holds(&timeline, &step["until"], &since), "{commands} solves the task");
        let mut feedback = step["do"]["feedback"].as_array().expect("feedback").iter();
        let shown = feedback.find(|one| holds(&timeline, &one["when"], &since));
        shown.map_or(String::new(), |one| one["say"].to_string())
    }
}

fn number(value: &Value) -> f64 {
    value.as_f64().expect("a number")
}

/// How many keys each node stores, in the order of the nodes' names.
fn loads(state: &Value) -> Vec<usize> {
    let nodes = state["nodes"].as_object().expect("nodes").values();
    nodes.map(|node| node["keys"].as_object().expect("keys").len()).collect()
}

fn stored_keys(state: &Value) -> usize {
    loads(state).iter().sum::<usize>() / 3
}

fn load_range(state: &Value) -> String {
    let loads = loads(state);
    let (least, most) = (loads.iter().min(), loads.iter().max());
    format!("from {} to {} keys", least.expect("a node"), most.expect("a node"))
}

/// The vector clock of an operation's first version, such as `[A:2, B:1]`.
fn clock(state: &Value, op: &str) -> String {
    let clock = state["ops"][op]["versions"][0]["clock"].as_object().expect("a clock");
    let entries: Vec<String> = clock.iter().map(|(node, n)| format!("{node}:{n}")).collect();
    format!("[{}]", entries.join(", "))
}

#[test]
fn quoted_key_counts_are_those_of_the_run() {
    let merkle = Lesson::number(8);
    merkle.says(1, format!("store {} carts", stored_keys(&merkle.after(1))));

    let tokens = Lesson::number(9);
    let mut before_join = Lesson::number(9);
    before_join.0["guide"][2]["at_ms"] = tokens.steps()[2]["from_ms"].clone();
    let (one, many) = (tokens.after(1), before_join.after(3));
    tokens.says(1, format!("store {} carts", stored_keys(&one)));
    tokens.says(1, format!("E holds {} keys, while B holds {}", loads(&one)[4], loads(&one)[1]));
    tokens.says(3, format!("now runs {}", load_range(&many)));
}

#[test]
fn quoted_latencies_are_those_of_the_run() {
    let figure = |state: Value, of: &str, name: &str| number(&state["load"][of][name]).round();
    let quorums = Lesson::number(4);
    quorums.says(4, format!("took {} ms", figure(quorums.before_change(4), "writes", "mean_ms")));
    quorums.says(4, format!("{} ms on average", figure(quorums.after(4), "writes", "mean_ms")));

    let tail = Lesson::number(12);
    tail.says(3, format!("at {} ms", figure(tail.before_change(3), "writes", "p999_ms")));
    tail.says(3, format!("it is {} ms", figure(tail.after(3), "writes", "p999_ms")));
}

#[test]
fn quoted_round_trips_are_those_of_the_run() {
    let took = |lesson: &Lesson, step, op: &str| {
        let mut timeline = lesson.run_of(step, &[]);
        timeline.advance(at(2_000.0), u64::MAX);
        let op = timeline.world().op(op).expect("it has started");
        op.finished.expect("it has ended") - op.started
    };
    let score = Lesson::number(14);
    let (before, after) = (took(&score, 2, "bob"), took(&score, 7, "bob"));
    score.says(7, format!("took {after} ms instead of {before} ms"));
    let zones = Lesson::number(16);
    zones.says(2, format!("after {} ms", took(&zones, 2, "milk")));
}

#[test]
fn the_load_of_lesson_12_rarely_sees_siblings() {
    let state = Lesson::number(12).before_change(3);
    let reads: Vec<f64> =
        state["load"]["versions"].as_array().expect("counts").iter().map(number).collect();
    assert!(reads[0] / reads.iter().sum::<f64>() > 0.995, "{reads:?}");
}

#[test]
fn quoted_gossip_times_are_those_of_the_run() {
    let gossip = Lesson::number(10);
    let joined_ms = number(&gossip.0["script"][0]["at_ms"]);
    let seconds = |state: Value| ((number(&state["now_ms"]) - joined_ms) / 1000.0).round();
    gossip.says(5, format!("takes about {} seconds", seconds(gossip.before_change(5))));
    gossip.says(5, format!("About {} seconds.", seconds(gossip.after(5))));
}

#[test]
fn quoted_vector_clocks_are_those_of_the_run() {
    let limits = Lesson::number(13);
    let state = limits.after(1);
    limits.says(1, format!("Her clock {}", clock(&state, "ann-50")));
    limits.says(1, format!("context was only {}", clock(&state, "ann-49")));
    limits.says(1, format!("Bob’s {}", clock(&state, "bob-49")));
}

#[test]
fn the_durable_replica_is_the_one_that_lesson_12_names() {
    let tail = Lesson::number(12);
    let mut timeline = tail.run_of(5, &[]);
    timeline.advance(at(number(&tail.steps()[4]["from_ms"])), u64::MAX);
    let state: Value =
        serde_json::from_str(&Report::new(timeline.world()).to_json()).expect("a JSON report");
    let nodes = state["nodes"].as_object().expect("nodes").iter();
    let holders = nodes.filter(|(_, node)| node["keys"]["cart:ann"].is_array());
    let names: Vec<&str> = holders.map(|(name, _)| name.as_str()).collect();
    tail.says(5, format!("only {} still has the milk", names.join(" and ")));
}

#[test]
fn likely_mistakes_get_the_feedback_that_fits() {
    let put = |key, value, via| json!({ "put": { "key": key, "value": value, "via": via } });
    let get = |key, via| json!({ "get": { "key": key, "via": via } });
    let kill = |node| json!({ "crash": { "node": node } });
    let write = |via| put("cart:ann", "tea", via);
    let mut without_jam = put("cart:ann", "milk, tea", "A");
    without_jam["put"]["context"] = json!("merged");
    let isolate_c = json!({ "cut": { "from": ["C"], "to": ["A", "B", "D", "E", "F"] } });
    let mistakes = [
        (1, json!([write("E")]), "was forwarded"),
        (2, json!([write("A")]), "both still up"),
        (2, json!([kill("B"), write("B")]), "a node that is down"),
        (2, json!([kill("F"), write("A")]), "not a replica"),
        (3, json!([write("A")]), "no hint was needed"),
        (3, json!([kill("E"), write("A")]), "not a replica"),
        (3, json!([kill("B"), { "restart": { "node": "B" } }]), "without having missed"),
        (4, json!([kill("B"), write("A")]), "at least two nodes are up"),
        (5, json!([write("A"), get("cart:ann", "B")]), "was up to date"),
        (5, json!([isolate_c, write("C")]), "The write timed out"),
        (6, json!([without_jam]), "not what Ann wants"),
        (6, json!([put("cart:ann", "jam, milk, tea", "A")]), "became a sibling"),
        (7, json!([put("seat:13", "Ann", "A"), put("seat:13", "Bob", "A")]), "superseded"),
        (8, json!([get("cart:50", "A")]), "only the key that was read"),
        (9, json!([kill("B")]), "still a member"),
        (11, json!([kill("C")]), "has to stay up"),
        (11, json!([write("B")]), "nothing to suspect"),
        (12, json!([put("cart:pie", "pie", "A"), get("cart:pie", "A")]), "found the cart"),
        (13, json!([write("A")]), "did not include every sibling"),
        (14, json!([put("second leg", "1:0", "A")]), "no read can miss it"),
        (15, json!([get("cart:ann", "B")]), "changes nothing"),
        (16, json!([kill("A"), kill("B"), write("C")]), "Two replicas are still up"),
    ];
    for (lesson, commands, expected) in mistakes {
        let feedback = Lesson::number(lesson).feedback_on(&commands);
        assert!(feedback.contains(expected), "lesson {lesson}, {commands}: {feedback}");
    }
}

#[test]
fn every_lesson_has_a_guided_task_and_a_recap_followed_by_two_exam_questions() {
    for number in 1..=files("lessons").len() {
        let lesson = Lesson::number(number);
        let steps = lesson.steps();
        if let Some(task) = steps.iter().find_map(|step| step.get("do")) {
            for part in ["solution", "feedback", "controls"] {
                assert!(task[part].is_array(), "the task of lesson {number} has no {part}");
            }
            let is_one_action = task["solution"][1].is_null();
            assert!(is_one_action || task["progress"].is_array(), "task {number} has no progress");
            assert!(task["done"].is_string(), "lesson {number}'s task has no closing sentence");
        } else {
            assert_eq!(steps[0]["look"]["view"], "gossip", "only this figure replaces a task");
        }
        let recap = steps.iter().position(|step| step["recap"].is_array()).expect("a recap");
        let questions = steps[recap..].iter().filter(|step| step["quiz"].is_object());
        assert_eq!(questions.count(), 2, "lesson {number}");
    }
}

#[test]
fn each_row_of_table_1_links_to_the_lesson_on_its_technique() {
    let review = Lesson::number(13);
    let rows = review.steps().last().expect("a step")["table"]["rows"].as_array().expect("rows");
    assert_eq!(rows.len(), 5);
    for row in rows {
        let linked = Lesson::number(number(&row["lesson"]) as usize);
        let title = linked.0["title"].as_str().expect("a title");
        let (concepts, _) = title.split_once(':').expect("a concept, then a question");
        let technique = row["cells"][1].as_str().expect("a technique");
        assert!(concepts.split(" and ").any(|one| technique.contains(one)), "{title}: {row}");
    }
}
