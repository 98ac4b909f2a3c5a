//! Joins the events of each request across nodes, and answers what has become of it.

use super::{REQUESTS_MAX, ReportObserver};
use crate::api::observer::{KeyCopies, RecordedWrite, RequestFate, Route};
use crate::api::outcomes::RequestOutcome;
use crate::api::traces::{KeyTrace, TracedCall, TracedRequest};
use crate::base::blob::Key;
use crate::base::id::NodeId;
use crate::base::queue::push_bounded;
use crate::data::version::Clock;
use crate::observer::event::{Event, Exchange, Running};
use crate::observer::key::{Change, KeyObserver, Moment};
use crate::observer::request::Request;
use crate::observer::versions::value_text;

/// A replica can time out, and be replaced, this long after the client has had its response.
const AFTERMATH_MS: f64 = 300.0;

/// A request of which some node has reported an event.
pub(super) struct Followed {
    key: Key,
    op: usize,
    /// Under these ids, nodes have forwarded or coordinated it.
    pub ids: Vec<Running>,
    /// The node that the client has asked, and that node's number for the request.
    number: Option<(NodeId, u64)>,
    tag: Option<u32>,
    has_client: bool,
    /// It began no earlier than this.
    earliest_ms: f64,
    latency_ms: f64,
    /// That of a successful response.
    context: Option<Clock>,
    is_taken: bool,
}

/// A request that the observer's own page has sent.
pub(super) struct Sent {
    tag: u32,
    via: NodeId,
    sent_ms: f64,
    answered_ms: Option<f64>,
}

type Found<'o> = (&'o Followed, &'o KeyObserver, &'o Request);

impl ReportObserver {
    /// Notes a request of the page. `written` is the key of a put or a delete.
    pub fn on_sent(&mut self, tag: u32, via: NodeId, written: Option<&Key>, sent_ms: f64) {
        push_bounded(&mut self.sent, Sent { tag, via, sent_ms, answered_ms: None }, REQUESTS_MAX);
        if let Some(key) = written {
            self.on_written(via, key, sent_ms);
        }
    }

    pub fn on_answered(&mut self, tag: u32, now_ms: f64) {
        if let Some(sent) = self.sent.iter_mut().rfind(|sent| sent.tag == tag) {
            sent.answered_ms = Some(now_ms);
        }
    }

    pub(super) fn on_request_event(&mut self, moment: Moment, event: &Event, doubt_ms: f64) {
        let Some(followed) = self.follow(moment, event) else { return };
        match *event {
            Event::Request { number, tag, ref client, .. } => {
                followed.has_client = client.is_some();
                followed.number = Some((moment.node, number));
                followed.tag = tag;
                followed.earliest_ms = moment.at_ms - doubt_ms;
            }
            Event::Reply { latency_ms, ref result, .. } => {
                followed.latency_ms = latency_ms;
                followed.context = result.as_ref().ok().map(|(_, context)| context.clone());
            }
            _ => {}
        }
        let (key, op) = (followed.key.clone(), followed.op);
        let observer = self.key_mut(&key, moment.at_ms);
        let returned = match event {
            Event::Reply { result: Ok((versions, _)), .. } => observer.versions.numbers(versions),
            _ => Vec::new(),
        };
        observer.on_event(moment, Some(op), event);
        let Some(Request { traced, .. }) = observer.request_mut(op) else { return };
        match event {
            Event::Request { content, client, .. } => {
                let put = content.as_ref().filter(|content| !content.is_tombstone);
                traced.value = put.map(|content| value_text(&content.value));
                traced.client.clone_from(client);
                traced.is_read = content.is_none();
                traced.started_ms = moment.at_ms;
                traced.via = Some(moment.node.0);
            }
            Event::Reply { result, error, .. } => {
                let success = RequestOutcome::of_read(false, returned.len());
                traced.outcome = Some(result.as_ref().map_or(RequestOutcome::Failed, |_| success));
                traced.finished_ms = Some(moment.at_ms);
                traced.error.clone_from(error);
                traced.is_refused = result.as_ref().is_err_and(|failure| failure.is_definite());
                traced.versions = returned;
            }
            _ => {}
        }
    }

