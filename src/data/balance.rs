//! Assigns tokens so that every member stores about as many replicas (§6.2, strategy 3).
//!
//! Equal numbers of tokens do not give equal load. A token makes its owner a replica of all
//! partitions back to the Nth different owner, so one token among long ranges carries many.
//!
//! The plan is a local search. It gives a token to another member if that lowers the sum of the
//! squared loads by more than a price for each replica that must be copied. The price starts high,
//! so the changes that achieve most for their transfers come first.

use smallvec::SmallVec;

use crate::base::id::{NodeId, PartitionId};
use crate::base::rng::Rng;
use crate::data::plan::Move;
use crate::data::view::View;

/// A ring is balanced if its mean load is at least this percentage of its maximum load.
const BALANCED_PERCENT: usize = 80;
/// With more tokens than this, neighbouring tokens of one owner move together, to bound the work.
const SEGMENTS: usize = 128;
/// Bounds the search at one price.
const SWEEPS_MAX: usize = 32;

/// Returns whether [`plan`] applies. With N members or fewer, each stores every partition.
/// Weights and zones, which only simulated rings have, make the load uneven on purpose.
pub(crate) fn applies(view: &View) -> bool {
    let mut pairs = view.joined().zip(view.joined().skip(1));
    (view.n() + 1..=view.entries().tokens.len()).contains(&view.joined().count())
        && view.ring().is_known()
        && pairs.all(|(one, next)| one.weight == next.weight && one.zone == next.zone)
}

/// Returns whether the load will be balanced once all transfers have ended.
pub(crate) fn is_balanced(view: &View) -> bool {
    !applies(view) || Layout::of(view).is_balanced()
}

/// Returns the moves after which all tokens belong to members, and the load is balanced. Nodes
/// with the same view compute the same moves.
pub(crate) fn plan(view: &View) -> Vec<Move> {
    let (mut layout, rng) = (Layout::of(view), &mut Rng::from_u64(view.digest()));
    let mean = (layout.loads.iter().sum::<i64>() / layout.loads.len() as i64).max(1);
    let mut price = 2 * mean;
    loop {
        (0..SWEEPS_MAX).any(|_| !layout.sweep(price, rng));
        if price == 0 || price <= mean / 4 && layout.is_balanced() {
            break;
        }
        price = price * 2 / 3;
    }
    let members: Vec<NodeId> = view.joined().map(|member| member.node).collect();
    let partitions = view.ring().partition_count();
    let owners: Vec<usize> = if layout.is_balanced() {
        layout.segments.iter().flat_map(|s| std::iter::repeat_n(s.owner, s.tokens)).collect()
    } else {
        // Equal contiguous ranges are always balanced, but may move most of the data.
        (0..partitions).map(|partition| partition * members.len() / partitions).collect()
    };
    let moves =
        (0..).zip(owners).map(|(p, to)| Move { partition: PartitionId(p), to: members[to] });
    moves.filter(|one| view.ring().owner(one.partition) != Some(one.to)).collect()
}

/// The first N members of a preference list, as indices.
type Replicas = SmallVec<[usize; 4]>;

/// Consecutive tokens of one owner. Their partitions have the same replicas.
struct Segment {
    owner: usize,
    tokens: usize,
    replicas: Replicas,
    /// The replicas before the search.
    original: Replicas,
}

struct Layout {
    n: usize,
    segments: Vec<Segment>,
    /// For each member, the number of partitions of which it is a replica.
    loads: Vec<i64>,
}

/// The effect of giving one segment to another member.
struct Change {
    replicas: Vec<(usize, Replicas)>,
    loads: Vec<i64>,
    /// How many more replicas must be copied than before the change.
    copies: i64,
}

