//! `put`: `put(key, context, object)` by a client.

use crate::base::blob::Key;
use crate::base::id::NodeId;
use crate::base::pool::Pooled;
use crate::base::time::Span;
use crate::data::version::Content;
use crate::settings::bad_input::BadInput;
use crate::settings::form::object;
use crate::settings::positions::PositionForm;
use crate::settings::scalar::{Bytes, Metadata, VALUE_BYTES_MAX};
use crate::settings::terms::{Interval, KeyText, Name, Quorum};
use crate::sim::grammar::resolver::Resolver;
use crate::sim::verbs::{Acts, Named, RequestForm, Verb};

object! {
    /// Writes a key: the paper's `put(key, context, object)`.
    PutForm, "an object with key and value" {
        /// The operation's name, for later references. Default: p1, p2 and so on.
        name as "as": Option<Name> = default,
        /// The client's name in captions and on the ring, such as "Ann". For display only.
        client: Option<Name> = default,
        /// The key to write.
        key: Option<KeyText> = default,
        /// Instead of `key`: a list of nodes. The simulator picks a key that has all of them as
        /// replicas.
        key_for: Option<Vec<Name>> = default,
        /// Instead of `key`: a position in `hash_space`. The simulator picks a key that is there.
        key_at: Option<PositionForm> = default,
        /// Text, or binary data as `{ "base64": "…" }`.
        value: Bytes,
        /// Named strings that are stored with the value.
        metadata: Option<Metadata> = default,
        /// The node that the client contacts. Default: a random node.
        via: Option<Name> = default,
        /// The name of an earlier operation on the same key. The write supersedes the versions that
        /// it saw. Without a context, this is a blind write.
        context: Option<Name> = default,
        /// Ignored: a put waits only for W acknowledgements.
        r: Option<Quorum> = default,
        /// The write quorum for this operation only.
        w: Option<Quorum> = default,
        /// The client retries the request after this time, as if it had received no response.
        again_ms: Option<Interval> = default,
    }
}

/// A script's `put` command.
#[derive(Clone, Debug, PartialEq)]
pub struct PutCommand {
    /// What the script calls this operation (`as`).
    pub name: String,
    pub client: Option<String>,
    pub key: Key,
    pub content: Pooled<Content>,
    /// The operation whose context is handed back; without it the put is blind.
    pub context: Option<String>,
    /// The node the client talks to; left out, one that is up is drawn.
    pub via: Option<NodeId>,
    pub w: Option<u32>,
    /// The client repeats the request after this time, as if no answer had come.
    pub again: Option<Span>,
}

impl Verb for PutCommand {
    type Form = PutForm;

    const IS_REQUEST: bool = true;

    fn read(form: &PutForm, script: &Resolver<'_>) -> Result<PutCommand, BadInput> {
        let metadata = form.metadata.as_ref().map_or(Vec::new(), |metadata| metadata.0.clone());
        let bytes: usize = metadata.iter().map(|(name, text)| name.len() + text.len()).sum();
        if form.value.0.len() + bytes > VALUE_BYTES_MAX {
            let allowed =
                format!("up to {VALUE_BYTES_MAX} bytes for the value and metadata together");
            return Err(BadInput::new("metadata", format!("{bytes} bytes"), allowed));
        }
        script.quorum("r", form.r)?;
        let (name, key) = script.request();
        Ok(PutCommand {
            name,
            client: script.client(&form.client),
            key,
            content: Content { value: form.value.0.clone().into(), metadata, is_tombstone: false }
                .into(),
            context: script.context(&form.context)?,
            via: script.via(&form.via)?,
            w: script.quorum("w", form.w)?,
            again: form.again_ms.map(|ms| Span::from_ms_f64(ms.0)),
        })
    }

    fn request(form: &PutForm) -> Option<RequestForm<'_>> {
        let PutForm { name, key, key_for, key_at, .. } = form;
        Some(RequestForm { letter: 'p', name, key, key_for, key_at })
    }

    fn act(&self, world: &mut impl Acts, _: u64) {
        world.put(self);
    }

    fn tell(&self, _: &impl Named) -> String {
        String::new()
    }

    fn others(&self, named: &mut Vec<NodeId>) {
        named.extend(self.via);
    }
}
