//! Questions to a world, as they stand in the JSON.

use crate::settings::bad_input::BadInput;
use crate::settings::form::{self, Form, object};
use crate::settings::json::Json;
use crate::settings::scalar::{Bytes, Text};
use crate::settings::terms::{Count, KeyText, Moment, Name};
use crate::settings::word::words;

words!(AskedWord { Reads = "reads", Writes = "writes" });
words!(FigureWord { Mean = "mean", P99 = "p99", P999 = "p999" });
words!(OutcomeWord { Ok = "ok", Refused = "refused", Timeout = "timeout" });
words!(VerbWord { Put = "put", Get = "get", Delete = "delete" });
words!(StatusWord { Healthy = "healthy", Degraded = "degraded", Recovering = "recovering" });

object! {
    /// `{}`.
    #[derive(Copy)]
    Nothing, "{}" {}

    /// A condition on the state of the run. Give exactly one field.
    #[cfg_attr(
        all(test, not(target_arch = "wasm32")),
        schemars(extend("minProperties" = 1, "maxProperties" = 1))
    )]
    PredicateForm, "an object with one predicate" {
        /// True if all of these conditions hold.
        all: Option<Vec<PredicateForm>> = default,
        /// True if at least one of these conditions holds.
        any: Option<Vec<PredicateForm>> = default,
        /// True if this condition does not hold.
        not: Option<Box<PredicateForm>> = default,
        outcome: Option<OutcomeForm> = default,
        value: Option<ValueForm> = default,
        siblings: Option<SiblingsForm> = default,
        hints: Option<HintsForm> = default,
        replicas: Option<ReplicasForm> = default,
        /// True if all replicas and membership views agree, and no hints remain.
        converged: Option<Nothing> = default,
        members: Option<MembersForm> = default,
        suspects: Option<SuspectsForm> = default,
        keys: Option<KeysForm> = default,
        kept: Option<KeptForm> = default,
        linearizable: Option<LinearizableForm> = default,
        counter: Option<CounterForm> = default,
        latency: Option<LatencyForm> = default,
        invariants: Option<InvariantsForm> = default,
        /// The ring's status. "degraded": a member is down or cut off, or no enabled mechanism will
        /// repair what is outstanding. "recovering": views differ, or hints, transfers or repairs
        /// are outstanding. "healthy": nothing is.
        status: Option<StatusWord> = default,
    }

    /// True if an operation ended with this outcome.
    OutcomeForm, "an object with op and is" {
        /// The name of an operation, or `{ "last": "put" }` for the latest one of a kind.
        op: OpForm,
        is: OutcomeWord,
    }

    /// True if a get returned exactly this value, or a put wrote it.
    ValueForm, "an object with op and equals" {
        /// The name of an operation, or `{ "last": "put" }` for the latest one of a kind.
        op: OpForm,
        equals: Bytes,
    }

    /// The number of versions of a key on live nodes, or in an operation's result.
    SiblingsForm, "an object with key or op, and count" {
        key: Option<KeyText> = default,
        /// The name of an operation, or `{ "last": "put" }` for the latest one of a kind.
        op: Option<OpForm> = default,
        count: Count,
    }

    /// The number of hinted replicas.
    HintsForm, "an object with holder, for and count" {
        /// Count only hints stored on this node.
        holder: Option<Name> = default,
        /// Count only hints intended for this node.
        target as "for": Option<Name> = default,
        count: Count,
    }

    /// True if exactly these live nodes store a replica of the key.
    ReplicasForm, "an object with key and on" {
        key: KeyText,
        on: Vec<Name>,
    }

    /// The membership list of one node, or of every live node.
    MembersForm, "an object with node and equals" {
        node: Option<Name> = default,
        equals: Vec<Name>,
    }

    /// Whether `node` suspects that `whom` has failed.
    SuspectsForm, "an object with node, whom and is" {
        node: Name,
        whom: Name,
        is: Option<bool> = default,
    }

    /// Bounds on the latency of workload requests so far.
    LatencyForm, "an object with of, is and at_least_ms or at_most_ms" {
        of: AskedWord,
        is: FigureWord,
        at_least_ms: Option<Moment> = default,
        at_most_ms: Option<Moment> = default,
    }

    /// Bounds on one of the run's counters, such as `read_repairs`.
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

    /// Whether the requests for a key so far could have been served by a single copy of it. If the
    /// check exceeds its bounds, the condition fails, and so does its negation.
    LinearizableForm, "an object with key and is" {
        key: KeyText,
        /// Default: true.
        is: Option<bool> = default,
    }

    /// Whether all invariants have held so far.
    InvariantsForm, "an object with ok" {
        ok: bool,
    }

    /// The latest operation of this kind. In a guide, only operations since the step began count.
    NewestForm, "an object with last and key" {
        last: VerbWord,
        key: Option<KeyText> = default,
    }

    /// Bounds on the number of keys that one node, or each live node, stores.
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
