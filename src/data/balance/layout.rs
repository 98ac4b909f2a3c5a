//! The tokens of a ring during a search, with the replicas and the loads that follow from them.

use smallvec::SmallVec;

use crate::base::id::NodeId;
use crate::base::rng::Rng;
use crate::data::view::View;
use crate::data::zones::{Share, zones_of};

/// A member's load is balanced if its share is at least this percentage of it.
const BALANCED_PERCENT: u64 = 80;
/// With more tokens than this, neighbouring tokens of one owner move together, to bound the work.
const SEGMENTS: usize = 128;

/// Members, as indices.
type Members = SmallVec<usize, 4>;

/// The owners that a clockwise walk meets first.
#[derive(Clone, Default, PartialEq)]
struct Nearest {
    /// The first N.
    members: Members,
    /// The first of each of the first N zones. Empty in a ring with one zone.
    of_zones: Members,
}

/// Consecutive tokens of one owner. Their partitions have the same replicas.
#[derive(Default)]
struct Segment {
    owner: usize,
    tokens: usize,
    nearest: Nearest,
    /// The replicas before the search.
    original: Members,
}

pub(super) struct Layout {
    n: usize,
    segments: Vec<Segment>,
    /// For each member, the number of partitions of which it is a replica.
    loads: Vec<i64>,
    /// For each member, the index of its zone.
    zones: Vec<usize>,
    /// By zone.
    shares: Vec<Share>,
}

/// The effect of giving one segment to another member.
struct Change {
    nearest: Vec<(usize, Nearest)>,
    loads: Vec<i64>,
    /// How many more replicas must be copied than before the change.
    copies: i64,
}

impl Nearest {
    /// Returns the members of the preference list that [`Ring`](crate::data::ring::Ring) builds.
    fn replicas(&self, n: usize) -> Members {
        let others = self.members.iter().filter(|member| !self.of_zones.contains(member));
        self.of_zones.iter().chain(others).copied().take(n).collect()
    }
}

impl Layout {
    pub fn of(view: &View) -> Layout {
        Layout::with_owners(view, view.ring().token_owners())
    }

    /// A former member's token goes to the next owner clockwise, which moves only its own replicas.
    pub fn with_owners(view: &View, owners: &[Option<NodeId>]) -> Layout {
        let members: Vec<NodeId> = view.joined().map(|member| member.node).collect();
        let index = |owner: &Option<NodeId>| members.binary_search(&(*owner)?).ok();
        let tokens_max = (owners.len() / SEGMENTS.max(4 * members.len())).max(1);
        let mut owner = owners.iter().find_map(index).unwrap_or(0);
        let mut segments: Vec<Segment> = Vec::new();
        for token in owners.iter().rev() {
            owner = index(token).unwrap_or(owner);
            match segments.last_mut() {
                Some(last) if last.owner == owner && last.tokens < tokens_max => last.tokens += 1,
                _ => segments.push(Segment { owner, tokens: 1, ..Segment::default() }),
            }
        }
        segments.reverse();
        let (mut zones, mut shares) = (vec![0; members.len()], Vec::new());
        for zone in zones_of(view) {
            for member in zone.members.iter().filter_map(|&node| index(&Some(node))) {
                zones[member] = shares.len();
            }
            shares.push(zone.share);
        }
        let loads = vec![0; members.len()];
        let mut layout = Layout { n: view.n(), segments, loads, zones, shares };
        for at in 0..layout.segments.len() {
            let nearest = layout.nearest_from(at, layout.segments[at].owner);
            let (replicas, segment) = (nearest.replicas(layout.n), &mut layout.segments[at]);
            replicas.iter().for_each(|&member| layout.loads[member] += segment.tokens as i64);
            (segment.original, segment.nearest) = (replicas, nearest);
        }
        layout
    }

    /// Returns the owner of each token, as an index into the members.
    pub fn owners(&self) -> Vec<usize> {
        self.segments.iter().flat_map(|it| std::iter::repeat_n(it.owner, it.tokens)).collect()
    }

    pub fn mean_load(&self) -> i64 {
        self.loads.iter().sum::<i64>() / self.loads.len() as i64
    }

    pub fn is_balanced(&self) -> bool {
        self.is_within(&self.limits())
    }

    /// Like [`Layout::is_balanced`], but allows each zone the largest load that it has in `other`.
    pub fn is_as_balanced_as(&self, other: &Layout) -> bool {
        let mut limits = self.limits();
        for (&load, &zone) in other.loads.iter().zip(&other.zones) {
            limits[zone] = limits[zone].max(load);
        }
        self.is_within(&limits)
    }

    /// Returns the largest balanced load in each zone. A small ring may not allow the percentage,
    /// so the least possible maximum counts too.
    fn limits(&self) -> Vec<i64> {
        let limit = |&Share { replicas, nodes }: &Share| {
            replicas.div_ceil(nodes).max(100 * replicas / (BALANCED_PERCENT * nodes)) as i64
        };
        self.shares.iter().map(limit).collect()
    }

