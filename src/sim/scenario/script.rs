//! From the format's script to commands and questions with their names resolved.

use std::rc::Rc;

use super::placement::Placement;
use super::predicates;
use crate::base::blob::Key;
use crate::settings::bad_input::BadInput;
use crate::settings::scalar::Text;
use crate::sim::command::{Action, Entry};
use crate::sim::grammar::names::Names;
use crate::sim::grammar::resolver::Resolver;
use crate::sim::load::{CONTEXTS_MAX, LOADS_MAX};
use crate::sim::verbs::{EntryForm, RequestForm};

/// The key of a client's request, with the path of what is wrong with it.
pub fn key_of(
    entry: &EntryForm,
    names: &Names,
    placement: &mut Placement<'_>,
    n: usize,
) -> Result<Option<Key>, BadInput> {
    let Some((verb, request)) = entry.request() else { return Ok(None) };
    let RequestForm { key, key_for, key_at, .. } = request;
    let both = |fields| Err(BadInput::new("", format!("both {fields}"), "exactly one of them"));
    let found = match (key, key_for, key_at) {
        (Some(Text(key)), None, None) => Ok(Key::new(key.as_bytes())),
        (None, Some(nodes), None) => placed(nodes, names, placement, n),
        (None, None, Some(position)) => placement.key_at(*position),
        (Some(_), Some(_), _) => both("key and key_for"),
        (Some(_), None, Some(_)) => both("key and key_at"),
        (None, Some(_), Some(_)) => both("key_for and key_at"),
        (None, None, None) => Err(BadInput::new("key", "nothing", "a key, or key_for with nodes")),
    };
    found.map(Some).map_err(|refusal| refusal.under(verb))
}

fn placed<const LO: usize, const HI: usize>(
    nodes: &[Text<LO, HI>],
    names: &Names,
    placement: &mut Placement<'_>,
    n: usize,
) -> Result<Key, BadInput> {
    let found = names.find_all(nodes).and_then(|found| match found.len() {
        len if (1..=n).contains(&len) => placement.key_for(found),
        len => {
            let allowed = format!("1 to {n} nodes, because N is {n}");
            Err(BadInput::new("", format!("a list of {len}"), allowed))
        }
    });
    found.map_err(|refusal| refusal.under("key_for"))
}

/// The action of an entry that holds exactly one.
pub fn action(entry: &EntryForm, resolver: &Resolver<'_>) -> Result<Action, BadInput> {
    let verb = entry.word()?;
    let found = match &entry.expect {
        Some(form) => predicates::resolve(form, resolver.names, resolver.ops)
            .map(|predicate| Action::Expect(Rc::new(predicate))),
        None => entry.command(resolver).map(|command| Action::Command(Rc::new(command))),
    };
    found.map_err(|refusal| refusal.under(verb))
}

/// Refuses more loads than there may be, or loads whose clients have too much to remember.
pub(super) fn check_workloads<'s>(script: impl Iterator<Item = &'s Entry>) -> Result<(), BadInput> {
    let (mut loads, mut contexts, mut verb) = (0, 0, "");
    for command in script.filter_map(Entry::command) {
        if let Some(plan) = command.load() {
            loads += 1;
            verb = command.verb();
            contexts += u64::from(plan.clients) * u64::from(plan.keys);
        }
    }
    let is_shop = verb == "shop";
    let all = match verb {
        "shop" => "shops and workloads",
        "workload" => "workloads",
        _ => "fills, reads and workloads",
    };
    if loads > LOADS_MAX {
        let allowed = format!("up to {LOADS_MAX} in a script");
        return Err(BadInput::new(verb, format!("{loads} {all}"), allowed));
    }
    if contexts > CONTEXTS_MAX {
        let product = if is_shop { "shoppers × carts" } else { "clients × keys" };
        let found = format!("{product} = {contexts}");
        let allowed = format!("up to {CONTEXTS_MAX}, summed over all {all}");
        return Err(BadInput::new(verb, found, allowed));
    }
    Ok(())
}
