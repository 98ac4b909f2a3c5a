//! Settings as a scenario writes them.

use crate::api::observer::FlagOrWord;
use crate::protocol::config::ReadRepair;

impl From<ReadRepair> for FlagOrWord {
    fn from(read_repair: ReadRepair) -> FlagOrWord {
        match read_repair {
            ReadRepair::On => FlagOrWord::Flag(true),
            ReadRepair::Off => FlagOrWord::Flag(false),
            ReadRepair::Blocking => FlagOrWord::Word("blocking"),
        }
    }
}