    /// Returns the request of an event. Its first event may come from its coordinator.
    fn follow(&mut self, moment: Moment, event: &Event) -> Option<&mut Followed> {
        let running = event.running(moment.node);
        let (origin, key) = match event {
            &Event::Reply { number, .. } => {
                let number = Some((moment.node, number));
                return self.followed.iter_mut().rfind(|followed| followed.number == number);
            }
            Event::Request { key, .. } => (None, Some(key)),
            Event::Coordinates { origin, key, .. } => (*origin, Some(key)),
            Event::Forwards { origin, .. } => (*origin, None),
            _ => return self.followed_mut(running?),
        };
        let ids = running.into_iter().chain(origin);
        let is_known = |followed: &Followed| ids.clone().any(|id| followed.ids.contains(&id));
        let index = match self.followed.iter().rposition(is_known) {
            Some(index) => index,
            None => self.begin(moment, key?),
        };
        let followed = &mut self.followed[index];
        followed.ids.retain(|known| ids.clone().all(|id| id != *known));
        followed.ids.extend(ids);
        Some(followed)
    }

    fn begin(&mut self, Moment { at_ms, event, .. }: Moment, key: &Key) -> usize {
        let op = event as usize;
        let traced = TracedRequest { op, started_ms: at_ms, ..TracedRequest::default() };
        self.key_mut(key, at_ms).begin_request(traced);
        let followed = Followed {
            key: key.clone(),
            op,
            ids: Vec::new(),
            number: None,
            tag: None,
            has_client: false,
            earliest_ms: f64::MIN,
            latency_ms: 0.0,
            context: None,
            is_taken: false,
        };
        if self.followed.len() == REQUESTS_MAX {
            // A shop's traffic must not displace the few requests that a visitor has made.
            let mut older = self.followed.iter().take(REQUESTS_MAX / 2);
            self.followed.remove(older.position(|it| !it.has_client).unwrap_or(0));
        }
        self.followed.push_back(followed);
        self.followed.len() - 1
    }

    fn found<'o>(&'o self, followed: &'o Followed) -> Option<Found<'o>> {
        let observer = self.key(&followed.key)?;
        Some((followed, observer, observer.request(followed.op)?))
    }

    fn sent(&self, tag: Option<u32>) -> Option<&Sent> {
        self.sent.iter().rfind(|sent| Some(sent.tag) == tag)
    }

    /// Returns all that has been reported of a key, in the form of the simulator's trace.
    pub fn trace(&mut self, key: &Key) -> Option<KeyTrace> {
        let index = self.keys.iter().position(|observer| observer.key == *key)?;
        let mut observer = self.keys.remove(index)?;
        observer.versions.describe(&|actor| self.actors.name(actor));
        let mut trace = observer.trace();
        self.keys.insert(index, observer);
        let followed = self.followed.iter().filter(|followed| followed.key == *key);
        for found @ (_, _, request) in followed.filter_map(|followed| self.found(followed)) {
            let traced = trace.requests.iter_mut().find(|it| it.op == request.traced.op)?;
            traced.lacks = self.lacks(found);
            traced.outcome = self.outcome(found);
            if traced.outcome.is_some_and(|outcome| outcome != RequestOutcome::Failed) {
                traced.quorum = request.quorum(self.is_sloppy);
            }
        }
        trace.changes.sort_by(|one, other| one.at_ms.total_cmp(&other.at_ms));
        trace.from_ms = trace.changes.first().map_or(0.0, |change| change.at_ms);
        trace.to_ms = self.reporters.values().map(|it| it.asked_ms).fold(0.0, f64::max);
        Some(trace)
    }

