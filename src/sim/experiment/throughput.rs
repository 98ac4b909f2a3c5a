//! Throughput against the number of machines: more machines serve more.

use std::fmt::Write as _;

use crate::settings::json::{Json, object};
use crate::sim::experiment::Table;
use crate::sim::growth::{CLIENTS_PER_MACHINE, Growth, SERVICE, measure};

/// As many clients for all sizes: at some size they have no more to ask.
const FEW_CLIENTS: u32 = 40;

/// From three machines, where each keeps everything, to thirty.
pub fn table() -> Table {
    let sizes = || (1..=10).map(|step| 3 * step);
    let play = |machines, clients| measure(machines, clients).expect("a scenario may have these");
    let many: Vec<Growth> = sizes().map(|size| play(size, size * CLIENTS_PER_MACHINE)).collect();
    let few: Vec<Growth> = sizes().map(|size| play(size, FEW_CLIENTS)).collect();
    let json = object(vec![
        ("experiment", "throughput".into()),
        ("service_ms", SERVICE.as_ms_f64().into()),
        ("clients_per_machine", CLIENTS_PER_MACHINE.into()),
        ("points", many.iter().map(|it| Json::of(&it.view())).collect()),
        ("few_clients", few.iter().map(|it| Json::of(&it.view())).collect()),
    ]);
    Table { json, text: text(&many, &few) }
}

fn text(many: &[Growth], few: &[Growth]) -> String {
    let mut text = format!(
        "Throughput by number of machines: N=3 R=2 W=2, half reads, {SERVICE} ms of CPU per \
         message\nor request. Each client waits for a response before it sends its next \
         request.\n\n{:>19} {CLIENTS_PER_MACHINE:>3} clients per machine  {:>19} {FEW_CLIENTS} \
         clients in all\nmachines    ops/s  per machine  handled/op  busy    99.9%      ops/s  \
         busy\n",
        "", ""
    );
    for (many, few) in many.iter().zip(few) {
        let _ = writeln!(
            text,
            "{:>8} {:>8.0} {:>12.0} {:>11.2} {:>4.0}% {:>6.1}ms {:>10.0} {:>4.0}%",
            many.machines,
            many.ops_per_second,
            many.per_machine(),
            many.inputs_per_op,
            100.0 * many.busy,
            many.p999_ms,
            few.ops_per_second,
            100.0 * few.busy
        );
    }
    text + "\nWith three machines, each is a replica of every key, and an operation costs 5 \
         messages and\nrequests. With S machines, the one that is contacted is not a replica S-3 \
         times out of S. It\nthen forwards a write (3 more messages) or reads from all three \
         replicas (2 more), so the cost\nrises towards 7.5. This explains the bend below ten \
         machines; above that, throughput grows\nlinearly. On the right, the clients are the \
         limit: 40 of them cannot keep more machines busy.\n"
}
