//! The JSON Schema of the format, made from the types that read it and kept beside them.
//!
//! After a change of the format: `UPDATE_SCHEMA=1 cargo test --lib schema`.

use std::borrow::Cow;

use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde_json::Value;

use super::format::{FormatVersion, SCRIPT_MAX, ScenarioForm, Script};
use super::guide::{Few, SPEED_MS, Section, Speed, Words};
use super::labels::{LABEL_BYTES_MAX, Labels};
use crate::data::hash_space::GIVEN_TOKENS_MAX;
use crate::protocol::config::ReadRepair;
use crate::settings::config_form::{NODES_MAX, NodeForm, NodesForm};
use crate::settings::positions::{HashSpaceForm, POSITION_MAX, PositionForm, TokensForm};
use crate::settings::scalar::{
    Between, Bytes, Factor, Fraction, INTERVAL_MS_MAX, Metadata, Millis, Phi, SEED_BYTES_MAX,
    SEED_MAX, SKEW_MS_MAX, Seed, Shape, SignedMillis, Text, VALUE_BYTES_MAX, Whole,
};
use crate::settings::word::Fixed;
use crate::sim::grammar::questions::{NewestForm, OpForm};
use crate::sim::verbs::EntryForm;

/// A type whose schema is written out here, beside the visitor that it must agree with.
macro_rules! schema {
    ($(impl[$($generics:tt)*] $name:ty, $title:literal, |$generator:pat_param| $body:expr;)+) => {$(
        impl<$($generics)*> JsonSchema for $name {
            fn inline_schema() -> bool {
                true
            }

            fn schema_name() -> Cow<'static, str> {
                $title.into()
            }

            fn json_schema($generator: &mut SchemaGenerator) -> Schema {
                $body
            }
        }
    )+};
}

