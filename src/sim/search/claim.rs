//! The claims, and whether a finished run breaks one.

use serde_json::Value;

use super::question::{Question, request_of};
use crate::base::time::Instant;
use crate::sim::grammar::search::ClaimWord;
use crate::sim::history::{self, Finding};
use crate::sim::op::{OpKind, OpRecord, Outcome};
use crate::sim::verbs::Command;
use crate::sim::world::World;

#[derive(Clone, Debug)]
pub enum Claim {
    Named(ClaimWord),
    /// The last entry of the script asks it.
    Predicate(Value),
}

/// What one run shows.
#[derive(Clone, Copy, Debug)]
pub struct Judgement {
    /// The run could have broken the claim. A ring that answers nothing is never stale.
    pub is_tested: bool,
    pub is_broken: bool,
    pub has_failed_request: bool,
}

/// Runs until the verdict is settled. Returns the last time at which a fault could change it.
///
/// A claim about replies is settled when the last request ends; the others at `until_ms`.
pub fn finish(question: &Question, world: &mut World) -> Instant {
    const EVENTS_PER_CHECK: u64 = 4;
    let until = question.setup().until;
    if !question.ends_with_requests() {
        world.run_to(until, u64::MAX);
        return until;
    }
    question.run_requests(world, EVENTS_PER_CHECK)
}

pub fn judge(question: &Question, world: &World) -> Judgement {
    let ops = || question.searched(world);
    let (is_tested, is_broken) = match question.claim {
        Claim::Predicate(_) => (true, world.expects().last().is_some_and(|asked| !asked.ok)),
        Claim::Named(ClaimWord::Kept) => {
            (world.ops().iter().any(is_acknowledged), world.lost_write(None).is_some())
        }
        Claim::Named(word) => {
            (ops().any(|op| tests(word, op, world)), culprit(question, word, world).is_some())
        }
    };
    let has_failed_request = ops().any(|op| op.outcome != Outcome::Ok);
    Judgement { is_tested: is_tested || is_broken, is_broken, has_failed_request }
}

/// Returns the request whose reply breaks the claim.
pub fn culprit<'w>(question: &Question, word: ClaimWord, world: &'w World) -> Option<&'w OpRecord> {
    if word == ClaimWord::Linearizable {
        return nonlinearizable(question, world).map(|(op, _)| op);
    }
    question.searched(world).find(|op| match word {
        ClaimWord::Fresh => op.is_stale,
        ClaimWord::Single => op.kind == OpKind::Get && op.versions.len() > 1,
        ClaimWord::Writable => op.outcome != Outcome::Ok && tests(word, op, world),
        ClaimWord::Kept | ClaimWord::Linearizable => false,
    })
}

/// Returns the first searched read that is not linearizable, and a sentence that says why.
pub fn nonlinearizable<'w>(
    question: &Question,
    world: &'w World,
) -> Option<(&'w OpRecord, String)> {
    question.searched(world).filter(|op| op.kind == OpKind::Get).find_map(|op| {
        let requests = world.history(&op.key);
        let is_own = |it: &&Finding| requests[it.read].start.event == op.asked;
        let violation = *history::check(&requests).nonlinearizable().find(is_own)?;
        Some((op, violation.sentence(&requests)))
    })
}

fn is_acknowledged(op: &OpRecord) -> bool {
    op.kind != OpKind::Get && op.outcome == Outcome::Ok
}

fn tests(word: ClaimWord, op: &OpRecord, world: &World) -> bool {
    let is_answered_get = op.kind == OpKind::Get && op.outcome == Outcome::Ok;
    match word {
        ClaimWord::Fresh => {
            let precedes = |write: &OpRecord| {
                is_acknowledged(write) && write.key == op.key && write.finished < Some(op.started)
            };
            is_answered_get && world.ops().iter().any(precedes)
        }
        ClaimWord::Linearizable => {
            let is_write = |it: &OpRecord| it.kind != OpKind::Get && it.key == op.key;
            let may_count = |it: &OpRecord| !matches!(it.outcome, Outcome::Refused(_));
            is_answered_get && world.ops().iter().any(|it| is_write(it) && may_count(it))
        }
        ClaimWord::Single => is_answered_get,
        ClaimWord::Writable => op.kind != OpKind::Get && entry_stays_up(op, world),
        ClaimWord::Kept => false,
    }
}

/// Whether the entry node of a request is up from the request to its end.
fn entry_stays_up(op: &OpRecord, world: &World) -> bool {
    let Some(via) = op.via else { return false };
    let (mut is_crashed, mut is_paused, mut has_started) = (false, false, false);
    let end = op.finished.unwrap_or(world.setup().until);
    for entry in world.setup().script.iter().take_while(|entry| entry.at <= end) {
        let Some(command) = entry.command() else { continue };
        has_started |= request_of(entry).is_some_and(|(name, _)| name == op.name);
        match (command, command.node() == Some(via)) {
            (Command::Crash(_), true) => (is_crashed, is_paused) = (true, false),
            (Command::Restart(_), true) => is_crashed = false,
            (Command::Pause(_), true) => is_paused = true,
            (Command::Resume(_), true) => is_paused = false,
            (Command::Heal(_), _) => (is_crashed, is_paused) = (false, false),
            _ => {}
        }
        if has_started && (is_crashed || is_paused) {
            return false;
        }
    }
    true
}
