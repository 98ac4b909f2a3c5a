//! One small machine per request (§5): "each client request results in the creation of a state
//! machine on the node that received the client request".
//!
//! [`put`] counts, and [`get`] decides: they know quorum sizes and responses, no time and no sends.
//! [`quorum`] picks the nodes; [`table`] keeps what is running, with its deadlines.

pub mod get;
pub mod put;
pub mod quorum;
pub mod table;
pub mod tally;
pub(crate) mod write_back;
