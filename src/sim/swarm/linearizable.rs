//! Checks that a strict quorum with blocking read repair is linearizable for a single writer (D32).

use crate::api::Outcome;
use crate::base::blob::Key;
use crate::base::time::Instant;
use crate::data::version::Versioning;
use crate::sim::history::{self, Request};
use crate::sim::op::OpKind;
use crate::sim::setup::{Beginning, Coordination};
use crate::sim::verbs::Command;
use crate::sim::verbs::crash::DiskFate;
use crate::sim::verbs::delete::Delete;
use crate::sim::world::World;

pub(super) fn is_armed(world: &World) -> bool {
    let has_read = |it: &Request| it.kind == OpKind::Get && it.outcome == Outcome::Ok;
    histories(world).any(|(_, requests)| requests.iter().any(has_read))
}

pub(super) fn judge(world: &World) -> Result<(), String> {
    for (key, requests) in histories(world) {
        let (is_linearizable, why) = history::describe(&format!("{key:?}"), &requests);
        if is_linearizable == Some(false) {
            return Err(why);
        }
    }
    Ok(())
}

/// Returns the history of each key that has a single writer, for as long as the guarantee holds.
fn histories(world: &World) -> impl Iterator<Item = (&Key, Vec<Request>)> {
    let is_promised = has_settings(world);
    let first_writes = world
        .ops()
        .iter()
        .filter(move |op| is_promised && op.kind == OpKind::Put && op.context_of.is_none());
    let end = end_of_guarantee(world);
    first_writes.filter(|op| has_single_writer(world, &op.key)).map(move |op| {
        let mut requests = world.history(&op.key);
        let has_ended = |read: &Request| read.end.is_some_and(|it| it.at < end);
        requests.retain(|request| request.kind != OpKind::Get || has_ended(request));
        (&op.key, requests)
    })
}

fn has_settings(world: &World) -> bool {
    let (setup, config) = (world.setup(), &world.setup().config);
    setup.config.is_repair_blocking()
        && !config.quorum.counts_stand_ins()
        && config.r + config.w > config.n
        && !config.forward_puts
        && config.write_buffer == 0
        && world.counters().clocks_cut == 0
        && setup.nodes.iter().all(|node| node.begins != Beginning::Outsider)
}

/// Returns when the run first loses a disk, changes its members, or skews a clock that it trusts.
fn end_of_guarantee(world: &World) -> Instant {
    let trusts_clocks = world.setup().config.versioning == Versioning::LastWriteWins;
    let ends = |command: &Command| match command {
        Command::Crash(crash) => matches!(crash.disk, DiskFate::Lose | DiskFate::Old),
        Command::Join(_) | Command::Leave(_) => true,
        Command::Skew(_) => trusts_clocks,
        _ => false,
    };
    commands(world).find(|(_, command)| ends(command)).map_or(Instant(u64::MAX), |(at, _)| at)
}

/// Whether each write has the previous write's context, and is sent once to one coordinator. All
/// requests must use the ring's own R and W.
fn has_single_writer(world: &World, key: &Key) -> bool {
    let mut previous = None;
    let is_sent_once = world.setup().coordination == Coordination::Server;
    world.end_of_workloads(key).is_none()
        && commands(world).all(|(_, command)| match command {
            Command::Get(get) => get.key != *key || get.r.is_none(),
            Command::Delete(Delete(delete)) => delete.key != *key,
            Command::Put(put) if put.key == *key => {
                previous.replace(&put.name) == put.context.as_ref()
                    && (put.w, put.again) == (None, None)
                    && (is_sent_once || put.via.is_some())
            }
            _ => true,
        })
}

fn commands(world: &World) -> impl Iterator<Item = (Instant, &Command)> {
    world.setup().script.iter().filter_map(|step| Some((step.at, step.command()?)))
}
