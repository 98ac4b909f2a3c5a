// Included in `src/node/tests/word.rs`, whose checks must each notice a planted fault.

use crate::base::sabotage::Fault;

/// Each check with the fault that it is for.
const CHECKS: [(Fault, fn()); 6] = [
    (Fault::AnswerCountedTwice, an_answer_that_comes_twice_counts_once),
    (Fault::RefusedPutKept, a_put_that_is_refused_is_on_no_disk),
    (Fault::RepairOfOneSibling, read_repair_brings_all_siblings),
    (Fault::ChunkNotAwaited, what_is_confirmed_to_a_giver_is_durable_before),
    (Fault::StrangerTakesHint, a_hint_goes_home_to_a_home_alone),
    (Fault::StandInForTwo, each_silent_home_has_a_stand_in_of_its_own),
];

#[test]
fn each_check_sees_its_planted_fault() {
    for (fault, check) in CHECKS {
        check();
        let seen = crate::base::sabotage::with(Some(fault), || std::panic::catch_unwind(check));
        assert!(seen.is_err(), "nobody notices {fault:?}");
    }
}

#[test]
fn no_planted_fault_has_two_checks() {
    for (at, (fault, _)) in CHECKS.iter().enumerate() {
        assert!(CHECKS[..at].iter().all(|(other, _)| other != fault), "{fault:?}");
    }
}
