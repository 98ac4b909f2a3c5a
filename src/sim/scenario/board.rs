//! `board`: what a whiteboard has besides its run. Only the page uses it.

use crate::settings::form::object;
use crate::settings::terms::{Count, Moment, Quorum};

object! {
    BoardForm, "an object with at_ms, r, w, key, cards and gestures" {
        /// The moment at which the board opens.
        at_ms: Moment,
        /// The R of the next read, if it is not the ring's.
        r: Option<Quorum> = default,
        /// The W of the next write, if it is not the ring's.
        w: Option<Quorum> = default,
        /// The selected key.
        key: Option<String> = default,
        cards: Option<Vec<CardForm>> = default,
        /// The entries of the script at which a step of Undo begins, counted from 0. By default,
        /// each entry is one.
        gestures: Option<Vec<Count>> = default,
    }

    /// The fields of one client's card.
    CardForm, "an object with client, key, value and via" {
        client: String,
        key: String,
        value: String,
        /// Empty for the card's usual node.
        via: String,
    }
}
