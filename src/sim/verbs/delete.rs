//! `delete`: a client puts a tombstone.

use crate::base::id::NodeId;
use crate::base::time::Span;
use crate::data::version::Content;
use crate::sim::grammar::bad_input::BadInput;
use crate::sim::grammar::form::object;
use crate::sim::grammar::resolver::Resolver;
use crate::sim::grammar::terms::{Interval, KeyText, Name, Quorum};
use crate::sim::verbs::put::PutCommand;
use crate::sim::verbs::{Acts, Named, RequestForm, Verb};

object! {
    /// A put of a tombstone by a client.
    DeleteForm, "an object with key" {
        /// The name of the operation; d1, d2 … if left out.
        name as "as": Option<Name> = default,
        /// The client's name in captions and on the ring, such as "Ann". For display only.
        client: Option<Name> = default,
        key: Option<KeyText> = default,
        key_for: Option<Vec<Name>> = default,
        via: Option<Name> = default,
        /// An earlier operation on the same key: the client gives its context back.
        context: Option<Name> = default,
        /// W for this one operation.
        w: Option<Quorum> = default,
        /// As of a put.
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
        let DeleteForm { name, key, key_for, .. } = form;
        Some(RequestForm { letter: 'd', name, key, key_for })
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
