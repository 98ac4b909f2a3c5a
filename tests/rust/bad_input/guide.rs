//! The guide: its steps, their questions and tasks, and the order of their moments.

use super::{Row, scenario};

fn guide(steps: &str, path: &'static str, found: &'static str, allowed: &'static str) -> Row {
    let whole = scenario(r#""nodes": 3"#, r#"{ "at_ms": 1, "get": { "as": "g1", "key": "k" } }"#);
    let end = whole.rfind('}').expect("an object");
    Row(format!("{}, \"guide\": {steps} }}", &whole[..end]), path, found, allowed)
}

fn step(fields: &str, path: &'static str, found: &'static str, allowed: &'static str) -> Row {
    guide(&format!(r#"[{{ "say": "Look.", {fields} }}]"#), path, found, allowed)
}

pub fn guides() -> Vec<Row> {
    let task = r#""do": { "task": "Put.", "hint": "Press Send." }"#;
    let ask = |choices: &str| {
        format!(
            r#""at_ms": 9, "ask": {{ "question": "Why?", "right": "Yes.", "wrong": "No.",
                 "choices": [{choices}] }}"#
        )
    };
    let choice = |when: &str| format!(r#"{{ "text": "So.", "when": {when} }}"#);
    let good = choice(r#"{ "converged": {} }"#);
    let unknown = choice(r#"{ "counter": { "name": "lives", "at_least": 1 } }"#);
    let long = format!(r#"[{{ "say": "{}" }}]"#, "so ".repeat(41));
    let marked = format!(r#"[{{ "say": "{}" }}]"#, "[[a long term|two words]] ".repeat(21));
    let task_with = |field: &str| {
        format!(
            r#""until": {{ "converged": {{}} }}, "do": {{ "task": "A.", "hint": "B.", {field} }}"#
        )
    };
    let quiz = |right: bool| {
        let choice = format!(r#"{{ "text": "A.", "why": "B.", "right": {right} }}"#);
        format!(r#""quiz": {{ "question": "Why?", "choices": [{choice}, {choice}] }}"#)
    };
    let control = |fields: &str| task_with(&format!(r#""controls": [{{ {fields} }}]"#));
    let ragged =
        r#"{ "say": "A.", "table": { "columns": ["A"], "rows": [{ "cells": ["a", "b"] }] } }"#;
    vec![
        step(
            &control(r#""action": "put", "say": "Write.""#),
            "guide[0].do.controls[0].values",
            "nothing",
            "the values",
        ),
        step(
            &control(r#""action": "get", "say": "Read {value}.""#),
            "guide[0].do.controls[0].say",
            "{value}",
            "{key}, {via}",
        ),
        guide(&marked, "guide[0].say", "42 words", "1 to 40 words"),
        step(&quiz(true), "guide[0].quiz.choices", "2 right choices", "exactly one"),
        step(&quiz(false), "guide[0].quiz.choices", "0 right choices", "exactly one"),
        step(&format!("{}, {task}", quiz(true)), "guide[0]", "do and quiz", "only one of them"),
        step(&format!(r#"{}, "at_ms": 9"#, quiz(true)), "guide[0]", "quiz in a step", "at_ms"),
        step(r#""before": []"#, "guide[0].before", "a list of 0", "1 to 8"),
        step(
            r#""after": [{ "say": "A.", "at_ms": 9 }]"#,
            "guide[0].after[0].at_ms",
            "at_ms",
            "say",
        ),
        step(
            &format!(r#""after": [{ragged}]"#),
            "guide[0].after[0].table.rows[0].cells",
            "a list of 2",
            "a list of 1",
        ),
        step(
            &format!(r#""before": [{{ "say": "A." }}, {ragged}]"#),
            "guide[0].before[1].table.rows[0].cells",
            "a list of 2",
            "a list of 1",
        ),
        step(
            &format!(r#""after": [{}{ragged}]"#, r#"{ "say": "A." }, "#.repeat(7)),
            "guide[0].after[7].table.rows[0].cells",
            "a list of 2",
            "a list of 1",
        ),
        step(
            &ask(&format!(
                r#"{good}, {{ "text": "So.", "when": {{ "converged": {{}} }}, "why": "" }}"#
            )),
            "guide[0].ask.choices[1].why",
            "0 words",
            "1 to 45 words",
        ),
        step(r#""recap": ["One."]"#, "guide[0].recap", "a list of 1", "2 to 5"),
        step(r#""look": { "depth": 4 }"#, "guide[0].look.depth", "4", "0 to 3"),
        step(
            r#""table": { "columns": ["A", "B"], "rows": [{ "cells": ["a"] }] }"#,
            "guide[0].table.rows[0].cells",
            "a list of 1",
            "a list of 2",
        ),
        step(
            &task_with(r#""solution": [{ "heal": {} }]"#),
            "guide[0].do.solution[0].at_ms",
            "nothing",
            "1000 (until_ms)",
        ),
        step(
            &task_with(r#""solution": [{ "at_ms": 9, "heal": {} }, { "at_ms": 8, "heal": {} }]"#),
            "guide[0].do.solution[1].at_ms",
            "8",
            "9 (the time reached so far)",
        ),
        step(
            &task_with(&format!(r#""progress": [{good}, {unknown}]"#)),
            "guide[0].do.progress[1].when.counter.name",
            "lives",
            "read_repairs",
        ),
        step(
            &task_with(r#""feedback": [{ "when": {}, "say": "No." }]"#),
            "guide[0].do.feedback[0].when",
            "",
            "converged",
        ),
        guide("[]", "guide", "a list of 0", "1 to 30"),
        guide(&long, "guide[0].say", "41 words", "1 to 40 words"),
        guide(r#"[{ "say": "A." }, { "tell": "B." }]"#, "guide[1].tell", "tell", "say, paper"),
        step(r#""paper": "§4.6""#, "guide[0].paper", "§4.6", "such as"),
        step(r#""look": { "view": "pie" }"#, "guide[0].look.view", "pie", "membership"),
        step(r#""look": { "speed_ms": 0 }"#, "guide[0].look.speed_ms", "0", "from 0.1"),
        step(r#""from_ms": 9, "at_ms": 8"#, "guide[0].at_ms", "8", "9 (the time reached so far)"),
        step(r#""at_ms": 1001"#, "guide[0].at_ms", "1001", "1000 (until_ms)"),
        step(r#""with": { "w": 4 }"#, "guide[0].with.w", "4", "N is 3"),
        step(task, "guide[0]", "do without until", "until"),
        step(r#""try_again": 2"#, "guide[0]", "try_again without do", "task"),
        step(&ask(&good), "guide[0].ask.choices", "a list of 1", "2 to 4"),
        step(
            &ask(&format!("{good}, {unknown}")),
            "guide[0].ask.choices[1].when.counter.name",
            "lives",
            "read_repairs",
        ),
        step(
            &format!("{}, {task}", ask(&format!("{good}, {good}"))),
            "guide[0]",
            "ask and do",
            "only one of them",
        ),
    ]
}
