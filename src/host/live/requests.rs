//! Clients' requests. A host knows of conflicts, congested links and other nodes' disks, which its
//! node does not. So it turns a doubtful "not found" into a failure, and finds the causes of others.

use std::collections::BTreeMap;

use super::Host;
use super::conflicts::Conflict;
use crate::base::blob::Key;
use crate::base::id::{ClientId, NodeId};
use crate::base::time::{Now, Span};
use crate::host::commit::Leaving;
use crate::protocol::message::{
    ClientReply, Control, Failure, FailureReason, Input, Op, Origin, Reply,
};

/// The one client of a host is its driver; each operation is a request of its own.
const DRIVER: ClientId = ClientId(0);

/// What a host knows about a failed request, beyond its [`Failure`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FailureCause {
    /// The node conflicts with half of the running members or more.
    CutOff(Vec<Conflict>),
    /// A read found nothing, but these replicas could not be asked.
    ConflictingReplicas(Vec<Conflict>),
    /// A read found nothing, but these replicas are behind congested links.
    CongestedReplicas(Vec<NodeId>),
    /// These nodes have no room for the write.
    FullDisks(Vec<NodeId>),
    /// These nodes refuse versions of the key, until a client merges its siblings.
    RefusedKey(Key, Vec<NodeId>),
}

#[derive(Debug, Default)]
pub(super) struct Requests {
    pending: BTreeMap<u64, Pending>,
    /// Of the replies that were handed out last.
    causes: Vec<(u64, FailureCause)>,
    congested: Vec<NodeId>,
}

#[derive(Debug)]
enum Pending {
    /// With the congested replicas that the node did not ask.
    Read(Key, Vec<NodeId>),
    Write(Key),
    Refused(FailureCause),
}

impl Host {
    /// A client's operation. Its reply comes out under the number given back.
    pub fn request(&mut self, now: Now, op: Op) -> u64 {
        self.request_within(now, op, Span::ZERO)
    }

    /// Like [`Host::request`]. The node waits for `timeout`, if that exceeds the ring's. A read
    /// also ends at a shorter one, unless that is zero.
    pub(crate) fn request_within(&mut self, now: Now, op: Op, timeout: Span) -> u64 {
        let request = self.next_request;
        self.next_request += 1;
        self.expire_conflicts(now);
        if let Some(cause) = self.cut_off() {
            self.track(request, Pending::Refused(cause));
            self.refuse(request, FailureReason::TooFewHealthy);
        } else if self.commit.is_full() {
            self.refuse(request, FailureReason::Overloaded);
        } else {
            match &op {
                Op::Get { key, r } | Op::GetTrustingFallbacks { key, r } => {
                    self.track(request, Pending::Read(key.clone(), self.skipped_replicas(key, *r)));
                }
                Op::Put(put) => self.track(request, Pending::Write(put.key.clone())),
                Op::View => {}
            }
            let ends_early = timeout > Span::ZERO && !matches!(op, Op::Put(_));
            if ends_early || timeout > self.start.config.request_timeout {
                let at = now.monotonic + timeout;
                self.control(now, Control::Deadline { client: DRIVER, request, at });
            }
            self.give(now, Input::Request { client: DRIVER, request, op });
        }
        request
    }

    /// Names the nodes whose links are held up by a large packet. They run, even if suspected.
    pub fn set_congested(&mut self, nodes: Vec<NodeId>) {
        self.requests.congested = nodes;
    }

    /// Returns the frames to send and the replies to deliver.
    pub fn take_ready(&mut self) -> Leaving {
        let mut leaving = self.commit.take_ready();
        self.requests.causes.clear();
        for reply in &mut leaving.replies {
            if let Some(cause) = self.review(reply) {
                self.requests.causes.push((reply.request, cause));
            }
        }
        leaving
    }

    /// Returns the cause of a failure among the replies of the last [`Host::take_ready`].
    pub fn failure_cause(&self, request: u64) -> Option<&FailureCause> {
        self.requests.causes.iter().find(|(other, _)| *other == request).map(|(_, cause)| cause)
    }

