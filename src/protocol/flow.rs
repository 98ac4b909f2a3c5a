//! Flow control for background work (D34): handoff, transfers, refills and anti-entropy share one
//! window of unacknowledged bytes for each peer.
//!
//! The window is what the link carries in one round trip plus [`QUEUE_DELAY`], so a request waits
//! about that long behind background work, plus the time of one record.
//!
//! A timeout cannot tell a slow link from a lost message, so it never causes a resend. The node
//! sends a probe instead. Links keep the order of messages: if the probe's response comes first,
//! the step was lost. A network that reorders them costs a duplicate, which is harmless.

use std::collections::VecDeque;

use crate::base::id::{NodeId, RequestId};
use crate::base::time::{Instant, Span};
use crate::data::limits::FRAME_BYTES_MAX;

const QUEUE_DELAY: Span = Span::from_ms(100);
const WINDOW_MIN: usize = 16 << 10;
const WINDOW_MAX: usize = 2 << 20;
/// A window is at most this multiple of the bytes that were in flight when it was measured.
const GROWTH_MAX: u64 = 4;
/// What a message costs apart from its keys and values.
const OVERHEAD_BYTES: usize = 128;
/// After this time without an acknowledgement, an idle link starts with the smallest window.
const WINDOW_VALIDITY: Span = Span::from_ms(1_000);
const ROUND_TRIP_VALIDITY: Span = Span::from_ms(10_000);
/// The slowest link that is expected before any measurement, in bytes a second.
const SLOW_RATE: u64 = 32_000;
/// A task waits for a step for this many timeouts, plus the time that its bytes may need.
const TIMEOUTS_PER_STEP: u64 = 3;
/// A step that a full peer refuses delays the next attempt as if it had at least this size.
pub(crate) const REFUSED_BYTES_MIN: usize = 4_000;
/// The delay is this many times longer if the peer reports that it is full.
const FULL_FACTOR: u64 = 16;
const BACKOFF_MAX: Span = Span::from_ms(20_000);
const GRACE_MAX: Span = Span::from_ms(300_000);

/// The kinds of step. Each numbers its own.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    Handoff,
    Transfer,
    AntiEntropy,
    /// A probe that measures the round trip, or that follows records which get no acknowledgement.
    Probe,
}

/// Identifies a message of background work.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct StepId {
    pub kind: Kind,
    pub sequence: u32,
}

#[derive(Clone, Copy, Debug)]
struct InFlight {
    id: StepId,
    bytes: usize,
    /// The bytes in flight when it was sent, its own included.
    queued: usize,
    /// How long the link had already been carrying those bytes.
    head_start: Span,
    sent_at: Instant,
    /// The most bytes of records in its response.
    response_bytes: usize,
    /// The number of the first probe that is sent after it.
    next_probe: u32,
    /// Whether its task has stopped waiting for it.
    is_abandoned: bool,
}

impl InFlight {
    /// Estimates the bytes that crossed the link between this step and its response. If a large
    /// record ahead of it had nearly arrived, the response comes quickly even on a slow link.
    fn crossed_in(&self, took: Span) -> usize {
        let ahead = (self.queued - self.bytes) as u64;
        let early = ahead.saturating_mul(self.head_start.0) / (self.head_start + took).0.max(1);
        self.queued - early as usize
    }
}

/// What an acknowledgement has shown.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Sample {
    pub took: Span,
    pub bytes: usize,
    /// Whether the link was the bottleneck.
    pub is_saturated: bool,
}

/// The background traffic to one peer.
#[derive(Clone, Debug, Default)]
pub(crate) struct Link {
    /// Oldest first.
    steps: VecDeque<InFlight>,
    bytes: usize,
    window: usize,
    acknowledged_at: Instant,
    /// Of an empty link. Zero until it is measured.
    round_trip: Span,
    round_trip_expires: Instant,
    /// Whether the link is left to drain, so that its round trip can be measured.
    is_draining: bool,
    /// Extra time for each step, learned from one that was acknowledged after it was abandoned.
    grace: Span,
    probe_at: Instant,
    retry_at: Instant,
    is_full: bool,
    last_request: Option<RequestId>,
}

impl Link {
    pub fn window(&self, now: Instant) -> usize {
        let is_stale = self.steps.is_empty() && now - self.acknowledged_at > WINDOW_VALIDITY;
        if is_stale { WINDOW_MIN } else { self.window.max(WINDOW_MIN) }
    }