impl Layout {
    /// A former member's token goes to the next owner clockwise, which moves only its own replicas.
    fn of(view: &View) -> Layout {
        let members: Vec<NodeId> = view.joined().map(|member| member.node).collect();
        let index = |owner: &Option<NodeId>| members.binary_search(&(*owner)?).ok();
        let owners = view.ring().token_owners();
        let tokens_max = (owners.len() / SEGMENTS.max(4 * members.len())).max(1);
        let mut owner = owners.iter().find_map(index).unwrap_or(0);
        let mut segments: Vec<Segment> = Vec::new();
        for token in owners.iter().rev() {
            owner = index(token).unwrap_or(owner);
            match segments.last_mut() {
                Some(last) if last.owner == owner && last.tokens < tokens_max => last.tokens += 1,
                _ => {
                    let (replicas, original) = Default::default();
                    segments.push(Segment { owner, tokens: 1, replicas, original });
                }
            }
        }
        segments.reverse();
        let mut layout = Layout { n: view.n(), segments, loads: vec![0; members.len()] };
        for at in 0..layout.segments.len() {
            let replicas = layout.replicas_from(at, layout.segments[at].owner);
            let segment = &mut layout.segments[at];
            replicas.iter().for_each(|&member| layout.loads[member] += segment.tokens as i64);
            (segment.original, segment.replicas) = (replicas.clone(), replicas);
        }
        layout
    }

    /// A small ring may not allow the percentage, so the least possible maximum counts too.
    fn is_balanced(&self) -> bool {
        let (total, members) = (self.loads.iter().sum::<i64>() as usize, self.loads.len());
        let max = total.div_ceil(members).max(100 * total / (BALANCED_PERCENT * members));
        self.loads.iter().all(|&load| (1..=max as i64).contains(&load))
    }

    /// Offers each segment to its neighbours' owners and to the member with the least load.
    /// Returns whether any segment changed hands.
    fn sweep(&mut self, price: i64, rng: &mut Rng) -> bool {
        let count = self.segments.len();
        let mut order: Vec<usize> = (0..count).collect();
        rng.shuffle(&mut order);
        let mut has_changed = false;
        for at in order {
            let lightest = (0..self.loads.len()).min_by_key(|&member| self.loads[member]);
            let neighbours = [count - 1, 1].map(|step| self.segments[(at + step) % count].owner);
            let others = neighbours.into_iter().chain(lightest);
            let best = others
                .filter(|&member| member != self.segments[at].owner)
                .map(|member| (member, self.change(at, member)))
                .min_by_key(|(_, change)| cost(&change.loads) + price * change.copies);
            let Some((member, change)) = best else { continue };
            let gain = cost(&self.loads) - cost(&change.loads) - price * change.copies;
            // Without a price, a change that gains nothing may lead out of a local minimum.
            if gain > 0 || gain == 0 && price == 0 && !self.is_balanced() {
                self.apply(at, member, change);
                has_changed = true;
            }
        }
        has_changed
    }

    /// Returns the replicas of a segment if `owner` owned it.
    fn replicas_from(&self, at: usize, owner: usize) -> Replicas {
        let mut replicas = Replicas::from_slice(&[owner]);
        for segment in self.segments[at + 1..].iter().chain(&self.segments[..at]) {
            if replicas.len() == self.n {
                break;
            }
            if !replicas.contains(&segment.owner) {
                replicas.push(segment.owner);
            }
        }
        replicas
    }

    /// Walks anticlockwise from the segment, until the preference lists no longer differ.
    fn change(&self, at: usize, owner: usize) -> Change {
        let mut change = Change { replicas: Vec::new(), loads: self.loads.clone(), copies: 0 };
        let mut replicas = self.replicas_from(at, owner);
        for index in (0..=at).rev().chain((at + 1..self.segments.len()).rev()) {
            let segment = &self.segments[index];
            if index != at {
                replicas.retain(|member| *member != segment.owner);
                replicas.insert(0, segment.owner);
                replicas.truncate(self.n);
            }
            if replicas == segment.replicas {
                break;
            }
            for (list, sign) in [(&segment.replicas, -1), (&replicas, 1)] {
                let partitions = sign * segment.tokens as i64;
                for member in list {
                    change.loads[*member] += partitions;
                    change.copies += partitions * i64::from(!segment.original.contains(member));
                }
            }
            change.replicas.push((index, replicas.clone()));
        }
        change
    }

    fn apply(&mut self, at: usize, owner: usize, change: Change) {
        self.segments[at].owner = owner;
        self.loads = change.loads;
        for (index, replicas) in change.replicas {
            self.segments[index].replicas = replicas;
        }
    }
}

/// Returns the sum of the squared loads. A member without a token outweighs any imbalance.
fn cost(loads: &[i64]) -> i64 {
    loads.iter().map(|&load| if load == 0 { 1 << 48 } else { load * load }).sum()
}