    /// Lets [`Host::failure_cause`] explain a write whose client gives up before the node does.
    #[cfg_attr(not(all(target_arch = "wasm32", feature = "peer")), allow(dead_code))]
    pub(crate) fn explain_pending_write(&mut self, request: u64) {
        let Some(Pending::Write(key)) = self.requests.pending.get(&request) else { return };
        let timeout = Failure { reason: FailureReason::Timeout, needed: 0, reached: 0 };
        let cause = self.cause_of_write(key.clone(), &timeout);
        self.requests.causes.extend(cause.map(|cause| (request, cause)));
    }

    /// Returns the replicas that may have the key of a read that has just timed out.
    pub(crate) fn silent_replicas(&self, request: u64) -> &[NodeId] {
        self.view().silent_replicas(Origin::Client { client: DRIVER, request })
    }

    pub(crate) fn replicas_of(&self, key: &Key) -> &[NodeId] {
        let ring = self.view().ring();
        ring.homes(ring.partition_of(key.position()))
    }

    fn track(&mut self, request: u64, pending: Pending) {
        if self.requests.pending.len() > self.start.config.limits.requests_max {
            self.requests.pending.pop_first();
        }
        self.requests.pending.insert(request, pending);
    }

    fn refuse(&mut self, request: u64, reason: FailureReason) {
        let mut leaving = Leaving::default();
        leaving.replies.push(ClientReply { client: DRIVER, request, reply: failed(reason).into() });
        self.commit.answer(leaving);
    }

    fn cut_off(&self) -> Option<FailureCause> {
        self.is_cut_off().then(|| FailureCause::CutOff(self.conflicting_members()))
    }

    /// Returns the suspected replicas behind congested links, if fallback nodes must make up R.
    fn skipped_replicas(&self, key: &Key, r: Option<u32>) -> Vec<NodeId> {
        let replicas = self.replicas_of(key);
        let suspected = || replicas.iter().copied().filter(|&node| self.view().is_suspected(node));
        if replicas.len() - suspected().count() >= r.map_or(self.start.config.r, |r| r as usize) {
            return Vec::new();
        }
        suspected().filter(|node| self.requests.congested.contains(node)).collect()
    }

    /// Replaces a "not found" that proves nothing (D33), and returns the cause of a failure.
    fn review(&mut self, reply: &mut ClientReply) -> Option<FailureCause> {
        match (self.requests.pending.remove(&reply.request)?, &*reply.reply) {
            (Pending::Refused(cause), _) => Some(cause),
            (Pending::Write(key), Reply::Failed(failure)) => self.cause_of_write(key, failure),
            (
                Pending::Read(key, skipped),
                Reply::Got { siblings: None, .. }
                | Reply::Failed(Failure { reason: FailureReason::NoPrimary, .. }),
            ) => {
                let conflicts = self.conflicts_hiding(self.replicas_of(&key));
                let (reason, cause) = if let Some(cause) = self.cut_off() {
                    (FailureReason::TooFewHealthy, cause)
                } else if !conflicts.is_empty() {
                    (FailureReason::TooFewHealthy, FailureCause::ConflictingReplicas(conflicts))
                } else if !skipped.is_empty() {
                    (FailureReason::Timeout, FailureCause::CongestedReplicas(skipped))
                } else {
                    return None;
                };
                reply.reply = failed(reason).into();
                Some(cause)
            }
            _ => None,
        }
    }

    fn cause_of_write(&self, key: Key, failure: &Failure) -> Option<FailureCause> {
        if !matches!(failure.reason, FailureReason::Timeout | FailureReason::DiskFull) {
            return None;
        }
        let mut full = self.full_nodes();
        full.retain(|node| *node == self.me || self.replicas_of(&key).contains(node));
        if !full.is_empty() {
            return Some(FailureCause::FullDisks(full));
        }
        let nodes = self.refused_keys().0.get(&key)?.clone();
        Some(FailureCause::RefusedKey(key, nodes))
    }
}

fn failed(reason: FailureReason) -> Reply {
    Reply::Failed(Failure { reason, needed: 0, reached: 0 })
}
