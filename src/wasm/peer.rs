//! The class that makes a tab's worker, a Durable Object, Deno or Node a member of a real ring.
//!
//! JavaScript feeds it and pulls: after a call, or several, it fetches what is to be made durable,
//! sent and answered with [`Peer::pump`]. Rust calls nothing but the clocks.

mod check;
mod observer;
mod operator;
mod ring_observer;
mod shop;
mod zones;

use std::rc::Rc;

use js_sys::{Array, Object};
use wasm_bindgen::prelude::*;

use crate::api::{self, Bytes};
use crate::base::blob::Key;
use crate::base::id::NodeId;
use crate::base::time::Span;
use crate::data::version::{Clock, Content};
use crate::data::view::View;
use crate::host::{Founding, Host, Refused, Start, packed};
use crate::inspect::peer::PeerView;
use crate::protocol::message::{Op, Put};
use crate::settings::peer::PeerOptions;
use crate::wasm::clock;
use crate::wasm::{said, secret_from, to_js};
use crate::wire;

/// One node of a real ring. Times are the platform's; nothing happens between calls.
#[wasm_bindgen]
pub struct Peer {
    host: Host,
    /// Who can be dialled, and the members that this was made of.
    dialled: Option<(Rc<View>, Array)>,
}

#[wasm_bindgen]
impl Peer {
    /// A node with what its journal holds; an empty journal is a node without a past.
    ///
    /// Throws when an option, or the journal, is not what it must be. Nothing was changed then.
    #[wasm_bindgen(constructor)]
    pub fn new(options: &str, journal: &[u8]) -> Result<Peer, JsError> {
        Peer::with_founders(options, journal, Vec::new())
    }

    /// Like the constructor. A ring that this node founds has all `founders` as its first members,
    /// each with one contiguous range.
    #[wasm_bindgen(js_name = withFounders)]
    pub fn with_founders(
        options: &str,
        journal: &[u8],
        founders: Vec<String>,
    ) -> Result<Peer, JsError> {
        let (stored, modes) = (wire::journal::replication(journal), wire::journal::modes(journal));
        let options = PeerOptions::parse(options, stored, modes).map_err(said)?;
        let start = Start {
            ring: options.ring,
            secret: secret_from(&options.secret)?,
            name: options.name,
            address: options.address,
            config: Rc::new(options.config),
            partitioning: options.partitioning,
            founding: if options.found { Founding::Found } else { Founding::Wait },
            kept_bytes_max: options.kept_bytes_max,
        };
        let seed = getrandom::u64().map_err(said)?;
        let founders = zones::paired(founders, options.founder_zones);
        let (zone, now) = (&options.zone, clock::now());
        let clean_stop = wire::journal::JournalEnd::parse(&options.clean_stop);
        let host = Host::open_with_founders(start, zone, journal, now, seed, &founders, clean_stop);
        Ok(Peer { host: host.map_err(said)?, dialled: None })
    }

    /// This node's number.
    pub fn node(&self) -> u32 {
        self.host.id().0
    }

    /// The number of the node with this name, in this ring.
    #[wasm_bindgen(js_name = nodeNamed)]
    pub fn node_named(&self, name: &str) -> u32 {
        wire::node_id(&self.host.start().ring, name).0
    }

    /// Bytes of the journal without its torn end: cut it there before anything is appended.
    #[wasm_bindgen(js_name = journalKept)]
    pub fn journal_kept(&self) -> f64 {
        self.host.kept() as f64
    }

    /// The byte at which the journal is damaged, if it is. The first append then replaces it.
    #[wasm_bindgen(js_name = journalDamagedAt)]
    pub fn journal_damaged_at(&self) -> Option<f64> {
        self.host.damaged_at().map(|at| at as f64)
    }

    /// Returns the option `clean_stop` for the next start, if the node stops now.
    #[wasm_bindgen(js_name = journalEnd)]
    pub fn journal_end(&self) -> Option<String> {
        self.host.journal_end().map(|end| end.to_string())
    }

    /// Begins a check of the journal. Returns false if there is nothing to check.
    #[wasm_bindgen(js_name = beginScrub)]
    pub fn begin_scrub(&mut self) -> bool {
        self.host.begin_scrub()
    }

