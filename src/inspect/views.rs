//! The ring, keys, nodes, operations and events of a simulated world.

use crate::api::{self, EventKind, SkipReason};
use crate::base::blob::{Key, Position};
use crate::base::id::{NodeId, PartitionId};
use crate::base::time::Instant;
use crate::data::ring::Skip;
use crate::data::version::{Causality, Siblings, Version, Versioning};
use crate::data::view::{Change, Status};
use crate::describe::notice::{Names, Told};
use crate::describe::versions::{ends, versions};
use crate::protocol::admission::{Admission, SLICES};
use crate::protocol::config::QuorumRule;
use crate::protocol::coordinator::quorum::first_healthy;
use crate::protocol::message::{Suspicion, Switches};
use crate::sim::disk::Health;
use crate::sim::faults::Fault;
use crate::sim::log::{LogEvent, What};
use crate::sim::op::{Acknowledged, OpKind, OpRecord, Outcome};
use crate::sim::report::describe::{failure, phis};
use crate::sim::setup::NodeSetup;
use crate::sim::setup::Setup;
use crate::sim::timeline::beats::{Beat, Subject};
use crate::sim::why::{Sentence, Why};
use crate::sim::words;
use crate::sim::world::World;

/// How many operations the page lists.
const RECENT_OPS: usize = 50;

pub fn ring(world: &World, until_ms: f64, scenario_end_ms: f64) -> api::Ring {
    let (setup, ring) = (world.setup(), world.ring());
    let member = |(index, node): (u32, &NodeSetup)| api::RingNode {
        name: node.name.clone(),
        index,
        zone: node.zone.clone(),
        weight: node.weight,
        tokens: setup.numbering.as_ref().map(|given| {
            let position = |&token: &u32| (given.low + i64::from(token)) as f64;
            given.tokens[index as usize].iter().map(position).collect()
        }),
        address: None,
        id: None,
    };
    api::Ring {
        title: setup.title.clone(),
        seed: setup.seed.clone(),
        n: setup.config.n,
        r: setup.config.r,
        w: setup.config.w,
        quorum: quorum(setup.config.quorum),
        strategy: Some(setup.partitioning.strategy()),
        hash_space: setup.numbering.as_ref().map(|given| api::HashSpace {
            low: given.low as f64,
            high: given.high() as f64,
            start: Position(u128::from(given.scale.position(0)) << 64).turn(),
        }),
        partitions: ring.partition_count(),
        ends: ends(ring),
        owners: ring.partitions().map(|one| ring.owner(one).map(|node| node.0)).collect(),
        homes_min: None,
        nodes: (0..).zip(&setup.nodes[..world.node_count()]).map(member).collect(),
        changes: Some(changes(world)),
        cuts: world.cuts().iter().map(Into::into).collect(),
        clogs: Some(world.clogs().map(Into::into).collect()),
        switched_off: switched_off(world),
        until_ms,
        scenario_end_ms,
    }
}

fn switched_off(world: &World) -> Option<Vec<&'static str>> {
    let Switches { hinted_handoff, read_repair, anti_entropy } = world.switches();
    let all = [
        ("hinted_handoff", hinted_handoff),
        ("read_repair", read_repair),
        ("anti_entropy", anti_entropy),
    ];
    let off: Vec<_> = all.into_iter().filter(|(_, is_on)| !is_on).map(|(name, _)| name).collect();
    (!off.is_empty()).then_some(off)
}

pub fn fault(setup: &Setup, fault: &Fault) -> api::Fault {
    let (kind, node) = fault.kind;
    api::Fault {
        kind,
        text: fault.text.clone(),
        from_ms: fault.from.as_ms_f64(),
        node: node.map(|node| setup.name(node).into()),
        to_ms: fault.to.map(Instant::as_ms_f64),
    }
}

/// Where a copy of a key is: in a node's replica store, or as a hint for another.
pub struct Holder<'w> {
    pub node: NodeId,
    pub place: Option<usize>,
    pub hint_for: Option<NodeId>,
    pub siblings: &'w Siblings,
}

impl Holder<'_> {
    fn view(&self, world: &World) -> api::Holder {
        api::Holder {
            node: self.node.0,
            place: self.place,
            kind: self.hint_for.map_or(api::HolderKind::Replica, |_| api::HolderKind::Hint),
            hint_for: self.hint_for.map(|node| node.0),
            state: world.machine_state(self.node).into(),
            versions: versions(world, self.siblings.versions()),
        }
    }
}

