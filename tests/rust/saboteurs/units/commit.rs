// Included in the tests of `src/host/commit.rs`.

#[test]
fn a_planted_reply_before_the_flush_is_seen() {
    use crate::base::sabotage::{Fault, with};
    let check = calls_that_come_while_a_batch_is_under_way_make_the_next_group;
    check();
    let seen = with(Some(Fault::ReplyBeforeFlush), || std::panic::catch_unwind(check));
    assert!(seen.is_err());
}