    /// Takes the next chunk, which is empty if no more can be read. Returns whether to go on.
    pub fn scrub(&mut self, chunk: &[u8]) -> bool {
        self.host.scrub(chunk)
    }

    #[wasm_bindgen(js_name = isMember)]
    pub fn is_member(&self) -> bool {
        self.host.is_member()
    }

    /// Returns the hello that names this node on a new link.
    pub fn hello(&self) -> Vec<u8> {
        self.host.hello().encode()
    }

    /// Takes the other side's hello, and returns its number. Throws when it may not come in; until it has
    /// been greeted, nothing else that it sends may be handed on. What is thrown is named `Oneself`
    /// when the other side says that it is this very node, and `OtherSettings` or `OtherRelease`
    /// when those differ. It is named `RingHasZones` if the other side lacks only a zone.
    pub fn greet(&mut self, hello: &[u8]) -> Result<u32, js_sys::Error> {
        self.host.expire_conflicts(clock::now());
        let verdict = self.host.greet_with_conflict(hello);
        verdict.map(|hello| hello.node.0).map_err(|(refused, conflict)| {
            let error = js_sys::Error::new(&conflict.map_or(refused.to_string(), |it| it.reason));
            match refused {
                Refused::Oneself => error.set_name("Oneself"),
                Refused::OtherSettings if self.host.lacks_only_zones(hello) => {
                    error.set_name("RingHasZones");
                }
                Refused::OtherSettings => error.set_name("OtherSettings"),
                Refused::OtherRelease => error.set_name("OtherRelease"),
                _ => {}
            }
            error
        })
    }

    /// A member has rejected this node's hello over its settings or its release.
    #[wasm_bindgen(js_name = onConflict)]
    pub fn on_conflict(&mut self, node: u32, reason: &str) {
        self.host.on_conflict(clock::now(), NodeId(node), reason);
    }

    /// Names the nodes whose links are held up by a large packet.
    #[wasm_bindgen(js_name = setCongested)]
    pub fn set_congested(&mut self, nodes: &[u32]) {
        self.host.set_congested(nodes.iter().copied().map(NodeId).collect());
    }

    /// There is a new link to this greeted node.
    pub fn linked(&mut self, node: u32) {
        self.host.on_linked(clock::now(), NodeId(node));
    }

    /// A packet from somebody who was greeted. Whatever is wrong with it is dropped and counted.
    pub fn receive(&mut self, packet: &[u8]) {
        self.host.receive(clock::now(), packet);
    }

    /// The destinations of a packet's frames, in order, without a look inside: for a relay. Empty
    /// when it is no packet.
    pub fn route(packet: &[u8]) -> Vec<u32> {
        let (mut rest, mut destinations) = (packet, Vec::new());
        while !rest.is_empty() {
            let Ok((header, _, after)) = wire::split(rest) else { return Vec::new() };
            destinations.push(header.to.0);
            rest = after;
        }
        destinations
    }

    /// Returns the node that sent a packet, or nothing if the bytes are not a packet.
    pub fn sender(packet: &[u8]) -> Option<u32> {
        wire::split(packet).ok().map(|(header, ..)| header.from.0)
    }

    /// Puts `value`; answers the request's number. An empty `context` is a blind put; `w` 0 is the
    /// ring's W. `metadata` is an object of texts, as JSON, or empty. Throws on a context that is
    /// none, or another key's or ring's. `timeout_ms` extends the ring's request timeout.
    pub fn put(
        &mut self,
        key: &[u8],
        value: &[u8],
        metadata: &str,
        context: &str,
        w: u32,
        timeout_ms: Option<u32>,
    ) -> Result<f64, JsError> {
        let content =
            Content { value: value.into(), metadata: texts(metadata)?, ..Content::default() };
        self.write(key, content, context, w, timeout_ms)
    }

    /// Puts a tombstone.
    pub fn delete(
        &mut self,
        key: &[u8],
        context: &str,
        w: u32,
        timeout_ms: Option<u32>,
    ) -> Result<f64, JsError> {
        self.write(
            key,
            Content { is_tombstone: true, ..Content::default() },
            context,
            w,
            timeout_ms,
        )
    }