pub fn key(world: &World, name: &str) -> api::KeyView {
    let key = Key::new(name.as_bytes());
    let partition = world.ring().partition_of(key.position());
    let holders = holders(world, &key, partition);
    let alive = merged(holders.iter().map(|holder| holder.siblings));
    api::KeyView {
        key: name.into(),
        position: format!("{:032x}", key.position().0),
        angle: key.position().turn(),
        partition: partition.0,
        walk: walk(world, &key, partition, &holders),
        alive: versions(world, &alive),
        holders: holders.iter().map(|holder| holder.view(world)).collect(),
        superseded: superseded(world, &key, &alive),
    }
}

/// Returns the versions that remain when the records are merged.
pub(super) fn merged<'r>(mut records: impl Iterator<Item = &'r Siblings>) -> Vec<Version> {
    let Some(mut all) = records.next().cloned() else { return Vec::new() };
    for record in records {
        all.merge(record);
    }
    all.versions().to_vec()
}

/// Returns the recent writes of a key that `alive` supersedes, in groups of concurrent writes.
fn superseded(world: &World, key: &Key, alive: &[Version]) -> Vec<Vec<String>> {
    let versioning = world.setup().config.versioning;
    // Siblings share one clock there, so it does not identify a write.
    if versioning == Versioning::RecordClock {
        return Vec::new();
    }
    let supersedes = |new, old| versioning.compare(new, old) == Causality::After;
    let recent = world.ops().iter().skip(world.ops().len().saturating_sub(RECENT_OPS));
    let writes = recent.filter(|op| op.key == *key && op.kind != OpKind::Get);
    let past = writes
        .filter_map(|op| Some((op.name.clone(), op.versions.first()?)))
        .filter(|(_, old)| alive.iter().any(|new| supersedes(new, old)));
    generations(past, |new, old| versioning == Versioning::LastWriteWins || supersedes(new, old))
}

/// Groups named writes. A write starts a new group if it supersedes all of the previous group.
pub(super) fn generations<T: Copy>(
    writes: impl Iterator<Item = (String, T)>,
    supersedes: impl Fn(T, T) -> bool,
) -> Vec<Vec<String>> {
    let mut groups: Vec<(Vec<String>, Vec<T>)> = Vec::new();
    for (name, new) in writes {
        match groups.last_mut() {
            Some((names, olds)) if !olds.iter().all(|&old| supersedes(new, old)) => {
                names.push(name);
                olds.push(new);
            }
            _ => groups.push((vec![name], vec![new])),
        }
    }
    groups.into_iter().map(|(names, _)| names).collect()
}

/// The first N places and, past them, the stand-ins that are in use: those that hold a hint for
/// the key, or that a node of the list would now ask.
fn walk(
    world: &World,
    key: &Key,
    partition: PartitionId,
    holders: &[Holder<'_>],
) -> Vec<api::Walk> {
    let homes = world.ring().homes(partition).len();
    let by_belief = |node: NodeId| {
        let coordinator = world.ops_of(key).next_back()?.1.coordinator?;
        let view = world.view(coordinator)?;
        let has_stand_ins = world.setup().config.quorum.puts_to_stand_ins();
        let is_suspected = |other| view.is_suspected(other);
        let replicas = first_healthy(world.ring(), partition, has_stand_ins, is_suspected);
        Some(replicas.iter().any(|replica| replica.node == node))
    };
    let is_used = |node: NodeId| {
        let has_hint = |holder: &Holder<'_>| holder.node == node && holder.hint_for.is_some();
        holders.iter().any(has_hint) || by_belief(node) == Some(true)
    };
    let steps: Vec<_> = world.ring().walk(partition).collect();
    let is_shown = |step: &crate::data::ring::Step| {
        step.skipped.is_none() && (step.place <= homes || is_used(step.node))
    };
    let last = steps.iter().rposition(is_shown).map_or(0, |at| at + 1);
    let listed = |step: &&crate::data::ring::Step| {
        is_shown(step) || step.skipped.is_some() && step.place <= homes
    };
    let view = |step: &crate::data::ring::Step| {
        let skip = step.skipped.map(|skip| match skip {
            Skip::AlreadyListed => {
                (SkipReason::AlreadyListed, format!("already replica {}", step.place))
            }
            Skip::SameZone => (SkipReason::SameZone, "its zone already has a replica".into()),
        });
        let place = skip.is_none().then_some(step.place);
        let (skip_reason, skipped) = skip.unzip();
        api::Walk { partition: step.partition.0, node: step.node.0, place, skipped, skip_reason }
    };
    steps[..last].iter().filter(listed).map(view).collect()
}

pub fn holders<'w>(world: &'w World, key: &Key, partition: PartitionId) -> Vec<Holder<'w>> {
    let mut holders = Vec::new();
    let listed: Vec<NodeId> = world.ring().distinct_nodes(partition).collect();
    let replicas = world.ring().homes(partition).len().min(listed.len());
    // A removed node is in no preference list, but its disk may still have the key.
    let mut unlisted: Vec<Option<NodeId>> = world.nodes().map(Some).collect();
    listed.iter().for_each(|node| unlisted[node.index()] = None);
    for (place, node) in (1..).zip(listed.into_iter().chain(unlisted.into_iter().flatten())) {
        let place = (place <= replicas).then_some(place);
        let holder = |hint_for, siblings: &'w Siblings| Holder { node, place, hint_for, siblings };
        if let Some(siblings) = world.replica(node, key) {
            holders.push(holder(None, siblings));
        }
        for (target, hints) in world.hint_store(node).targets() {
            if let Some(siblings) = hints.get(key) {
                holders.push(holder(Some(target), siblings));
            }
        }
    }
    holders
}

