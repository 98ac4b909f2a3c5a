//! The design's claims, on a ring of real nodes in a browser: `wasm-pack test --headless --chrome`.
//!
//! [`claims`] has the tests, and [`ring`] the harness. Each claim is tested over both transports.
#![cfg(target_arch = "wasm32")]

mod alarm;
mod claims;
mod link;
mod node;
mod ring;

wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_browser);

macro_rules! over_both_transports {
    ($($claim:ident,)*) => {
        mod broadcast_channel {
            use wasm_bindgen_test::wasm_bindgen_test;
            $(
                #[wasm_bindgen_test]
                async fn $claim() {
                    crate::claims::$claim(crate::link::Transport::BroadcastChannel).await;
                }
            )*
        }

        mod web_socket {
            use wasm_bindgen_test::wasm_bindgen_test;
            $(
                #[wasm_bindgen_test]
                #[ignore = "needs a relay: run `npm test -- wasm-pack`"]
                async fn $claim() {
                    crate::claims::$claim(crate::link::Transport::WebSocket).await;
                }
            )*
        }
    };
}

over_both_transports! {
    gossip_makes_a_new_member_known_to_all_although_it_reaches_only_its_seed,
    every_node_suspects_a_killed_node_and_no_running_one,
    a_put_with_metadata_reaches_the_three_replicas_of_its_md5_hash_and_a_get_returns_it,
    with_two_replicas_killed_a_sloppy_quorum_accepts_a_write_that_a_strict_one_refuses,
    hints_reach_both_replicas_after_they_restart_from_their_journals,
    writes_on_both_sides_of_a_partition_are_siblings_until_a_put_with_their_context,
    an_erased_node_is_refilled_without_any_request,
}
