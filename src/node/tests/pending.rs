//! Which nodes complete a quorum while a ring grows from one node.

use super::*;
#[cfg(target_arch = "wasm32")]
use wasm_bindgen_test::wasm_bindgen_test as test;

#[test]
fn a_node_is_no_pending_replica_of_a_complete_partition_or_without_safe_recovery() {
    let serves = |safe_recovery, owner, stands_in_for| {
        let bench = Bench::with(A, Config { safe_recovery, ..Config::default() });
        bench.node.serves_as_pending(&key_at(owner), stands_in_for)
    };
    assert!(serves(true, A, Some(A)));
    assert!(!serves(true, B, Some(A)), "B, C and D store that key");
    assert!(!serves(true, A, Some(B)));
    assert!(!serves(false, A, Some(A)));
}