/// Returns the nodes whose copy of a key is in a write buffer, and not yet on their disk.
#[cfg(all(target_arch = "wasm32", feature = "world"))]
pub(crate) fn buffering(world: &World, name: &str) -> Vec<u32> {
    if world.setup().config.write_buffer == 0 {
        return Vec::new();
    }
    let key = Key::new(name.as_bytes());
    let holders = holders(world, &key, world.ring().partition_of(key.position()));
    let is_buffered = |holder: &&Holder<'_>| {
        let on_disk = world.machine(holder.node).disk.stored.records.get(&key);
        holder.hint_for.is_none()
            && on_disk.is_none_or(|record| record.versions() != holder.siblings.versions())
    };
    holders.iter().filter(is_buffered).map(|holder| holder.node.0).collect()
}

pub fn node(world: &World, id: NodeId) -> api::NodeView {
    let (machine, view) = (world.machine(id), world.view(id));
    let keys = world.replicas(id).into_iter().map(|(key, siblings)| api::StoredKey {
        key: key.bytes().into(),
        versions: versions(world, siblings.versions()),
    });
    let hints = world.hints(id).into_iter().map(|(target, key, siblings)| api::StoredHint {
        target: world.name(target),
        key: key.bytes().into(),
        versions: versions(world, siblings.versions()),
    });
    let suspects = view.into_iter().flat_map(|view| view.suspects());
    let suspected_by = world.nodes().filter(|&other| world.machine(other).suspects(id));
    let is_coordinating =
        |op: &&OpRecord| op.coordinator == Some(id) && op.outcome == Outcome::Pending;
    let coordinating = world.ops().iter().filter(is_coordinating);
    api::NodeView {
        name: world.name(id),
        index: id.0,
        state: api::NodeStatus::Actual(machine.state.into()),
        own: None,
        disk_lost: machine.is_disk_lost,
        disk: Some(disk_health(machine.disk.health)),
        incarnation: view.map(|view| view.identity().incarnation),
        // A running node reports its own token map, because the ring may have split in two.
        partitions: view.map_or(world.ring(), |view| view.ring()).tokens_of(id),
        zone: Some(world.setup().nodes[id.index()].zone.clone()),
        history: Some(history(world, id)),
        slow_factor: Some(machine.slowness),
        queue: Some(machine.inbox.len()),
        buffered: Some(machine.disk.buffered()),
        keys: keys.collect(),
        hints: hints.collect(),
        suspects: suspects.map(|suspect| suspicion(world, suspect)).collect(),
        suspected_by: suspected_by.map(|node| world.name(node)).collect(),
        coordinating: coordinating.map(|op| op.name.clone()).collect(),
        phi: world.setup().config.suspect_phi.map(|_| phis(world, id)),
        yields: view.and_then(|view| throttle(view.admission())),
    }
}

