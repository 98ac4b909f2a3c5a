//! The settings besides N, R and W that a real ring stores, and that all its nodes must share.

use crate::data::version::Versioning;
use crate::protocol::config::{Config, QuorumRule, ReadRepair};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Modes {
    pub versioning: Versioning,
    pub quorum: QuorumRule,
    pub read_repair: ReadRepair,
}

// Journals store an index into each of these lists, so a new value must come last.
const VERSIONINGS: [Versioning; 4] = [
    Versioning::VectorClock,
    Versioning::RecordClock,
    Versioning::Dotted,
    Versioning::LastWriteWins,
];
const QUORUMS: [QuorumRule; 3] = [QuorumRule::Sloppy, QuorumRule::Strict, QuorumRule::Primaries];
const READ_REPAIRS: [ReadRepair; 3] = [ReadRepair::On, ReadRepair::Off, ReadRepair::Blocking];

impl Default for Modes {
    /// The modes of a real ring whose journal names none.
    fn default() -> Modes {
        Modes {
            versioning: Versioning::Dotted,
            quorum: QuorumRule::Sloppy,
            read_repair: ReadRepair::On,
        }
    }
}

impl Modes {
    pub fn of(&Config { versioning, quorum, read_repair, .. }: &Config) -> Modes {
        Modes { versioning, quorum, read_repair }
    }

    /// Returns every combination.
    pub fn all() -> impl Iterator<Item = Modes> {
        (0..64).filter_map(|bits| Modes::decode(&[bits & 3, bits >> 2 & 3, bits >> 4]))
    }

    pub fn encode(self) -> [u8; 3] {
        fn index<T: PartialEq>(all: &[T], one: T) -> u8 {
            all.iter().position(|other| *other == one).expect("every value is listed") as u8
        }
        [
            index(&VERSIONINGS, self.versioning),
            index(&QUORUMS, self.quorum),
            index(&READ_REPAIRS, self.read_repair),
        ]
    }

    pub fn decode(bytes: &[u8]) -> Option<Modes> {
        let &[versioning, quorum, read_repair] = bytes else { return None };
        Some(Modes {
            versioning: *VERSIONINGS.get(usize::from(versioning))?,
            quorum: *QUORUMS.get(usize::from(quorum))?,
            read_repair: *READ_REPAIRS.get(usize::from(read_repair))?,
        })
    }

    /// Returns the value of `quorum` as a scenario writes it.
    pub fn quorum_word(self) -> &'static str {
        match self.quorum {
            QuorumRule::Sloppy => "sloppy",
            QuorumRule::Strict => "strict",
            QuorumRule::Primaries => "primaries",
        }
    }

    /// Returns the value of `read_repair` as a scenario writes it.
    pub fn read_repair_word(self) -> &'static str {
        match self.read_repair {
            ReadRepair::On => "true",
            ReadRepair::Off => "false",
            ReadRepair::Blocking => "blocking",
        }
    }
}