    /// Returns the versions that a read lacks, and that were certainly acknowledged before it began.
    fn lacks(&self, (read, observer, request): Found<'_>) -> Vec<u32> {
        let Some(context) = read.context.as_ref().filter(|_| request.traced.is_read) else {
            return Vec::new();
        };
        let began_ms = self.sent(read.tag).map_or(read.earliest_ms, |sent| sent.sent_ms);
        let is_due = |&(write, _, Request { traced, .. }): &Found<'_>| {
            let answered_ms = || self.sent(write.tag).and_then(|sent| sent.answered_ms);
            let is_earlier = |ms: f64| ms <= began_ms;
            !traced.is_read
                && (traced.finished_ms.is_some_and(is_earlier)
                    || answered_ms().is_some_and(is_earlier))
        };
        let others = self.followed.iter().filter(|other| other.key == read.key);
        let due = others.filter_map(|other| self.found(other)).filter(is_due);
        let written = due.flat_map(|(.., write)| write.traced.versions.iter().copied());
        observer.versions.unseen(written.collect(), &request.traced.versions, context)
    }

    fn outcome(&self, found @ (.., request): Found<'_>) -> Option<RequestOutcome> {
        match self.lacks(found).is_empty() {
            true => request.traced.outcome,
            false => Some(RequestOutcome::of_read(true, request.traced.versions.len())),
        }
    }

    /// Returns what has become of the request with this tag.
    pub fn fate_of_tag(&self, tag: u32) -> RequestFate {
        let followed = self.followed.iter().rfind(|followed| followed.tag == Some(tag));
        match followed.and_then(|followed| self.found(followed)) {
            Some(found) => self.fate(found),
            None => {
                let was_stopped = |sent: &Sent| self.was_stopped(sent.via, sent.sent_ms);
                let made = self.sent(Some(tag)).is_some_and(was_stopped).then(Vec::new);
                RequestFate { made, is_stale: false }
            }
        }
    }

    /// Returns what has become of the request that began an exchange.
    pub fn fate_of_exchange(&self, name: &str) -> RequestFate {
        let is_named = |&(node, id): &Running| Exchange::Request(id).name(node) == name;
        let followed = self.followed.iter().rfind(|followed| followed.ids.iter().any(is_named));
        let found = followed.and_then(|followed| self.found(followed));
        found.map_or(RequestFate { made: None, is_stale: false }, |found| self.fate(found))
    }

    fn fate(&self, found @ (followed, observer, request): Found<'_>) -> RequestFate {
        let traced = request.with_made(&observer.versions);
        let may_have_made = |forward: &TracedCall| {
            let node = NodeId(forward.node);
            forward.answered_ms.is_none() && !self.was_stopped(node, forward.sent_ms)
        };
        let is_known = followed.context.is_some() || !traced.forwards.iter().any(may_have_made);
        let made = traced
            .versions
            .iter()
            .map(|&number| observer.versions.traced[number as usize].id.clone());
        RequestFate {
            made: (is_known && !traced.is_read).then(|| made.collect()),
            is_stale: !self.lacks(found).is_empty(),
        }
    }

    fn was_stopped(&self, node: NodeId, at_ms: f64) -> bool {
        self.reporters.get(&node).and_then(|it| it.stopped_ms).is_some_and(|ms| ms <= at_ms)
    }

    /// Returns the requests whose events had all happened by a time, oldest first.
    fn complete(&self, reported_ms: f64, is_new: bool) -> Vec<Found<'_>> {
        let followed = self.followed.iter().filter(|it| !(is_new && it.is_taken));
        let mut all: Vec<_> = followed.filter_map(|followed| self.found(followed)).collect();
        all.retain(|(.., Request { traced, .. })| {
            traced.via.is_some()
                && traced.finished_ms.is_some_and(|ms| ms + AFTERMATH_MS < reported_ms)
        });
        all.sort_by(|one, other| one.2.traced.started_ms.total_cmp(&other.2.traced.started_ms));
        all
    }

    /// Returns the route of each request once. Every node has reported up to `reported_ms`.
    pub fn take_routes(&mut self, reported_ms: f64) -> Vec<Route> {
        let routes: Vec<Route> = self.complete(reported_ms, true).into_iter().map(route).collect();
        for followed in self.followed.iter_mut().filter(|it| !it.is_taken) {
            followed.is_taken = routes.iter().any(|route| route.op == followed.op);
        }
        routes
    }

    /// Returns the puts that every node which took part has recorded.
    pub fn recorded_writes(&self, reported_ms: f64) -> Vec<RecordedWrite> {
        let all = self.complete(reported_ms, false).into_iter();
        all.filter_map(|found| self.recorded_write(found)).collect()
    }

    fn recorded_write(
        &self,
        found @ (followed, observer, request): Found<'_>,
    ) -> Option<RecordedWrite> {
        let Request { traced, dots, steps, .. } = request;
        let route = route(found);
        let changes = changes_of(followed, observer);
        let stored: Vec<u32> = changes.iter().map(|(_, node)| node.0).collect();
        let acknowledged = route.replicas.iter().chain(&route.fallbacks);
        let is_whole = dots.len() == 1
            && traced.forwards.len() == usize::from(traced.coordinator != traced.via)
            && (route.is_failed || acknowledged.clone().count() >= traced.need as usize)
            && acknowledged.clone().all(|node| stored.contains(node));
        let mut earlier = changes.iter().flat_map(|&(index, node)| observer.copies(node, index));
        Some(RecordedWrite {
            key: String::from_utf8(followed.key.bytes().to_vec()).ok()?,
            value: traced.value.clone().filter(|_| is_whole)?,
            via: traced.via?,
            need: traced.need,
            latency_ms: followed.latency_ms,
            is_shoppers: !followed.has_client && self.sent(followed.tag).is_some(),
            has_met_hint: earlier.any(|held| held.hint_for.is_some()),
            steps: steps.clone(),
            quorum: request.quorum(self.is_sloppy),
            stored,
            route,
        })
    }

    /// Returns the copies of the nodes that have stored a write, once it has reached `reached`.
    pub fn copies_during(&self, op: usize, reached: &[NodeId]) -> KeyCopies {
        let followed = self.followed.iter().find(|followed| followed.op == op);
        let Some((followed, observer, _)) = followed.and_then(|it| self.found(it)) else {
            return self.describe(Vec::new());
        };
        let copies = changes_of(followed, observer).into_iter().map(|(index, node)| {
            (node, Some(observer.copies(node, index + usize::from(reached.contains(&node)))))
        });
        self.describe(copies.collect())
    }
}

