//! Dotted records with pruned contexts merge to the same result in every order.
//!
//! The oracle is the true causal history: which writes each client had read. It shares no code with
//! the clocks.

use std::collections::BTreeSet;

use dynamo_playground::types::{Actor, Dot};
use dynamo_playground::{Clock, Content, NodeId, Record, Siblings, Version, Versioning, WallTime};
use proptest::prelude::*;

const REPLICAS: usize = 4;

/// A record, and the numbers of the writes that it has and that it knows to be superseded.
#[derive(Clone, Debug, Default)]
struct Replica {
    record: Option<Record>,
    seen: BTreeSet<u32>,
    superseded: BTreeSet<u32>,
}

impl Replica {
    fn merge(&mut self, other: &Replica) {
        match (&mut self.record, &other.record) {
            (Some(mine), Some(theirs)) => _ = mine.join(theirs),
            (None, theirs) => self.record = theirs.clone(),
            (_, None) => {}
        }
        self.seen.extend(&other.seen);
        self.superseded.extend(&other.superseded);
    }

    /// Returns the write of a new actor whose client has read this replica.
    fn write(&self, number: u32, is_delete: bool) -> Replica {
        let mut clock = self.record.as_ref().map_or_else(Clock::default, |it| it.clock());
        clock.prune(self.record.as_ref().map_or(&[], |it| it.versions()));
        let dot = Dot { actor: Actor { node: NodeId(number % 2), epoch: number }, counter: 1 };
        clock.add(dot, WallTime(number.into()));
        let content = if is_delete { Content::tombstone() } else { Content::default() };
        let version = Version::made_by(dot, clock, content.into());
        let record = Some(Siblings::record_under(Versioning::Dotted, version));
        Replica { record, seen: [number].into(), superseded: self.seen.clone() }
    }

    fn live(&self) -> BTreeSet<u32> {
        let versions = self.record.iter().flat_map(|record| record.versions());
        versions.map(|version| version.dot.actor.epoch).collect()
    }
}

#[derive(Clone, Debug)]
enum Step {
    /// So many writes, each of which reads `at` and is stored there. The last also reaches `also`.
    Writes {
        at: usize,
        count: u32,
        also: usize,
        is_delete: bool,
    },
    /// A write whose client has read nothing.
    Blind {
        at: usize,
    },
    /// A write that reads one replica, and is stored only on another.
    Remote {
        read: usize,
        to: usize,
    },
    Repair {
        from: usize,
        to: usize,
    },
}

fn step() -> impl Strategy<Value = Step> {
    let replica = || 0..REPLICAS;
    prop_oneof![
        3 => (replica(), prop_oneof![1..3u32, 30..36u32, 1..50u32], replica(), any::<bool>())
            .prop_map(|(at, count, also, is_delete)| Step::Writes { at, count, also, is_delete }),
        1 => replica().prop_map(|at| Step::Blind { at }),
        2 => (replica(), replica()).prop_map(|(read, to)| Step::Remote { read, to }),
        2 => (replica(), replica()).prop_map(|(from, to)| Step::Repair { from, to }),
    ]
}

fn run(steps: &[Step]) -> [Replica; REPLICAS] {
    let mut replicas: [Replica; REPLICAS] = Default::default();
    let mut numbers = 1..;
    let mut number = || numbers.next().expect("there are enough");
    for step in steps {
        match *step {
            Step::Writes { at, count, also, is_delete } => {
                for left in (0..count).rev() {
                    let write = replicas[at].write(number(), is_delete && left == 0);
                    replicas[at].merge(&write);
                    if left == 0 {
                        replicas[also].merge(&write);
                    }
                }
            }
            Step::Blind { at } => replicas[at].merge(&Replica::default().write(number(), false)),
            Step::Remote { read, to } => {
                let write = replicas[read].write(number(), false);
                replicas[to].merge(&write);
            }
            Step::Repair { from, to } => {
                let sent = replicas[from].clone();
                replicas[to].merge(&sent);
            }
        }
    }
    replicas
}

fn merged<'r>(replicas: impl IntoIterator<Item = &'r Replica>) -> Replica {
    let mut all = Replica::default();
    replicas.into_iter().for_each(|replica| all.merge(replica));
    all
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(256))]

    #[test]
    fn every_order_of_merges_keeps_exactly_the_writes_that_nobody_has_superseded(
        steps in prop::collection::vec(step(), 1..14),
    ) {
        let replicas = run(&steps);
        let all = merged(&replicas);
        prop_assert_eq!(all.live(), &all.seen - &all.superseded);
        let orders = (0..256usize).map(|n| [0, 2, 4, 6].map(|shift| (n >> shift) % REPLICAS));
        for order in orders.filter(|order| (0..REPLICAS).all(|at| order.contains(&at))) {
            let [a, b, c, d] = order.map(|at| &replicas[at]);
            prop_assert_eq!(&merged([a, b, c, d]).record, &all.record);
            prop_assert_eq!(&merged([&merged([a, b]), &merged([c, d])]).record, &all.record);
        }
        for (one, other) in replicas.iter().flat_map(|one| replicas.iter().map(move |it| (one, it))) {
            prop_assert_eq!(merged([one, other]).record, merged([other, one]).record);
        }
        for record in replicas.iter().flat_map(|replica| &replica.record) {
            prop_assert!(all.record.as_ref().is_some_and(|all| all.includes(record)));
        }
    }
}
