//! What people and the nemesis do to the world.

use std::rc::Rc;

use crate::base::id::NodeId;
use crate::base::rng::{Probability, Rng};
use crate::base::time::Span;
use crate::data::view::{Member, merged};
use crate::protocol::message::{Admin, Control, Input, Newcomer};
use crate::sim::disk::{Health, WhenFull};
use crate::sim::load::LoadPlan;
use crate::sim::log::What;
use crate::sim::machine::{Machine, MachineState};
use crate::sim::network::{Cut, NetworkChange};
use crate::sim::verbs::Command;
use crate::sim::verbs::acts::Acts;
use crate::sim::verbs::crash::DiskFate;
use crate::sim::verbs::get::GetCommand;
use crate::sim::verbs::join::JoinCommand;
use crate::sim::verbs::message::OneMessage;
use crate::sim::verbs::put::PutCommand;
use crate::sim::verbs::reconnect::Reconnect;
use crate::sim::verbs::shop::Shop;
use crate::sim::verbs::switch::Switch;
use crate::sim::world::World;

impl World {
    pub(super) fn command(&mut self, command: &Rc<Command>) {
        if command.is_request() {
            return command.act(self, 0);
        }
        let did = self.seen.log.add(self.now, None, || What::Did(command.clone()));
        self.monitor_command(command);
        command.act(self, did);
        if self.has_open_requests() {
            self.follow_command(command);
        }
        self.check();
        self.check_health_after_command();
    }

    /// What the views say together, when one of them is lost: what it alone knew, or had not yet
    /// made durable, is known no more. Who has left and is switched off tells nobody anything.
    pub(super) fn recall_truth(&mut self) {
        let there = self.machines.iter().filter(|machine| machine.state != MachineState::Left);
        let known = there.filter_map(|machine| match &machine.node {
            Some(node) => Some(node.view().membership()),
            None => machine.disk.stored.view.as_ref(),
        });
        self.seen.truth = known.fold(self.first_view.clone(), |truth, view| merged(&truth, view));
        self.choices.balancers.invalidate();
    }

    pub(super) fn newcomer(&self, join: &JoinCommand) -> Rc<Newcomer> {
        let setup = &self.setup.nodes[join.node.index()];
        Rc::new(Newcomer {
            node: join.node,
            weight: join.weight,
            zone: setup.zone.as_str().into(),
            name: setup.name.as_str().into(),
            address: self.setup.address(join.node),
        })
    }
}

impl Acts for World {
    fn see_members_change(&mut self, leaver: Option<NodeId>) {
        let stays = |member: &&Member| Some(member.node) != leaver;
        let staying = self.truth().joined().filter(stays).count();
        self.seen.oracle.past().on_left(staying);
    }

    fn back_up(&mut self, id: NodeId) {
        self.machines[id.index()].disk.back_up();
    }

    fn set_slowness(&mut self, id: NodeId, factor: f64) {
        self.machines[id.index()].slowness = factor;
    }

    fn skew(&mut self, id: NodeId, nanoseconds: i64) {
        self.seen.oracle.past().is_clock_moved = true;
        let skew = &mut self.machines[id.index()].skew_nanoseconds;
        *skew = skew.saturating_add(nanoseconds);
    }

    fn cut(&mut self, from: &[NodeId], to: &[NodeId], one_way: bool) {
        self.links.cut(Cut::between(self.machines.len(), from, to, one_way));
        self.choices.balancers.invalidate();
    }

    fn reconnect(&mut self, command: &Reconnect, cause: u64) {
        let greetings = if command.greets { self.links_restored_by(command) } else { Vec::new() };
        if !self.links.reconnect(|from, to| command.ends(from, to)) {
            self.find_nothing("There is no such network partition, so nothing changes.".into());
        }
        self.choices.balancers.invalidate();
        for (id, node) in greetings {
            self.input(id, Input::Linked { node }, cause);
        }
    }

    fn clog(&mut self, from: &[NodeId], to: &[NodeId], one_way: bool, lasts: Span) {
        let link = Cut::between(self.machines.len(), from, to, one_way);
        self.links.clog(link, self.now, self.now + lasts);
    }

    fn change_network(&mut self, change: &NetworkChange) {
        self.links.change(change);
    }

