//! The golden digests under plain `wasm-pack test --node`, which skips the unit tests because
//! `.cargo/config.toml` assigns them to a browser. `npm test -- wasm-pack --node` runs those too.
#![cfg(target_arch = "wasm32")]

use std::collections::BTreeMap;

use dynamo_playground::{Scenario, World};
use include_dir::{Dir, include_dir};
use wasm_bindgen_test::{wasm_bindgen_test, wasm_bindgen_test_configure};

wasm_bindgen_test_configure!(run_in_node_experimental);

static SCENARIOS: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/www/content/scenarios");

#[wasm_bindgen_test]
fn every_scenario_ends_in_its_golden_digest() {
    let golden: BTreeMap<String, String> =
        serde_json::from_str(include_str!("../fixtures/golden.json")).unwrap();
    assert!(!golden.is_empty());
    for (name, digest) in golden {
        let text = SCENARIOS.get_file(format!("{name}.json")).unwrap().contents_utf8().unwrap();
        let mut world = World::from_scenario(&Scenario::from_json(text).unwrap());
        world.run_to_end();
        assert_eq!(format!("{:016x}", world.digest()), digest, "{name}");
    }
}
