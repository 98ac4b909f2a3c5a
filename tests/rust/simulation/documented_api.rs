//! Programs that follow the user docs of the last release must still compile and run.
//!
//! The programs are frozen copies: never edit them to make this test pass.

use dynamo_playground::{
    BadStart, Host, Input, Instant, Node, NodeId, Now, Outbox, Report, Start, Timeline,
};

#[rustfmt::skip]
#[path = "../../fixtures/released/programs/front_page.rs"]
mod front_page;
#[rustfmt::skip]
#[path = "../../fixtures/released/programs/run_scenario.rs"]
mod run_scenario;
#[rustfmt::skip]
#[path = "../../fixtures/released/programs/three_nodes.rs"]
mod three_nodes;

/// The names that the README, the guides and the front page show outside a program.
#[test]
fn documented_names_keep_their_signatures() {
    type Opened = Result<Host, BadStart>;
    let _: fn(Start, &str, &[u8], Now, u64) -> Opened = Host::open_in_zone;
    let _: fn(&mut Host, Now, NodeId) = Host::leave;
    let _: fn(&mut Node, Now, Input, &mut Outbox) = Node::handle;
    let _: fn(&Node) -> Option<Instant> = Node::next_wakeup;
    let _: (Input, Option<Report>, Option<Timeline>) = (Input::Wakeup, None, None);
}
