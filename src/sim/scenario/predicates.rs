//! From the format's predicates to questions with their names resolved.

use crate::base::id::NodeId;
use crate::base::time::Span;
use crate::settings::bad_input::{self, BadInput, joined, listed, quoted};
use crate::settings::scalar::Text;
use crate::settings::terms::{Moment, Name};
use crate::sim::counters::Counters;
use crate::sim::expect::{Ending, Figure, NOBODY, Predicate, Since, WhichOp};
use crate::sim::grammar::names::Names;
use crate::sim::grammar::questions::{
    AskedWord, CounterForm, FigureWord, KeysForm, LatencyForm, OpForm, OutcomeWord, PredicateForm,
    SiblingsForm, VerbWord,
};
use crate::sim::grammar::resolver::{Ops, key};
use crate::sim::op::OpKind;

/// The predicate, or what it names that does not exist.
pub fn resolve(form: &PredicateForm, names: &Names, ops: &Ops) -> Resolved {
    Predicates { names, ops, since: None }.one(form)
}

/// A question of a guide. It counts from where its step began, and may name what is still to come:
/// the learner may add that node, or have taken back that operation.
pub fn goal(form: &PredicateForm, names: &Names, ops: &Ops, since: &Since) -> Resolved {
    Predicates { names, ops, since: Some(since) }.one(form)
}

fn exactly_one(form: &PredicateForm) -> Result<&'static str, BadInput> {
    let fields = [
        ("all", form.all.is_some()),
        ("any", form.any.is_some()),
        ("not", form.not.is_some()),
        ("outcome", form.outcome.is_some()),
        ("value", form.value.is_some()),
        ("siblings", form.siblings.is_some()),
        ("hints", form.hints.is_some()),
        ("replicas", form.replicas.is_some()),
        ("converged", form.converged.is_some()),
        ("members", form.members.is_some()),
        ("suspects", form.suspects.is_some()),
        ("keys", form.keys.is_some()),
        ("kept", form.kept.is_some()),
        ("linearizable", form.linearizable.is_some()),
        ("counter", form.counter.is_some()),
        ("latency", form.latency.is_some()),
        ("invariants", form.invariants.is_some()),
        ("status", form.status.is_some()),
    ];
    bad_input::exactly_one("predicate", &fields)
}

struct Predicates<'s> {
    names: &'s Names,
    ops: &'s Ops,
    /// Where the step of a guide began, for whose questions this is.
    since: Option<&'s Since>,
}

type Resolved = Result<Predicate, BadInput>;