    /// Asks for a key; `r` 0 is the ring's R. With `trusts_fallbacks`, fallback nodes alone may
    /// say that it has no value.
    pub fn get(
        &mut self,
        key: &[u8],
        r: u32,
        timeout_ms: Option<u32>,
        trusts_fallbacks: Option<bool>,
    ) -> f64 {
        let (key, r) = (Key::new(key), (r > 0).then_some(r));
        let op = match trusts_fallbacks {
            Some(true) => Op::GetTrustingFallbacks { key, r },
            Some(false) | None => Op::Get { key, r },
        };
        self.request(op, timeout_ms)
    }

    /// Asks the greeted node `via` to take this one into its ring, until it is a member.
    pub fn join(&mut self, via: u32) {
        self.host.join(clock::now(), NodeId(via));
    }

    /// Forces the removal of this node or another (§4.8.1).
    pub fn leave(&mut self, node: u32) {
        self.host.leave(clock::now(), NodeId(node));
    }

    /// Makes the node join again whenever another node removes it.
    #[wasm_bindgen(js_name = resistRemoval)]
    pub fn resist_removal(&mut self) {
        self.host.resist_removal();
    }

    /// The moment of `wakeInMs` has come.
    pub fn wake(&mut self) {
        self.host.wake(clock::now());
    }

    /// Whether the disk is full, or nearly so: the node then refuses puts, and takes deletes.
    pub fn disk(&mut self, is_full: bool) {
        self.host.disk(is_full);
    }

    /// The batch under way has found no room, and will be repeated. Until it is durable the node
    /// serves only reads. Returns false if it must restart from its journal instead.
    #[wasm_bindgen(js_name = suspendWrites)]
    pub fn suspend_writes(&mut self) -> bool {
        self.host.suspend_writes(clock::now())
    }

    /// The batch of this number is durable.
    pub fn durable(&mut self, batch: u32) {
        self.host.durable(batch);
    }

    /// Returns the work that the driver must do next.
    #[wasm_bindgen(unchecked_return_type = "Pumped")]
    pub fn pump(&mut self) -> Object {
        let append = self.host.next_append();
        let leaving = self.host.take_ready();
        let now = clock::now().monotonic;
        self.host.trace_replies(now, &leaving.replies);
        let packets = packed(leaving.frames);
        let packets =
            packets.iter().map(|(to, bytes)| api::Packet { to: to.0, bytes: Bytes(bytes) });
        let wake_in = self.host.next_wakeup().map(|at| at - now);
        let replies = leaving.replies.iter().map(|reply| PeerView::new(&self.host).reply(reply));
        let effects: Object = to_object(&api::Effects {
            append: append.as_ref().map(|append| api::Append {
                batch: append.batch,
                bytes: Bytes(&append.bytes),
                replace: append.replace,
            }),
            packets: packets.collect(),
            replies: replies.collect(),
            wake_in_ms: wake_in.map(|span| span.as_ms_f64()),
        });
        effects.unchecked_ref::<Pumped>().set_dials(&self.dials());
        effects
    }

    /// The ring as this node knows it, in the shape of `Sim.ring`; an index is a place in its list.
    #[wasm_bindgen(unchecked_return_type = "PeerRing")]
    pub fn ring(&self) -> Result<JsValue, JsError> {
        to_js(&PeerView::new(&self.host).ring_view())
    }

    /// What this node is, holds and believes; of another, what this one believes.
    #[wasm_bindgen(js_name = nodeView, unchecked_return_type = "NodeView")]
    pub fn node_view(&self, index: u32) -> Result<JsValue, JsError> {
        let view = PeerView::new(&self.host).node_view(index as usize);
        to_js(
            &view.ok_or_else(|| {
                JsError::new(&format!("node: found {index}, which is not a member"))
            })?,
        )
    }

    #[wasm_bindgen(js_name = keyView, unchecked_return_type = "KeyView")]
    pub fn key_view(&self, key: &str) -> Result<JsValue, JsError> {
        to_js(&PeerView::new(&self.host).key_view(key))
    }

    #[wasm_bindgen(unchecked_return_type = "PeerState")]
    pub fn state(&self) -> Result<JsValue, JsError> {
        to_js(&PeerView::new(&self.host).state_view(clock::now().monotonic))
    }