pub(super) fn suspicion(
    names: &dyn Names,
    (node, why, since): (NodeId, Suspicion, Instant),
) -> api::Suspicion {
    let why = match why {
        Suspicion::Silent => api::SuspicionReason::Silent,
        Suspicion::Stale => api::SuspicionReason::StaleHeartbeat,
    };
    api::Suspicion { node: names.name(node), why, since_ms: since.as_ms_f64() }
}

fn throttle(admission: &Admission) -> Option<api::Throttle> {
    let answers = admission.answers();
    (!admission.is_open()).then(|| api::Throttle {
        slices: admission.slices().into(),
        of: SLICES.into(),
        requests: answers.all.into(),
        late: answers.late.into(),
    })
}

/// The last changes of the node's membership (§4.8.1), newest first, as the views have them.
fn history(world: &World, id: NodeId) -> Vec<api::Change> {
    let member = world.truth().member(id);
    let changes = member.into_iter().flat_map(|member| &member.changes);
    changes.map(|change| change_of(world, id, change)).collect()
}

/// Who came and who left since the ring was founded, newest first.
fn changes(world: &World) -> Vec<api::Change> {
    const SHOWN: usize = 20;
    let mut all: Vec<(NodeId, &Change)> = Vec::new();
    for member in &world.truth().entries().members {
        all.extend(member.changes.iter().filter(|it| it.at.0 > 0).map(|it| (member.node, it)));
    }
    all.sort_by_key(|(_, change)| -change.at.0);
    all.iter().take(SHOWN).map(|&(node, change)| change_of(world, node, change)).collect()
}

fn change_of(world: &World, node: NodeId, change: &Change) -> api::Change {
    let has_joined = change.status == Status::Joined;
    api::Change {
        node: world.name(node),
        version: change.version.into(),
        change: if has_joined { api::ChangeKind::Joined } else { api::ChangeKind::Left },
        at_ms: change.at.0 as f64 / 1e6,
        by: world.name(change.by),
    }
}

/// Returns the most recent operations, newest first.
pub fn ops(world: &World) -> Vec<api::OpView> {
    world.ops().iter().rev().take(RECENT_OPS).map(|one| op(world, one)).collect()
}

pub fn op(world: &World, op: &OpRecord) -> api::OpView {
    let name = |node: NodeId| world.name(node);
    let counts = world.setup().config.quorum.counts_stand_ins();
    let is_counted = |a: &&Acknowledged| counts || a.replica.stands_in_for.is_none();
    let answer = |a: &Acknowledged| api::Answer {
        node: name(a.replica.node),
        stands_in_for: a.replica.stands_in_for.map(name),
        at_ms: a.at.as_ms_f64(),
    };
    let (error, definite) = failure(&op.outcome).unzip();
    api::OpView {
        id: op.name.clone(),
        client: op.client.clone(),
        kind: match op.kind {
            OpKind::Put => api::OpKind::Put,
            OpKind::Get => api::OpKind::Get,
            OpKind::Delete => api::OpKind::Delete,
        },
        key: text(&op.key),
        via: op.via.map(name),
        coordinator: op.coordinator.map(name),
        context: op.context_of.clone(),
        value: op.value.as_ref().map(|value| String::from_utf8_lossy(value).into_owned()),
        started_ms: op.started.as_ms_f64(),
        latency_ms: op.finished.map(|finished| (finished - op.started).as_ms_f64()),
        outcome: (&op.outcome).into(),
        error: error.map(str::to_owned),
        definite,
        is_too_large: None,
        is_unanswered: op.is_unanswered.then_some(true),
        need: op.need,
        got: op.acknowledged.iter().filter(is_counted).count(),
        answers: op.acknowledged.iter().map(answer).collect(),
        versions: versions(world, &op.versions),
        made: (op.kind != OpKind::Get).then(|| op.made().map(api::id_text).collect()),
        stale: op.is_stale.then_some(true),
    }
}

pub fn event(world: &World, event: &LogEvent) -> api::LogEvent {
    told(world, event, words::tell(world, event))
}