    /// Returns whether another step may be sent. It may exceed the window, so any record fits.
    pub fn has_room(&self, now: Instant) -> bool {
        self.bytes < self.window(now) && !self.is_draining && !self.is_stalled()
    }

    /// Returns whether the peer has responded neither to an abandoned step nor to a later probe.
    pub fn is_stalled(&self) -> bool {
        self.steps.front().is_some_and(|step| step.is_abandoned)
    }

    /// Returns whether a task is waiting for a step.
    pub fn is_awaited(&self) -> bool {
        self.steps.back().is_some_and(|step| !step.is_abandoned)
    }

    /// Records a step with `payload` bytes of keys and values.
    pub fn on_sent(&mut self, now: Instant, id: StepId, payload: usize, next_probe: u32) {
        let bytes = payload + OVERHEAD_BYTES;
        self.window = self.window(now);
        self.bytes += bytes;
        // A peer asks for more records only when the previous ones have arrived.
        let queued = if id.kind == Kind::Probe { bytes } else { self.bytes };
        let busy_since = self.steps.front().map_or(now, |it| it.sent_at.max(self.acknowledged_at));
        let step = InFlight {
            id,
            bytes,
            queued,
            head_start: now - busy_since,
            sent_at: now,
            response_bytes: 0,
            next_probe,
            is_abandoned: false,
        };
        self.steps.push_back(step);
    }

    /// Allows for the largest record in the response to the step that was just sent.
    pub fn expect_records(&mut self) {
        if let Some(step) = self.steps.back_mut() {
            step.response_bytes = FRAME_BYTES_MAX;
        }
    }

    /// Returns whether this request for records differs from the last one. Relays duplicate them.
    pub fn is_new_request(&mut self, request: RequestId) -> bool {
        self.last_request.replace(request) != Some(request)
    }

    /// Records the response to a step, however late, and adapts the window. Ignores a duplicate.
    pub fn on_response(&mut self, now: Instant, id: StepId) -> Option<Sample> {
        let step = self.steps.remove(self.steps.iter().position(|step| step.id == id)?)?;
        let took = now - step.sent_at;
        self.bytes -= step.bytes;
        self.acknowledged_at = now;
        if step.is_abandoned {
            self.grace = took.min(GRACE_MAX);
        }
        let is_expired = now >= self.round_trip_expires;
        if is_expired && step.response_bytes == 0 && step.queued == OVERHEAD_BYTES {
            (self.round_trip, self.round_trip_expires) = (took, now + ROUND_TRIP_VALIDITY);
            self.is_draining = false;
        }
        self.round_trip = self.round_trip.min(took);
        let target = self.round_trip + QUEUE_DELAY;
        // Both are lower bounds of the link's rate. The second is closer on a long, idle link.
        let carried =
            |bytes: usize, span: Span| (bytes as u64).saturating_mul(target.0) / span.0.max(1);
        let crossed = step.crossed_in(took);
        let window =
            carried(crossed, took).max(carried(step.bytes, Span(took.0 - self.round_trip.0)));
        let window = window.min(GROWTH_MAX * crossed as u64).min(WINDOW_MAX as u64) as usize;
        self.window = if took > target { window } else { window.max(self.window) };
        let is_saturated = took > target && step.queued >= WINDOW_MIN;
        self.is_draining |= is_saturated && is_expired && id.kind != Kind::Probe;
        Some(Sample { took, bytes: step.bytes, is_saturated })
    }

    /// Returns whether the link has drained, and a probe must now measure its round trip.
    pub fn needs_measuring(&self) -> bool {
        self.is_draining && self.steps.is_empty()
    }

    /// Returns whether to probe for an overdue step now. The interval grows with the step's age.
    pub fn take_probe(&mut self, now: Instant, timeout: Span) -> bool {
        let age = self.steps.front().map_or(Span::ZERO, |step| now - step.sent_at);
        let is_due = age >= timeout && now >= self.probe_at;
        if is_due {
            self.probe_at = now + Span((age.0 / 4).clamp(timeout.0 / 2, 4 * timeout.0));
        }
        is_due
    }

    /// Removes and returns an overdue step that the response to this probe has overtaken.
    pub fn next_lost(&mut self, now: Instant, probe: u32, timeout: Span) -> Option<StepId> {
        let step = self.steps.pop_front_if(|step| {
            probe.wrapping_sub(step.next_probe).cast_signed() >= 0 && now - step.sent_at >= timeout
        })?;
        self.bytes -= step.bytes;
        (self.window, self.grace) = (WINDOW_MIN, Span::ZERO);
        // A node without a free byte withholds its acknowledgements.
        if self.is_full {
            self.on_refused(now, step.bytes);
        }
        Some(step.id)
    }

