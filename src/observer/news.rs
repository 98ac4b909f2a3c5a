//! Which nodes know of a failure, a recovery or a join, on either engine.

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use crate::api::actions::{ActionKind, RunAction};
use crate::api::news::{Learning, NewsKind, NewsSpread};

/// The restarts or joins within this time are one piece of news. Real nodes start one by one.
const TOGETHER_MS: f64 = 5_000.0;
/// Likewise for failures.
const FAILED_TOGETHER_MS: f64 = 1_000.0;
/// After this time, a restart or a join is no news.
const AGE_MAX_MS: f64 = 30_000.0;
/// Once all know of one, it gives way after this time, in which real nodes have reported it.
const KNOWN_MS: f64 = 6_000.0;

/// The same thing has happened to one or more nodes.
#[derive(Debug, PartialEq)]
pub struct Topic {
    pub kind: NewsKind,
    pub about: Vec<u32>,
    /// Whatever a node has learned before this time is about an earlier event.
    pub since_ms: f64,
}

/// The latest thing that has happened to a node.
struct Event {
    node: u32,
    kind: NewsKind,
    at_ms: f64,
    since_ms: f64,
}

/// Returns the latest restarts or joins, and then the latest failures that last. During a network
/// partition there is no topic, because running nodes suspect each other too.
pub fn topics(
    actions: &[RunAction],
    now_ms: f64,
    number_of: impl Fn(&str) -> Option<u32>,
) -> Vec<Topic> {
    use ActionKind::{Cut, Erase, Join, Kill, Leave, Pause, Restore};
    let is_lasting = |action: &RunAction| action.to_ms.is_none_or(|to_ms| to_ms > now_ms);
    if actions.iter().any(|it| it.kind == Cut && is_lasting(it)) {
        return Vec::new();
    }
    let mut events: Vec<Event> = Vec::new();
    for action in actions {
        for node in action.nodes.iter().filter_map(|name| number_of(name)) {
            let RunAction { from_ms, to_ms, .. } = *action;
            let (kind, at_ms, since_ms) = match action.kind {
                Kill | Erase | Restore | Pause if action.fault.is_some() => match to_ms {
                    _ if action.removed_ms.is_some() => continue,
                    Some(to_ms) if !is_lasting(action) => (NewsKind::Recovery, to_ms, from_ms),
                    // A suspicion counts for as long as it lasts, even if it began too early.
                    _ => (NewsKind::Failure, from_ms, f64::NEG_INFINITY),
                },
                // The page learns of a real join later than some nodes do.
                Join => {
                    let removal =
                        events.iter().find(|it| it.node == node && it.kind == NewsKind::Leave);
                    (NewsKind::Join, from_ms, removal.map_or(f64::NEG_INFINITY, |it| it.at_ms))
                }
                Leave => (NewsKind::Leave, from_ms, from_ms),
                _ => continue,
            };
            events.retain(|it| it.node != node);
            events.push(Event { node, kind, at_ms, since_ms });
        }
    }
    let latest = events.iter().max_by(|a, b| a.at_ms.total_cmp(&b.at_ms));
    let change = latest.filter(|it| {
        matches!(it.kind, NewsKind::Recovery | NewsKind::Join) && now_ms < it.at_ms + AGE_MAX_MS
    });
    let kinds = change.map(|it| it.kind).into_iter().chain([NewsKind::Failure]);
    kinds.filter_map(|kind| latest_of_kind(&events, kind)).collect()
}

fn latest_of_kind(events: &[Event], kind: NewsKind) -> Option<Topic> {
    let of_kind = events.iter().filter(|it| it.kind == kind);
    let last_ms = of_kind.clone().map(|it| it.at_ms).reduce(f64::max)?;
    let span_ms = if kind == NewsKind::Failure { FAILED_TOGETHER_MS } else { TOGETHER_MS };
    let together = of_kind.filter(|it| it.at_ms > last_ms - span_ms);
    let since_ms = together.clone().map(|it| it.since_ms).reduce(f64::min)?;
    Some(Topic { kind, about: together.map(|it| it.node).collect(), since_ms })
}

/// What one node has recorded about another.
#[derive(Clone, Copy, Default)]
pub struct Knowledge {
    pub is_suspecting: bool,
    /// Its latest learning of the topic's kind.
    pub learning: Option<Learning>,
}

/// Returns the spread of the first topic that is still news. `knowledge` takes the topic's kind, a
/// running node, and a node that the topic is about.
pub fn latest(
    topics: &[Topic],
    now_ms: f64,
    running: &[u32],
    knowledge: impl Fn(NewsKind, u32, u32) -> Knowledge,
) -> Option<NewsSpread> {
    let spread_of = |it: &Topic| spread(it, running, |node, about| knowledge(it.kind, node, about));
    topics.iter().map(spread_of).find(|it| {
        let is_recent = it.informed.last().is_some_and(|last| now_ms < last.at_ms + KNOWN_MS);
        it.kind == NewsKind::Failure || is_recent || !it.uninformed.is_empty()
    })
}

/// Sorts the running nodes by whether they know the news. A node knows of failures once it suspects
/// one of them, and of restarts or joins once it has learned of all. A restart is no news to a node
/// that has never suspected the failure, so such a node is left out.
fn spread(topic: &Topic, running: &[u32], knowledge: impl Fn(u32, u32) -> Knowledge) -> NewsSpread {
    let mut informed: Vec<Learning> = Vec::new();
    let mut uninformed = Vec::new();
    let by_time = |a: &Learning, b: &Learning| a.at_ms.total_cmp(&b.at_ms);
    let learning_of = |it: &Knowledge| it.learning.filter(|it| it.at_ms >= topic.since_ms);
    for &node in running.iter().filter(|node| !topic.about.contains(node)) {
        let known: Vec<Knowledge> = topic.about.iter().map(|&it| knowledge(node, it)).collect();
        let suspicions = known.iter().filter(|it| it.is_suspecting);
        let latest = known.iter().filter_map(learning_of).max_by(by_time);
        let (learning, knows) = match topic.kind {
            NewsKind::Failure => {
                let first = suspicions.filter_map(learning_of).min_by(by_time);
                (first, first.is_some())
            }
            NewsKind::Recovery => (latest, suspicions.count() == 0),
            NewsKind::Join | NewsKind::Leave => {
                (latest, known.iter().all(|it| learning_of(it).is_some()))
            }
        };
        if !knows {
            uninformed.push(node);
        } else if let Some(learning) = learning {
            informed.insert(informed.partition_point(|it| it.at_ms <= learning.at_ms), learning);
        }
    }
    NewsSpread { kind: topic.kind, about: topic.about.clone(), informed, uninformed }
}
