//! Reads `hash_space`, and the `tokens` of the nodes that start in the ring or join it.

use crate::data::hash_space::Scale;
use crate::settings::bad_input::{BadInput, plain};
use crate::settings::config_form::{ConfigForm, NodesForm};
use crate::settings::positions::{HashSpaceForm, PositionForm, TokensForm};
use crate::settings::scalar::Factor;
use crate::sim::numbering::Numbering;
use crate::sim::setup::NodeSetup;
use crate::sim::verbs::join::JoinForm;

/// Returns the numbering of the first `nodes`, or `None` for a ring with random tokens.
pub fn numbering(form: &ConfigForm, nodes: &[NodeSetup]) -> Result<Option<Numbering>, BadInput> {
    let listed = match &form.nodes {
        Some(NodesForm::List(list)) => list.as_slice(),
        _ => &[],
    };
    let under = |refusal: BadInput, node| refusal.at(node).under("config.nodes");
    let Some(HashSpaceForm(low, high)) = form.hash_space else {
        let given = listed.iter().position(|node| node.tokens.is_some());
        return given.map_or(Ok(None), |node| Err(under(without_hash_space("tokens"), node)));
    };
    if listed.is_empty() {
        let allowed = "a list of nodes with names and tokens, because there is a hash_space";
        return Err(BadInput::new("config.nodes", "no list", allowed));
    }
    check_strategy(form)?;
    let scale = Scale::new((high - low + 1) as u32);
    let mut numbering = Numbering { low, scale, tokens: Vec::new() };
    for (index, node) in listed.iter().enumerate() {
        let allowed = "a list of positions on every node, because there is a hash_space";
        let tokens =
            node.tokens.as_ref().ok_or_else(|| BadInput::new("tokens", "nothing", allowed));
        check_weight(node.weight)
            .and_then(|()| add_node(&mut numbering, tokens?, nodes))
            .map_err(|refusal| under(refusal, index))?;
    }
    Ok(Some(numbering))
}

/// Adds the tokens of a new node, the last of `nodes`. By default it splits the widest range.
pub fn add_newcomer(
    numbering: Option<&mut Numbering>,
    join: &JoinForm,
    nodes: &[NodeSetup],
) -> Result<(), BadInput> {
    let Some(numbering) = numbering else {
        return join.tokens.as_ref().map_or(Ok(()), |_| Err(without_hash_space("tokens")));
    };
    check_weight(join.weight)?;
    if let Some(tokens) = &join.tokens {
        return add_node(numbering, tokens, nodes);
    }
    let full = || BadInput::new("", "a token at every position", "a free position for the node");
    let index = numbering.middle_of_widest_range().ok_or_else(full)?;
    numbering.tokens.push(vec![index]);
    Ok(())
}

/// Returns the index of a position, which must be in the hash space.
pub fn index_of(numbering: &Numbering, position: PositionForm) -> Result<u32, BadInput> {
    let (PositionForm(position), low, high) = (position, numbering.low, numbering.high());
    if !(low..=high).contains(&position) {
        let allowed = format!("a position from {low} to {high} (hash_space)");
        return Err(BadInput::new("", position.to_string(), allowed));
    }
    Ok((position - low) as u32)
}

pub fn without_hash_space(field: &str) -> BadInput {
    BadInput::new(field, "a position, but no config.hash_space", "positions in a hash_space only")
}

fn add_node(
    numbering: &mut Numbering,
    tokens: &TokensForm,
    nodes: &[NodeSetup],
) -> Result<(), BadInput> {
    let node = numbering.tokens.len();
    numbering.tokens.push(Vec::new());
    for (item, &position) in tokens.0.iter().enumerate() {
        let under = |refusal: BadInput| refusal.at(item).under("tokens");
        let index = index_of(numbering, position).map_err(under)?;
        if let Some(owner) = numbering.owner(index) {
            let found = format!("{}, where {} already has a token", position.0, nodes[owner].name);
            return Err(under(BadInput::new("", found, "one token at each position")));
        }
        numbering.tokens[node].push(index);
    }
    Ok(())
}

fn check_weight(weight: Option<Factor>) -> Result<(), BadInput> {
    match weight {
        Some(Factor(weight)) if weight != 1.0 => {
            Err(BadInput::new("weight", plain(weight), "no weight, because tokens are given"))
        }
        _ => Ok(()),
    }
}

fn check_strategy(form: &ConfigForm) -> Result<(), BadInput> {
    let Some(partitioning) = &form.partitioning else { return Ok(()) };
    let (field, found, allowed) = match (partitioning.strategy.0, partitioning.tokens_per_node) {
        (1, None) => return Ok(()),
        (1, Some(tokens)) => ("tokens_per_node", tokens.0, "no value, because tokens are given"),
        (other, _) => ("strategy", other, "1, because tokens are given"),
    };
    Err(BadInput::new(field, found.to_string(), allowed).under("config.partitioning"))
}

#[cfg(test)]
mod tests;