    /// Returns a step that its task must stop waiting for, to serve other peers. It stays in flight.
    pub fn next_abandoned(&mut self, now: Instant, timeout: Span) -> Option<StepId> {
        let step = self.steps.iter_mut().find(|step| !step.is_abandoned)?;
        let patience = Span(TIMEOUTS_PER_STEP * timeout.0)
            + slow_time(step.queued + step.response_bytes)
            + self.grace;
        step.is_abandoned = now - step.sent_at >= patience;
        step.is_abandoned.then_some(step.id)
    }

    /// Backs off in proportion to the bytes that were sent in vain.
    pub fn on_refused(&mut self, now: Instant, bytes: usize) {
        let (factor, least) = if self.is_full { (FULL_FACTOR, REFUSED_BYTES_MIN) } else { (1, 0) };
        let delay = Span(factor * slow_time(bytes.max(least)).0);
        self.retry_at = (self.retry_at.max(now) + delay).min(now + Span(factor * BACKOFF_MAX.0));
    }

    /// Returns whether records that the peer has refused may be sent again.
    pub fn may_retry(&self, now: Instant) -> bool {
        now >= self.retry_at
    }

    /// Returns whether the peer is full and has refused records lately. It still takes tombstones.
    pub fn refuses_values(&self, now: Instant) -> bool {
        self.is_full && !self.may_retry(now)
    }

    pub fn end_backoff(&mut self) {
        self.retry_at = Instant::ZERO;
    }

    pub fn is_full(&self) -> bool {
        self.is_full
    }

    /// Records what the peer reports. The backoff ends as soon as it has room again.
    pub fn set_full(&mut self, is_full: bool) {
        if self.is_full && !is_full {
            self.end_backoff();
        }
        self.is_full = is_full;
    }
}

/// Returns how long the slowest expected link needs for these bytes.
fn slow_time(bytes: usize) -> Span {
    Span(bytes as u64 * (Span::from_ms(1_000).0 / SLOW_RATE))
}

/// The links of one node.
#[derive(Clone, Debug, Default)]
pub(crate) struct Links(pub Vec<(NodeId, Link)>);

impl Links {
    pub fn get(&self, peer: NodeId) -> Option<&Link> {
        self.find(peer).ok().map(|at| &self.0[at].1)
    }

    /// Returns the link to a peer, and creates it if necessary.
    pub fn to(&mut self, peer: NodeId) -> &mut Link {
        let found = self.find(peer).inspect_err(|&at| self.0.insert(at, (peer, Link::default())));
        &mut self.0[found.unwrap_or_else(|at| at)].1
    }

    pub fn may_retry(&self, now: Instant, peer: NodeId) -> bool {
        self.get(peer).is_none_or(|link| link.may_retry(now))
    }

    pub fn refuses_values(&self, now: Instant, peer: NodeId) -> bool {
        self.get(peer).is_some_and(|link| link.refuses_values(now))
    }

    fn find(&self, peer: NodeId) -> Result<usize, usize> {
        self.0.binary_search_by_key(&peer, |&(other, _)| other)
    }
}

/// A way in which a replica receives records that it has missed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Source {
    #[default]
    Handoff,
    /// The anti-entropy exchange that this node has begun, which may be the replica itself.
    Exchange(NodeId),
}

/// Keeps a replica that is catching up from fetching the same records from several sources.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Intake {
    source: Source,
    until: Instant,
    received_at: Instant,
}

impl Intake {
    /// How long a source keeps its turn after its last record, unless records come more slowly.
    const TURN: Span = Span::from_ms(5_000);

    /// Records that new records have arrived. A source keeps its turn while it delivers at least
    /// [`SLOW_RATE`]. Handoff takes the turn from any other, because hints are sent in any case.
    pub fn on_received(&mut self, now: Instant, source: Source, bytes: usize) {
        if source == Source::Handoff || self.admits(now, source) {
            // The pause before the first record says nothing about the link.
            let gap = now - self.received_at;
            let gap = if gap < slow_time(bytes) { gap } else { Span::ZERO };
            let until =
                (self.until.max(now) + slow_time(bytes)).min(now + Intake::TURN.max(gap + gap));
            *self = Intake { source, until, received_at: now };
        }
    }

    pub fn admits(&self, now: Instant, source: Source) -> bool {
        // A few small records are not worth waiting for.
        source == self.source || self.until <= now + QUEUE_DELAY
    }
}

#[cfg(test)]
mod tests;