pub fn beat(beat: &Beat) -> api::BeatView {
    let (key, node) = match &beat.about {
        Subject::Key(key) => (Some(text(key)), None),
        Subject::Node(node) => (None, Some(node.0)),
        Subject::Ring => (None, None),
    };
    let ms = Instant::as_ms_f64;
    api::BeatView {
        from_ms: ms(beat.from),
        to_ms: ms(beat.to),
        about: api::BeatSubject { key, node },
        text: beat.text.clone(),
        events: beat.events.clone(),
        messages: beat.messages.iter().map(|&(sent, end)| [ms(sent), ms(end)]).collect(),
    }
}

/// Kinds of events that are traffic.
const TRAFFIC: [EventKind; 6] = [
    EventKind::Send,
    EventKind::Deliver,
    EventKind::Lost,
    EventKind::Timer,
    EventKind::Coordinates,
    EventKind::Acknowledged,
];

/// What a timeline shows of the events from this id on, the newest of them and no more than `max`:
/// a request's own traffic, which is little, as its story is told from it; and of all else what is
/// no traffic.
pub fn marks(world: &World, from: u64, max: usize) -> Vec<api::LogEvent> {
    let is_known = |op: Option<usize>| op.is_some_and(|op| world.record(op).is_some());
    let is_of_request = |told: &Told| is_known(told.op);
    // Most of a log, and it would take most of the time to put it into words for nothing.
    let is_background = |event: &LogEvent| match &event.what {
        What::Sent(hop) | What::Delivered(hop) | What::Lost { hop, .. } => !is_known(hop.op),
        What::Woke { .. } => true,
        _ => false,
    };
    let mut marks = Vec::new();
    for event in world.log().newest() {
        if event.id < from || marks.len() == max {
            break;
        }
        if is_background(event) {
            continue;
        }
        let said = words::tell(world, event);
        if said.is_notable || is_of_request(&said) || !TRAFFIC.contains(&said.kind) {
            marks.push(told(world, event, said));
        }
    }
    marks.reverse();
    marks
}

fn told(world: &World, event: &LogEvent, told: Told) -> api::LogEvent {
    let op = told.op.and_then(|op| world.record(op));
    let answered = op.filter(|op| matches!(event.what, What::Answered { .. }) && !op.is_stale);
    api::LogEvent {
        id: event.id,
        at_ms: event.at.as_ms_f64(),
        cause: event.cause,
        kind: told.kind,
        node: told.node.map(|node| node.0),
        peer: told.peer.map(|node| node.0),
        op: op.map(|op| op.name.clone()),
        key: told.key.map(|key| key.bytes().into()),
        siblings: answered.map(|op| op.versions.len()).filter(|&count| count > 1),
        notable: told.is_notable,
        text: told.text,
    }
}

fn disk_health(health: Health) -> api::DiskHealth {
    match health {
        Health::Well => api::DiskHealth::Well,
        Health::Full => api::DiskHealth::Full,
        Health::Failing => api::DiskHealth::Failing,
        Health::Slow => api::DiskHealth::Slow,
    }
}

pub(super) fn quorum(rule: QuorumRule) -> api::Quorum {
    match rule {
        QuorumRule::Sloppy => api::Quorum::Sloppy,
        QuorumRule::Strict => api::Quorum::Strict,
        QuorumRule::Primaries => api::Quorum::Primaries,
    }
}

pub fn why(why: &Why) -> api::Why {
    let sentence = |sentence: &Sentence| api::Sentence {
        event: sentence.event,
        at_ms: sentence.at.as_ms_f64(),
        text: sentence.text.clone(),
    };
    api::Why {
        sentences: why.sentences.iter().map(sentence).collect(),
        cut_short: why.is_cut_short,
    }
}

pub(super) fn text(key: &Key) -> String {
    String::from_utf8_lossy(key.bytes()).into_owned()
}

#[cfg(test)]
mod tests {
    #[cfg(target_arch = "wasm32")]
    use wasm_bindgen_test::wasm_bindgen_test as test;

    use super::*;
    use crate::sim::scenario::Scenario;
    use crate::sim::timeline::Timeline;