    fn is_within(&self, limits: &[i64]) -> bool {
        self.loads.iter().zip(&self.zones).all(|(load, &zone)| (1..=limits[zone]).contains(load))
    }

    /// Offers each segment to a few members. Returns whether any segment changed hands.
    pub fn sweep(&mut self, price: i64, rng: &mut Rng) -> bool {
        let mut order: Vec<usize> = (0..self.segments.len()).collect();
        rng.shuffle(&mut order);
        let mut has_changed = false;
        for at in order {
            let best = (self.candidates(at).into_iter())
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

    /// Returns the owners of a segment's neighbours, and the member with the least load. Load moves
    /// mostly within a zone, so with zones it adds the neighbours in each, and lightly loaded ones.
    fn candidates(&self, at: usize) -> SmallVec<usize, 16> {
        let (count, members) = (self.segments.len(), 0..self.loads.len());
        let owner_at = |step: usize| self.segments[(at + step) % count].owner;
        let lightest = members.clone().min_by_key(|&member| self.loads[member]);
        let mut all: SmallVec<_, _> =
            [count - 1, 1].map(owner_at).into_iter().chain(lightest).collect();
        if self.shares.len() > 1 {
            let load_by_share = |&member: &usize| {
                let Share { replicas, nodes } = self.shares[self.zones[member]];
                ((self.loads[member] as u64 * nodes) << 16) / replicas
            };
            let in_zone = |&member: &usize| self.zones[member] == self.zones[owner_at(0)];
            all.extend(members.clone().min_by_key(load_by_share));
            all.extend(members.filter(in_zone).min_by_key(load_by_share));
            all.extend(self.nearest_of((1..count).rev().map(owner_at)).of_zones);
            all.extend(self.nearest_of((1..count).map(owner_at)).of_zones);
            all.sort_unstable();
            all.dedup();
        }
        all
    }

    /// Returns the nearest owners of a segment if `owner` owned it.
    fn nearest_from(&self, at: usize, owner: usize) -> Nearest {
        let others = self.segments[at + 1..].iter().chain(&self.segments[..at]);
        self.nearest_of([owner].into_iter().chain(others.map(|segment| segment.owner)))
    }

    fn nearest_of(&self, owners: impl Iterator<Item = usize>) -> Nearest {
        let (Nearest { mut members, mut of_zones }, span) = (Nearest::default(), self.span());
        for owner in owners {
            if members.len() < self.n && !members.contains(&owner) {
                members.push(owner);
            }
            let is_new = of_zones.iter().all(|&other| self.zones[other] != self.zones[owner]);
            if of_zones.len() < span && is_new {
                of_zones.push(owner);
            }
            if members.len() == self.n && of_zones.len() == span {
                break;
            }
        }
        Nearest { members, of_zones }
    }

    /// Returns how many replicas of a partition are chosen for their zones.
    fn span(&self) -> usize {
        if self.shares.len() > 1 { self.shares.len().min(self.n) } else { 0 }
    }

    /// Walks anticlockwise from the segment, until the preference lists no longer differ.
    fn change(&self, at: usize, owner: usize) -> Change {
        let mut change = Change { nearest: Vec::new(), loads: self.loads.clone(), copies: 0 };
        let mut nearest = self.nearest_from(at, owner);
        for index in (0..=at).rev().chain((at + 1..self.segments.len()).rev()) {
            let segment = &self.segments[index];
            if index != at {
                let Nearest { members, of_zones } = &mut nearest;
                members.retain(|member| *member != segment.owner);
                members.insert(0, segment.owner);
                members.truncate(self.n);
                of_zones.retain(|member| self.zones[*member] != self.zones[segment.owner]);
                of_zones.insert(0, segment.owner);
                of_zones.truncate(self.span());
            }
            if nearest == segment.nearest {
                break;
            }
            for (list, sign) in [(&segment.nearest, -1), (&nearest, 1)] {
                let partitions = sign * segment.tokens as i64;
                for member in list.replicas(self.n) {
                    change.loads[member] += partitions;
                    change.copies += partitions * i64::from(!segment.original.contains(&member));
                }
            }
            change.nearest.push((index, nearest.clone()));
        }
        change
    }

    fn apply(&mut self, at: usize, owner: usize, change: Change) {
        self.segments[at].owner = owner;
        self.loads = change.loads;
        for (index, nearest) in change.nearest {
            self.segments[index].nearest = nearest;
        }
    }
}

/// Returns the sum of the squared loads. A member without a token outweighs any imbalance.
fn cost(loads: &[i64]) -> i64 {
    loads.iter().map(|&load| if load == 0 { 1 << 48 } else { load * load }).sum()
}
