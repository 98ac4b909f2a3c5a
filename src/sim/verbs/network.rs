//! `network`: latency, loss, duplication and damage from here on.

use crate::api::actions::ActionKind;
use crate::base::rng::Probability;
use crate::base::time::Span;
use crate::settings::bad_input::{BadInput, plain};
use crate::settings::scalar::{Fraction, spans};
use crate::settings::terms::{NetworkForm, PartForm};
use crate::sim::grammar::resolver::Resolver;
use crate::sim::latency::{Law, Mixture, Part};
use crate::sim::network::NetworkChange;
use crate::sim::verbs::{Acts, Change, Named, Verb};

/// A distribution of the literature has two parts.
const PARTS_MAX: usize = 8;

/// What the form says, which may be nothing.
pub fn change_of(form: &NetworkForm) -> Result<NetworkChange, BadInput> {
    let probability = |given: Option<Fraction>| given.map(|it| Probability::from_f64(it.0));
    let mut change = NetworkChange {
        latency: form.latency_ms.map(spans),
        between_zones: form.between_zones_ms.map(|ms| Span::from_ms_f64(ms.0)),
        loss: probability(form.loss),
        duplicate: probability(form.duplicate),
        corrupt: probability(form.corrupt),
        ..NetworkChange::default()
    };
    let legs = [
        ("put_ms", &form.put_ms),
        ("put_answer_ms", &form.put_answer_ms),
        ("get_ms", &form.get_ms),
        ("get_answer_ms", &form.get_answer_ms),
    ];
    for (leg, (field, parts)) in change.legs.iter_mut().zip(legs) {
        if let Some(parts) = parts {
            *leg = Some(mixture(parts).map_err(|refusal| refusal.under(field))?);
        }
    }
    Ok(change)
}

fn mixture(parts: &[PartForm]) -> Result<Mixture, BadInput> {
    let mut sum = 0.0;
    let mut read = Vec::with_capacity(parts.len());
    for (at, part) in parts.iter().enumerate() {
        sum += part.p.0;
        let law = match (&part.pareto, &part.exponential) {
            (Some(law), None) => Law::Pareto { least: law.xm.0 * 1e6, alpha: law.alpha.0 },
            (None, Some(law)) => Law::Exponential { mean: 1e6 / law.lambda.0 },
            (one, _) => {
                let found = if one.is_some() { "both" } else { "neither" };
                return Err(BadInput::new("", found, "pareto or exponential").at(at));
            }
        };
        read.push(Part { up_to: Probability::from_f64(sum), law });
    }
    let is_whole = parts.is_empty() || (sum - 1.0).abs() < 1e-6;
    if !is_whole || parts.len() > PARTS_MAX {
        let found = format!("a list of {} whose p values add up to {}", parts.len(), plain(sum));
        let allowed =
            format!("up to {PARTS_MAX} components whose p values add up to 1, or an empty list");
        return Err(BadInput::new("", found, allowed));
    }
    Ok(read.into())
}

impl Verb for NetworkChange {
    type Form = NetworkForm;

    fn read(form: &NetworkForm, _: &Resolver<'_>) -> Result<NetworkChange, BadInput> {
        let change = change_of(form)?;
        if change == NetworkChange::default() {
            let allowed = "one or more of latency_ms, loss, duplicate, corrupt and others";
            return Err(BadInput::new("", "no change", allowed));
        }
        Ok(change)
    }

    fn act(&self, world: &mut impl Acts, _: u64) {
        world.change_network(self);
    }

    fn tell(&self, _: &impl Named) -> String {
        "Network conditions changed.".into()
    }

    fn action_kind(&self) -> Option<ActionKind> {
        Some(ActionKind::Latency)
    }

    /// What differs from the scenario's own network is a trouble.
    fn change(&self, ring: &impl Named, changes: &mut Vec<Change>) {
        let own = ring.network();
        let is_other = |now: Option<Probability>, own| now.map(|now| now != own);
        let legs = self.legs.iter().zip(&own.legs);
        let legs = legs.filter_map(|(now, own)| now.as_ref().map(|now| now != own));
        let spans = [
            self.latency.map(|now| now != own.latency),
            self.between_zones.map(|now| now != own.between_zones),
        ];
        let parts = [
            ("latency", spans.into_iter().flatten().chain(legs).reduce(|one, other| one | other)),
            ("loss", is_other(self.loss, own.loss)),
            ("duplicates", is_other(self.duplicate, own.duplicate)),
            ("damage", is_other(self.corrupt, own.corrupt)),
        ];
        for (name, is_other) in parts {
            let text = || format!("network {name}");
            match is_other {
                Some(true) => {
                    changes.push(Change::Begins { kind: (name, None), text: text(), lasts: None });
                }
                Some(false) => changes.push(Change::Ends((name, None))),
                None => {}
            }
        }
    }
}