    #[test]
    fn a_timeline_shows_what_is_no_traffic_and_the_traffic_of_requests() {
        let scenario = Scenario::from_json(TROUBLED).unwrap_or_else(|why| panic!("{why}"));
        let mut timeline = Timeline::new(scenario);
        timeline.seek(Instant::from_ms_f64(13_000.0));
        let world = timeline.world();
        let all: Vec<_> = world.log().since(50).map(|one| event(world, one)).collect();
        let is_traffic = |one: &api::LogEvent| TRAFFIC.contains(&one.kind);
        let shown: Vec<_> = all.iter().filter(|one| !is_traffic(one) || one.op.is_some()).collect();
        assert!(shown.iter().any(|one| is_traffic(one)), "the put's own traffic");
        assert!(
            shown.len() > 20 && shown.len() * 3 < all.len(),
            "{} of {}",
            shown.len(),
            all.len()
        );
        let ids = |max| marks(world, 50, max).iter().map(|one| one.id).collect::<Vec<_>>();
        let shown: Vec<u64> = shown.iter().map(|one| one.id).collect();
        assert_eq!(ids(usize::MAX), shown);
        assert_eq!(ids(9), shown[shown.len() - 9..], "the newest");
    }

    /// Two clients update one version concurrently, and a third merges the siblings.
    fn fork(versioning: &str, second_via: &str) -> World {
        let text = format!(
            r#"{{ "version": 1, "until_ms": 900,
            "config": {{ "nodes": 3, "forward_puts": false, "versioning": "{versioning}" }},
            "script": [
            {{ "at_ms": 100, "put": {{ "key": "k", "value": "a", "via": "A" }} }},
            {{ "at_ms": 200, "put": {{ "key": "k", "value": "b", "via": "A", "context": "p1" }} }},
            {{ "at_ms": 300,
                "put": {{ "key": "k", "value": "c", "via": "{second_via}", "context": "p1" }} }},
            {{ "at_ms": 400, "get": {{ "key": "k" }} }},
            {{ "at_ms": 500, "put": {{ "key": "k", "value": "d", "context": "g1" }} }}] }}"#
        );
        let mut world = World::from_scenario(&Scenario::from_json(&text).expect("a good scenario"));
        world.run_to(world.setup().until, u64::MAX);
        world
    }

    #[test]
    fn a_copy_on_the_disk_of_a_removed_node_is_listed() {
        let text = r#"{ "version": 1, "config": { "nodes": 3 }, "until_ms": 20000, "script": [
            { "at_ms": 100, "put": { "key": "k", "value": "a" } },
            { "at_ms": 500, "crash": { "node": "C" } },
            { "at_ms": 600, "leave": { "node": "C" } }] }"#;
        let mut world = World::from_scenario(&Scenario::from_json(text).expect("a good scenario"));
        world.run_to_end();
        assert!(!world.ring().is_moving());
        assert_eq!(key(&world, "k").holders.len(), 3);
    }

    #[test]
    fn superseded_writes_are_grouped_by_the_versioning_in_force() {
        let history = |versioning, via| {
            let groups = key(&fork(versioning, via), "k").superseded;
            groups.iter().map(|group| group.join("+")).collect::<Vec<_>>().join(" ")
        };
        assert_eq!(history("vector-clock", "B"), "p1 p2+p3");
        assert_eq!(history("vector-clock", "A"), "p1 p2 p3");
        assert_eq!(history("dotted", "A"), "p1 p2+p3");
        assert_eq!(history("last-write-wins", "B"), "p1 p2 p3");
        assert_eq!(history("record-clock", "B"), "");
    }

    #[test]
    fn only_the_answer_to_a_read_of_siblings_counts_them() {
        let events = marks(&fork("dotted", "A"), 0, usize::MAX);
        let counted = events.iter().filter_map(|one| Some((one.kind, one.siblings?)));
        assert_eq!(counted.collect::<Vec<_>>(), [(EventKind::Answer, 2)]);
    }

    /// Two are cut off, one crashes, one comes and one goes.
    const TROUBLED: &str = r#"{
        "version": 1, "seed": "mallard-42", "until_ms": 40000,
        "config": { "nodes": 7, "suspect_after_ms": 2000 },
        "script": [
            { "at_ms": 3000, "cut": { "from": ["A", "B"], "to": ["C", "D", "E", "F", "G"] } },
            { "at_ms": 9000, "heal": {} },
            { "at_ms": 11000, "put": { "key": "cart:ann", "value": "milk", "via": "A" } },
            { "at_ms": 12000, "crash": { "node": "C", "disk": "keep" } },
            { "at_ms": 18000, "restart": { "node": "C" } },
            { "at_ms": 20000, "join": { "name": "H", "via": "A" } },
            { "at_ms": 26000, "leave": { "node": "B" } }
        ] }"#;
}
