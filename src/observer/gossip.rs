//! Who suspects whom, and why.