    fn draw_anew(&mut self, word: &str) {
        let chance = format!("{}\0{word}\0{}", self.setup.seed, self.now.0);
        let stream = |purpose: &str| Rng::stream(&chance, purpose);
        self.links.draw_anew(stream("network"), stream("damage"));
        self.client_rng = stream("clients");
        self.choices.draw_anew(stream("client choices"));
        self.disk_rng = stream("disks");
        self.fault_rng = stream("faults");
        for (place, load) in self.loads.all.iter_mut().enumerate() {
            load.rng = stream(&format!("load {place}"));
        }
        for place in 0..self.machines.len() {
            let seed = stream(&format!("node {place}")).next_u64();
            self.control(NodeId(place as u32), Control::Reseed(seed));
        }
        // What starts later draws from it too.
        self.chance = chance.into();
    }

    fn crash(&mut self, id: NodeId, fate: DiskFate) {
        let copies = self.followed_copies(id);
        let machine = &mut self.machines[id.index()];
        if machine.state == MachineState::Left {
            return;
        }
        let was_running = machine.state != MachineState::Crashed;
        machine.stop();
        self.choices.on_members();
        self.seen.counters.crashes += u64::from(was_running);
        self.crash_disk(id, fate);
        self.follow_crash(id, fate, &copies);
    }

    fn set_health(&mut self, id: NodeId, health: Health, when_full: WhenFull, cause: u64) {
        self.set_when_full(id, when_full);
        let machine = &mut self.machines[id.index()];
        let was = std::mem::replace(&mut machine.disk.health, health);
        let is_full = health == Health::Full;
        if is_full != (was == Health::Full) {
            self.input(id, Input::Disk { is_full }, cause);
        }
        if health != Health::Failing && self.machines[id.index()].awaits_disk {
            self.restart(id);
        }
    }

    fn restart(&mut self, id: NodeId) {
        if self.machines[id.index()].state == MachineState::Crashed {
            self.machines[id.index()].awaits_disk = false;
            self.seen.counters.restarts += 1;
            self.boot(id);
        }
    }

    fn join(&mut self, join: &JoinCommand, cause: u64) {
        let &JoinCommand { node, via, .. } = join;
        while self.machines.len() <= node.index() {
            self.machines.push(Machine::new());
        }
        // A new seed is known to whoever starts from here on.
        if self.setup.nodes[node.index()].seed_node && !self.seeds.contains(&node) {
            self.seeds = self.setup.seeds(self.machines.len());
        }
        if matches!(self.machine_state(node), MachineState::Crashed | MachineState::Left) {
            self.boot(node);
            self.recall_truth();
        }
        let newcomer = self.newcomer(join);
        let (to, admin) = match via {
            Some(via) if self.machines[via.index()].node.is_none() => {
                (node, Admin::JoinThrough { via, newcomer })
            }
            via => (via.unwrap_or(node), Admin::Join(newcomer)),
        };
        self.input(to, Input::Admin(admin), cause);
    }

    fn leave(&mut self, node: NodeId, cause: u64) {
        let is_running = |node: &NodeId| self.machines[node.index()].node.is_some();
        let members = || self.truth().joined().map(|member| member.node);
        let told = Some(node).filter(is_running).or_else(|| members().find(is_running));
        if let Some(told) = told {
            self.input(told, Input::Admin(Admin::Leave { node }), cause);
        }
    }

    fn heal(&mut self, cause: u64) {
        self.links.heal();
        self.choices.balancers.invalidate();
        self.let_go();
        for index in 0..self.machines.len() {
            let id = NodeId(index as u32);
            self.set_health(id, Health::Well, WhenFull::default(), cause);
            self.resume(id);
            self.restart(id);
            self.machines[index].slowness = 1.0;
            self.machines[index].skew_nanoseconds = 0;
        }
        self.seen.healed_at = Some(self.now);
    }

    fn put(&mut self, put: &PutCommand) {
        self.start_put(put);
    }

    fn get(&mut self, get: &GetCommand) {
        self.start_get(get);
    }

    fn begin_load(&mut self, plan: Rc<LoadPlan>) {
        self.start_load(plan);
    }

    fn begin_shop(&mut self, shop: &Shop) {
        self.prefill_until = None;
        self.start_load(shop.plan.clone());
        if let Some(away) = shop.away {
            self.choices.balancers.place(self.loads.all.len() - 1, Probability::from_f64(away));
        }
        if shop.prefill {
            self.prefill_until = Some(self.now);
        }
    }

    fn set_traffic(&mut self, mean: Option<Span>) {
        self.change_traffic(mean);
    }

    fn switch(&mut self, switch: &Switch) {
        self.set_switches(switch.applied_to(self.switches));
    }

    fn pause(&mut self, id: NodeId) {
        self.pause_machine(id);
    }

    fn resume(&mut self, id: NodeId) {
        self.resume_machine(id);
    }

    fn take_in_hand(&mut self, which: &OneMessage, did: u64) {
        self.meddle(which, did);
    }
}
