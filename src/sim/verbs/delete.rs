//! `delete`: a client puts a tombstone.

use crate::base::id::NodeId;
use crate::base::time::Span;
use crate::data::version::Content;
use crate::settings::bad_input::BadInput;
use crate::settings::form::object;
use crate::settings::positions::PositionForm;
use crate::settings::terms::{Interval, KeyText, Name, Quorum};
use crate::sim::grammar::resolver::Resolver;
use crate::sim::verbs::put::PutCommand;
use crate::sim::verbs::{Acts, Named, RequestForm, Verb};

object! {
    /// Deletes a key by writing a tombstone.
    DeleteForm, "an object with key" {
        /// The operation's name, for later references. Default: d1, d2 and so on.
        name as "as": Option<Name> = default,
        /// The client's name in captions and on the ring, such as "Ann". For display only.
        client: Option<Name> = default,
        /// The key to delete.
        key: Option<KeyText> = default,
        /// Instead of `key`: a list of nodes. The simulator picks a key that has all of them as
        /// replicas.
        key_for: Option<Vec<Name>> = default,
        /// Instead of `key`: a position in `hash_space`. The simulator picks a key that is there.
        key_at: Option<PositionForm> = default,
        /// The node that the client contacts. Default: a random node.
        via: Option<Name> = default,
        /// The name of an earlier operation on the same key. The delete supersedes the versions
        /// that it saw.
        context: Option<Name> = default,
        /// The write quorum for this operation only.
        w: Option<Quorum> = default,
        /// The client retries the request after this time, as if it had received no response.
        again_ms: Option<Interval> = default,
    }
}

/// A put whose content is a tombstone.
#[derive(Debug, PartialEq)]
pub struct Delete(pub PutCommand);

impl Verb for Delete {
    type Form = DeleteForm;

    const IS_REQUEST: bool = true;

    fn read(form: &DeleteForm, script: &Resolver<'_>) -> Result<Delete, BadInput> {
        let (name, key) = script.request();
        Ok(Delete(PutCommand {
            name,
            client: script.client(&form.client),
            key,
            content: Content::tombstone().into(),
            context: script.context(&form.context)?,
            via: script.via(&form.via)?,
            w: script.quorum("w", form.w)?,
            again: form.again_ms.map(|ms| Span::from_ms_f64(ms.0)),
        }))
    }

    fn request(form: &DeleteForm) -> Option<RequestForm<'_>> {
        let DeleteForm { name, key, key_for, key_at, .. } = form;
        Some(RequestForm { letter: 'd', name, key, key_for, key_at })
    }

    fn act(&self, world: &mut impl Acts, _: u64) {
        world.put(&self.0);
    }

    fn tell(&self, _: &impl Named) -> String {
        String::new()
    }

    fn others(&self, named: &mut Vec<NodeId>) {
        named.extend(self.0.via);
    }
}
