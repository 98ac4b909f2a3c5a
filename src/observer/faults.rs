//! Which faults have happened.