/// Returns the index and the node of each change that a request has caused.
fn changes_of(followed: &Followed, observer: &KeyObserver) -> Vec<(usize, NodeId)> {
    let is_own = |change: &Change| followed.ids.iter().any(|&(_, id)| change.request == Some(id));
    let own = observer.changes.iter().enumerate().filter(|(_, change)| is_own(change));
    own.map(|(index, change)| (index, change.moment.node)).collect()
}

fn route((followed, _, Request { traced, .. }): Found<'_>) -> Route {
    let node = traced.coordinator.or(traced.via).unwrap_or_default();
    let is_failed = traced.outcome == Some(RequestOutcome::Failed);
    let calls = traced.calls.iter().filter(|call| call.from == node);
    let answered = |is_fallback: bool| -> Vec<u32> {
        let answered = calls.clone().filter(|call| call.answered_ms.is_some());
        answered.filter(|it| it.fallback_for.is_some() == is_fallback).map(|it| it.node).collect()
    };
    let (replicas, mut unreached) = (answered(false), Vec::new());
    for call in calls.clone().chain(traced.forwards.iter().filter(|call| call.from == node)) {
        let replica = call.fallback_for.unwrap_or(call.node);
        let is_missed = is_failed || call.fallback_for.is_some() && call.answered_ms.is_some();
        if is_missed && !replicas.contains(&replica) && !unreached.contains(&replica) {
            unreached.push(replica);
        }
    }
    Route {
        op: followed.op,
        tag: followed.tag,
        began_ms: traced.started_ms,
        is_read: traced.is_read,
        is_failed,
        node,
        fallbacks: answered(true),
        replicas,
        unreached,
    }
}
