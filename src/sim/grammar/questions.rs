//! Questions to a world, as they stand in the JSON.

use super::bad_input::BadInput;
use super::form::{self, Form, object};
use super::scalar::{Bytes, Text};
use super::terms::{Count, KeyText, Moment, Name};
use super::word::words;
use crate::sim::json::Json;

words!(AskedWord { Reads = "reads", Writes = "writes" });
words!(FigureWord { Mean = "mean", P99 = "p99", P999 = "p999" });
words!(OutcomeWord { Ok = "ok", Refused = "refused", Timeout = "timeout" });
words!(VerbWord { Put = "put", Get = "get", Delete = "delete" });

object! {
    /// `{}`.
    #[derive(Copy)]
    Nothing, "{}" {}

    /// A question to the world: exactly one of these.
    #[cfg_attr(
        all(test, not(target_arch = "wasm32")),
        schemars(extend("minProperties" = 1, "maxProperties" = 1))
    )]
    PredicateForm, "an object with one predicate" {
        all: Option<Vec<PredicateForm>> = default,
        any: Option<Vec<PredicateForm>> = default,
        not: Option<Box<PredicateForm>> = default,
        outcome: Option<OutcomeForm> = default,
        value: Option<ValueForm> = default,
        siblings: Option<SiblingsForm> = default,
        hints: Option<HintsForm> = default,
        replicas: Option<ReplicasForm> = default,
        converged: Option<Nothing> = default,
        members: Option<MembersForm> = default,
        suspects: Option<SuspectsForm> = default,
        keys: Option<KeysForm> = default,
        kept: Option<KeptForm> = default,
        counter: Option<CounterForm> = default,
        latency: Option<LatencyForm> = default,
        invariants: Option<InvariantsForm> = default,
    }

    OutcomeForm, "an object with op and is" {
        op: OpForm,
        is: OutcomeWord,
    }

    /// A get returned exactly this; a put carried it.
    ValueForm, "an object with op and equals" {
        op: OpForm,
        equals: Bytes,
    }

    /// How many versions of a key live nodes hold, or how many an operation returned.
    SiblingsForm, "an object with key or op, and count" {
        key: Option<KeyText> = default,
        op: Option<OpForm> = default,
        count: Count,
    }

    HintsForm, "an object with holder, for and count" {
        holder: Option<Name> = default,
        target as "for": Option<Name> = default,
        count: Count,
    }

    /// Exactly these live nodes hold the key in their replica stores.
    ReplicasForm, "an object with key and on" {
        key: KeyText,
        on: Vec<Name>,
    }

    /// Who is a member: as one node believes, or as every live node does.
    MembersForm, "an object with node and equals" {
        node: Option<Name> = default,
        equals: Vec<Name>,
    }

    SuspectsForm, "an object with node, whom and is" {
        node: Name,
        whom: Name,
        is: Option<bool> = default,
    }

    /// How long loads waited for their answers so far: the mean, the 99th or 99.9th percentile.
    LatencyForm, "an object with of, is and at_least_ms or at_most_ms" {
        of: AskedWord,
        is: FigureWord,
        at_least_ms: Option<Moment> = default,
        at_most_ms: Option<Moment> = default,
    }

    CounterForm, "an object with name and at_least, at_most or equals" {
        name: String,
        at_least: Option<Count> = default,
        at_most: Option<Count> = default,
        equals: Option<Count> = default,
    }

    /// Every acknowledged write, or a version that supersedes it, is on a disk or in a write
    /// buffer. Hinted replicas and the disks of crashed nodes count.
    KeptForm, "an object with key" {
        /// Every key if left out.
        key: Option<KeyText> = default,
    }

    InvariantsForm, "an object with ok" {
        ok: bool,
    }

    /// The newest operation of this kind; in a guide: since its step began.
    NewestForm, "an object with last and key" {
        last: VerbWord,
        key: Option<KeyText> = default,
    }

    /// How many keys a node, or each live node, keeps as a replica.
    KeysForm, "an object with node and at_least or at_most" {
        node: Option<Name> = default,
        at_least: Option<Count> = default,
        at_most: Option<Count> = default,
    }
}

/// Which operation of a client is meant: by its name, or the newest of its kind.
#[derive(Clone, Debug)]
pub enum OpForm {
    Named(Name),
    Newest(NewestForm),
}

impl Default for OpForm {
    fn default() -> OpForm {
        OpForm::Named(Text::default())
    }
}

impl Form for OpForm {
    fn read(&mut self, json: &Json) -> Result<(), BadInput> {
        *self = match json {
            Json::Object(_) => OpForm::Newest(form::read(json)?),
            json => OpForm::Named(form::read(json)?),
        };
        Ok(())
    }
}
