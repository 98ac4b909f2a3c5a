//! From the format's `config` to what a world is made of.

use crate::base::time::Span;
use crate::settings::bad_input::BadInput;
use crate::settings::config_form::{ConfigForm, CoordinationWord, NodeForm, NodesForm};
use crate::settings::scalar::{Between, spans};
use crate::sim::grammar::names::Names;
use crate::sim::network::Network;
use crate::sim::setup::{Beginning, Coordination, NodeSetup};
use crate::sim::verbs::network::change_of;

/// What §6 of the paper runs with, where a scenario says nothing.
const DISK_LATENCY_MS: Between = Between(0.1, 1.0);
const NETWORK_LATENCY_MS: Between = Between(1.0, 10.0);
const QUEUE_MAX: usize = 10_000;
/// "Clients currently poll every 10 seconds for membership updates" (§6.4).
const CLIENT_POLL: Span = Span::from_ms(10_000);

/// The nodes in order, and the index of their names.
pub fn nodes(form: &ConfigForm) -> Result<(Vec<NodeSetup>, Names), BadInput> {
    let six = NodesForm::default();
    let form = form.nodes.as_ref().unwrap_or(&six);
    let (names, list): (Names, &[NodeForm]) = match form {
        NodesForm::Number(count) => (Names::numbered(*count), &[]),
        NodesForm::List(list) => {
            let names = Names::given(list.iter().map(|node| node.name.0.as_str()));
            (names.map_err(|refusal| refusal.under("config.nodes"))?, list)
        }
    };
    let mut nodes: Vec<NodeSetup> = names
        .iter()
        .enumerate()
        .map(|(index, name)| {
            let given = list.get(index);
            NodeSetup {
                name: name.clone(),
                weight: given.and_then(|node| node.weight).map_or(1.0, |weight| weight.0),
                zone: given.and_then(|node| node.zone.clone()).map_or(String::new(), |z| z.0),
                seed_node: given.and_then(|node| node.seed_node).unwrap_or(false),
                begins: match given.and_then(|node| node.member) {
                    Some(false) => Beginning::Outsider,
                    Some(true) | None => Beginning::Member,
                },
            }
        })
        .collect();
    // A ring without any seed is one where every node says that it is none.
    if !nodes.iter().any(|node| node.seed_node) {
        let says_no = |index: usize| list.get(index).is_some_and(|n| n.seed_node == Some(false));
        if let Some(first) = (0..nodes.len()).find(|&index| !says_no(index)) {
            nodes[first].seed_node = true;
        }
    }
    Ok((nodes, names))
}

pub fn disk_latency(form: &ConfigForm) -> (Span, Span) {
    spans(form.disk_latency_ms.unwrap_or(DISK_LATENCY_MS))
}

pub fn service(form: &ConfigForm) -> Span {
    form.service_ms.map_or(Span::ZERO, |ms| Span::from_ms_f64(ms.0))
}

pub fn queue_max(form: &ConfigForm) -> usize {
    form.queue_max.map_or(QUEUE_MAX, |max| max.0 as usize)
}

pub fn coordination(form: &ConfigForm) -> Coordination {
    match form.coordination {
        Some(CoordinationWord::Client) => {
            let given = form.client_poll_ms.map(|ms| Span::from_ms_f64(ms.0));
            Coordination::Client { poll: given.unwrap_or(CLIENT_POLL) }
        }
        Some(CoordinationWord::Server) | None => Coordination::Server,
    }
}

pub fn network(form: &ConfigForm) -> Result<Network, BadInput> {
    let mut network = Network { latency: spans(NETWORK_LATENCY_MS), ..Network::default() };
    if let Some(form) = &form.network {
        network.change(&change_of(form).map_err(|refusal| refusal.under("config.network"))?);
    }
    Ok(network)
}