impl Predicates<'_> {
    fn one(&self, form: &PredicateForm) -> Resolved {
        let kind = exactly_one(form)?;
        self.resolve(form).map_err(|refusal| refusal.under(kind))
    }

    /// A predicate of exactly one kind. The path of a refusal begins below that.
    fn resolve(&self, form: &PredicateForm) -> Resolved {
        Ok(if let Some(forms) = &form.all {
            Predicate::All(self.several(forms)?)
        } else if let Some(forms) = &form.any {
            Predicate::Any(self.several(forms)?)
        } else if let Some(inner) = &form.not {
            Predicate::Not(Box::new(self.one(inner)?))
        } else if let Some(form) = &form.outcome {
            let is = match form.is {
                OutcomeWord::Ok => Ending::Ok,
                OutcomeWord::Refused => Ending::Refused,
                OutcomeWord::Timeout => Ending::Timeout,
            };
            Predicate::Outcome { op: self.op(&form.op)?, is }
        } else if let Some(form) = &form.value {
            Predicate::Value { op: self.op(&form.op)?, equals: form.equals.0.clone() }
        } else if let Some(form) = &form.siblings {
            self.siblings(form)?
        } else if let Some(form) = &form.hints {
            let holder = self.maybe_node("holder", &form.holder)?;
            let target = self.maybe_node("for", &form.target)?;
            Predicate::Hints { holder, target, count: form.count.0 }
        } else if let Some(form) = &form.replicas {
            Predicate::Replicas { key: key(&form.key), on: self.nodes("on", &form.on)? }
        } else if let Some(form) = &form.members {
            let node = self.maybe_node("node", &form.node)?;
            Predicate::Members { node, equals: self.nodes("equals", &form.equals)? }
        } else if let Some(form) = &form.suspects {
            let node = self.node("node", &form.node)?;
            let whom = self.node("whom", &form.whom)?;
            Predicate::Suspects { node, whom, is: form.is.unwrap_or(true) }
        } else if let Some(form) = &form.keys {
            self.keys(form)?
        } else if let Some(form) = &form.kept {
            Predicate::Kept { key: form.key.as_ref().map(key) }
        } else if let Some(form) = &form.linearizable {
            Predicate::Linearizable { key: key(&form.key), is: form.is.unwrap_or(true) }
        } else if let Some(form) = &form.counter {
            self.counter(form)?
        } else if let Some(form) = &form.latency {
            latency(form)?
        } else if let Some(form) = &form.invariants {
            Predicate::Invariants { ok: form.ok }
        } else if let Some(is) = form.status {
            Predicate::Status { is }
        } else {
            Predicate::Converged
        })
    }

    fn several(&self, forms: &[PredicateForm]) -> Result<Vec<Predicate>, BadInput> {
        if forms.is_empty() {
            return Err(BadInput::new("", "an empty list", "at least one predicate"));
        }
        let mut parts = Vec::with_capacity(forms.len());
        for (index, form) in forms.iter().enumerate() {
            let part = self.one(form);
            parts.push(part.map_err(|refusal| refusal.at(index))?);
        }
        Ok(parts)
    }

    fn siblings(&self, form: &SiblingsForm) -> Resolved {
        let count = form.count.0;
        match (&form.key, &form.op) {
            (Some(text), None) => Ok(Predicate::SiblingsOfKey { key: key(text), count }),
            (None, Some(op)) => Ok(Predicate::SiblingsOfOp { op: self.op(op)?, count }),
            (Some(_), Some(_)) => Err(BadInput::new("", "both key and op", "exactly one of them")),
            (None, None) => Err(BadInput::new("", "neither key nor op", "exactly one of them")),
        }
    }

    fn op(&self, form: &OpForm) -> Result<WhichOp, BadInput> {
        let name = match form {
            OpForm::Named(Text(name)) => name,
            OpForm::Newest(newest) => {
                let kind = match newest.last {
                    VerbWord::Put => OpKind::Put,
                    VerbWord::Get => OpKind::Get,
                    VerbWord::Delete => OpKind::Delete,
                };
                let since = self.since.map_or(0, |since| since.ops);
                return Ok(WhichOp::Newest { kind, key: newest.key.as_ref().map(key), since });
            }
        };
        if self.since.is_some() || self.ops.get(name).is_some() {
            return Ok(WhichOp::Named(name.clone()));
        }
        let known = self.ops.names(&|_| true);
        let allowed = format!("an operation in the script: {}", listed(known.into_iter()));
        Err(BadInput::new("op", quoted(name), allowed))
    }

    fn node(&self, path: &str, Text(name): &Name) -> Result<NodeId, BadInput> {
        match self.names.find(name) {
            Err(_) if self.since.is_some() => Ok(NOBODY),
            found => found.map_err(|refusal| refusal.under(path)),
        }
    }

    fn maybe_node(&self, path: &str, given: &Option<Name>) -> Result<Option<NodeId>, BadInput> {
        given.as_ref().map(|name| self.node(path, name)).transpose()
    }

    fn nodes(&self, path: &str, given: &[Name]) -> Result<Vec<NodeId>, BadInput> {
        if self.since.is_some() {
            return given.iter().map(|name| self.node(path, name)).collect();
        }
        self.names.find_all(given).map_err(|refusal| refusal.under(path))
    }

    fn keys(&self, form: &KeysForm) -> Resolved {
        if form.at_least.or(form.at_most).is_none() {
            return Err(BadInput::new("", "no bound", "at_least, at_most, or both"));
        }
        Ok(Predicate::Keys {
            node: self.maybe_node("node", &form.node)?,
            at_least: form.at_least.map(|count| count.0),
            at_most: form.at_most.map(|count| count.0),
        })
    }

    fn counter(&self, form: &CounterForm) -> Resolved {
        if !Counters::NAMES.contains(&form.name.as_str()) {
            let allowed = joined(Counters::NAMES, ", ");
            return Err(BadInput::new("name", quoted(&form.name), allowed));
        }
        if form.at_least.or(form.at_most).or(form.equals).is_none() {
            let allowed = "one or more of at_least, at_most, equals";
            return Err(BadInput::new("", "no bound", allowed));
        }
        Ok(Predicate::Counter {
            name: form.name.clone(),
            since: self.since.and_then(|since| since.counters.get(&form.name)).unwrap_or_default(),
            at_least: form.at_least.map(|count| count.0),
            at_most: form.at_most.map(|count| count.0),
            equals: form.equals.map(|count| count.0),
        })
    }
}

fn latency(form: &LatencyForm) -> Resolved {
    if form.at_least_ms.or(form.at_most_ms).is_none() {
        return Err(BadInput::new("", "no bound", "at_least_ms, at_most_ms, or both"));
    }
    let span = |bound: Option<Moment>| bound.map(|ms| Span::from_ms_f64(ms.0));
    Ok(Predicate::Latency {
        of_reads: form.of == AskedWord::Reads,
        figure: match form.is {
            FigureWord::Mean => Figure::Mean,
            FigureWord::P99 => Figure::P99,
            FigureWord::P999 => Figure::P999,
        },
        at_least: span(form.at_least_ms),
        at_most: span(form.at_most_ms),
    })
}
