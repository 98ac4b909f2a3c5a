//! `position_labels`: the numbers that an exercise gives to the positions of `hash_space`.
//!
//! Labels are only displayed, so they stay in the JSON and are no part of [`ScenarioForm`].

use super::format::ScenarioForm;
use crate::settings::bad_input::{BadInput, quoted};
use crate::settings::form::{read, refused};
use crate::settings::json::Json;
use crate::settings::positions::HashSpaceForm;
use crate::settings::scalar::Text;

pub(super) const FIELD: &str = "position_labels";
pub(super) const LABEL_BYTES_MAX: usize = 200;

/// Reads a scenario, and checks its labels if it has any.
pub(super) fn read_form(json: &Json) -> Result<ScenarioForm, BadInput> {
    let (Json::Object(fields), Some(labels)) = (json, json.get(FIELD)) else { return read(json) };
    let others = fields.iter().filter(|(name, _)| name != FIELD).cloned().collect();
    let form: ScenarioForm = read(&Json::Object(others))?;
    check(labels, form.config.hash_space).map_err(|refusal| refusal.under(FIELD))?;
    Ok(form)
}

fn check(labels: &Json, space: Option<HashSpaceForm>) -> Result<(), BadInput> {
    let Json::Object(labels) = labels else {
        return refused(labels, "an object with a text for each position");
    };
    let Some(HashSpaceForm(low, high)) = space else {
        return Err(super::tokens::without_hash_space(""));
    };
    for (position, label) in labels {
        if !position.parse().is_ok_and(|position| (low..=high).contains(&position)) {
            let allowed = format!("a position from {low} to {high} (hash_space)");
            return Err(BadInput::new("", quoted(position), allowed));
        }
        read::<Text<1, LABEL_BYTES_MAX>>(label).map_err(|refusal| refusal.under(position))?;
    }
    Ok(())
}
