//! `position_labels`: the numbers that an exercise gives to the positions of `hash_space`.

use crate::settings::bad_input::{BadInput, quoted};
use crate::settings::form::{Form, read, refused};
use crate::settings::json::Json;
use crate::settings::positions::HashSpaceForm;
use crate::settings::scalar::Text;

pub(super) const LABEL_BYTES_MAX: usize = 200;

/// The text for each position, which is still a name of the JSON here.
#[derive(Clone, Debug, Default)]
pub struct Labels(Vec<(String, Json)>);

impl Form for Labels {
    fn read(&mut self, json: &Json) -> Result<(), BadInput> {
        let Json::Object(labels) = json else {
            return refused(json, "an object with a text for each position");
        };
        self.0.clone_from(labels);
        Ok(())
    }
}

pub(super) fn check(Labels(labels): &Labels, space: Option<HashSpaceForm>) -> Result<(), BadInput> {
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
