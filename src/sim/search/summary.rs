//! The result of a search, as data and as text. It states the bounds and never claims a proof.

use super::claim::Claim;
use super::ledger::Ledger;
use super::question::Question;
use crate::api::{self, SearchVerdict};
use crate::settings::word::Word as _;
use crate::sim::grammar::search::{ClaimWord, FaultKind};

pub(super) fn result(
    question: &Question,
    ledger: &Ledger,
    found: Option<api::Counterexample>,
) -> api::SearchResult {
    let counts = ledger.counts;
    let (verdict, complete_up_to) = match counts.first_broken {
        Some(place) => (SearchVerdict::Found, place.faults.checked_sub(1)),
        None if !ledger.is_complete => (SearchVerdict::Stopped, ledger.faults().checked_sub(1)),
        None if counts.tested == 0 => (SearchVerdict::Untested, Some(question.at_most)),
        None => (SearchVerdict::None, Some(question.at_most)),
    };
    let mut result = api::SearchResult {
        verdict,
        summary: String::new(),
        claim: match &question.claim {
            Claim::Named(word) => word.word().into(),
            Claim::Predicate(predicate) => predicate.clone(),
        },
        bounds: api::SearchBounds {
            faults: question.kinds.iter().map(|kind| kind.word()).collect(),
            at_most: question.at_most,
            from_ms: question.from.as_ms_f64(),
            until_ms: question.setup().until.as_ms_f64(),
            nodes: question.setup().nodes.len() as u32,
            requests: question.requests.len() as u32,
            runs_max: question.runs_max,
        },
        complete_up_to,
        runs_by_faults: ledger.runs_by_faults.clone(),
        runs_tested: counts.tested,
        runs_with_failed_request: counts.with_failed_request,
        runs_broken: counts.broken,
        found,
    };
    result.summary = summary(question, &result);
    result
}

fn summary(question: &Question, result: &api::SearchResult) -> String {
    let runs = counted(result.runs_by_faults.iter().sum(), "run", "runs");
    let none_up_to = |faults| {
        let faults = match faults {
            0 => "without faults".into(),
            _ => format!("with up to {}", budget(&question.kinds, faults)),
        };
        format!("No counterexample found {faults}, for these requests and this timing.")
    };
    match (result.verdict, &result.found) {
        (_, Some(found)) => format!("{} {runs}.", enough(question, &found.faults)),
        (SearchVerdict::Stopped, _) => {
            let level = result.complete_up_to.map_or(0, |faults| faults + 1);
            let level = counted(level.into(), "fault", "faults");
            let before = result.complete_up_to.map_or(String::new(), |n| none_up_to(n) + " ");
            format!("{before}The search with {level} was not finished: it stopped after {runs}.")
        }
        (SearchVerdict::Untested, _) => {
            let missing = match question.claim {
                Claim::Named(ClaimWord::Fresh) => "a read answered after an acknowledged write",
                Claim::Named(ClaimWord::Kept) => "an acknowledged write",
                Claim::Named(ClaimWord::Single) => "an answered read",
                Claim::Named(ClaimWord::Writable) => "a write through a node that stays up",
                Claim::Named(ClaimWord::Linearizable) => "a write and an answered read of one key",
                Claim::Predicate(_) => "a node to send requests to",
            };
            format!("The claim was not tested: no run had {missing}. {runs}.")
        }
        _ => format!("{} {runs}.", none_up_to(question.at_most)),
    }
}

/// For example: "2 crashes are enough to make a read miss an acknowledged write."
pub(super) fn enough(question: &Question, faults: &[api::SearchFault]) -> String {
    let goal = match question.claim {
        Claim::Named(ClaimWord::Fresh) => "make a read miss an acknowledged write",
        Claim::Named(ClaimWord::Kept) => "lose an acknowledged write",
        Claim::Named(ClaimWord::Single) => "make a read return siblings",
        Claim::Named(ClaimWord::Writable) => "make a write fail",
        Claim::Named(ClaimWord::Linearizable) => "break linearizability",
        Claim::Predicate(_) => "make the predicate false",
    };
    let of_kind = |&kind: &FaultKind| {
        let count = faults.iter().filter(|fault| fault.kind == kind.word()).count();
        let (one, many) = nouns(kind);
        (count > 0).then(|| counted(count as u64, one, many))
    };
    let parts: Vec<String> = question.kinds.iter().filter_map(of_kind).collect();
    match faults.len() {
        0 => format!("It takes no fault to {goal}."),
        1 => format!("{} is enough to {goal}.", parts[0]),
        _ => format!("{} are enough to {goal}.", listed(&parts, "and")),
    }
}

/// For example "3 crashes", or "2 faults (crashes or one network partition)".
fn budget(kinds: &[FaultKind], faults: u32) -> String {
    let plural = |&kind: &FaultKind| match kind {
        FaultKind::Cut => "one network partition".to_owned(),
        kind => nouns(kind).1.to_owned(),
    };
    match *kinds {
        [FaultKind::Cut] => "1 network partition".into(),
        [kind] => counted(faults.into(), nouns(kind).0, nouns(kind).1),
        _ => {
            let kinds: Vec<String> = kinds.iter().map(plural).collect();
            format!("{} ({})", counted(faults.into(), "fault", "faults"), listed(&kinds, "or"))
        }
    }
}

fn nouns(kind: FaultKind) -> (&'static str, &'static str) {
    match kind {
        FaultKind::Crash => ("crash", "crashes"),
        FaultKind::Wipe => ("lost disk", "lost disks"),
        FaultKind::Cut => ("network partition", "network partitions"),
        FaultKind::Drop => ("dropped message", "dropped messages"),
        FaultKind::Delay => ("delayed message", "delayed messages"),
    }
}

/// Returns the result as the command line prints it.
pub fn text(result: &api::SearchResult) -> String {
    let mut lines = vec![result.summary.clone()];
    if let Some(found) = &result.found {
        lines.extend((!found.requests.is_empty()).then(|| format!("  {}", found.requests)));
        lines.extend((1..).zip(&found.faults).map(|(n, fault)| format!("  {n}. {}", fault.text)));
        lines.push(format!("  {}", found.violation));
    }
    let api::SearchBounds { nodes, requests, from_ms, until_ms, .. } = result.bounds;
    lines.push(format!(
        "Searched {} on {}, from {from_ms} to {until_ms} ms. The claim was tested in {}, \
         and a request failed in {}.",
        counted(requests.into(), "request", "requests"),
        counted(nodes.into(), "node", "nodes"),
        counted(result.runs_tested, "run", "runs"),
        counted(result.runs_with_failed_request, "run", "runs"),
    ));
    lines.join("\n") + "\n"
}

/// For example "1 run" or "12,500 runs".
pub(super) fn counted(count: u64, one: &str, many: &str) -> String {
    let mut digits = count.to_string();
    for index in (1..digits.len()).rev().skip(2).step_by(3) {
        digits.insert(index, ',');
    }
    format!("{digits} {}", if count == 1 { one } else { many })
}

/// For example "A, B and C".
pub(super) fn listed(parts: &[String], conjunction: &str) -> String {
    match parts {
        [rest @ .., last] if !rest.is_empty() => {
            format!("{} {conjunction} {last}", rest.join(", "))
        }
        _ => parts.concat(),
    }
}
