//! `get`: `get(key)` by a client.

use crate::base::blob::Key;
use crate::base::id::NodeId;
use crate::settings::bad_input::BadInput;
use crate::settings::form::object;
use crate::settings::positions::PositionForm;
use crate::settings::terms::{KeyText, Name, Quorum};
use crate::sim::grammar::resolver::Resolver;
use crate::sim::verbs::{Acts, Named, RequestForm, Verb};

object! {
    /// Reads a key: the paper's `get(key)`.
    GetForm, "an object with key" {
        /// The operation's name, for later references. Default: g1, g2 and so on.
        name as "as": Option<Name> = default,
        /// The client's name in captions and on the ring, such as "Ann". For display only.
        client: Option<Name> = default,
        /// The key to read.
        key: Option<KeyText> = default,
        /// Instead of `key`: a list of nodes. The simulator picks a key that has all of them as
        /// replicas.
        key_for: Option<Vec<Name>> = default,
        /// Instead of `key`: a position in `hash_space`. The simulator picks a key that is there.
        key_at: Option<PositionForm> = default,
        /// The node that the client contacts. Default: a random node.
        via: Option<Name> = default,
        /// The read quorum for this operation only.
        r: Option<Quorum> = default,
    }
}

/// A script's `get` command.
#[derive(Clone, Debug, PartialEq)]
pub struct GetCommand {
    pub name: String,
    pub client: Option<String>,
    pub key: Key,
    pub via: Option<NodeId>,
    pub r: Option<u32>,
}

impl Verb for GetCommand {
    type Form = GetForm;

    const IS_REQUEST: bool = true;

    fn read(form: &GetForm, script: &Resolver<'_>) -> Result<GetCommand, BadInput> {
        let (name, key) = script.request();
        Ok(GetCommand {
            name,
            client: script.client(&form.client),
            key,
            via: script.via(&form.via)?,
            r: script.quorum("r", form.r)?,
        })
    }

    fn request(form: &GetForm) -> Option<RequestForm<'_>> {
        let GetForm { name, key, key_for, key_at, .. } = form;
        Some(RequestForm { letter: 'g', name, key, key_for, key_at })
    }

    fn act(&self, world: &mut impl Acts, _: u64) {
        world.get(self);
    }

    fn tell(&self, _: &impl Named) -> String {
        String::new()
    }

    fn others(&self, named: &mut Vec<NodeId>) {
        named.extend(self.via);
    }
}
