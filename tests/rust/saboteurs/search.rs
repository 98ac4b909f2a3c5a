//! The counterexample search finds the planted faults that break its claims.

use dynamo_playground::api::SearchVerdict;
use dynamo_playground::base::sabotage::{Fault, with};

use crate::asking::{question, search};

#[test]
fn planted_quorum_bugs_turn_none_into_found() {
    let scenario = question("fresh 5 strict r2w2 cut 1");
    assert_eq!(search(&scenario).verdict, SearchVerdict::None);
    for bug in [Fault::ReadQuorumShort, Fault::WriteQuorumShort, Fault::StandInCounted] {
        let result = with(Some(bug), || search(&scenario));
        assert_eq!(result.verdict, SearchVerdict::Found, "{bug:?}");
    }
}

#[test]
fn a_planted_reply_before_the_repair_is_acknowledged_is_found() {
    let scenario =
        question(r#"linearizable 3 strict r2w2 delay 4 put_via=C read_repair="blocking""#);
    let result = with(Some(Fault::RepairNotAwaited), || search(&scenario));
    assert_eq!(result.verdict, SearchVerdict::Found);
}