    /// What happened here, in sentences: from this id on, oldest first.
    #[wasm_bindgen(unchecked_return_type = "LogEvent[]")]
    pub fn events(&self, from_id: f64, max: u32) -> Result<JsValue, JsError> {
        to_js(&PeerView::new(&self.host).log(from_id.max(0.0) as u64, max as usize))
    }

    /// The present as numbers; the layout is that of the module `frame`.
    pub fn frame(&self) -> Vec<f64> {
        let mut numbers = Vec::new();
        PeerView::new(&self.host).frame(clock::now().monotonic, &mut numbers);
        numbers
    }

    /// What was taken and what was not, by reason.
    #[wasm_bindgen(unchecked_return_type = "FrameCounts")]
    pub fn counts(&self) -> Object {
        let counts = self.host.counts();
        to_object(&api::FrameCounts {
            taken: counts.taken,
            mangled: counts.mangled,
            alien: counts.alien,
            for_others: counts.for_others,
            overflowed: counts.overflowed,
            sent: counts.sent,
            too_long: counts.too_long,
            unwelcome: counts.unwelcome,
        })
    }
}

impl Peer {
    fn write(
        &mut self,
        key: &[u8],
        content: Content,
        context: &str,
        w: u32,
        timeout_ms: Option<u32>,
    ) -> Result<f64, JsError> {
        let key = Key::new(key);
        let (context, reader) = match context {
            "" => (Clock::default(), None),
            text => {
                let ring = Some(self.host.context_tag());
                let context = wire::context_from_text(text, &key, ring).map_err(said)?;
                (context.clock, context.reader)
            }
        };
        let w = (w > 0).then_some(w);
        let put = Put { key, content: content.into(), context, reader, w };
        Ok(self.request(Op::Put(Rc::new(put)), timeout_ms))
    }

    fn request(&mut self, op: Op, timeout_ms: Option<u32>) -> f64 {
        let timeout = Span::from_ms(timeout_ms.unwrap_or(0).into());
        self.host.request_within(clock::now(), op, timeout) as f64
    }

    /// Members that can be dialled: the same array until there are others.
    fn dials(&mut self) -> Array {
        let view = self.host.view().membership();
        if let Some((known, dialled)) = &self.dialled
            && Rc::ptr_eq(known, view)
        {
            return dialled.clone();
        }
        // A node that is leaving cannot dial the tabs to which it has to send its partitions.
        let roster = view.roster().nodes().iter().filter_map(|&node| view.member(node));
        let others = roster.filter(|member| member.node != self.host.id());
        let reached = others.filter(|member| !member.address.is_empty()).map(|member| api::Dial {
            node: member.node.0,
            name: &member.name,
            address: &member.address,
        });
        let dialled: Array = to_object(&reached.collect::<Vec<_>>());
        self.dialled = Some((view.clone(), dialled.clone()));
        dialled
    }
}

/// An object of texts as metadata: sorted by name, as it is kept.
fn texts(metadata: &str) -> Result<Vec<(String, String)>, JsError> {
    let refused = || JsError::new("metadata: must be an object whose values are strings");
    let mut texts = Vec::new();
    if matches!(metadata, "" | "{}") {
        return Ok(texts);
    }
    let object =
        js_sys::JSON::parse(metadata).ok().and_then(|value| value.dyn_into::<Object>().ok());
    for entry in Object::entries(&object.ok_or_else(refused)?) {
        let pair = Array::from(&entry);
        let (name, text) = (pair.get(0).as_string(), pair.get(1).as_string());
        texts.push(name.zip(text).ok_or_else(refused)?);
    }
    texts.sort_by(|a, b| a.0.cmp(&b.0));
    Ok(texts)
}

#[wasm_bindgen]
extern "C" {
    /// The result of `pump`. `dials` is attached, not serialised: drivers compare it by identity.
    type Pumped;

    #[wasm_bindgen(method, setter)]
    fn set_dials(this: &Pumped, dials: &Array);
}

/// Converts a struct or a list whose integers are all safe in JavaScript.
fn to_object<T: JsCast>(value: &impl serde::Serialize) -> T {
    to_js(value).expect("counters stay below 2^53").unchecked_into()
}