schema! {
    impl[const LO: u64, const HI: u64] Whole<LO, HI>, "Whole", |_| {
        json_schema!({ "type": "integer", "minimum": LO, "maximum": HI })
    };
    impl[const LO: u64, const HI: u64] Millis<LO, HI>, "Milliseconds", |_| {
        json_schema!({ "type": "number", "minimum": LO, "maximum": HI })
    };
    impl[const LO: usize, const HI: usize] Text<LO, HI>, "Text", |_| {
        json_schema!({ "type": "string", "minLength": LO, "maxLength": HI })
    };
    impl[] SignedMillis, "SignedMilliseconds", |_| {
        json_schema!({ "type": "number", "minimum": -SKEW_MS_MAX, "maximum": SKEW_MS_MAX })
    };
    impl[] Fraction, "Probability", |_| {
        json_schema!({ "type": "number", "minimum": 0, "maximum": 1 })
    };
    impl[] Factor, "Factor", |_| {
        json_schema!({ "type": "number", "minimum": 0.01, "maximum": 10_000 })
    };
    impl[] Shape, "Shape", |_| {
        json_schema!({ "type": "number", "minimum": 0.0001, "maximum": 10_000 })
    };
    impl[] Phi, "Phi", |_| {
        json_schema!({ "type": "number", "minimum": 0.1, "maximum": 100 })
    };
    impl[] Between, "Between", |_| {
        let bound = json_schema!({ "type": "number", "minimum": 0, "maximum": INTERVAL_MS_MAX });
        json_schema!({
            "description": "A range in milliseconds, as [low, high].",
            "type": "array", "items": bound, "minItems": 2, "maxItems": 2
        })
    };
    impl[] PositionForm, "Position", |_| {
        json_schema!({ "type": "integer", "minimum": -POSITION_MAX, "maximum": POSITION_MAX })
    };
    impl[] HashSpaceForm, "HashSpace", |generator| {
        let bound = generator.subschema_for::<PositionForm>();
        json_schema!({ "type": "array", "items": bound, "minItems": 2, "maxItems": 2 })
    };
    impl[] TokensForm, "Tokens", |generator| {
        let one = generator.subschema_for::<PositionForm>();
        json_schema!({ "type": "array", "items": one, "minItems": 1, "maxItems": GIVEN_TOKENS_MAX })
    };
    impl[] Seed, "Seed", |_| json_schema!({ "anyOf": [
        { "type": "string", "maxLength": SEED_BYTES_MAX },
        { "type": "integer", "minimum": 0, "maximum": SEED_MAX }
    ] });
    impl[] Bytes, "Bytes", |_| json_schema!({ "anyOf": [
        { "type": "string", "maxLength": VALUE_BYTES_MAX },
        {
            "type": "object",
            "properties": { "base64": { "type": "string", "contentEncoding": "base64" } },
            "required": ["base64"], "additionalProperties": false
        }
    ] });
    impl[] Metadata, "Metadata", |_| {
        json_schema!({ "type": "object", "additionalProperties": { "type": "string" } })
    };
    impl[] Labels, "PositionLabels", |_| {
        let label = json_schema!({ "type": "string", "minLength": 1, "maxLength": LABEL_BYTES_MAX });
        json_schema!({ "type": "object", "additionalProperties": label })
    };
    impl[] ReadRepair, "ReadRepair", |_| json_schema!({ "enum": [true, false, "blocking"] });
    impl[] NodesForm, "Nodes", |generator| {
        let node = generator.subschema_for::<NodeForm>();
        json_schema!({
            "description": "A number of nodes (named A to Z, then A1 to Z1), or a list of nodes.",
            "anyOf": [
                { "type": "integer", "minimum": 1, "maximum": NODES_MAX },
                { "type": "array", "items": node, "minItems": 1, "maxItems": NODES_MAX }
            ]
        })
    };
    impl[] Script, "Script", |generator| {
        let entry = generator.subschema_for::<EntryForm>();
        json_schema!({ "type": "array", "items": entry, "maxItems": SCRIPT_MAX })
    };
    impl[T: JsonSchema, const LO: usize, const HI: usize] Few<T, LO, HI>, "Few", |generator| {
        let one = generator.subschema_for::<T>();
        json_schema!({ "type": "array", "items": one, "minItems": LO, "maxItems": HI })
    };
    impl[const MAX: usize] Words<MAX>, "Words", |_| {
        // The term in `[[term|shown text]]` is not shown, so it belongs to the next word.
        let word = r"(\[\[[^\]|]*\||\S)+";
        let pattern = format!(r"^\s*{word}(\s+{word}){{0,{}}}\s*$", MAX - 1);
        let description = format!("1 to {MAX} words");
        json_schema!({ "description": description, "type": "string", "pattern": pattern })
    };
    impl[] Section, "Section", |_| {
        json_schema!({ "type": "string", "pattern": r"^[0-9]{1,2}(\.[0-9]{1,2})*$" })
    };
    impl[] Speed, "Speed", |_| {
        json_schema!({ "type": "number", "minimum": SPEED_MS.0, "maximum": SPEED_MS.1 })
    };
    impl[] OpForm, "Operation", |generator| {
        let newest = generator.subschema_for::<NewestForm>();
        json_schema!({ "anyOf": [{ "type": "string", "minLength": 1, "maxLength": 64 }, newest] })
    };
    impl[] FormatVersion, "FormatVersion", |_| fixed::<FormatVersion>();
}

fn fixed<T: Fixed>() -> Schema {
    json_schema!({ "const": T::VALUE as u64 })
}

fn generated() -> String {
    let mut schema = schemars::schema_for!(ScenarioForm);
    schema.insert("title".into(), "A scenario of the Dynamo playground".into());
    let mut text = serde_json::to_string_pretty(&schema).expect("a schema is JSON");
    text.push('\n');
    text
}

#[test]
fn the_committed_schema_is_the_one_of_the_types() {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/src/sim/scenario/schema.json");
    if std::env::var_os("UPDATE_SCHEMA").is_some() {
        std::fs::write(path, generated()).expect("the schema can be written");
    }
    let committed = std::fs::read_to_string(path).unwrap_or_default();
    assert!(committed == generated(), "stale: run `npm run fix`, and look at what changed");
}

#[test]
fn the_schema_states_every_limit_of_the_format() {
    let schema: Value = serde_json::from_str(&generated()).expect("JSON");
    let at = |path: &str| schema.pointer(path).unwrap_or_else(|| panic!("no {path}")).clone();
    assert_eq!(at("/properties/until_ms/maximum"), 36_000_000);
    assert_eq!(at("/properties/script/maxItems"), 100_000);
    assert_eq!(at("/additionalProperties"), false);
    assert_eq!(at("/$defs/PartitioningForm/properties/partitions/maximum"), 4_096);
    let text = generated();
    for limit in ["10000", "1048576", "9007199254740991", "3600000"] {
        assert!(text.contains(limit), "{limit} is not stated");
    }
}
