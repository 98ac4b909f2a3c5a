//! L5: the observer. It takes the nodes' events and reports from either engine, and answers what
//! has happened.

pub mod faults;
pub mod gossip;
